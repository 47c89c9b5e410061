/** What the first events of a trace say about the fields of all its events. */
import { groupBy } from '../../base/collections/index.ts';
import { REQUIRED_ROLES, type Role } from './fields.ts';
import { textFor, type Row } from './layout.ts';

/** The decisions that one event cannot make. */
export interface Reading {
  /** The fields that a logger adds with one value to all events, such as its `name`. */
  readonly constants: ReadonlyMap<string, string>;
  /** A counter that restarts for each request gives no order. */
  readonly hasPositions: boolean;
  /** Some events are sends and others are receipts, so those words are not the text. */
  readonly hasBothEnds: boolean;
  readonly hasLinks: boolean;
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
export function readingOf(rows: readonly Row[], hasMore: boolean): Reading {
  const hasLinks = rows.some((row) => LINKS.some((role) => textFor(role, row) !== undefined));
  const positions = new Set(rows.flatMap((row) => textFor('position', row) ?? []));
  const hasBothEnds = new Set(rows.flatMap(({ layout }) => layout.end ?? [])).size === 2;
  return {
    constants: constantsOf(rows),
    hasPositions: positions.size === rows.length || rows.some(({ layout }) => hasNativeEnds(layout.names)),
    hasBothEnds,
    hasLinks,
    isOfControlPlane: rows.some((row) => KUBERNETES_NAME.test(endsOf(row))),
    isId: idTest(hasLinks ? rows : [], hasMore),
    repeatedFields: hasBothEnds ? repeatedFieldsOf(rows) : [],
  };
}

const endsOf = (row: Row): string => [textFor('sender', row), textFor('receiver', row)].join();

/** Whether an event uses the native fields for its two ends, which then keep their meaning. */
export const hasNativeEnds = (names: readonly string[]): boolean =>
  names.includes('seq') && ['receivedSeq', 'point', 'domain'].some((name) => names.includes(name));

/** The text of a field, or the empty string. */
export function textNamed(name: string, { layout, texts }: Row): string {
  const at = layout.names.indexOf(name);
  return at < 0 ? '' : (texts[at] ?? '');
}

function constantsOf(rows: readonly Row[]): ReadonlyMap<string, string> {
  const [, second] = rows;
  if (second === undefined) return new Map();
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
function idTest(rows: readonly Row[], hasMore: boolean): Reading['isId'] {
  const byId = groupBy(rows, (row) => textFor('ID', row));
  byId.delete(undefined);
  const ids = new Set([...byId].filter(([, all]) => isOneMessage(all)).map(([id]) => id));
  const named = ['ID' as const, ...LINKS].filter((role) => rows.some((row) => ids.has(textFor(role, row))));
  const trusted = new Set<Role>(hasMore && ids.size === byId.size ? named : []);
  return (role, value) => trusted.has(role) || ids.has(value);
}

/** The fields by which as many sends find a receipt as without them, and that are not the same for all. */
function repeatedFieldsOf(rows: readonly Row[]): readonly string[] {
  const ended = rows.filter(({ layout }) => layout.end !== undefined);
  const rivals = [...groupBy(ended, messageOf).values()].filter((all) => all.length > 2);
  const pairCountBy = (keyOf: (row: Row) => string): number =>
    rivals.flatMap((all) => [...groupBy(all, keyOf).values()]).reduce((sum, all) => sum + pairCountOf(all), 0);
  const pairCount = pairCountBy(() => '');
  const [first] = rivals.flat();
  if (first === undefined || pairCount === 0) return [];
  return first.layout.names
    .filter((_, at) => at !== first.layout.placeOf('time'))
    .filter((name) => rivals.some((all) => new Set(all.map((row) => textNamed(name, row))).size > 1))
    .slice(0, REPEATED_FIELDS_MAX)
    .filter((name) => pairCountBy((row) => textNamed(name, row)) === pairCount);
}

function pairCountOf(rows: readonly Row[]): number {
  const sends = rows.filter(({ layout }) => layout.end === 'send').length;
  return Math.min(sends, rows.length - sends);
}
