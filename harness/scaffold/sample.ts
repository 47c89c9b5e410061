import { maskData } from '../secrets/index.ts';
import type { Trace, TraceEvent } from '../trace/index.ts';
import { callTreeOf, type CallTree } from './structure/call-tree.ts';
import { withoutHousekeeping } from './structure/fittings.ts';

/** The part of a trace that inference reads. */
export interface Sample {
  /** The unmasked events, against which an inferred binding is checked. */
  readonly trace: Trace;
  /** The same events with their secrets masked. All text that is written comes from these. */
  readonly masked: Trace;
  /** Some event has a parent or a trace ID. */
  readonly hasStructure: boolean;
  readonly hasSpans: boolean;
  /** The call tree of the masked events without their requests' housekeeping, built on first use. */
  readonly tree: () => CallTree;
}

const isRoot = ({ parent }: TraceEvent): boolean => parent === undefined;

/** By default, inference reads this many events. */
export const SAMPLE_EVENTS = 50_000;

/** Takes the first events of a trace. Requests with a trace ID are kept complete. */
export function firstEvents(trace: Trace, count = SAMPLE_EVENTS): Trace {
  if (trace.events.length <= count) return trace;
  const events = trace.events.slice(0, count);
  const unfinished = new Set(trace.events.slice(count).map(({ event }) => event.traceId));
  const complete = events.filter(({ event }) => !unfinished.has(event.traceId));
  return unfinished.has(undefined) || complete.length === 0
    ? { ...trace, events, ended: false }
    : { ...trace, events: complete };
}

/** Takes the first events of a trace, and masks their secrets. */
export function sampleOf(source: Trace, count = SAMPLE_EVENTS): Sample {
  const trace = firstEvents(source, count);
  const hasStructure = trace.events.some(({ event }) => event.parent !== undefined || event.traceId !== undefined);
  const masked = maskData(trace);
  let tree: CallTree | undefined;
  return {
    trace,
    masked,
    hasStructure,
    hasSpans: trace.events[0]?.event.span !== undefined,
    tree: () => (tree ??= callTreeOf(withoutHousekeeping(masked.events, isRoot).map(({ event }) => event))),
  };
}
