/** The types that the fitting passes share. */
import type { SourcedEvent, SpanEnd, TraceEvent } from '../../../trace/index.ts';

/** What the passes need to know about a diagram. `check` answers from the contract, and `bind` from similar names. */
export interface Drawing {
  /** The first of these names that a participant of the diagram has. */
  readonly nameOf: (names: readonly string[]) => string | undefined;
  /** Whether two different names stand for one participant of the diagram. */
  readonly isSameParticipant: (one: string, other: string) => boolean;
  /** The name of another participant to which an arrow from this sender with the event's label leads. */
  readonly receiverOf: (event: TraceEvent, from: string) => string | undefined;
  /** Whether an arrow between these participants matches the event. Null stands for any participant. */
  readonly hasArrow: (event: TraceEvent, from: string | null, to: string | null) => boolean;
}

/** An event after fitting. One that a pass rewrote refers to the recorded event. */
export type FittedEvent = SourcedEvent & { readonly original?: SourcedEvent };

/** Rewrites the events of complete traces, causes first. It returns the same array if there is nothing to change. */
export type FittingPass = (drawing: Drawing, events: readonly FittedEvent[]) => readonly FittedEvent[];

/** Replaces the event, and keeps the reference to the recorded one. */
export const rewritten = (sourced: FittedEvent, event: TraceEvent): FittedEvent => ({
  event,
  source: sourced.source,
  line: sourced.line,
  original: sourced.original ?? sourced,
});

/** A copy of the event with another parent, or with none. */
export function withParent(event: TraceEvent, parent: string | undefined): TraceEvent {
  const copy: { -readonly [Key in keyof TraceEvent]: TraceEvent[Key] } = { ...event };
  if (parent === undefined) delete copy.parent;
  else copy.parent = parent;
  return copy;
}

/** Every name of one end of an event. */
export const namesOf = (name: string, end: SpanEnd | undefined): readonly string[] => [name, ...(end?.aliases ?? [])];
