import type { Answer, Review, TestedOperation } from '../review/index.ts';
import type { Remedy, SpecVerdict } from '../../core/verdict/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type { SourceReader } from '../../report/types.ts';

/** A review with what is needed to draw it. `specs` has the order of `review.diagrams`. */
export interface ReviewView {
  readonly review: Review;
  readonly specs: readonly { readonly diagram: Diagram; readonly verdict: SpecVerdict }[];
}

/** An arrow of a diagram. If the diagram has no such arrow, its first unsettled one is meant. */
export type Selection = Pick<Answer, 'diagram' | 'arrow'>;

/** Some answers, and the remedy that was chosen after them. `diagram` is an index into the review with those answers. */
export interface Round {
  readonly answers: readonly Answer[];
  readonly diagram: number;
  readonly rule: string;
}

/** All that is not saved yet. A remedy may move arrows, so `answers` refers to the diagrams after the last round. */
export interface Choices {
  readonly rounds?: readonly Round[] | undefined;
  readonly answers: readonly Answer[];
}

/** What the page's script sends. The server keeps no choices, so each request has all that are not saved. */
export interface PageState extends Choices {
  readonly selection: Selection;
  /** Selects the next arrow that needs review or violates instead, if there is one. */
  readonly shouldAdvance: boolean;
  /** The words of a search among the recorded calls. */
  readonly search?: string | undefined;
}

/** The tried remedies of a diagram. `note` says why there may be others. */
export interface Offered {
  readonly remedies: readonly Remedy[];
  readonly note?: string;
}

/** What the page shows beyond the review. Each is asked for only if the selection needs it. */
export interface PageSources {
  readonly search: (text: string) => readonly TestedOperation[];
  readonly remediesOf: (diagram: number) => Promise<Offered>;
  readonly excerptsAt: SourceReader;
  /** The command that checks this recording. */
  readonly checkCommand?: string | undefined;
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
