/** Events from one writer have the same few sets of fields, so the roles of each set are worked out only once. */
import { isInexact, KIND_WORDS, NESTING_MAX, isTooDeep } from '../normalize-record.ts';
import { parseIsoTime } from '../time-units.ts';
import { isObject, type JsonObject } from '../validate-record.ts';
import { isValueField, valuesOf, type MappedField } from './field-map.ts';
import {
  candidatesFor,
  endIn,
  endWithin,
  foldField,
  hasRole,
  isKind,
  withRequest,
  type End,
  type Field,
  type Role,
} from './fields.ts';

/** A field, and its place in `Row.values`. */
export interface Column extends Field {
  readonly at: number;
}

/** The fields of some events, with the values of the first. Their other values lead to the same roles. */
export interface Layout {
  /** All names, also those without a value. */
  readonly names: readonly string[];
  /** The fields with a value that may have a role. A method and a path also count as one, the last in `Row.texts`. */
  readonly fields: readonly Column[];
  readonly end: End | undefined;
  /** The sender and the receiver are the node that wrote the event, and its peer. */
  readonly isOwnView: boolean;
  /** The field that names the end. */
  readonly endField: Column | undefined;
  /** The fields that may have a role, of all or of some. For a mapped role, that is the mapped field, if it has a value. */
  readonly candidatesFor: (role: Role, among?: readonly Column[]) => readonly Column[];
  /** The place of the first field that may have a role, or -1. */
  readonly placeOf: (role: Role) => number;
  /** The place of each name. */
  readonly placesByName: ReadonlyMap<string, number>;
}

/** A flattened event. */
export interface Row {
  readonly layout: Layout;
  readonly values: readonly unknown[];
  /** The values as trimmed text. Empty for null. Those of the mapped fields follow the written ones. */
  readonly texts: readonly string[];
  /** `JSON.parse` may have rounded an integer in it. */
  readonly mayBeRounded: boolean;
  /** Why the expression of a mapped field has no value for this event. */
  readonly failure: string | undefined;
}

/** A node in the tree of all sequences of names. */
interface Step {
  readonly name: string;
  /** The properties of a value that can change the role of this field. */
  readonly tests: readonly ((text: string) => boolean)[];
  /** By the results of `tests`. */
  readonly outcomes: Branch[];
}

interface Branch {
  readonly steps: Map<string, Step>;
  latest: Step | undefined;
  layout: Layout | undefined;
}

/** The most fields of one record, with the nested ones. */
export const FIELDS_MAX = 20_000;
/** Some traces put IDs into names. The tree is emptied at this size. */
const STEPS_MAX = 20_000;

const newBranch = (): Branch => ({ steps: new Map(), latest: undefined, layout: undefined });

/** Each record's time is read twice: to find its layout, and to order it. */
let latestTime = { text: '', number: 0 };

/** The number that a time stands for, in its own unit. NaN if the text is no time. */
export function numberOfTime(text: string): number {
  if (text === latestTime.text) return latestTime.number;
  const number = Number(text);
  latestTime = { text, number: Number.isNaN(number) ? (parseIsoTime(text) ?? NaN) : number };
  return latestTime.number;
}

/** Flattens events into rows. */
export class RowReader {
  /** The values of the fields that a logger adds to every event. Another value gives another layout. */
  readonly #constants: ReadonlyMap<string, string>;
  readonly #mapped: readonly MappedField[];
  #root = newBranch();
  #stepCount = 0;
  #branch = this.#root;
  #names: string[] = [];
  #values: unknown[] = [];
  #texts: string[] = [];
  #mayBeRounded = false;

  constructor(constants: ReadonlyMap<string, string> = new Map(), mapped: readonly MappedField[] = []) {
    this.#mapped = mapped;
    this.#constants = constants;
  }

