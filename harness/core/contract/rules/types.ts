/** The rules that a diagram states in a note or in the label of a `critical` fragment. docs/reference/rules.md lists them. */

/** A sentence of a diagram. */
export interface RuleText {
  readonly text: string;
  readonly file: string;
  readonly line: number;
}

/** What a rule demands. Arrows are indexes into `Contract.drawn`. */
export type Demand =
  /** `arrows` are those of the fragment. `repeats`: a loop around it may begin it again at once. */
  | { readonly kind: 'one-at-a-time'; readonly arrows: readonly number[]; readonly repeats: boolean }
  | { readonly kind: 'once'; readonly arrow: number }
  /** `isStrict` also forbids an equal value. `isOfReceiver`: the note stands at the arrow's receiver. */
  | {
      readonly kind: 'never-decreases';
      readonly arrow: number;
      readonly field: string;
      readonly isStrict: boolean;
      readonly isOfReceiver: boolean;
    }
  | { readonly kind: 'within'; readonly from: readonly number[]; readonly arrow: number; readonly maxMs: number }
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

/** A text that looks like a rule, and was not read. */
export interface UnreadRule extends RuleText {
  /** What to write instead. */
  readonly advice: string;
}
