/** Rewrites one plain event as a native record, which the native reader then validates. */
import { foldValueName } from '../../contract/index.ts';
import { drawnFieldsOf, type DrawnFields } from '../drawn-fields.ts';
import type { Finding } from '../findings.ts';
import { KIND_WORDS } from '../normalize-record.ts';
import type { RecordOptions } from '../record-options.ts';
import type { TraceEvent } from '../types.ts';
import type { JsonObject } from '../validate-record.ts';
import { endIn, hasRole, isKind, REQUIRED_ROLES, type Role } from './fields.ts';
import { textAt, type Column, type Layout, type Row } from './layout.ts';
import { changedReading, twoReadings, unknownKind } from './messages.ts';
import { isPacketList, packetColumns, packetText } from './packet-texts.ts';
import { hasNativeEnds, type Reading } from './reading.ts';
import type { Respell, TextValues } from './text-values/text-values.ts';
import { TimeReader } from './times.ts';
import { READS_NAMES } from '../drawn-names.ts';
import { rpcPathOf } from './messages-of/json-rpc.ts';
import { problemOfSummary } from './messages-of/packets.ts';

/** What a record holds. `protocol` is the name of a column, and `path` is as in `rpcPathOf`. */
type Form =
  | { readonly kind: 'text' }
  | { readonly kind: 'packet'; readonly protocol: string }
  | { readonly kind: 'rpc'; readonly path: string };

/** How the events of one layout are converted. Numbers are places in a row, or -1. */
interface Recipe {
  readonly sender: number;
  readonly receiver: number;
  readonly text: number;
  readonly form: Form;
  /** The other native fields that these events have. */
  readonly optional: readonly Mapping[];
  /** The field with the status, if only its name says so, and some arrow draws it. */
  readonly drawnStatus: string | undefined;
  /** The IDs and links. One that names no event is an attribute. */
  readonly links: readonly (Mapping & { readonly name: string })[];
  readonly attributes: readonly {
    readonly name: string;
    readonly at: number;
    readonly respell?: Respell | undefined;
  }[];
  /** Two fields with one role, which must have the same value. */
  readonly rivals: readonly (readonly [Role, Column, Column])[];
  /** The roles that every event needs, and that no field has. */
  readonly missing: readonly Role[];
  /** The roles without a value that other events have, and that the order or the matching uses. */
  readonly blank: readonly Role[];
  /** The field that should name the event's kind or end, but does not. */
  readonly unreadKind: string | undefined;
  readonly problems: readonly Finding[];
  readonly hasNativeEnds: boolean;
}

interface Known {
  readonly layout: Layout;
  readonly recipe: Recipe;
}

interface Mapping {
  readonly role: Role;
  readonly field: string;
  readonly at: number;
}

const OPTIONAL = { kind: 'kind', status: 'status', position: 'seq', 'trace ID': 'traceId' } as const;
const LINKS = { ID: 'id', parent: 'parent', call: 'replyTo' } as const;
const ROLES = ['kind', 'status', 'position', 'trace ID'] as const;
const LINK_ROLES = ['ID', 'parent', 'call'] as const;

/** Converts the events of one trace. */
export class Converter {
  /** The names of the fields that were read, by role. */
  readonly used = new Map<Role, Set<string>>();
  /** The names of all fields that had a part in the reading. */
  readonly interpreted = new Set<string>();
  readonly #drawn: DrawnFields;
  readonly #reading: Reading;
  readonly #times: TimeReader;
  readonly #values: TextValues | undefined;
  readonly #recipes = new WeakMap<Layout, Known>();
  /** The recipe of one event is needed several times in a row. */
  #latest: Known | undefined;

  /** `values` respells the numbers in strings. */
  constructor(reading: Reading, options: RecordOptions, values?: TextValues) {
    this.#values = values;
    this.#drawn = drawnFieldsOf(options.contracts);
    this.#reading = reading;
    this.#times = new TimeReader(reading, options);
  }

  /** The roles that a record lacks to be a message. */
  missingIn({ layout }: Row): readonly Role[] {
    return this.#recipeOf(layout).missing;
  }

  /** The label of a message. */
  textOf({ layout, texts }: Row): string {
    const { form, text } = this.#recipeOf(layout);
    const written = textAt(texts, text) ?? '';
    return form.kind === 'packet' ? packetText(written) : written;
  }

  formOf({ layout }: Row): Form {
    return this.#recipeOf(layout).form;
  }

  /** The roles in which a message is read as blank. */
  blankIn({ layout }: Row): readonly Role[] {
    return this.#recipeOf(layout).blank;
  }

  /** The first two fields that could have one role, but have different values. */
  rivalsIn({ layout, texts }: Row): Recipe['rivals'][number] | undefined {
    return this.#recipeOf(layout).rivals.find(([, one, other]) => texts[one.at] !== texts[other.at]);
  }

