/** Converts spans to trace events. The conversion is pure and does not depend on any diagram. */
import { sequenceEvents, type SourcedEvent } from '../../trace/index.ts';
import { linkedTraceIds } from '../operations/messaging.ts';
import { operationsOf } from '../operations/passes.ts';
import type { Span } from '../span.ts';
import { Clocks } from './clocks.ts';
import { collectEvents } from './walk.ts';

export { linkedTraceIds };

/** Converts the spans of any number of traces. Their order does not matter, and duplicates are ignored. */
export function spansToEvents(spans: Iterable<Span>): SourcedEvent[] {
  const events: SourcedEvent[] = [];
  for (const group of linkedGroups(spans))
    for (const event of convertTrace(group, 2 * events.length + 1)) events.push(event);
  return events;
}

/**
 * Converts the spans of one trace, together with the traces that `linkedTraceIds` joins to it. The events of each trace ID are
 * adjacent in the result. They use at most two positions each, starting at `firstSeq`.
 */
export function convertTrace(spans: readonly Span[], firstSeq = 1): SourcedEvent[] {
  const nodes = operationsOf(spans);
  const events: SourcedEvent[] = [];
  for (const trace of collectEvents(nodes, new Clocks(spans)))
    for (const event of sequenceEvents(trace, firstSeq + 2 * events.length)) events.push(event);
  return events;
}

/** Groups spans by trace and joins linked traces. Groups are sorted by start time, for readability only. */
function linkedGroups(spans: Iterable<Span>): Span[][] {
  const groups = new Map<string, Span[]>();
  const links: (readonly [string, string])[] = [];
  for (const span of spans) {
    const group = groups.get(span.traceId);
    if (group === undefined) groups.set(span.traceId, [span]);
    else group.push(span);
    for (const other of linkedTraceIds(span)) links.push([span.traceId, other]);
  }
  for (const link of links) {
    const [smaller = [], larger = []] = link
      .map((id) => groups.get(id) ?? [])
      .sort((one, other) => one.length - other.length);
    if (smaller === larger) continue;
    for (const span of smaller) {
      larger.push(span);
      groups.set(span.traceId, larger);
    }
  }
  return [...new Set([...groups.keys()].sort().map((id) => groups.get(id) ?? []))]
    .map((group) => ({ group, startMs: group.reduce((least, { startMs }) => Math.min(least, startMs), Infinity) }))
    .sort((one, other) => one.startMs - other.startMs)
    .map(({ group }) => group);
}
