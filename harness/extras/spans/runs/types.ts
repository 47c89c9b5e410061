/** The input and the result of joining requests into runs. */
import type { EchoedValue } from '../../../core/checker/correlation/echoed-values.ts';

/** The summary of one trace (a request and its effects) that is used for joining. */
export interface RequestSummary {
  readonly traceId: string;
  readonly startMs: number;
  readonly endMs: number;
  /** The steps that it performs. Empty if the diagram does not show it. */
  readonly steps: readonly Step[];
  readonly values: readonly EchoedValue[];
  /** Its reply is an error that the diagram does not show. */
  readonly isFailed: boolean;
  /** The places of its first step whose drawn reply fits the real one, as `401` fits a challenge. Default: all. */
  readonly places?: readonly Place[];
}

/**
 * A range of arrows. All arrows of a loop or a `par` have the range of that fragment, because they may occur in any
 * order.
 */
export interface Place {
  readonly first: number;
  readonly last: number;
}

/** A kind of request in a flow. Its own range covers all of its places. Steps are compared by identity. */
export interface Step extends Place {
  /** Where it is drawn. A request that is repeated after a challenge has two places. */
  readonly places: readonly Place[];
  /** How often one run contains this step. In a loop, `max` is `Infinity`. */
  readonly min: number;
  readonly max: number;
}

/** What is known about a flow, apart from its steps. */
export interface JoinOptions {
  /** Only values under one of these names join. */
  readonly names?: ReadonlySet<string> | undefined;
  /** Whether the diagram allows these requests, in this order, as one run. Default: only their numbers are tested. */
  readonly isRun?: (requests: readonly RequestSummary[]) => boolean;
}

/** The requests of one run through a flow. */
export interface Run {
  /** The requests, ordered by start time. */
  readonly requests: readonly RequestSummary[];
  /** The values that joined it, the one with the most requests first. Empty if only time did. */
  readonly joinedBy: readonly EchoedValue[];
  /** Requests without a joining value that another run, active at the same time, could have made instead. */
  readonly guessed: readonly RequestSummary[];
  /** The steps for which another assignment by time could change the run's verdict. */
  readonly uncertain: readonly Step[];
  /** A value that joined requests which, in time order, belong to separate correct runs. */
  readonly disputed?: EchoedValue | undefined;
  /** These requests joined no run, and may belong to several. */
  readonly isUnjoined?: true;
}

/** The place of one trace in a run. */
export interface Membership {
  /**
   * The run's position among all runs, and the trace ID that its events get. `name` is undefined if the recording was
   * not divided.
   */
  readonly index: number;
  readonly name: string | undefined;
  /** The trace was assigned to the run by time, although another run was active too. */
  readonly isGuessed: boolean;
  /** Some requests of the recording joined no run. */
  readonly hasLeftovers: boolean;
  readonly doubts: Pick<Run, 'uncertain' | 'disputed'>;
}

/** The runs of each trace. A trace that issued a shared value is in several. */
export type RunAssignment = ReadonlyMap<string, readonly Membership[]>;