  /** Why a message has no single reading. Call it once for each, in the order of the list. */
  problemsOf(row: Row, line: number): readonly Finding[] {
    const { problems } = this.#recipeOf(row.layout);
    const rivals = this.rivalsIn(row);
    if (rivals !== undefined) return [twoReadings(rivals[0], rivals[1].name, rivals[2].name)];
    const problem = this.#problemOfKind(row) ?? this.#problemOfText(row) ?? this.#times.follow(row, line);
    return problem === undefined ? problems : [problem];
  }

  #problemOfText(row: Row): Finding | undefined {
    return this.formOf(row).kind === 'packet' ? problemOfSummary(this.textOf(row)) : undefined;
  }

  /** Without its end, one half of a message would count as a second message. */
  #problemOfKind(row: Row): Finding | undefined {
    const { unreadKind } = this.#recipeOf(row.layout);
    if (unreadKind === undefined) return undefined;
    const [mapped] = row.layout.candidatesFor('kind', []);
    const value = textAt(row.texts, mapped?.at ?? row.layout.names.indexOf(unreadKind)) ?? '';
    return mapped !== undefined || this.#reading.isListedByEnds(row) ? unknownKind(unreadKind, value) : undefined;
  }

  /** `seq` is the event's position, unless the events have their own. */
  convert(row: Row, written: JsonObject, seq: number): JsonObject {
    const { texts, values } = row;
    const recipe = this.#recipeOf(row.layout);
    const attributes: JsonObject = {};
    for (const { name, at, respell } of recipe.attributes)
      if (values[at] !== null) setOwn(attributes, name, respell?.(values[at]) ?? values[at]);
    const event: JsonObject = {
      seq,
      from: texts[recipe.sender],
      to: texts[recipe.receiver],
      kind: 'call',
      label: this.textOf(row),
      attributes,
    };
    if (this.#reading.hasPositions) event['seq'] = null;
    if (recipe.optional[0]?.role !== 'kind') event['isKindInferred'] = true;
    for (const { role, field, at } of this.#optionalOf(row, recipe))
      event[field] = this.#valueOf(role, texts[at] ?? '');
    const time = this.#times.timeOf(row);
    if (time !== undefined) event['time'] = time;
    if (recipe.links.length > 0) this.#addLinks(event, attributes, row, recipe);
    return recipe.hasNativeEnds ? { ...nativeFieldsOf(written, attributes), ...event } : event;
  }

  /** Whether a converted event is valid as it is, which is much faster to tell than by validating each field. */
  isFinal(event: JsonObject, { layout }: Row): event is JsonObject & TraceEvent {
    const { seq, status = 0, time = 0 } = event;
    const hasNumbers = Number.isSafeInteger(seq) && typeof status === 'number' && typeof time === 'number';
    return hasNumbers && !this.#recipeOf(layout).hasNativeEnds;
  }

  /** The 3 of `stock(status)` is no gRPC error, but the 500 of another reply is still an HTTP status. */
  #optionalOf(row: Row, { optional, drawnStatus }: Recipe): readonly Mapping[] {
    const isValue = drawnStatus !== undefined && this.#drawn.isArgumentOf(this.textOf(row), drawnStatus);
    return isValue ? optional.filter(({ role }) => role !== 'status') : optional;
  }

  #addLinks(event: JsonObject, attributes: JsonObject, row: Row, { links }: Recipe): void {
    for (const { role, field, name, at } of links) {
      const id = this.#reading.idAt(role, row) ?? '';
      const isId = this.#reading.isId(role, id);
      if (isId) event[field] = id;
      else if (at < row.layout.names.length) attributes[attributeName(name)] = row.values[at];
      if (isId) this.#noteUse(role, name);
    }
  }

  /** The usual values get their final form here. The native reader normalizes the others. */
  #valueOf(role: Role, text: string): unknown {
    if (role === 'trace ID') return text;
    if (role === 'kind') return KIND_WORDS.get(text.toLowerCase());
    return /^\d{1,3}$/.test(text) || (role === 'position' && /^\d+$/.test(text)) ? Number(text) : text;
  }

  #noteUse(role: Role, name: string): void {
    this.used.getOrInsertComputed(role, () => new Set()).add(name);
  }

  #recipeOf(layout: Layout): Recipe {
    if (this.#latest?.layout !== layout) this.#latest = this.#lookUp(layout);
    return this.#latest.recipe;
  }

  #lookUp(layout: Layout): Known {
    return this.#recipes.getOrInsertComputed(layout, () => ({ layout, recipe: this.#createRecipe(layout) }));
  }

  #createRecipe(layout: Layout): Recipe {
    const { names, placeOf } = layout;
    const candidates = REQUIRED_ROLES.map((role) => this.#candidatesFor(role, layout));
    const missing = REQUIRED_ROLES.filter(
      (role, at) => candidates[at]?.length === 0 && (role !== 'text' || !this.#mayLackText(layout)),
    );
    const [sender = -1, receiver = -1, text = -1] = candidates.map(([first]) => first?.at ?? -1);
    const optional = ROLES.filter((role) => placeOf(role) >= 0 && (role !== 'position' || this.#reading.hasPositions))
      .filter((role) => role !== 'kind' || placeOf(role) !== text)
      .map((role) => ({ role, field: OPTIONAL[role], at: placeOf(role) }));
    const links = LINK_ROLES.filter((role) => placeOf(role) >= 0).map((role) => ({
      role,
      field: LINKS[role],
      at: placeOf(role),
      name: this.#nameAt(placeOf(role), layout),
    }));
    const read = [...REQUIRED_ROLES.map((role, at) => ({ role, at: candidates[at]?.[0]?.at ?? -1 })), ...optional];
    const time = { role: 'time', at: this.#times.placeIn(layout) } as const;
    const used = missing.length === 0 ? [...read.slice(0, 3), time, ...optional].filter(({ at }) => at >= 0) : [];
    for (const { role, at } of used) this.#noteUse(role, this.#nameAt(at, layout));
    const taken = [...read, ...links, { at: placeOf('time') }].map(({ at }) => at);
    this.#noteInterpreted(taken, layout);
    const kept = this.#keptIn(layout, [sender, receiver, text]);
    return {
      sender,
      receiver,
      text: text < 0 ? placeOf('status') : text,
      form: this.#findForm(text, layout),
      optional,
      drawnStatus: kept.find(({ at }) => at === placeOf('status'))?.name,
      links,
      attributes: attributesOf(names, new Set(taken.filter((at) => !kept.some((one) => one.at === at)))).map((one) => ({
        ...one,
        respell: this.#values?.respellerOf(one.name),
      })),
      rivals: REQUIRED_ROLES.flatMap((role, at) => rivalsOf(role, candidates[at] ?? [])),
      missing,
      blank: this.#blankRolesOf(layout, text, time.at),
      unreadKind: this.#unreadKindOf(layout),
      problems: this.#findChanges(layout),
      hasNativeEnds: hasNativeEnds(names),
    };
  }

  /** The fields that are attributes even if they have a role. */
  #keptIn({ fields }: Layout, required: readonly number[]): readonly Column[] {
    const { kept, isOfControlPlane } = this.#reading;
    const drawn = fields.filter(({ name, at }) => kept.has(foldValueName(name)) && !required.includes(at));
    return isOfControlPlane ? [...drawn, ...fields.filter(isName)] : drawn;
  }

  #noteInterpreted(places: readonly number[], layout: Layout): void {
    const all = [...places, this.#times.placeIn(layout), layout.endField?.at ?? -1];
    // A method and a path are one field with both names.
    for (const name of all.flatMap((at) => this.#nameAt(at, layout).split(' + '))) this.interpreted.add(name);
  }

  #findForm(text: number, layout: Layout): Form {
    const { names } = layout;
    const path = this.#rpcPathOf(layout);
    const isPacket = isPacketList(names) && packetColumns('text', names).includes(this.#nameAt(text, layout));
    if (path === undefined && !isPacket) return { kind: 'text' };
    this.interpreted.add(READS_NAMES);
    return path === undefined
      ? { kind: 'packet', protocol: packetColumns('protocol', names).join() }
      : { kind: 'rpc', path };
  }

  #rpcPathOf(layout: Layout): string | undefined {
    return rpcPathOf(layout, this.#reading.mapped);
  }

  /** The text of JSON-RPC is its method, whatever the logger says about it. */
  #methodOf(layout: Layout): readonly Column[] | undefined {
    const path = this.#rpcPathOf(layout);
    if (path === undefined) return undefined;
    return layout.fields.filter(({ name }) => name === `${path}method`);
  }

  #nameAt(at: number, { names, fields }: Layout): string {
    return this.#reading.mapped[at - names.length]?.source ?? fields.find((one) => one.at === at)?.name ?? '';
  }

  #blankRolesOf(layout: Layout, text: number, time: number): readonly Role[] {
    const { placeOf } = layout;
    const { timeField, hasPositions } = this.#reading;
    const lacksText =
      !this.#hasOtherContent(layout) && Math.max(text, placeOf('status'), placeOf('kind'), placeOf('call')) < 0;
    const lacksTime = time < 0 && timeField !== undefined && !hasPositions;
    return [...(lacksText ? (['text'] as const) : []), ...(lacksTime ? (['time'] as const) : [])];
  }

  #unreadKindOf({ end, placeOf, candidatesFor }: Layout): string | undefined {
    const [mapped] = candidatesFor('kind', []);
    if (end !== undefined || placeOf('kind') >= 0) return undefined;
    return mapped?.name ?? this.#reading.endName;
  }

  /** In a control plane's `{ action, name }`, the name is the object's. Its `{ component, node }` is one participant. */
  #candidatesFor(role: Role, layout: Layout): readonly Column[] {
    const all = role === 'text' ? (this.#methodOf(layout) ?? this.#textsOf(layout)) : layout.candidatesFor(role);
    if (!this.#reading.isOfControlPlane) return all;
    const isDetail = ({ folded }: Column): number => Number(/(?:name|node)$/.test(folded));
    return all.toSorted((one, other) => isDetail(one) - isDetail(other)).slice(0, 1);
  }

  /** A constant of the logger, or a word such as `send`, is the text only if the event has no other. */
  #textsOf({ fields, candidatesFor }: Pick<Layout, 'fields' | 'candidatesFor'>): readonly Column[] {
    const { constants, hasBothEnds, typeName } = this.#reading;
    const possible = fields.filter(
      (field) => !isKind(field) || field.name === typeName || this.#isDrawnType(field, fields),
    );
    const isEnd = ({ folded, value }: Column): boolean =>
      hasBothEnds && hasRole(folded, 'kind') && endIn(value) !== undefined;
    const varying = possible.filter((field) => constants.get(field.name) !== field.value && !isEnd(field));
    const texts = candidatesFor('text', varying);
    return texts.length > 0 ? texts : candidatesFor('text', possible);
  }

  /** For a drawn `response(id)`, the text of `{ type: 'response', id, result }` is its type. */
  #isDrawnType({ value, folded }: Column, fields: readonly Column[]): boolean {
    if (!hasRole(folded, 'text')) return false;
    for (const { name } of fields) this.interpreted.add(name);
    return fields.some(({ name }) => this.#drawn.isArgumentOf(value, name));
  }

  /** The Kubernetes vocabulary and JSON-RPC tell a message by other fields than its text. */
  #hasOtherContent(layout: Layout): boolean {
    return this.#reading.isOfControlPlane || this.#rpcPathOf(layout) !== undefined;
  }

  /** A reply needs no text, and a text may be empty. */
  #mayLackText(layout: Layout): boolean {
    const { names, candidatesFor, placeOf, fields } = layout;
    if (this.#hasOtherContent(layout)) return true;
    return (
      [...(this.used.get('text') ?? [])].some((name) => names.includes(name)) ||
      candidatesFor('status').length > 0 ||
      placeOf('call') >= 0 ||
      [...fields, ...candidatesFor('kind')].some(
        (field) => isKind(field) && KIND_WORDS.get(field.value.toLowerCase()) === 'reply',
      )
    );
  }

  /** The ways in which these events contradict the reading of the first ones. */
  #findChanges({ fields, names, placeOf, candidatesFor }: Layout): readonly Finding[] {
    const { constants, hasLinks } = this.#reading;
    const [text] = this.#textsOf({ fields, candidatesFor });
    const others = this.#textsOf({ fields: fields.filter(({ name }) => !constants.has(name)), candidatesFor });
    const link = names[Math.max(placeOf('parent'), placeOf('call'))];
    if (text !== undefined && constants.has(text.name) && others.length > 0 && constants.get(text.name) !== text.value)
      return [changedReading(text.name, 'had one value in the first events, so it was not read as their text')];
    const isLateLink = !hasLinks && placeOf('ID') >= 0 && link !== undefined;
    return isLateLink ? [changedReading(link, 'is in none of the first events, so their IDs were not read')] : [];
  }
}

