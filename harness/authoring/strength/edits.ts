/** Plants one fault in a list of events. An operation is given by its first event, and includes everything that it caused. */
import { isCallEvent } from '../../extras/calls/checker/index.ts';
import { sequenceEvents, type SpanEvent } from '../../extras/spans/events/index.ts';
import type { SourcedEvent, SpanEnd, TraceEvent } from '../../core/trace/index.ts';

type Events = readonly SourcedEvent[];

/** The event, its reply, and the events that it caused. */
export function subtreeOf(events: Events, first: SourcedEvent): ReadonlySet<SourcedEvent> {
  const found = new Set([first]);
  const ids = new Set([first.event.id]);
  for (const one of events) {
    const { id, parent, replyTo, span } = one.event;
    if (![replyTo ?? parent, span?.within].some((cause) => cause !== undefined && ids.has(cause))) continue;
    found.add(one);
    ids.add(id);
  }
  return found;
}

/** The reply to a call, if it was recorded. */
export const replyOf = (events: Events, { event: { id } }: SourcedEvent): SourcedEvent | undefined =>
  id === undefined ? undefined : events.find(({ event }) => event.replyTo === id);

/** Removes the operation. */
export function drop(events: Events, first: SourcedEvent): Events {
  const dropped = subtreeOf(events, first);
  return events.filter((one) => !dropped.has(one));
}

type Interval = readonly [start: number, end: number];

/** Where an operation lies among the positions, and in time. */
interface Extent {
  readonly seq: Interval;
  readonly ms: Interval;
}

function extentOf(events: Events, first: SourcedEvent): Extent {
  const { seq, receivedSeq = seq, time = 0, span } = first.event;
  const reply = replyOf(events, first)?.event;
  const isTimedByEnds = span !== undefined && !isCallEvent(first);
  const start = isTimedByEnds ? span.sender.tickMs : time;
  const end = isTimedByEnds ? (reply?.span?.receiver ?? span.component?.end)?.tickMs : reply?.time;
  return { seq: [seq, (reply?.receivedSeq ?? reply?.seq ?? receivedSeq) + 0.5], ms: [start, end ?? start] };
}

function scaled(at: number, [start, end]: Interval, [newStart, newEnd]: Interval): number {
  if (at > end) return newEnd + at - end;
  return at <= start ? newStart + at - start : newStart + ((at - start) * (newEnd - newStart)) / (end - start);
}

/** Moves and scales an event as its operation moves from one extent to another. */
function moved(sourced: SourcedEvent, from: Extent, to: Extent): SourcedEvent {
  const { seq, receivedSeq, time, receivedTime, span } = sourced.event;
  const at = (end: SpanEnd): SpanEnd => ({ ...end, tickMs: scaled(end.tickMs, from.ms, to.ms) });
  const component = span?.component && { component: { ...span.component, end: at(span.component.end) } };
  return edited(sourced, {
    seq: scaled(seq, from.seq, to.seq),
    ...(receivedSeq !== undefined && { receivedSeq: scaled(receivedSeq, from.seq, to.seq) }),
    ...(time !== undefined && { time: scaled(time, from.ms, to.ms) }),
    ...(receivedTime !== undefined && { receivedTime: scaled(receivedTime, from.ms, to.ms) }),
    ...(span && { span: { ...span, sender: at(span.sender), receiver: at(span.receiver), ...component } }),
  });
}

/** Runs the operation twice in the time that it took. */
export function repeat(events: Events, first: SourcedEvent): Events {
  const subtree = subtreeOf(events, first);
  const whole = extentOf(events, first);
  const part = (from: number, to: number): Extent => ({
    seq: [scaled(from, [0, 1], whole.seq), scaled(to, [0, 1], whole.seq)],
    ms: [scaled(from, [0, 1], whole.ms), scaled(to, [0, 1], whole.ms)],
  });
  const ids = new Set([...subtree].map(({ event }) => event.id));
  const renamed = (id: string): string => (ids.has(id) ? `${id}-again` : id);
  const hasOwnTrace = events.every((one) => subtree.has(one) || one.event.traceId !== first.event.traceId);
  const copyOf = (sourced: SourcedEvent): SourcedEvent => {
    const { id, parent, replyTo, traceId, span } = sourced.event;
    return edited(sourced, {
      ...(id !== undefined && { id: renamed(id) }),
      ...(parent !== undefined && { parent: renamed(parent) }),
      ...(replyTo !== undefined && { replyTo: renamed(replyTo) }),
      ...(traceId !== undefined && hasOwnTrace && { traceId: `${traceId}-again` }),
      // A copy within one pipeline would count as the same arrow.
      ...(span && { span: { ...span, within: span.within && renamed(span.within), batch: undefined } }),
    });
  };
  return renumbered([
    ...events.map((one) => (subtree.has(one) ? moved(one, whole, part(0, 0.45)) : one)),
    ...[...subtree].map((one) => copyOf(moved(one, whole, part(0.55, 1)))),
  ]);
}

