/** The result of an update. */
import type { Texts } from './draft.ts';
import type { Refusal } from './refusals.ts';

/** One edit, and the evidence for it. */
export interface SupportedEdit {
  readonly summary: string;
  /** The number of requests that need it, out of `reached` that get to its place in the diagram. */
  readonly requests: number;
  readonly reached: number;
  /** What those two numbers count, if not requests. */
  readonly unit?: 'run';
  /** Signs that the edit describes a bug, and prose that it may have made wrong. */
  readonly warnings: readonly string[];
  /** What the diagram requires before the edit, and not after it. */
  readonly stopsChecking: readonly string[];
}

/** `edited`: the trace conforms to `texts`. `writesLeft` has the labels of the undrawn writes that were not added. */
export type Update =
  | { readonly kind: 'current'; readonly writesLeft: readonly string[] }
  | {
      readonly kind: 'edited';
      readonly texts: Texts;
      readonly edits: readonly SupportedEdit[];
      /** With recorded calls: the diagram keeps calls that no test makes any more, so it needs a new entry in the lock. */
      readonly lock?: 'replace' | undefined;
      readonly writesLeft: readonly string[];
    }
  | { readonly kind: 'refused'; readonly refusal: Refusal };
