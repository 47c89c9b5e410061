/** A set that remembers at least its `size` latest values, and at most twice as many. */
export class RecentSet<Value> {
  readonly #size: number;
  #newer = new Set<Value>();
  #older = new Set<Value>();

  constructor(size: number) {
    this.#size = size;
  }

  add(value: Value): void {
    if (this.#newer.add(value).size >= this.#size) [this.#older, this.#newer] = [this.#newer, new Set()];
  }

  has(value: Value): boolean {
    return this.#newer.has(value) || this.#older.has(value);
  }
}
