/** Counts what a trace should have recorded. It lacks something that was expected at least once, and never found. */
export class Evidence {
  readonly #wasFound = new Map<string, boolean>();

  /** Notes one place where `name` should be recorded. */
  expect(name: string, isFound: boolean): void {
    if (this.#wasFound.get(name) !== true) this.#wasFound.set(name, isFound);
  }

  /** Notes that `name` is of no use, even if it was found. */
  deny(name: string): void {
    this.#wasFound.set(name, false);
  }

  has(name: string): boolean {
    return this.#wasFound.get(name) === true;
  }

  lacks(name: string): boolean {
    return this.#wasFound.get(name) === false;
  }
}