  /** Undefined if the event has too many levels or fields. */
  read(written: JsonObject): Row | undefined {
    if (this.#stepCount > STEPS_MAX) [this.#root, this.#stepCount] = [newBranch(), 0];
    this.#branch = this.#root;
    this.#values = [];
    this.#texts = [];
    this.#mayBeRounded = false;
    if (!this.#addAll(written, '', NESTING_MAX)) return undefined;
    const texts = this.#texts;
    const count = texts.length;
    const failure = this.#mapped.length === 0 ? undefined : this.#addMapped();
    const layout = (this.#branch.layout ??= layoutOf(this.#names.slice(0, count), texts, this.#mapped));
    if (layout.fields[layout.fields.length - 1]?.at === texts.length)
      texts.push(`${texts[layout.placeOf('method')]?.toUpperCase()} ${texts[layout.placeOf('path')]}`);
    return { layout, values: this.#values, texts, mayBeRounded: this.#mayBeRounded, failure };
  }

  #addMapped(): string | undefined {
    const record = { names: this.#names.slice(0, this.#texts.length), values: this.#values, texts: this.#texts };
    const { found, failure } = valuesOf(this.#mapped, record);
    for (const [role, text] of found) this.#add(mappedName(role), text, text);
    return failure;
  }

  #addAll(object: JsonObject, prefix: string, levels: number): boolean {
    for (const key in object) {
      const value = object[key];
      const name = prefix === '' ? key : prefix + key;
      if (typeof value === 'string') this.#add(name, value, value.trim());
      else if (!this.#addOther(name, value, levels - 1)) return false;
      if (this.#texts.length > FIELDS_MAX) return false;
    }
    return true;
  }

  #addOther(name: string, value: unknown, levels: number): boolean {
    if (isObject(value)) return levels > 0 && this.#addAll(value, `${name}.`, levels);
    if (Array.isArray(value) && isTooDeep(value, levels)) return false;
    const text = value === null ? '' : JSON.stringify(value);
    this.#mayBeRounded ||= Array.isArray(value) || isInexact(value);
    this.#add(name, Array.isArray(value) ? text : value, text);
    return true;
  }

  #add(name: string, value: unknown, text: string): void {
    const branch = this.#branch;
    if (branch.latest?.name !== name) branch.latest = branch.steps.get(name) ?? this.#addStep(branch, name);
    const { tests, outcomes } = branch.latest;
    let outcome = Number(text === '');
    for (const test of tests) outcome = 2 * outcome + Number(test(text));
    this.#branch = outcomes[outcome] ??= newBranch();
    this.#names[this.#texts.length] = name;
    this.#values.push(value);
    this.#texts.push(text);
  }

  #addStep({ steps }: Branch, name: string): Step {
    const constant = this.#constants.get(name);
    const tests = VALUE_TESTS.filter(([role]) => name === mappedName(role) || hasRole(foldField(name), role)).map(
      ([, test]) => test,
    );
    if (name === mappedName('kind')) tests.push(...MAPPED_KIND_TESTS);
    const step = {
      name,
      tests: constant === undefined ? tests : [...tests, (text: string) => text === constant],
      outcomes: [],
    };
    steps.set(name, step);
    this.#stepCount++;
    return step;
  }
}

const VALUE_TESTS: readonly (readonly [Role, (text: string) => boolean])[] = [
  ['kind', (text) => KIND_WORDS.has(text.toLowerCase())],
  ['kind', (text) => endIn(text) === 'send'],
  ['kind', (text) => endIn(text) === 'receive'],
  ['kind', (text) => /^deliver/i.test(text)],
  ['status', (text) => text === '0'],
  ['time', (text) => Number.isFinite(numberOfTime(text))],
];

const MAPPED_KIND_TESTS = ['send', 'receive'].map((end) => (text: string) => endWithin(text) === end);

/** A name for the value of a mapped field that no written field has. */
const mappedName = (role: Role): string => `\0${role}`;

/** Whether a field can have a role with this value. Go writes 0 for a status that is not set. */
const FITS: Partial<Record<Role, (field: Field) => boolean>> = {
  kind: isKind,
  status: ({ value }) => value !== '0',
  time: ({ value }) => Number.isFinite(numberOfTime(value)),
};

function layoutOf(names: readonly string[], texts: readonly string[], mapped: readonly MappedField[]): Layout {
  const columns = [...names, ...mapped.map(({ source }) => source)].map((name, at) => ({
    name,
    folded: foldField(name),
    value: texts[at] ?? '',
    at,
  }));
  const written = columns.slice(0, names.length).filter((one) => hasValue(one) && !isValueField(one.name, mapped));
  const fields = withRequest(written).map((one) => ({ at: texts.length, ...one }));
  const named = namedBy(mapped, columns.slice(names.length), fields);
  const endOf = ({ at, value }: Column): End | undefined => (at < names.length ? endIn : endWithin)(value);
  const endField = named('kind').find(endOf);
  const end = endField && endOf(endField);
  const view = end === undefined ? {} : ownViewOf(end, named, mapped);
  const candidates: Layout['candidatesFor'] = (role, among) => view[role] ?? named(role, among);
  const places = new Map<Role, number>();
  const findPlace = (role: Role): number => {
    const fits = FITS[role] ?? Boolean;
    const place = candidates(role, fields.filter(fits)).find(fits)?.at ?? -1;
    places.set(role, place);
    return place;
  };
  const placeOf = (role: Role): number => places.get(role) ?? findPlace(role);
  // Of two equal names, such as `a.b` and a nested `b`, the first counts.
  const placesByName = new Map(names.map((name, at) => [name, at] as const).reverse());
  const isOwnView = view.sender !== undefined;
  return { names, fields, end, endField, isOwnView, candidatesFor: candidates, placeOf, placesByName };
}

const hasValue = ({ value }: Field): boolean => value !== '';

/** Finds fields by the user's mapping, or else by their names. A mapped field has no second role by its name. */
function namedBy(
  mapped: readonly MappedField[],
  values: readonly Column[],
  fields: readonly Column[],
): Layout['candidatesFor'] {
  const isFree = ({ name }: Column): boolean =>
    !mapped.some(({ role, source }) => source === name && role !== 'filter');
  return (role, among = fields) => {
    const given = values[mapped.findIndex((one) => one.role === role)];
    const byName = candidatesFor(role, among.filter(isFree));
    if (given === undefined) return byName;
    // One field may say "send", and another "request".
    const others = role === 'kind' && given.name !== '' ? byName : [];
    return [{ ...given, folded: role }, ...others].filter(hasValue);
  };
}

/** The sender and the receiver in a node's own log, which has `{ node, peer, direction }` or `{ node, to, direction }`. */
function ownViewOf(
  end: End,
  named: Layout['candidatesFor'],
  mapped: readonly MappedField[],
): Partial<Record<Role, readonly Column[]>> {
  const [own, other] = end === 'send' ? (['sender', 'receiver'] as const) : (['receiver', 'sender'] as const);
  const isAsked = mapped.some(({ role }) => role === 'node' || role === 'peer');
  if (!isAsked && named(own).length * named(other).length > 0) return {};
  const [node] = named('node');
  const peer = [...named('peer'), ...named(other)].find(({ at }) => at !== node?.at);
  return node === undefined || peer === undefined ? {} : { [own]: [node], [other]: [peer] };
}

/** The text of the first field with a role. */
export const textFor = (role: Role, { layout, texts }: Row): string | undefined => textAt(texts, layout.placeOf(role));

/** The text at a place, which may be -1. */
export const textAt = (texts: readonly string[], at: number): string | undefined => (at < 0 ? undefined : texts[at]);

/** The text of a field, or the empty string. */
export function textNamed(name: string, { layout, texts }: Row): string {
  const at = layout.placesByName.get(name);
  return at === undefined ? '' : (texts[at] ?? '');
}

/** Whether the mapping's `isMessage` leaves out this record. */
export const isFilteredOut = (row: Row, mapped: readonly MappedField[]): boolean =>
  mapped.some(({ role, source }) => role === 'filter' && source !== '') &&
  (textFor('filter', row) ?? 'false').toLowerCase() === 'false';
