/** What the check of a large trace takes and gives. */
import { PARTITION_EVENTS_MAX, type PartitionOptions } from '../../core/checker/in-memory/options.ts';
import type { PartitionResult } from '../../core/checker/results/partition-result.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { SourceSummary, TraceReadOptions } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { projectionOf } from '../../large-traces/index.ts';
import type { IndexOptions, Projection } from '../../large-traces/indexing/index.ts';

/** Options of `checkStream`. */
export interface StreamOptions extends Omit<PartitionOptions, 'complete'>, TraceReadOptions {
  /** As for `check`. A function decides it from what reading the trace found. */
  readonly complete?: boolean | ((summary: SourceSummary) => boolean);
  /** Maximum number of native or plain events. Default: 1,000,000,000. */
  readonly eventsMax?: number;
}

/** The result of `checkStream`. If `summary.diagnostics` includes an error, there are no verdicts or results. */
export interface StreamedCheck {
  /** One verdict per contract. */
  readonly verdicts: readonly SpecVerdict[];
  /** The same in a form that `mergeResults` can combine with the results of other traces. */
  readonly results: readonly PartitionResult[];
  readonly summary: SourceSummary;
  /** The number of events, if the trace was large enough to be indexed. */
  readonly eventCount?: number;
  /** How the events were read, if they are a control plane's in its own words. */
  readonly translation?: readonly string[];
}

const EVENTS_MAX = 1_000_000_000;
/** Sorting needs about a quarter of the memory per event that the full checker does. */
const SORT_FACTOR = 4;

/** The options for an index of what these contracts read. */
export const indexOptions = (contracts: readonly Contract[], options: StreamOptions): IndexOptions =>
  indexOptionsFor(projectionOf(contracts), { contracts, partial: options.complete === false, ...options });

/** The options for an index that has the limits and the progress reports of a check. */
export const indexOptionsFor = (projection: Projection, options: StreamOptions): IndexOptions => ({
  eventsMax: EVENTS_MAX,
  ...options,
  projection,
  sortMax: SORT_FACTOR * Math.max(PARTITION_EVENTS_MAX, options.partitionEventsMax ?? 0),
  onProgress: (events) => options.onProgress?.({ phase: 'reading', events }),
});

/** Whether the trace could not be read. */
export const hasErrors = ({ diagnostics }: SourceSummary): boolean =>
  diagnostics.some(({ severity }) => severity === 'error');

/** The options, once it is known whether the trace is complete. */
export const resolve = ({ complete, ...options }: StreamOptions, summary: SourceSummary): PartitionOptions =>
  complete === undefined
    ? options
    : { ...options, complete: typeof complete === 'boolean' ? complete : complete(summary) };
