import { limitExceeded, type Finding } from '../../verdict/index.ts';
import type { AlignmentBounds } from '../alignment/align.ts';

/** Limits on monitoring. Exceeding one gives an `inconclusive` verdict that names it. */
export interface SliceBounds {
  /** Maximum number of runs that are checked together. Default: 100,000. */
  readonly runsMax?: number;
  /** Maximum number of states of a compiled contract. Default: 500,000. */
  readonly termsMax?: number;
  /** Maximum number of states in one search: through the orders that several clocks allow, or the readings of a run. Default: 50,000. */
  readonly orderStatesMax?: number;
  /** Maximum number of messages of one instance after expanding its `each` loops. Default: 20,000. */
  readonly messagesMax?: number;
  /**
   * Above this many pairs of an instance and an uncorrelated event, a failing instance is offered only the
   * uncorrelated events near its own. Default: 100,000.
   */
  readonly commonMax?: number;
}

/** Options of `check`. Exceeding a limit gives an `inconclusive` verdict that names it. */
export interface CheckOptions extends SliceBounds {
  /** No more events will come, so a missing message is a violation. Default: whether the trace has an end marker. */
  readonly complete?: boolean;
  /** How many milliseconds two clocks may differ by, unless the binding or config has `skew`. Default: 1,000. */
  readonly skew?: number;
  /** Maximum number of instances that are checked together. Default: 100,000. */
  readonly instancesMax?: number;
  /** Limits of the search for the smallest fix of a failed run. They do not affect outcomes. */
  readonly alignment?: AlignmentBounds;
  /** For incomplete instances, find the shortest sequence of messages that would complete them. */
  readonly finish?: boolean;
  /** Collect `InstanceVerdict.timeline` for the HTML report. */
  readonly timelines?: boolean;
  /** Accept runs without the search where that is possible. Outcomes are the same either way, except at a limit. Default: true. */
  readonly usesQuickMonitor?: boolean;
}

/** Options for checking a trace in partitions. The limits of `CheckOptions` apply to each partition. */
export interface PartitionOptions extends CheckOptions {
  /** False if the result will not be merged with others, so that it needs no marks for the diagram's rules. */
  readonly keepsMarks?: boolean;
  /** Maximum number of events that are checked together in memory. Default: 1,000,000. */
  readonly partitionEventsMax?: number;
  /** Traces up to this size are checked in one piece, and spans are read in batches of this size. Default: 5,000 events. */
  readonly batchEvents?: number;
  /** List every instance, instead of counting those beyond the listing limits. */
  readonly listAll?: boolean;
  /** Reuse the result of a trace of spans for later traces of its shape. Verdicts are the same either way. Default: true. */
  readonly reusesResults?: boolean;
  /** Called repeatedly during a long check. */
  readonly onProgress?: (progress: Progress) => void;
}

/** How far a check has come. `done` and `total` count partitions. */
export type Progress =
  | { readonly phase: 'reading'; readonly events: number }
  | { readonly phase: 'checking'; readonly spec: string; readonly done: number; readonly total: number };

export const BATCH_EVENTS = 5_000;
export const PARTITION_EVENTS_MAX = 1_000_000;

/** The reason for an inconclusive verdict on events that cannot be split into small enough partitions. */
export const partitionLimitReason = (eventsMax: number): Finding =>
  limitExceeded(
    `more than ${eventsMax} events must be checked together; record the instance key, "parent" or "traceId" on every event, or raise --max-partition-events`,
    'partitionEventsMax',
  );
