import type { Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { RunCollector } from '../alignment/failed-runs.ts';
import type { Machine } from '../automaton/step.ts';
import type { TraceOrder } from '../partial-order/decide.ts';
import type { Slice } from '../slicing/slices.ts';
import type { Misdirected } from '../violations/misdirected.ts';
import type { AnonymousRuns } from './anonymous-runs.ts';
import type { OpenReplies } from '../matching/open-replies.ts';

/** The input for checking one instance. */
export interface InstanceContext {
  readonly machine: Machine;
  readonly slice: Slice;
  readonly facts: TraceFacts;
}

/** The properties of the trace that a run depends on. Events are identified by their index in the trace. */
export interface RunFacts {
  /** The trace has a `begin` marker. */
  readonly begun: boolean;
  /** No more events will follow, so a pending message is missing. */
  readonly complete: boolean;
  /** The trace has ended, although `complete` is false because an exception lets the run stop early. */
  readonly hasEnded?: boolean;
  /** The happens-before order. Null or absent for a single clock domain, where positions order all events. */
  readonly order?: TraceOrder | null;
  readonly eventAt?: (index: number) => SourcedEvent | undefined;
  /** Whether an out-of-order event without the full key may be left to another instance. */
  readonly mayDecline?: (index: number) => boolean;
  /** Only the outcome is needed: stop at the first violation and do not describe it. */
  readonly outcomeOnly?: boolean;
}

/** The input that all instances of a trace share, and the collectors that a check writes to. */
export interface TraceFacts extends RunFacts {
  readonly order: TraceOrder | null;
  /** The positions of the events that match each precondition message. */
  readonly preconditions: ReadonlyMap<number, readonly number[]>;
  /** Finds the events that nearly match a message. Called only if a message is missing. */
  readonly misdirected?: () => readonly Misdirected[];
  /** How many runs this instance may still report, and the limit for all instances together. */
  readonly runs?: { readonly left: number; readonly max: number };
  /** Set for plain and native events, which the search decides. */
  readonly search?: SearchFacts | undefined;
  /** The limit on the readings that the search tries for an instance. */
  readonly readingsMax?: number | undefined;
  /** Collects violating runs for alignment. */
  readonly failed?: RunCollector | undefined;
  /** Collects incomplete runs, to compute their shortest completion. */
  readonly unfinished?: RunCollector | undefined;
  /** Collects the runs that have no event with the full key. If absent, they count as runs of this instance. */
  readonly anonymousRuns?: AnonymousRuns | undefined;
  /** Collects the events of each run, by its number. */
  readonly runEvents?: Map<number, RunEvents>;
  /** Collects the events that an instance consumed or reported. */
  readonly accounted?: Set<number>;
  /** Collects the events with the full key that their instance rejected as surplus. */
  readonly rejected?: Set<number>;
  /** Called for each event without the full key that the instance skipped. */
  readonly onSkipped?: (index: number, skip: SkipInfo) => void;
  /** Called for each event without the full key that the instance consumed. */
  readonly onConsumed?: (event: ConsumedEvent) => void;
  /** The instance is anonymous: none of its events carries a key. */
  readonly isAnonymous?: boolean;
  /** The contract before its loops were expanded. Placeholders are compared only if this is set. */
  readonly unexpanded?: Contract;
  /** Whether the instance would conform if the iterations of this loop, by fragment index, could overlap. */
  readonly conformsInParallel?: (loop: number) => boolean;
  /** Fill `InstanceVerdict.timeline`. */
  readonly timelines?: boolean;
}

/** What the search needs to know about the trace around an instance. */
export interface SearchFacts {
  /** Whether no drawn event of the entire trace precedes this one. */
  readonly isFirstEvent: (index: number) => boolean;
  readonly openReplies: () => OpenReplies;
  readonly usesQuickMonitor: boolean;
  /** The trace was merged from the logs of several nodes, so it does not show what was on its way at once. */
  readonly isMerged: boolean;
}

/** The events that a run consumed, each with its message, and those that it reported as surplus. */
export interface RunEvents {
  readonly assigned: ReadonlyMap<number, number>;
  readonly rejected: ReadonlySet<number>;
  readonly originals?: Machine['originals'];
}

/**
 * Why an instance skipped an event.
 * - `past`: it had already passed that point of the diagram.
 * - `within`: the event was out of order in an active run.
 * - `unstarted`: no event had identified the instance yet.
 * - `dropped`: it restarted at a later event that can also start a run.
 */
export type SkipReason = 'past' | 'within' | 'unstarted' | 'dropped';

/** Describes an event without the full key that an instance skipped. */
export interface SkipInfo {
  readonly reason: SkipReason;
  /** The event can start a run. */
  readonly canStart: boolean;
}

/** An event without the full key that an instance consumed. */
export interface ConsumedEvent {
  readonly index: number;
  /** An earlier event of the run carried the full key. */
  readonly isIdentified: boolean;
}

/** The facts without the collectors, for a check that must have no side effects. */
export function trialFacts({
  begun,
  complete,
  hasEnded = false,
  preconditions,
  order,
  mayDecline,
  search,
}: TraceFacts): TraceFacts {
  return {
    begun,
    complete,
    hasEnded,
    preconditions,
    order,
    search,
    ...(mayDecline && { mayDecline }),
  };
}
