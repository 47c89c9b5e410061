import type { SpecOptions } from '../input/specs.ts';

/** The options of `fuzz` that apply both to scenarios and to the faults of a command. */
export interface SearchOptions extends SpecOptions {
  readonly runs?: number;
  readonly time?: number;
  readonly seed: number;
  readonly replay?: string;
  readonly saved: boolean;
  readonly maxShrinkRuns?: number;
  readonly out: string;
  readonly keepTraces?: boolean;
  readonly json?: boolean;
  readonly html?: string;
  readonly junit?: string;
}
