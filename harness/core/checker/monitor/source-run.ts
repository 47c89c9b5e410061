/** The one type in which a source hands a run to the monitor. */
import type { ContractMessage } from '../../contract/index.ts';
import type { MatchedEvent, Values } from '../matching/matcher.ts';
import type { Note } from '../../verdict/index.ts';

/** One pass through a diagram, as a source found it. The source says what belongs to it, but not whether that is right. */
export interface SourceRun {
  /** Names the run in the verdict. */
  readonly key: Values;
  /** In trace order, including those that are out of order or repeated. */
  readonly events: readonly RunEvent[];
  /** By message. An excuse allows an arrow to be absent. It never allows one to be out of order. */
  readonly excuses: ReadonlyMap<number, Excuse>;
  /** By message, for those that name a number of objects or have a guard on one. */
  readonly amounts?: ReadonlyMap<number, Amounts>;
  /** Says what the system did in place of a message that is missing. */
  readonly insteadOf?: (message: ContractMessage) => string | undefined;
  /** The messages after the run's last one that no other run has either. */
  readonly unreached?: readonly number[] | undefined;
  /** What the source had to assume. `--sure` counts these notes. */
  readonly notes?: readonly Note[];
  /** What the trace would have to record for this run to pass. */
  readonly lack?: string | undefined;
  /** Why the run may be incomplete in a trace that is not. */
  readonly interruption?: string | undefined;
  /** The limit that kept the source from finding the run's events. The run is then inconclusive. */
  readonly limit?: string;
  /** No more events will come, so a required message without an event is missing. */
  readonly isComplete: boolean;
}

/** An event of a run, with the messages that it may count as. */
export interface RunEvent extends MatchedEvent {
  /**
   * Absent if the event must have a place in the diagram.
   * - `one-of-several`: its arrow stands for one of several such events, as `update status` does. One must have a place.
   * - `maybe-undrawn`: a recorded cause explains it without its arrow, as for a retry.
   */
  readonly doubt?: 'one-of-several' | 'maybe-undrawn' | undefined;
  /** By message: the event counts as it only together with an earlier event, as a reply does with its call. */
  readonly links?: ReadonlyMap<number, Link>;
}

/** An event, by its index, and the message that it must count as. */
export interface Link {
  readonly event: number;
  readonly message: number;
}

/** Why a message may be absent. */
export interface Excuse {
  /** Shown in the verdict of a run that needs it. Empty if it needs no mention. */
  readonly reason: string;
  /** The excuse holds only if this message is absent too: a call that did happen still needs its reply. */
  readonly unless?: number;
}

/** The numbers behind one message, over all runs of the same change. Each is absent if the trace cannot tell. */
export interface Amounts {
  /** The objects that the message happened to. */
  readonly objects?: readonly string[];
  /** The number of pods that the change concerns. */
  readonly size?: number | undefined;
  /** The pods of the workload before or after the change, whichever are more. */
  readonly total?: number | undefined;
  /** The most pods that ran at one time. */
  readonly runningMax?: number;
  /** The desired counts that its events wrote. */
  readonly desired?: readonly number[];
  /** How many pods were missing. Negative if there were too many. */
  readonly shortfall?: number | undefined;
}
