import type { SourcedEvent } from '../../trace/index.ts';

/** What the checker may ask about the events that a partition lacks, so that a run has one outcome at every size. */
export interface Outside {
  /** The messages that events before the partition's first may be. */
  readonly earlierMessages: () => readonly number[];
  /** The undrawn messages that one of its replies may answer. */
  readonly oneWayMessages: () => readonly SourcedEvent[];
}

/** For a partition that is the entire trace. */
export const NOTHING_OUTSIDE: Outside = {
  earlierMessages: () => [],
  oneWayMessages: () => [],
};
