/** Gives every diagram of a document its own name: the second under one heading becomes `Heading (2)`. */
export class UniqueNames {
  readonly #given: Set<string>;
  readonly #counts = new Map<string, number>();

  constructor(taken: readonly string[] = []) {
    this.#given = new Set(taken);
  }

  of(name: string): string {
    let count = this.#counts.get(name) ?? 1;
    let unique = count === 1 ? name : `${name} (${count})`;
    while (this.#given.has(unique)) {
      count += 1;
      unique = `${name} (${count})`;
    }
    this.#given.add(unique);
    this.#counts.set(name, count + 1);
    return unique;
  }
}
