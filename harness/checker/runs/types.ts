/** The input and the result of joining requests into runs. */
import type { EchoedValue } from './values.ts';

/** The summary of one trace (a request and its effects) that is used for joining. */
export interface RequestSummary {
  readonly traceId: string;
  readonly startMs: number;
  readonly endMs: number;
  /** The steps that it performs. Empty if the diagram does not show it. */
  readonly steps: readonly Step[];
  readonly values: readonly EchoedValue[];
  readonly isFailed: boolean;
}

/** A kind of request in a flow. Steps are compared by identity. */
export interface Step {
  /** The positions of its first and last arrow. */
  readonly first: number;
  readonly last: number;
  /** The most times that one run may contain this step. */
  readonly max: number;
}

/** The requests of one run through a flow. */
export interface Run {
  /** The requests, ordered by start time. */
  readonly requests: readonly RequestSummary[];
  /** The values that joined it, the one with the most requests first. Empty for the requests that joined no run. */
  readonly joinedBy: readonly EchoedValue[];
  /** Requests without a joining value that another run, active at the same time, could have made instead. */
  readonly guessed: readonly RequestSummary[];
}

/** The place of one trace in a run. */
export interface Membership {
  /**
   * The run's position among all runs, and the trace ID that its events get. `name` is undefined if no value joined any
   * run of the recording.
   */
  readonly index: number;
  readonly name: string | undefined;
  /** The trace was assigned to the run by time, although another run was active too. */
  readonly isGuessed: boolean;
  /** Some requests of the recording joined no run. */
  readonly hasLeftovers: boolean;
}

/** The runs of each trace. A trace that issued a shared value is in several. */
export type RunAssignment = ReadonlyMap<string, readonly Membership[]>;
