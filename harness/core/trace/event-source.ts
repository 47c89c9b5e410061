import type { Diagnostic, Read } from '../base/diagnostics/index.ts';
import type { SourcedEvent, Trace } from './types.ts';

/** Everything about a trace except its events, and the problems found while reading it. */
export interface SourceSummary extends Omit<Trace, 'events'> {
  readonly diagnostics: readonly Diagnostic[];
}

/** A trace of any size and format that can be read repeatedly without holding it in memory. */
export interface EventSource {
  /** The file name or URL to use in messages. */
  readonly name: string;
  /** Yields the events in trace order, in batches. Every call starts again and yields the same events. */
  readonly read: () => AsyncIterable<readonly SourcedEvent[]>;
  /** Valid once a `read()` has run to its end. If the diagnostics include an error, no verdict may be given. */
  readonly summary: () => SourceSummary;
  /** The raw bytes, if they are in the native trace format, for readers that avoid building event objects. */
  readonly bytes?: () => AsyncIterable<Uint8Array>;
  /** In place of `bytes`, if the trace is several large files. */
  readonly files?: readonly Required<Pick<EventSource, 'name' | 'bytes'>>[];
  /** True if events that share a trace ID, or refer to each other, are always in the same batch. */
  readonly isBatchedByTrace?: boolean;
}

const tracesInMemory = new WeakMap<EventSource, Trace>();

/** Presents a trace that is already in memory as a source. */
export function sourceOfTrace(trace: Trace, name: string, diagnostics: readonly Diagnostic[] = []): EventSource {
  const { events, ...facts } = trace;
  const source: EventSource = {
    name,
    // oxlint-disable-next-line typescript/require-await -- the interface requires an async iterable
    async *read() {
      yield events;
    },
    summary: () => ({ ...facts, diagnostics }),
  };
  tracesInMemory.set(source, trace);
  return source;
}

/** The trace behind a result of `sourceOfTrace`. Undefined for any other source. */
export const traceInMemory = (source: EventSource): Trace | undefined => tracesInMemory.get(source);

/**
 * Reads a source into memory. With `eventsMax` it takes a sample: it stops after the batch that reaches that number,
 * and the trace is not marked as ended.
 */
export async function collectTrace(source: EventSource, eventsMax = Infinity): Promise<Read<Trace>> {
  const events: SourcedEvent[] = [];
  let isTruncated = false;
  for await (const batch of source.read()) {
    isTruncated = events.length >= eventsMax;
    if (isTruncated) break;
    for (const event of batch) events.push(event);
  }
  const { diagnostics, ...facts } = source.summary();
  return { value: { ...facts, events, ended: facts.ended && !isTruncated }, diagnostics };
}

/** Takes the first events of a trace. Requests with a trace ID are kept complete. */
export function firstEvents(trace: Trace, count: number): Trace {
  if (trace.events.length <= count) return trace;
  const events = trace.events.slice(0, count);
  const unfinished = new Set(trace.events.slice(count).map(({ event }) => event.traceId));
  const complete = events.filter(({ event }) => !unfinished.has(event.traceId));
  return unfinished.has(undefined) || complete.length === 0
    ? { ...trace, events, ended: false }
    : { ...trace, events: complete };
}

/** Whether no further event will come. A log whose last line has no line break may go on, whatever was `stated`. */
export const isComplete = ({ ended, lines }: Pick<Trace, 'ended' | 'lines'>, stated = ended): boolean =>
  stated && lines?.log.isCut !== true;
