/** What the first events of a trace say about the fields of all its events. */
import type { MappedField } from './field-map.ts';
import { endIn, isKind, REQUIRED_ROLES, type Field, type Role } from './fields.ts';
import { textFor, textNamed, type Row } from './layout.ts';
import { timeFieldOf, type TimeField } from './times.ts';

export { textNamed };

/** The decisions that one event cannot make. */
export interface Reading {
  /** The fields whose role the user or a known shape of log has given. */
  readonly mapped: readonly MappedField[];
  /** The folded names of the drawn fields. They stay attributes, even if they have an optional role. */
  readonly kept: ReadonlySet<string>;
  readonly timeField: TimeField | undefined;
  /** The fields that a logger adds with one value to all events, such as its `name`. */
  readonly constants: ReadonlyMap<string, string>;
  /** The field that names the messages, so that its `REQUEST` or `REPLY` is a text and no kind. */
  readonly typeName: string | undefined;
  /** A counter that restarts for each request gives no order. */
  readonly hasPositions: boolean;
  /** Some events are sends and others are receipts, so those words are not the text. */
  readonly hasBothEnds: boolean;
  /** The field that names the ends, if the events have both. */
  readonly endName: string | undefined;
  /** Whether the two ends of such a message are listed separately. */
  readonly isListedByEnds: (row: Row) => boolean;
  readonly hasLinks: boolean;
  /** The value of an ID or a link. Where each node numbers its own messages, it has that node's name too. */
  readonly idAt: (role: Role, row: Row) => string | undefined;
  /** The Kubernetes vocabulary reads all the fields of such events, so they may have several texts, or none. */
  readonly isOfControlPlane: boolean;
  /** Whether a value is the ID of one event. Any other `id` is an attribute, and may be that of a request. */
  readonly isId: (role: Role, value: string) => boolean;
  /** The fields that a receipt repeats from its send. They tell messages with one text apart. */
  readonly repeatedFields: readonly string[];
}

const LOGGER_FIELD = /^(?:name|msg|message|event)$/;
const KUBERNETES_NAME = /etcd|kube/i;
const LINKS = ['parent', 'call'] as const;
const REPEATED_FIELDS_MAX = 16;

/** Decides from these rows. `hasMore`: further events follow. */
export function readingOf(rows: readonly Row[], hasMore: boolean, mapped: readonly MappedField[] = []): Reading {
  const hasLinks = rows.some((row) => LINKS.some((role) => textFor(role, row) !== undefined));
  const positions = new Set(rows.flatMap((row) => textFor('position', row) ?? []));
  const hasBothEnds = listsBothEnds(rows);
  const idAt = isNumberedByNode(rows, mapped) ? idOfNode : textFor;
  const constants = constantsOf(rows, mapped);
  let ended: ReadonlySet<string> | undefined;
  return {
    mapped,
    kept: new Set(),
    timeField: timeFieldOf(rows, mapped),
    endName: rows.find(({ layout }) => hasBothEnds && layout.endField)?.layout.endField?.name,
    isListedByEnds(row) {
      ended ??= new Set(rows.filter(({ layout }) => layout.end !== undefined).map(routeAndTextOf));
      return ended.has(routeAndTextOf(row));
    },
    idAt,
    constants,
    typeName: typeNameOf(rows, constants),
    hasPositions: positions.size === rows.length || rows.some(({ layout }) => hasNativeEnds(layout.names)),
    hasBothEnds,
    hasLinks,
    isOfControlPlane: rows.some((row) => KUBERNETES_NAME.test(endsOf(row))),
    isId: idTest(hasLinks ? rows : [], hasMore, idAt),
    repeatedFields: hasBothEnds ? repeatedFieldsOf(rows) : [],
  };
}

/** The one field from which events have their texts, if there is no other. */
function typeNameOf(rows: readonly Row[], constants: Reading['constants']): string | undefined {
  const layouts = [...new Set(rows.map(({ layout }) => layout))];
  const isText = (field: Field): boolean =>
    !isKind(field) && endIn(field.value) === undefined && !constants.has(field.name);
  const textNames = layouts.flatMap(({ fields, candidatesFor }) =>
    candidatesFor('text', fields.filter(isText)).slice(0, 1),
  );
  const [name, other] = new Set(textNames.map((field) => field.name));
  return other === undefined ? name : undefined;
}

/** A shop's `send` and a carrier's `deliver` are two texts. So that word is a receipt only on the route of a send. */
function listsBothEnds(rows: readonly Row[]): boolean {
  const sent = new Set(rows.filter(({ layout }) => layout.end === 'send').map(endsOf));
  const mayBeText = ({ layout: { endField } }: Row): boolean => /^deliver/i.test(String(endField?.value));
  return (
    sent.size > 0 && rows.some((row) => row.layout.end === 'receive' && (!mayBeText(row) || sent.has(endsOf(row))))
  );
}

const endsOf = (row: Row): string => [textFor('sender', row), textFor('receiver', row)].join();

/** Whether an event uses the native fields for its two ends, which then keep their meaning. */
export const hasNativeEnds = (names: readonly string[]): boolean =>
  names.includes('seq') && ['receivedSeq', 'point', 'domain'].some((name) => names.includes(name));

