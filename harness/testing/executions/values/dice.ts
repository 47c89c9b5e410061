import { Random } from '../../generators/random.ts';

const STEPS = 2 ** 32;

/** Random choices that depend only on a name. So removing a block or a request leaves the other choices as they were. */
export class Dice {
  readonly #random: Random;

  constructor(...name: readonly (string | number | boolean)[]) {
    // The FNV-1a hash.
    let seed = 2_166_136_261;
    for (const letter of name.join('/')) seed = Math.imul(seed ^ letter.charCodeAt(0), 16_777_619);
    this.#random = new Random(seed);
  }

  /** A real number from 0 up to, but not including, `limit`. */
  real(limit: number): number {
    return (this.#random.below(STEPS) / STEPS) * limit;
  }

  /** Both bounds are included. */
  integer(low: number, high: number): number {
    return low + this.#random.below(high - low + 1);
  }

  chance(probability: number): boolean {
    return this.real(1) < probability;
  }

  pick<Item>(items: readonly Item[]): Item {
    return itemAt(items, this.#random.below(items.length));
  }
}

/** An item that must exist. A negative index counts from the end. */
export function itemAt<Item>(items: readonly Item[], index: number): Item {
  const item = items.at(index);
  if (item === undefined) throw new Error(`The generator needs item ${index} of a list of ${items.length}.`);
  return item;
}
