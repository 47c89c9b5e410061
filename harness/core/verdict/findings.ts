/** What the stages of a check find, as data. `decide.ts` turns it into an outcome. */
import type { BlockingKind } from '../contract/index.ts';
import type { DECIDING, INFORMING } from './kinds.ts';

/** The options that raise a limit. */
export type LimitOption =
  | 'partitionEventsMax'
  | 'instancesMax'
  | 'runsMax'
  | 'termsMax'
  | 'orderStatesMax'
  | 'messagesMax';

/** A fact about a run or a diagram. Code reads its `kind`, and only people read its `text`. */
export type Finding =
  | { readonly kind: PlainKind; readonly text: string }
  | Limit
  /** The run is allowed by the exceptions with these reasons. */
  | { readonly kind: 'excused'; readonly text: string; readonly exceptions: readonly string[] }
  | Note;

/** The kinds of finding that decide at once, and have only a text. */
export type PlainKind = Exclude<keyof typeof DECIDING, 'limit' | 'excused'>;

/** The kinds of finding that a verdict lists. They take effect last, in `conclude`. */
export type NoteKind = BlockingKind | keyof typeof INFORMING;

/** A finding that a verdict lists. */
export interface Note {
  readonly kind: NoteKind;
  readonly text: string;
  /** What its settling line names: the labels of arrows or loops, or the names of values, rules or files. */
  readonly subjects?: readonly string[] | undefined;
  /** Narrower subjects for `accept`, which allow only what this trace has. If there are none, no line is offered. */
  readonly cases?: readonly string[] | undefined;
  /** What the trace has, for a settling line that repeats it. */
  readonly value?: string | undefined;
  /** It only gives background, which short output may leave out. */
  readonly isBackground?: boolean | undefined;
  /** Names a part of the run that was left out, in words that do not depend on the system. JUnit lists it as skipped. */
  readonly skipped?: string | undefined;
}

/** A search or a table reached its limit. */
export interface Limit {
  readonly kind: 'limit';
  readonly text: string;
  readonly option?: LimitOption;
}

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
