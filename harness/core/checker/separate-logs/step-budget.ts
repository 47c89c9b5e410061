/** Limits the work of all searches in one check together, so that a check of hard logs still ends in seconds. */

/** The uncached term operations of all searches, and the most that one search gets of them. */
const TOTAL_STEPS_MAX = 300_000;
const SEARCH_STEPS_MAX = 150_000;
/** Every search also gets this many, and some for each entry, so that a hard instance leaves enough for the others. */
const OWN_STEPS = 2_000;
const ENTRY_STEPS = 20;

/** The steps that the searches of one check may still take. */
export class StepBudget {
  #left = TOTAL_STEPS_MAX;

  /** The limit of the next search. */
  allowance(entryCount: number): number {
    return Math.min(this.#left, SEARCH_STEPS_MAX) + OWN_STEPS + ENTRY_STEPS * entryCount;
  }

  spend(steps: number): void {
    this.#left = Math.max(0, this.#left - steps);
  }
}
