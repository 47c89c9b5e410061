/** The rules that a diagram states in a note or label, or its binding in `within` and `exclusive`. docs/reference/rules.md lists them. */

/** A sentence of a diagram, or an entry of its binding. */
export interface RuleText {
  readonly text: string;
  readonly file: string;
  readonly line: number;
}

/** The arrows between which a time is measured. */
export interface Stretch {
  readonly from: readonly number[];
  readonly arrow: number;
  /** For `of the previous ping`: the arrows that show that its loop has ended. */
  readonly exits?: readonly number[];
  /** For a limit without `of`: the stretch that ends above the note, if the note may be about that one instead. */
  readonly otherReading?: Stretch;
}

/** What a rule demands. Arrows are indexes into `Contract.drawn`. */
export type Demand =
  /** `arrows` are those of the fragment. `repeats`: a loop around it may begin it again at once. `most` is 1 by default. */
  | {
      readonly kind: 'one-at-a-time';
      readonly arrows: readonly number[];
      readonly repeats: boolean;
      readonly most?: number;
    }
  /** A run has at most `most` open passes of a loop, each from one of the `firsts` to one of the `lasts`. */
  | {
      readonly kind: 'passes-at-a-time';
      readonly firsts: readonly number[];
      readonly lasts: readonly number[];
      readonly most: number;
      /** The diagram has no arrow outside the loop, so each pass may be a run of its own. */
      readonly isWholeDiagram: boolean;
    }
  | { readonly kind: 'once'; readonly arrow: number }
  /** `isStrict` also forbids an equal value. `isOfReceiver`: the note stands at the arrow's receiver. */
  | {
      readonly kind: 'never-decreases';
      readonly arrow: number;
      readonly field: string;
      readonly isStrict: boolean;
      readonly isOfReceiver: boolean;
      /** Present if the sentence says which values it compares. */
      readonly scope?: 'each run' | 'all runs';
    }
  | (Stretch & { readonly kind: 'within'; readonly maxMs: number })
  | (Stretch & { readonly kind: 'at-least'; readonly minMs: number })
  | { readonly kind: 'none-after'; readonly arrow: number; readonly others: readonly number[] }
  /** A branch, with these `arrows`, for the runs in which fewer than `limit` members have sent one of the `answers`. */
  | {
      readonly kind: 'fewer-than';
      readonly arrows: readonly number[];
      readonly answers: readonly number[];
      readonly limit: number;
      readonly field?: { readonly name: string; readonly value: string } | undefined;
    };

/** The runs that have the same values for the names in `per` form a group, and each group obeys the rule for itself. */
export type Rule = RuleText & Demand & { readonly per: readonly string[] };

/** A text that may be a rule, and was not read. */
export interface UnreadRule extends RuleText {
  /** What to write instead. */
  readonly advice: string;
  /** The text is a label, which is no unread rule if the check reads it as a count or a condition. */
  readonly mayBeRead?: true;
}
