/** The types that the fitting passes share. */
import type { SourcedEvent, SpanEnd, TraceEvent } from '../../../../core/trace/index.ts';
import type { Drawing } from '../../../../core/checker/planning/drawing.ts';

/** An event returned by `fitEvents`. If a pass rewrote it, `original` is the event as it was recorded. */
export type FittedEvent = SourcedEvent & { readonly original?: SourcedEvent };

/**
 * Rewrites the events of complete traces, in which each event is listed after its cause. Returns the same array if
 * there is nothing to change.
 */
export type FittingPass = (drawing: Drawing, events: readonly FittedEvent[]) => readonly FittedEvent[];

/** Replaces the event, and keeps the reference to the recorded one. */
export const rewritten = (sourced: FittedEvent, event: TraceEvent): FittedEvent => ({
  event,
  source: sourced.source,
  line: sourced.line,
  original: sourced.original ?? sourced,
});

/** A copy of the event with another parent, or with none. */
export const withParent = (event: TraceEvent, parent: string | undefined): TraceEvent =>
  // An undefined field counts as absent. Deleting it would make the object slow to read.
  Object.assign({}, event, { parent });

/** Every name of one end of an event. */
export const namesOf = (name: string, end: SpanEnd | undefined): readonly string[] => [name, ...(end?.aliases ?? [])];
