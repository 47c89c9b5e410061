/** Reads the fields that a diagram names from events, and compares their values. */
import { foldValueName, splitCall, unquoted, withoutDoubtMark, type Comparison } from '../../contract/index.ts';
import { suppliedFields } from '../../operations/index.ts';
import { quoteLargeIntegers, type Attribute, type TraceEvent } from '../../trace/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';
import { areEqual, hasNoOrder, order, sizeOf, textOf } from './numbers.ts';

/** The values of an event, by the number of their field. */
export type FieldValues = (Attribute | undefined)[];

/** The most elements in a list. */
export const LIST_MAX = 10_000;
const NAMES_CACHED_MAX = 10_000;
const NO_FIELD = -1;
const NAMED = /^([\p{L}_][\p{L}\p{N}_.-]*)\s*[=:]\s*(.*)$/su;

/** Numbers the fields of a diagram, and finds them in events. */
export class Fields {
  /** As the diagram first spells them. */
  readonly names: readonly string[];
  readonly #numbers: ReadonlyMap<string, number>;
  /** By attribute: the field that it is, and the field that its last part is. */
  readonly #attributes = new BoundedMap<readonly [whole: number, last: number]>(NAMES_CACHED_MAX);
  readonly #status: number;
  /** A field such as `entries.index`, which may name a member of each element of a list. */
  readonly #members: readonly { readonly field: number; readonly list: number; readonly member: string }[];

  constructor(drawn: readonly string[]) {
    const spellings = new Map<string, string>();
    const dotted = drawn.filter((name) => name.includes('.'));
    for (const name of [...drawn, ...dotted.map(listOfField)])
      spellings.getOrInsertComputed(foldValueName(name), () => name);
    this.names = [...spellings.values()];
    this.#numbers = new Map([...spellings.keys()].map((folded, number) => [folded, number]));
    this.#status = this.numberOf('status');
    this.#members = dotted.map((name) => ({
      field: this.numberOf(name),
      list: this.numberOf(listOfField(name)),
      member: name.slice(name.lastIndexOf('.') + 1),
    }));
  }

  /** Negative for a field that the diagram does not name. */
  numberOf(name: string): number {
    return this.#lookUp(name)[0];
  }

  /** Whether an attribute may be one of the fields. */
  isRead(attribute: string): boolean {
    return this.#lookUp(attribute).some((field) => field !== NO_FIELD);
  }

  /**
   * A named argument in the event's text wins over an attribute, and that over the last part of a nested one. The label
   * and the status of a span are generated, so they are no fields.
   */
  read(event: TraceEvent): FieldValues {
    const { label, status, span } = event;
    const attributes = suppliedFields(event);
    const values: FieldValues = [];
    if (status !== undefined && this.#status !== NO_FIELD && span === undefined) values[this.#status] = status;
    this.#readAttributes(attributes, values);
    if (this.#status !== NO_FIELD) values[this.#status] ??= attributes['status.text'];
    for (const { field, list, member } of this.#members) values[field] ??= membersOf(values[list], member);
    if (label.endsWith(')') && span === undefined) this.#readArguments(label, values);
    return values;
  }

  #readArguments(label: string, values: FieldValues): void {
    for (const text of splitCall(label)?.texts ?? []) {
      const [, name = '', value = ''] = NAMED.exec(text) ?? [];
      if (this.numberOf(name) !== NO_FIELD) values[this.numberOf(name)] = unquoted(value);
    }
  }

  #readAttributes(attributes: Readonly<Record<string, Attribute>>, values: FieldValues): void {
    let nested: Map<number, Attribute | undefined> | undefined;
    for (const name in attributes) {
      const [whole, last] = this.#lookUp(name);
      if (whole !== NO_FIELD) values[whole] = attributes[name];
      else if (last !== NO_FIELD) (nested ??= new Map()).set(last, nested.has(last) ? undefined : attributes[name]);
    }
    for (const [field, value] of nested ?? []) values[field] ??= value;
  }

  #lookUp(name: string): readonly [number, number] {
    const numberOf = (text: string): number => this.#numbers.get(foldValueName(text)) ?? NO_FIELD;
    const ofLast = (parts: number): number => numberOf(name.split('.').slice(-parts).join(''));
    // `app.order.id` is `orderId`, and otherwise `id`.
    return this.#attributes.getOrInsertComputed(name, () => [numberOf(name), ofLast(ofLast(2) === NO_FIELD ? 1 : 2)]);
  }
}