/** Exchanges the places of two operations. */
export function swap(events: Events, first: SourcedEvent, second: SourcedEvent): Events {
  const [firsts, seconds] = [subtreeOf(events, first), subtreeOf(events, second)];
  const [early, late] = [extentOf(events, first), extentOf(events, second)];
  return renumbered(
    events.map((one) => (firsts.has(one) ? moved(one, early, late) : seconds.has(one) ? moved(one, late, early) : one)),
  );
}

/** Sorts moved events, and gives them whole positions again. Those of spans come from their times, as in a conversion. */
function renumbered(events: Events): Events {
  const sorted = events.toSorted((one, other) => one.event.seq - other.event.seq);
  const positions = sorted.flatMap(({ event: { seq, receivedSeq = seq } }) => [seq, receivedSeq]);
  // The checker may place the end of a middleware between two recorded calls, so positions are two apart.
  const ranks = new Map(
    [...new Set(positions)].sort((one, other) => one - other).map((at, rank) => [at, 2 * rank + 1]),
  );
  const ofSpans: SpanEvent[] = [];
  const others: SourcedEvent[] = [];
  for (const one of sorted) {
    const { seq, receivedSeq, span } = one.event;
    const received = receivedSeq !== undefined && { receivedSeq: ranks.get(receivedSeq) ?? 0 };
    if (span === undefined || isCallEvent(one)) others.push(edited(one, { seq: ranks.get(seq) ?? 0, ...received }));
    else ofSpans.push({ ...one, event: { ...one.event, span } });
  }
  let next = 2 * ranks.size + 1;
  for (const trace of Map.groupBy(ofSpans, ({ event }) => event.traceId).values()) {
    for (const one of sequenceEvents(trace, next)) others.push(one);
    next += 2 * trace.length;
  }
  return others;
}

const HTTP_STATUS = /^(?:http\.(?:response\.)?status_code|status)$/u;

/** Makes calls fail with HTTP 500, gRPC `INTERNAL` or an error. Their callers carry on as before. */
export function fail(events: Events, calls: Events): Events {
  const failing = new Set(calls.map((call) => replyOf(events, call) ?? call));
  return events.map((sourced) => {
    if (!failing.has(sourced)) return sourced;
    const { kind, status, span, attributes = {} } = sourced.event;
    const changed = Object.entries(attributes).map(([key, value]) => {
      if (key === 'rpc.grpc.status_code') return [key, 13] as const;
      if (/^rpc\.(?:response\.)?status_code$/u.test(key)) return [key, 'INTERNAL'] as const;
      return [key, HTTP_STATUS.test(key) ? (typeof value === 'string' ? '500' : 500) : value] as const;
    });
    const code = status === undefined ? (span === undefined ? 500 : undefined) : status < 100 ? 13 : 500;
    const component = span?.component && { component: { ...span.component, failed: true } };
    return edited(sourced, {
      attributes: Object.fromEntries(changed),
      ...(kind === 'reply' && { label: code === undefined ? 'error' : code === 13 ? 'INTERNAL' : '500' }),
      ...(kind === 'reply' && code !== undefined && { status: code }),
      ...(span && { span: { ...span, failed: true, ...component } }),
    });
  });
}

/** Replaces a word in the function, table, key, path or topic of some calls. */
export function replaceWord(events: Events, calls: Events, word: string, replacement: string): Events {
  const changing = new Set(calls.flatMap((call) => [call, replyOf(events, call)]));
  const pattern = new RegExp(`(?<![\\p{L}_])${RegExp.escape(word)}(?![\\p{L}_])`, 'gu');
  const changed = (text: string): string => text.replace(pattern, () => replacement);
  return events.map((sourced) => {
    if (!changing.has(sourced)) return sourced;
    const { label, span, attributes = {} } = sourced.event;
    const isKept = (key: string): boolean =>
      /system|address|peer|host|file|^asdrawn\.call(?!\.written)|^test\./u.test(key);
    const entries = Object.entries(attributes).map(
      ([key, value]) => [key, typeof value === 'string' && !isKept(key) ? changed(value) : value] as const,
    );
    return edited(sourced, {
      label: changed(label),
      attributes: Object.fromEntries(entries),
      ...(span && { span: { ...span, labels: span.labels.map(changed) } }),
    });
  });
}

const edited = (sourced: SourcedEvent, change: Partial<TraceEvent>): SourcedEvent => ({
  ...sourced,
  event: { ...sourced.event, ...change },
});