const isName = ({ folded }: Column): boolean => folded === 'name';

const rivalsOf = (role: Role, [first, ...others]: readonly Column[]): Recipe['rivals'] =>
  first === undefined ? [] : others.map((other) => [role, first, other] as const);

/** The name of a field as an attribute. */
export const attributeName = (name: string): string => name.replace(/^attributes\./, '');

/** A nested field stays an attribute although it has a role. Those in `attributes` win, so they come last. */
function attributesOf(names: readonly string[], read: ReadonlySet<number | undefined>): Recipe['attributes'] {
  const isOwn = ({ name }: { readonly name: string }): number => Number(name !== attributeName(name));
  return names
    .map((name, at) => ({ name, at }))
    .filter(({ name, at }) => name !== 'attributes' && (!read.has(at) || name.includes('.')))
    .sort((one, other) => isOwn(one) - isOwn(other))
    .map(({ name, at }) => ({ name: attributeName(name), at }));
}

function setOwn(object: JsonObject, name: string, value: unknown): void {
  if (name === '__proto__') Object.defineProperty(object, name, { value, enumerable: true });
  else object[name] = value;
}

/** The fields that no role has taken, as they were written. */
const nativeFieldsOf = (written: JsonObject, attributes: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(written).filter(([name]) => Object.hasOwn(attributes, name)));
