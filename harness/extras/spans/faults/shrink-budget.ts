/** Limits the runs that confirm and shrink the findings of a search, and says which limit was reached. */
export class ShrinkBudget {
  /** Why a run was refused. */
  warning: string | undefined;
  readonly #runsMax: number;
  readonly #timeMs: number;
  #runs = 0;
  #spentMs = 0;

  constructor(runsMax: number, timeMs = Infinity) {
    this.#runsMax = runsMax;
    this.#timeMs = timeMs;
  }

  /** Undefined if no more runs are allowed. A run that has begun is finished. */
  async spend<T>(run: () => Promise<T | undefined>): Promise<T | undefined> {
    if (this.#runsMax === 0) return undefined;
    if (this.#runs >= this.#runsMax)
      this.warning = `shrinking stopped after ${this.#runsMax} runs; raise --max-shrink-runs`;
    else if (this.#spentMs >= this.#timeMs) this.warning = 'shrinking stopped because its time was up; raise --time';
    if (this.warning !== undefined) return undefined;
    const startMs = performance.now();
    const result = await run();
    this.#runs += 1;
    this.#spentMs += performance.now() - startMs;
    return result;
  }
}