/** The elements of a list, which an attribute holds as JSON. Undefined for any other value. */
export function elementsOf(value: Attribute): readonly Attribute[] | undefined {
  if (typeof value !== 'string' || !value.startsWith('[')) return undefined;
  try {
    // JSON that starts with a bracket is a list.
    const list = JSON.parse(quoteLargeIntegers(value)) as readonly unknown[];
    return list.map((one) => (isScalar(one) ? one : JSON.stringify(one)));
  } catch {
    return value.endsWith(']')
      ? value
          .slice(1, -1)
          .split(/[\s,]+/u)
          .filter(Boolean)
          .map(unquoted)
      : undefined;
  }
}

const isScalar = (value: unknown): value is Attribute => ['string', 'number', 'boolean'].includes(typeof value);

/** `entries` for `entries.index`, and for `entries` itself. */
const listOfField = (name: string): string => name.replace(/\.[^.]*$/u, '');

/** A member of an element that is an object. Any other element is itself. */
export function memberOf(element: Attribute, name: string): Attribute | undefined {
  if (typeof element !== 'string' || !/^\{".*\}$/su.test(element)) return element;
  const [, value] = entriesOf(element).find(([key]) => foldValueName(key) === foldValueName(name)) ?? [];
  return isScalar(value) ? value : undefined;
}

function entriesOf(json: string): [string, unknown][] {
  try {
    // The caller has seen its braces.
    return Object.entries(JSON.parse(json) as object);
  } catch {
    return [];
  }
}

/** The list of one member of each element, as JSON. */
function membersOf(list: Attribute | undefined, name: string): string | undefined {
  const members = elementsOf(list ?? '')?.map((element) => memberOf(element, name) ?? null);
  return members && (members.length === 0 || members.some((one) => one !== null)) ? JSON.stringify(members) : undefined;
}

/** Whether a value is a list above `LIST_MAX`. */
export const isTooLong = (value: Attribute | undefined): boolean =>
  typeof value === 'string' && value.length > 2 * LIST_MAX && (elementsOf(value)?.length ?? 0) > LIST_MAX;

const contains = (list: Attribute, element: Attribute): boolean =>
  (elementsOf(list) ?? [list]).some((one) => scalarsOf(one).some((scalar) => textOf(scalar) === textOf(element)));

/** An element, or the members of one that is an object. */
export const scalarsOf = (element: Attribute): Attribute[] =>
  typeof element === 'string' && element.startsWith('{"')
    ? entriesOf(element)
        .map(([, value]) => value)
        .filter(isScalar)
    : [element];

/** A value without an order may be on either side. `readByValues` keeps such a trace from passing. */
const hasOrder =
  (...signs: readonly number[]) =>
  (field: Attribute, other: Attribute): boolean =>
    signs.includes(order(field, other)) || hasNoOrder(field) || hasNoOrder(other);

/** Whether a field's value compares with another value. */
export const COMPARISONS: Readonly<Record<Comparison, (field: Attribute, other: Attribute) => boolean>> = {
  '==': areEqual,
  '!=': (field, other) => !areEqual(field, other),
  '<': hasOrder(-1),
  '<=': hasOrder(-1, 0),
  '>': hasOrder(1),
  '>=': hasOrder(0, 1),
  has: contains,
  in: (field, other) => contains(other, field),
};

/** Serializers leave out fields with these values. */
const DEFAULTS: ReadonlySet<string> = new Set(['false', '0', '', 'null', 'nil', 'none']);

/**
 * Whether a field has a drawn constant. A list has each of its elements, as in `flags=ACK`. If the `argument` has it in
 * quotes, it is text, so `"1.10"` is not `"1.1"`.
 */
export function isConstant(value: Attribute | undefined, constant: string, argument = ''): boolean {
  if (value === undefined) return DEFAULTS.has(textOf(constant).toLowerCase());
  const isNumber = !/["']$/u.test(argument) && sizeOf(constant) !== undefined;
  const written = typeof value === 'string' ? withoutDoubtMark(value) : value;
  return [written, ...(elementsOf(value) ?? [])].some((one) =>
    isNumber || typeof one === 'number'
      ? order(one, constant) === 0
      : String(one).toLowerCase() === constant.toLowerCase(),
  );
}
