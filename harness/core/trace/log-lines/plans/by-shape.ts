/** Runs a rule once for each shape of line. */

/** For a line whose shape is new, or for which the cache has no room. */
export const NO_SHAPE = 0;

/** The results of one rule, which must not look into slots. */
export class ByShape<Result extends object> {
  readonly #rule: (text: string) => Result;
  readonly #results: (Result | undefined)[] = [];

  constructor(rule: (text: string) => Result) {
    this.#rule = rule;
  }

  of(shape: number, text: string): Result {
    if (shape === NO_SHAPE) return this.#rule(text);
    while (this.#results.length <= shape) this.#results.push(undefined);
    return (this.#results[shape] ??= this.#rule(text));
  }
}
