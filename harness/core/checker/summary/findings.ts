import type { Contract, ValuePlan } from '../../contract/index.ts';
import type { SourcedEvent, Trace } from '../../trace/index.ts';
import type { Finding, InstanceVerdict, UndrawnWrite } from '../../verdict/index.ts';
import type { FailedCalls } from '../matching/error-replies.ts';
import type { Failure } from '../matching/handled-errors.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import type { SavedMark } from './saved-mark.ts';
import type { Counted } from './counted.ts';
import type { CrossInstanceCause } from './cross-instance.ts';

/** The results of checking a trace, or several logs, before they become a verdict. */
export interface Findings {
  readonly contract: Contract;
  readonly trace: Trace;
  readonly inside: readonly MatchedEvent[];
  readonly unmatched: readonly SourcedEvent[];
  readonly standing: ReadonlyMap<number, readonly MatchedEvent[]>;
  readonly instances: readonly InstanceVerdict[];
  /** Why the verdict cannot be a pass, whatever its instances say. */
  readonly reason: Finding | null;
  readonly failed: FailedCalls;
  /** The errors of this partition that are neither handled nor violations. */
  readonly unhandled?: readonly Failure[] | undefined;
  /** Warnings that relate several events, and so cannot be derived from examples. */
  readonly counted?: readonly Counted[];
  /** Says what the system did in place of an arrow that no run took. */
  readonly insteadOf?: (arrow: number) => string | undefined;
  /** Matched events without a full key that no instance consumed. */
  readonly ignored?: readonly MatchedEvent[];
  /** By arrow: the number of instances that shared another instance's event. */
  readonly sharedCounts?: ReadonlyMap<number, number>;
  /** With separate logs, the events that any of several instances may consume. */
  readonly shared?: readonly MatchedEvent[];
  /** Events caused by another instance. */
  readonly foreign?: readonly CrossInstanceCause[];
  /** The number of surplus events that no arrow consumed. */
  readonly surplusCount?: number;
  /** The instances of some calls were guessed, and every assignment that was tried has a violation. */
  readonly isGuessed?: boolean;
  /** The events come from one trace, not from separate logs. */
  readonly isSingleTrace?: true;
  /**
   * Traces that are known to match nothing are left out of `trace` (see `Router`). `events` is their number of events,
   * and `unmatched` their part of the unmatched events.
   */
  readonly repeats?: { readonly events: number; readonly unmatched: ReadonlySet<SourcedEvent> };
  /** How the drawn values were used, if any was. */
  readonly valuePlan?: ValuePlan;
  /** Present if the diagram's rules were checked: what a saved result keeps for them. */
  readonly marks?: () => readonly SavedMark[];
  /** Present if the event lists in these findings hold only one example of each kind. */
  readonly tally?: Tally;
}

/** The totals of a streamed check, in which each event of `Findings` is an example for many. */
export interface Tally {
  /** The numbers of all events and of matched events. */
  readonly events: number;
  readonly inside: number;
  /** The sum of `statuslessReplyCount` over all partitions. */
  readonly statusless?: number;
  /** How many events an example stands for. */
  readonly countOf: (example: SourcedEvent) => number;
  /** By message: the number of events that satisfied the precondition. */
  readonly standing: ReadonlyMap<number, number>;
  /** By arrow: milliseconds from send to receipt. */
  readonly latencies: ReadonlyMap<number, readonly number[]>;
  readonly undrawnWrites: readonly UndrawnWrite[];
  /** The warnings about IDs that refer to no event. */
  readonly dangling: readonly string[];
  /** Conforming runs that are not listed: one example of each kind, with its count. */
  readonly unlisted: readonly { readonly instance: InstanceVerdict; readonly count: number }[];
}

/** The number of events that these examples stand for. */
export const countAll = (events: readonly SourcedEvent[], tally: Tally | undefined): number =>
  tally === undefined ? events.length : events.reduce((sum, event) => sum + tally.countOf(event), 0);

/** How often the runs took an arrow. */
export const timesTaken = ({ instances, tally }: Findings, arrow: number): number =>
  instances.reduce((sum, { taken }) => sum + (taken[arrow] ?? 0), 0) +
  (tally?.unlisted ?? []).reduce((sum, { instance, count }) => sum + count * (instance.taken[arrow] ?? 0), 0);
