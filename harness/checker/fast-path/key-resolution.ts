import { NO_EVENT } from '../../trace/index.ts';
import type { Values } from '../matching/matcher.ts';
import { ANCESTORS_MAX } from '../slicing/key-propagation.ts';

/** The values of a key with at most two parameters, packed as `RADIX * second + first`. Value 0 is unknown. */
export type Key = number;

const RADIX = 2 ** 26;
const firstOf = (key: Key): Key => key % RADIX;
const secondOf = (key: Key): Key => key - (key % RADIX);

/** The values of `own`, completed from `other`. */
const complete = (own: Key, other: Key): Key => (firstOf(own) || firstOf(other)) + (secondOf(own) || secondOf(other));
const agree = (one: Key, other: Key): boolean => complete(one, other) === complete(other, one);

/** The keys with fewer values that this key extends, most specific first. */
export function partsOf(key: Key): readonly Key[] {
  if (key <= 0) return [];
  return firstOf(key) === 0 || secondOf(key) === 0 ? [0] : [firstOf(key), secondOf(key), 0];
}

/** The links between the events of a partition, by position in the partition. */
export interface Links {
  readonly size: number;
  readonly isMatched: (event: number) => boolean;
  readonly kindOf: (event: number) => string;
  readonly parentOf: (event: number) => number;
  /** The call that a reply answers, or `NO_EVENT`. */
  readonly callOf: (event: number) => number;
}

/** Finds the key of each event by the rules of `slicing/key-propagation.ts`, in a few bytes per event. */
export class KeyResolver {
  readonly #names: readonly string[];
  readonly #links: Links;
  readonly #numbers = new Map<string, number>();
  readonly #values = [''];
  readonly #own: Float64Array;

  constructor(names: readonly string[], links: Links) {
    this.#names = names;
    this.#links = links;
    this.#own = new Float64Array(links.size);
  }

  /** Records the values that a matched event carries. A call and its reply share them. */
  add(event: number, values: Values): void {
    const key = this.#names.reduceRight((packed, name) => RADIX * packed + this.#intern(values.get(name)), 0);
    const call = this.#links.callOf(event);
    this.#own[event] = key;
    if (call === NO_EVENT || !this.#links.isMatched(call) || this.#links.kindOf(call) !== 'call') return;
    this.#own[event] = complete(key, this.#own[call] ?? 0);
    this.#own[call] = complete(this.#own[call] ?? 0, key);
  }

  /** The key of each event, or null if a call belongs to several instances through its children. */
  resolve(): Float64Array | null {
    const adopted = this.#adopt(this.#inherit(this.#own));
    return adopted === null ? null : this.#inherit(adopted);
  }

  valuesOf(key: Key): Record<string, string> {
    const values = [this.#values[firstOf(key)], this.#values[secondOf(key) / RADIX]];
    return Object.fromEntries(this.#names.flatMap((name, at) => (values[at] ? [[name, values[at]]] : [])));
  }

  #intern(value: string | undefined): number {
    if (value === undefined) return 0;
    let number = this.#numbers.get(value);
    if (number === undefined) this.#numbers.set(value, (number = this.#values.push(value) - 1));
    return number;
  }

  #isFull(key: Key): boolean {
    return Math.sign(firstOf(key)) + Math.sign(secondOf(key)) === this.#names.length;
  }

  /** An event takes missing values from its call and its parent. One with a partial key takes them only from calls. */
  #inherit(own: Float64Array): Float64Array {
    const links = this.#links;
    const keys = own.slice();
    own.forEach((carried, event) => {
      if (this.#isFull(carried) || !links.isMatched(event)) return;
      for (const origin of [this.#nearest(links.callOf(event)), this.#nearest(links.parentOf(event))]) {
        if (origin === NO_EVENT || (carried !== 0 && links.kindOf(origin) !== 'call')) continue;
        if (agree(keys[event] ?? 0, keys[origin] ?? 0)) keys[event] = complete(keys[event] ?? 0, keys[origin] ?? 0);
      }
    });
    return keys;
  }

  /** A call that still lacks values takes them from its descendants. */
  #adopt(inherited: Float64Array): Float64Array | null {
    const links = this.#links;
    const keys = this.#own.slice();
    for (let event = 0; event < links.size; event++) {
      const carried = this.#own[event] ?? 0;
      const isNotification = links.kindOf(event) !== 'call' && links.kindOf(event) !== 'reply';
      let call = carried === 0 ? NO_EVENT : this.#nearest(links.parentOf(event));
      for (let up = 0; call !== NO_EVENT && links.kindOf(call) === 'call' && up < ANCESTORS_MAX; up++) {
        const known = inherited[call] ?? 0;
        if (this.#isFull(known) && agree(known, carried)) break;
        if (agree(known, carried) && !(isNotification && known !== 0)) {
          if (!agree(keys[call] ?? 0, carried)) return null;
          keys[call] = complete(complete(keys[call] ?? 0, known), carried);
        }
        call = this.#nearest(links.parentOf(call));
      }
    }
    return keys;
  }

  /** The nearest matched event among this one and its ancestors. Only calls may lie in between. */
  #nearest(event: number): number {
    for (let at = event, up = 0; at !== NO_EVENT && up < ANCESTORS_MAX; at = this.#links.parentOf(at), up++) {
      if (this.#links.isMatched(at)) return at;
      if (this.#links.kindOf(at) !== 'call') break;
    }
    return NO_EVENT;
  }
}
