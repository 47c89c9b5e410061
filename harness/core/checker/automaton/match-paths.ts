import { FAIL, LimitExceeded, type Term } from '../algebra/terms.ts';
import { withinLimits } from './compile.ts';

/** One possible attribution of a run's events to messages. */
export interface Path<T> {
  /** The residual term under this attribution. */
  readonly term: Term;
  /** The differences from the run's provisional attribution, or null if there are none. */
  readonly corrections: T | null;
}

/** The limit on paths kept for one run. Later ones are dropped. */
export const PATHS_MAX = 64;

/**
 * A lower limit on paths, used if the instance has unobserved sends. Each step of a path is then a search (see
 * `stepTerm`).
 */
export const COSTLY_PATHS_MAX = 8;

/** How one letter extends a path. */
export interface PathStep<T> {
  readonly step: (term: Term, message: number) => Term;
  /** The messages that the letter matches. */
  readonly messages: readonly number[];
  /** The corrections of a path after the letter is attributed to `message`. */
  readonly correct: (previous: T | null, message: number) => T | null;
  readonly pathsMax?: number;
}

/**
 * Extends the paths by one letter, keeping the first path for each residual term. Branches with a common prefix stay
 * alive until an event separates them, and only the survivor counts as covered. Returns no paths if a limit is
 * exceeded.
 */
export function advance<T>(paths: readonly Path<T>[], letter: PathStep<T>): readonly Path<T>[] {
  const { step, messages, correct, pathsMax = PATHS_MAX } = letter;
  const pathsByTerm = new Map<Term, Path<T>>();
  try {
    for (const { term: before, corrections } of paths)
      for (const message of messages) {
        const term = step(before, message);
        if (term === FAIL || pathsByTerm.has(term)) continue;
        pathsByTerm.set(term, { term, corrections: correct(corrections, message) });
        if (pathsByTerm.size >= pathsMax) return [...pathsByTerm.values()];
      }
  } catch (error) {
    // Attribution does not affect the outcome, so the check continues without it.
    if (!(error instanceof LimitExceeded)) throw error;
    return [];
  }
  return [...pathsByTerm.values()];
}

/** The first accepting path, or undefined if there is none or a limit is exceeded. */
export function acceptingPath<T>(paths: readonly Path<T>[], accepts: (term: Term) => boolean): Path<T> | undefined {
  const found = withinLimits(() => paths.find(({ term }) => accepts(term)));
  return found instanceof LimitExceeded ? undefined : found;
}

/** A linked list of events that belong to `message`, although they were provisionally attributed to `counted`. */
export interface Correction {
  readonly index: number;
  readonly counted: number;
  readonly message: number;
  /** False for a separate receipt, because its event was counted at the send. */
  readonly isCounted: boolean;
  readonly previous: Correction | null;
}
