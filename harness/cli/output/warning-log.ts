import type { Diagnostic } from '../../core/base/diagnostics/index.ts';

/** Warnings, with the text of the files that they quote. */
export interface WarningBatch {
  readonly diagnostics: readonly Diagnostic[];
  readonly sources: ReadonlyMap<string, string>;
}

/**
 * Counts a run's warnings. It can also hold them back until the verdict is known, because a pass prints them in full and
 * a failure prints them briefly.
 */
export class WarningLog {
  count = 0;
  /** The number of lines printed to the error stream so far. */
  errorLines = 0;
  #held: WarningBatch[] | null;

  constructor({ holds }: { readonly holds: boolean }) {
    this.#held = holds ? [] : null;
  }

  /** Returns false if the caller must print the warnings now. */
  hold(batch: WarningBatch): boolean {
    this.#held?.push(batch);
    return this.#held !== null;
  }

  /** Returns the warnings that were held back. Later warnings are printed at once. */
  release(): readonly WarningBatch[] {
    const held = this.#held ?? [];
    this.#held = null;
    return held;
  }

  /** Whether warnings are being held back. */
  get isHolding(): boolean {
    return this.#held !== null;
  }
}