/** Maelstrom's nodes count their `msg_id` separately. A `parent` does not say whose number it is. */
function isNumberedByNode(rows: readonly Row[], mapped: readonly MappedField[]): boolean {
  if (!mapped.some(({ role }) => role === 'ID') || rows.some((row) => textFor('parent', row))) return false;
  const calls = new Set(rows.map((row) => idOfNode('ID', row)));
  const ids = new Set(rows.map((row) => textFor('ID', row)));
  const replies = rows.filter((row) => textFor('call', row) !== undefined && ids.has(textFor('call', row)));
  return calls.size > ids.size || replies.every((row) => calls.has(idOfNode('call', row)));
}

function idOfNode(role: Role, row: Row): string | undefined {
  const id = textFor(role, row);
  return id && `${textFor(role === 'ID' ? 'sender' : 'receiver', row)}:${id}`;
}

/** The sender, the receiver and the text, apart from a text that only names an end. */
export function routeAndTextOf(row: Row): string {
  const { fields, endField, candidatesFor } = row.layout;
  const others = fields.filter(({ name }) => name !== endField?.name);
  const text = row.texts[candidatesFor('text', others)[0]?.at ?? -1];
  return [textFor('sender', row), textFor('receiver', row), text].join('\n');
}

/** The fields that a logger has added with one value to all these rows. */
export function constantsOf(rows: readonly Row[], mapped: readonly MappedField[]): ReadonlyMap<string, string> {
  const [, second] = rows;
  if (second === undefined || mapped.some(({ role }) => role === 'text')) return new Map();
  const names = second.layout.fields.filter(({ folded }) => LOGGER_FIELD.test(folded)).map(({ name }) => name);
  const values = names.map((name) => [name, textNamed(name, second)] as const);
  return new Map(values.filter(([name, value]) => rows.every((row) => textNamed(name, row) === value)));
}

const messageOf = (row: Row): string =>
  [...REQUIRED_ROLES, 'trace ID' as const].map((role) => textFor(role, row)).join('\n');

/** One event, or the two ends of one. */
const isOneMessage = ([one, other, third]: readonly Row[]): boolean =>
  one === undefined ||
  other === undefined ||
  (third === undefined && one.layout.end !== other.layout.end && messageOf(one) === messageOf(other));

/** Later events have new IDs. Those count if no ID was repeated so far, and the field has already named one. */
function idTest(rows: readonly Row[], hasMore: boolean, idAt: Reading['idAt']): Reading['isId'] {
  const byId = Map.groupBy(rows, (row) => idAt('ID', row));
  byId.delete(undefined);
  const ids = new Set([...byId].filter(([, all]) => isOneMessage(all)).map(([id]) => id));
  const named = ['ID' as const, ...LINKS].filter((role) => rows.some((row) => ids.has(idAt(role, row))));
  const trusted = new Set<Role>(hasMore && ids.size === byId.size ? named : []);
  return (role, value) => trusted.has(role) || ids.has(value);
}

/** The fields by which as many sends find a receipt as without them, and that are not the same for all. */
function repeatedFieldsOf(rows: readonly Row[]): readonly string[] {
  const ended = rows.filter(({ layout }) => layout.end !== undefined);
  const rivals = [...Map.groupBy(ended, messageOf).values()].filter((all) => all.length > 2);
  const pairCountBy = (keyOf: (row: Row) => string): number =>
    rivals.flatMap((all) => [...Map.groupBy(all, keyOf).values()]).reduce((sum, all) => sum + pairCountOf(all), 0);
  const pairCount = pairCountBy(() => '');
  if (pairCount === 0) return [];
  const layouts = [...new Set(rivals.flat().map(({ layout }) => layout))];
  const names = layouts.flatMap((layout) => layout.names.filter((_, at) => at !== layout.placeOf('time')));
  return [...new Set(names)]
    .filter((name) => rivals.some((all) => new Set(all.map((row) => textNamed(name, row))).size > 1))
    .slice(0, REPEATED_FIELDS_MAX)
    .filter((name) => {
      const count = pairCountBy((row) => textNamed(name, row));
      return count === pairCount || (count > pairCount / 2 && isOnlyCut(ended, name));
    });
}

/** Whether the ends that this field leaves without a partner are early receipts and late sends, as in a cut log. */
function isOnlyCut(rows: readonly Row[], name: string): boolean {
  const inFlight = new Map<string, number[]>();
  let lastUnsent = -1;
  for (const [at, row] of rows.entries()) {
    const sends = inFlight.getOrInsertComputed(`${messageOf(row)}\n${textNamed(name, row)}`, () => []);
    if (row.layout.end === 'send') sends.push(at);
    else if (sends.shift() === undefined) lastUnsent = at;
  }
  return [...inFlight.values()].flat().every((at) => at > lastUnsent);
}

function pairCountOf(rows: readonly Row[]): number {
  const sends = rows.filter(({ layout }) => layout.end === 'send').length;
  return Math.min(sends, rows.length - sends);
}
