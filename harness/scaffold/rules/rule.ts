/** What the rules for a new binding have in common. */
import type { Contract } from '../../contract/index.ts';
import type { SpecVerdict } from '../../verdict/index.ts';
import type { Sample } from '../sample.ts';
import type { Inferred } from '../verify.ts';
import { comment } from '../yaml-text.ts';

/** A sample, and its verdict with timelines under the binding without strict rules. */
export interface Observed {
  readonly contract: Contract;
  readonly verdict: SpecVerdict;
  readonly sample: Sample;
  /** Checks the sample with other lines. Null if they are invalid, or fail a further run. */
  readonly tryLines: (lines: readonly string[]) => Inferred | null;
}

/** Adds to the lines of a binding. Returns the same array if it has nothing to add. */
export type Rule = (lines: readonly string[], observed: Observed) => readonly string[];

/** Marks a line that only the sample supports. */
export const REVIEW = 'REVIEW';

/** A comment with that mark. */
export const review = (reason: string): string => comment(`${REVIEW}: ${reason}`);
