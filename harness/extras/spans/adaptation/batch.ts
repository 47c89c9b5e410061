import type { ContractMessage } from '../../../core/contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../../core/trace/index.ts';
import type { SpanEvent } from '../events/index.ts';
import type { ScopedEvent } from '../../../core/checker/matching/match-result.ts';
import type { Warnings } from '../../../core/checker/summary/counted.ts';
import type { CheckPlan } from './plan.ts';
import type { Gap } from './scope/reach.ts';

/** The state that the steps of `prepareEvents` share. */
export interface Batch {
  readonly plan: CheckPlan;
  /** The limit on the search through the orders of events with equal timestamps. */
  readonly statesMax: number | undefined;
  readonly warnings: Warnings;
  /** By trace ID: why a violation in that trace may be an artifact of the recording. */
  readonly gaps: Map<string | undefined, readonly Gap[]>;
}

type Marks = Exclude<keyof ScopedEvent, keyof TraceEvent>;

/** A copy of a span event that is being adapted to one contract. */
export interface Draft extends SpanEvent {
  readonly event: SpanEvent['event'] & { -readonly [Mark in Marks]?: ScopedEvent[Mark] & {} };
  readonly original: SourcedEvent;
  /** The event's parent or, for a reply, its call. */
  readonly cause: Draft | undefined;
  /** The contract messages that the event matches. */
  messages: readonly ContractMessage[];
  /**
   * The lifelines that an unnamed peer could be, if it was identified only by the arrow's label (see
   * `Resolved.assumed`).
   */
  assumed: readonly number[] | undefined;
  /** For a call, when its caller received the reply. */
  returnedMs: number | undefined;
  /**
   * The request through which the event's trace entered the diagram (see `CheckPlan.entries`). Undefined if the event
   * is out of scope.
   */
  entry: Draft | undefined;
}
