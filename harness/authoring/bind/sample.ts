import { withoutCalls } from '../../extras/calls/checker/index.ts';
import { maskData } from '../../core/base/secrets/index.ts';
import { firstEvents, type Trace, type TraceEvent } from '../../core/trace/index.ts';
import { callTreeOf, type CallTree } from './align/call-tree.ts';
import { withoutHousekeeping } from './align/fittings.ts';

/** The part of a trace that inference reads. */
export interface Sample {
  /** The unmasked events, against which an inferred binding is checked. */
  readonly trace: Trace;
  /** If the trace has recorded calls: all of it. The other fields have only its other events. */
  readonly withCalls?: Trace;
  /** The same events with their secrets masked. All text that is written comes from these. */
  readonly masked: Trace;
  /** Some event has a parent or a trace ID. */
  readonly hasStructure: boolean;
  readonly hasSpans: boolean;
  /**
   * The call tree of the masked events, built on first use. It leaves out the housekeeping calls within a request:
   * those that a library sends on its own, such as `PING` or `BEGIN`.
   */
  readonly tree: () => CallTree;
}

const isRoot = ({ parent }: TraceEvent): boolean => parent === undefined;

/** By default, inference reads this many events. */
const SAMPLE_EVENTS = 50_000;

/** At most this many traces with the same calls are kept. Several are needed to distinguish IDs from fixed words. */
const REPEATS_MAX = 3;

/**
 * Drops traces of spans that have the same calls as `REPEATS_MAX` earlier traces. Numbers in labels are ignored in that
 * comparison.
 */
export function withFewRepeats(trace: Trace): Trace {
  if (!trace.events.every(({ event }) => event.span !== undefined && event.span.isExchange !== true)) return trace;
  const calls = new Map<string | undefined, Set<string>>();
  for (const { event } of trace.events) {
    const label = event.kind === 'reply' ? event.label : event.label.replace(/[\da-f-]{16,}|\d+/giu, '0');
    calls.getOrInsertComputed(event.traceId, () => new Set()).add(`${event.from} ${event.to} ${label}`);
  }
  const alike = new Map<string, (string | undefined)[]>();
  for (const [traceId, own] of calls) alike.getOrInsertComputed([...own].sort().join('\n'), () => []).push(traceId);
  const kept = new Set([...alike.values()].flatMap((traceIds) => traceIds.slice(0, REPEATS_MAX)));
  return { ...trace, events: trace.events.filter(({ event }) => kept.has(event.traceId)) };
}

/** Takes the first events of a trace, and masks their secrets. */
export function sampleOf(source: Trace, count = SAMPLE_EVENTS): Sample {
  const trace = firstEvents(withoutCalls(source), count);
  const hasStructure = trace.events.some(({ event }) => event.parent !== undefined || event.traceId !== undefined);
  const masked = { ...trace, events: maskData(trace.events) };
  let tree: CallTree | undefined;
  return {
    trace,
    ...(source.calls && { withCalls: source }),
    masked,
    hasStructure,
    hasSpans: trace.events[0]?.event.span !== undefined,
    tree: () => (tree ??= callTreeOf(withoutHousekeeping(masked.events, isRoot).map(({ event }) => event))),
  };
}
