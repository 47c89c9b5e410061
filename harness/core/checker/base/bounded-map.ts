/** A map of bounded size, which drops its older half when it is full. */
export class BoundedMap<T> {
  readonly #max: number;
  #newer = new Map<string, T>();
  #older = new Map<string, T>();

  constructor(max: number) {
    this.#max = max;
  }

  get(key: string): T | undefined {
    return this.#newer.get(key) ?? this.#older.get(key);
  }

  set(key: string, value: T): void {
    if (this.#newer.size * 2 >= this.#max) [this.#older, this.#newer] = [this.#newer, new Map<string, T>()];
    this.#newer.set(key, value);
  }

  /** As for `Map`. */
  getOrInsertComputed(key: string, compute: () => T): T {
    let value = this.get(key);
    if (value === undefined) this.set(key, (value = compute()));
    return value;
  }
}
