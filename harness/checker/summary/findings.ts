import type { Contract } from '../../contract/index.ts';
import type { SourcedEvent, Trace } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import type { FailedCalls } from '../matching/error-replies.ts';
import type { LabelledEvent } from '../matching/matcher.ts';
import type { Counted } from './counted.ts';
import type { ForeignCause } from './cross-instance.ts';

/** What was found out about a trace, or about several logs. */
export interface Findings {
  readonly contract: Contract;
  readonly trace: Trace;
  readonly inside: readonly LabelledEvent[];
  readonly unmatched: readonly SourcedEvent[];
  readonly standing: ReadonlyMap<number, readonly number[]>;
  readonly instances: readonly InstanceVerdict[];
  readonly reason: string | null;
  readonly failed: FailedCalls;
  /** Warnings that relate several events, and so cannot be derived from examples. */
  readonly counted?: readonly Counted[];
  /** Of those inside, the events without the whole key that no instance took; a stream does not follow them. */
  readonly ignored?: readonly LabelledEvent[];
  /** By drawn arrow: instances that were given an event of another one; a stream does not count them. */
  readonly lent?: ReadonlyMap<number, number>;
  /** Of logs: events that several instances may each take or leave. */
  readonly shared?: readonly LabelledEvent[];
  /** Events that were set off by what is about another instance; a stream does not ask. */
  readonly foreign?: readonly ForeignCause[];
  /** How many events are one too many of an instance, which no arrow took. */
  readonly leftOut?: number;
  /** Whose some calls are was guessed, and something is wrong in each way that was tried. */
  readonly isGuessed?: boolean;
  /** The events are those of one trace, not of the logs of some participants. */
  readonly isWhole?: true;
  /** What a stream counted; its events are examples then. */
  readonly tally?: Tally;
}

/** What a stream counted instead of keeping the events: those of `Findings` are then examples, each of many. */
export interface Tally {
  /** All events, and those that belong to the contract. */
  readonly events: number;
  readonly inside: number;
  /** The trace's events are examples of all that the binding asks for: what is in none of them is nowhere. */
  readonly hasAllNames?: boolean;
  /** The sum of `statuslessReplyCount` over all partitions. */
  readonly statusless?: number;
  /** How many events an example stands for. */
  readonly countOf: (example: SourcedEvent) => number;
  /** By contract message: events that showed it standing. */
  readonly standing: ReadonlyMap<number, number>;
  /** By arrow: milliseconds from send to receipt. */
  readonly latencies: ReadonlyMap<number, readonly number[]>;
  /** What is to be said of replies that name no event. */
  readonly dangling: readonly string[];
  /** Runs that went as drawn and are not listed: one of each kind, and how many there are. */
  readonly unlisted: readonly { readonly instance: InstanceVerdict; readonly count: number }[];
}

/** How many events these are. */
export const countAll = (events: readonly SourcedEvent[], tally: Tally | undefined): number =>
  tally === undefined ? events.length : events.reduce((sum, event) => sum + tally.countOf(event), 0);
