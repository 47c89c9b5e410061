import type { Answer, Review } from '../../authoring/review/index.ts';
import type { SpecVerdict } from '../../checking/verdict/index.ts';
import type { Diagram } from '../../diagrams/diagram/index.ts';

/** A review with what is needed to draw it. `specs` has the order of `review.diagrams`. */
export interface ReviewView {
  readonly review: Review;
  readonly specs: readonly { readonly diagram: Diagram; readonly verdict: SpecVerdict }[];
}

/** An arrow of a diagram. If the diagram has no such arrow, its first unsettled one is meant. */
export type Selection = Pick<Answer, 'diagram' | 'arrow'>;

/** What the page's script sends. The server keeps no answers, so each request has all that are not saved. */
export interface PageState {
  readonly answers: readonly Answer[];
  readonly selection: Selection;
  /** Selects the next unsettled arrow instead, if there is one. */
  readonly shouldAdvance: boolean;
}

/** The markup of each part of the page by its element's ID, and the arrow that it shows. */
export interface PageParts {
  readonly parts: Readonly<Record<string, string>>;
  readonly selection: Selection;
}

/** What the server returns. `saved` has a line for each file that it wrote. */
export interface PageUpdate extends Partial<PageParts> {
  readonly saved?: readonly string[];
  readonly error?: string;
}
