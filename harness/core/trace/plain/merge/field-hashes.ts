/** The fields of sends and receipts, as hashes. A million events would not fit in memory as objects. */
import type { TraceEvent } from '../../types.ts';
import { cell, NumberList } from './number-list.ts';

/** The most names that are compared. A hash has the number of its name in these low bits, and 40 bits of its value. */
const NAMES_MAX = 4096;

/** The number of the trace ID among the names. */
export const TRACE_ID = 0;

/** The fields of an event that are not among its attributes. Their places are their numbers. */
const OWN_FIELDS = ['traceId', 'status', 'id', 'replyTo', 'parent'] as const;

/** The number of the name in a hash. */
export const nameIn = (hash: number): number => hash - Math.floor(hash / NAMES_MAX) * NAMES_MAX;

/** The value in a hash. A sum of up to `NAMES_MAX` of these is exact. */
export const valueIn = (hash: number): number => Math.floor(hash / NAMES_MAX);

/** The hashes of each row. */
export class FieldHashes {
  readonly names: string[] = [...OWN_FIELDS];
  readonly #numbers = new Map<string, number>();
  readonly #hashes = new NumberList(Float64Array);
  /** By row: the index after its last hash. */
  readonly #ends = new NumberList(Uint32Array);

  /** Adds a row. One without an event has no fields. */
  add(event: TraceEvent | undefined): void {
    if (event !== undefined) this.#addFields(event);
    this.#ends.push(this.#hashes.length);
  }

  forEachOf(row: number, take: (hash: number) => void): void {
    const end = this.#ends.at(row);
    for (let at = row === 0 ? 0 : this.#ends.at(row - 1); at < end; at++) take(this.#hashes.at(at));
  }

  /** The hash of a row's trace ID. */
  traceIdOf(row: number): number | undefined {
    let found: number | undefined;
    this.forEachOf(row, (hash) => {
      if (nameIn(hash) === TRACE_ID) found = hash;
    });
    return found;
  }

  nameOf(number: number): string {
    return cell(this.names, number);
  }

  #addFields(event: TraceEvent): void {
    const { attributes } = event;
    OWN_FIELDS.forEach((name, number) => {
      if (event[name] !== undefined) this.#hashes.push(hashOf(number, String(event[name])));
    });
    for (const name in attributes) {
      const number = this.#numbers.get(name) ?? this.#addName(name);
      if (number !== undefined) this.#hashes.push(hashOf(number, String(attributes[name])));
    }
  }

  #addName(name: string): number | undefined {
    if (this.names.length === NAMES_MAX) return undefined;
    this.#numbers.set(name, this.names.length);
    return this.names.push(name) - 1;
  }
}

/** A hash of 40 bits. */
export const hashOfText = (text: string): number => valueIn(hashOf(0, text));

/** One number for these attributes, whatever their order. */
export const hashOfAttributes = ({ attributes = {} }: TraceEvent): number =>
  Object.entries(attributes).reduce((sum, [name, value]) => sum + hashOfText(`${name}=${value}`), 0);

/** Two multiplicative hashes of 20 bits each. */
function hashOf(name: number, text: string): number {
  let high = mixed(name + 1);
  let low = ~high;
  for (let at = 0; at < text.length; at++) {
    high = Math.imul(high ^ text.charCodeAt(at), 0x01000193);
    low = Math.imul((low ^ (low >>> 13)) + text.charCodeAt(at), 0x2c1b3c6d);
  }
  return ((mixed(high) >>> 12) * 2 ** 20 + (mixed(low) >>> 12)) * NAMES_MAX + name;
}

function mixed(number: number): number {
  const once = Math.imul(number ^ (number >>> 16), 0x297a2d39);
  return Math.imul(once ^ (once >>> 15), 0x2c1b3c6d);
}
