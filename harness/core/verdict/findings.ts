/** What the stages of a check find, as data. `decide.ts` turns it into an outcome. */

/** The options that raise a limit. */
export type LimitOption =
  | 'partitionEventsMax'
  | 'instancesMax'
  | 'runsMax'
  | 'termsMax'
  | 'orderStatesMax'
  | 'messagesMax';

/** A fact that can change the outcome of a run or a diagram. Code reads its `kind`, and only people read its `text`. */
export type Finding =
  | { readonly kind: PlainKind; readonly text: string }
  | Limit
  /** The run is allowed by the exceptions with these reasons. */
  | { readonly kind: 'excused'; readonly text: string; readonly exceptions: readonly string[] };

/** A search or a table reached its limit. */
export interface Limit {
  readonly kind: 'limit';
  readonly text: string;
  readonly option?: LimitOption;
}

type PlainKind =
  /** A rule or an invariant is broken. */
  | 'violation'
  /** The trace has several readings, and they have different outcomes. */
  | 'ambiguous'
  /** The start of the run is not in the trace. */
  | 'begun-before'
  /** Something that could change the outcome was not recorded. */
  | 'missing-evidence'
  /** The grid ended before all scenarios of the diagram were played. */
  | 'unfinished'
  /** Something that could change the outcome was recorded, but could not be used. */
  | 'unused-evidence'
  /** The author has to say what an arrow means, or correct the binding. */
  | 'needs-review'
  /** The trace itself declares that it has lost events. */
  | 'declared-loss'
  /** A part of the diagram that must be checked was not reached. */
  | 'unreached'
  /** No event matched an arrow. */
  | 'nothing-matched'
  /** The tests that follow the diagram did not run. */
  | 'tests-not-run'
  /** Something was left out of a check that has to cover everything, as with `--sure`. */
  | 'partly-checked'
  /** Separate logs can be interleaved to give one run, or several in a row. */
  | 'possible-run'
  | 'possible-runs';

/** `bound` names the limit, as in "100000 runs". */
export const limitExceeded = (bound: string, option?: LimitOption): Limit => ({
  kind: 'limit',
  text: `limit exceeded: ${bound}`,
  ...(option && { option }),
});

/** An exception as a verdict names it. */
export const describeException = (reason: string): string => `exception "${reason}"`;

/** The finding for a run that the exceptions with these reasons allow. */
export const excusedBy = (exceptions: readonly string[]): Finding => ({
  kind: 'excused',
  text: exceptions.map(describeException).join(', '),
  exceptions,
});

/** The reasons of the exceptions that a run needed. */
export const exceptionsOf = ({ finding }: { readonly finding?: Finding }): readonly string[] =>
  finding?.kind === 'excused' ? finding.exceptions : [];
