/** Arrays of numbers in which a wrong index is an error. */

/** The item at an index that must exist. */
export function cell<Item>(items: ArrayLike<Item>, index: number): Item {
  const item = items[index];
  if (item === undefined) throw new Error(`The merge reads only what it has stored, and has no item ${index}.`);
  return item;
}

/** A growing list outside the JavaScript heap. */
export class NumberList {
  length = 0;
  #numbers: Float64Array | Uint32Array;
  readonly #Numbers: Float64ArrayConstructor | Uint32ArrayConstructor;

  constructor(Numbers: Float64ArrayConstructor | Uint32ArrayConstructor) {
    this.#Numbers = Numbers;
    this.#numbers = new Numbers(16);
  }

  push(number: number): void {
    if (this.length === this.#numbers.length) {
      // The operating system commits no memory for pages that stay untouched.
      const longer = new this.#Numbers(4 * this.length);
      longer.set(this.#numbers);
      this.#numbers = longer;
    }
    this.#numbers[this.length++] = number;
  }

  at(index: number): number {
    return this.#numbers[index] ?? cell([], index);
  }

  toIntegers(): Int32Array {
    return new Int32Array(this.#numbers.subarray(0, this.length));
  }
}
