import type { Answer } from '../../authoring/review/index.ts';
import type { ReviewView } from '../../report/index.ts';

export type { ReviewView };

/** Why answers cannot be checked or saved, in a sentence for the user. */
export interface Refusal {
  readonly error: string;
}

/** The diagrams of a project and one recording. */
export interface ReviewSession {
  /** The review as it would be with these answers in the bindings. It writes nothing. */
  readonly view: (answers: readonly Answer[]) => Promise<ReviewView | Refusal>;
  /** Writes the answers to the bindings, and updates the lock. Returns a line for each file. */
  readonly save: (answers: readonly Answer[]) => Promise<{ readonly lines: readonly string[] } | Refusal>;
}
