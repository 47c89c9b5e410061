import { hasErrors, type Diagnostic, type Read } from '../../core/base/diagnostics/index.ts';
import { sourceOfTrace, type EventSource, type SourcedEvent, type Trace } from '../../core/trace/index.ts';
import { TRACE_SOURCES } from '../table.ts';
import { resolveDuplicates } from './duplicates.ts';
import type { SpanFormat } from './formats/table.ts';
import type { ByteInput } from '../files/index.ts';
import { GROUP_SPANS_MAX, TRACES_MAX } from './limits.ts';
import { SpanReader, type SpanReadOptions } from './span-reader.ts';
import type { Span } from './span.ts';
import { SpanStore, type SortedSpans, type StoreOptions } from './store/span-store.ts';
import { groupSpans } from './store/trace-groups.ts';

/** Options for `openSpanSource`. */
export interface SpanSourceOptions extends SpanReadOptions, StoreOptions {
  /** The most spans in one trace, including the traces linked to it. Default: 1,000,000. */
  readonly groupSpansMax?: number | undefined;
  /** Gets the number of spans that are held in memory while the inputs are read, as those of an audit log are. */
  readonly onHeld?: (spans: number) => void;
}

/** An event source over span files. Its summary is valid at once. */
export interface SpanSource extends EventSource {
  /** Removes the temporary file, if there is one. */
  readonly dispose: () => Promise<void>;
}

/** Converts the spans of any number of traces. Their order does not matter, and duplicates are ignored. */
export function spansToEvents(spans: Iterable<Span>): SourcedEvent[] {
  const { convertTrace } = TRACE_SOURCES.spans();
  const events: SourcedEvent[] = [];
  for (const group of groupSpans([...spans]))
    for (const event of convertTrace(group, 2 * events.length + 1)) events.push(event);
  return events;
}

/** Converts spans in memory, in any order and with any duplicates, to a complete trace. `losses` lists known data loss. */
export function traceOfSpans(spans: readonly Span[], losses: readonly string[] = []): Trace {
  return traceOfGroups(groupSpans(spans), losses);
}

/** Like `traceOfSpans`, for spans that are already grouped: each group is a trace and the traces linked to it. */
export function traceOfGroups(groups: readonly (readonly Span[])[], losses: readonly string[]): Trace {
  return {
    events: eventsOfGroups(groups, 1),
    begun: true,
    ended: true,
    ...(losses.length > 0 && { losses }),
  };
}

/**
 * Opens OTLP, Jaeger, Zipkin or HAR inputs of any size as one source of events. Each input is parsed once. Problems with the
 * inputs are in `summary().diagnostics`; the promise rejects only if the temporary file cannot be written.
 */
export async function openSpanSource(
  inputs: readonly ByteInput[],
  options: SpanSourceOptions = {},
): Promise<SpanSource> {
  const store = new SpanStore(options);
  try {
    return { ...(await readIntoStore(inputs, store, options)), dispose: () => store.dispose() };
  } catch (error) {
    await store.dispose();
    throw error;
  }
}

async function readIntoStore(
  inputs: readonly ByteInput[],
  store: SpanStore,
  options: SpanSourceOptions,
): Promise<EventSource> {
  const name = inputs[0]?.name ?? '<spans>';
  const reader = new SpanReader(options);
  const failed = (...problems: readonly SizeProblem[]): EventSource =>
    sourceOfTrace({ events: [], begun: false, ended: false }, name, [
      ...reader.diagnostics,
      ...problems.map((problem): Diagnostic => ({ ...problem, severity: 'error', file: name, line: 1, column: 1 })),
    ]);
  const held = await readAll(inputs, reader, store, options);
  if ('code' in held) return failed(held);
  if (hasErrors(reader.diagnostics)) return failed();
  await store.add(reader.finish());
  const spanCount = store.spanCount + held.length;
  if (spanCount === 0 && reader.calls === undefined) return failed(emptyInput([...reader.formatsSeen][0]));
  const sorted = revised(await store.sort(), reader);
  const convert = converterOf(reader);
  const together = convert === undefined ? sorted.largestGroup : spanCount;
  if (together > (options.groupSpansMax ?? GROUP_SPANS_MAX)) return failed(groupTooLarge(together));
  const { diagnostics, losses, calls } = reader;
  const ended = options.partial !== true;
  if (convert === undefined) {
    const summary = { begun: true, ended, diagnostics, ...(losses.length > 0 && { losses }), ...(calls && { calls }) };
    return { name, read: () => eventBatches(sorted), summary: () => summary, isBatchedByTrace: true };
  }
  const { value, diagnostics: more } = await convertTogether(sorted, reader.revise(held), convert);
  const trace = { ...value, ended: ended && value.ended, losses: [...losses, ...(value.losses ?? [])] };
  return sourceOfTrace(trace, name, [...diagnostics, ...more]);
}

const converterOf = ({ formatsSeen }: SpanReader): SpanFormat['convert'] =>
  [...formatsSeen].find((format) => format.convert !== undefined)?.convert;

/** Fills the store. A format with its own conversion needs its spans in memory, so they are returned instead. */
async function readAll(
  inputs: readonly ByteInput[],
  reader: SpanReader,
  store: SpanStore,
  { groupSpansMax = GROUP_SPANS_MAX, onHeld }: SpanSourceOptions,
): Promise<readonly Span[] | SizeProblem> {
  const held: Span[] = [];
  for (const input of inputs)
    for await (const spans of reader.read(input)) {
      if (store.traceCount + spans.length > TRACES_MAX) return TOO_MANY_TRACES;
      if (converterOf(reader) === undefined || held.length > groupSpansMax) await store.add(spans);
      else for (const span of spans) held.push(span);
      onHeld?.(held.length);
    }
  return held;
}

const revised = ({ largestGroup, batches }: SortedSpans, reader: SpanReader): SortedSpans => ({
  largestGroup,
  async *batches() {
    for await (const groups of batches()) yield groups.map((group) => reader.revise(group));
  },
});

async function* eventBatches({ batches }: SortedSpans): AsyncGenerator<readonly SourcedEvent[]> {
  let firstSeq = 1;
  for await (const groups of batches()) {
    const events = eventsOfGroups(groups, firstSeq);
    firstSeq += 2 * events.length;
    yield events;
  }
}

function eventsOfGroups(groups: readonly (readonly Span[])[], firstSeq: number): SourcedEvent[] {
  const { convertTrace } = TRACE_SOURCES.spans();
  const events: SourcedEvent[] = [];
  for (const group of groups)
    for (const event of convertTrace(resolveDuplicates(group), firstSeq + 2 * events.length)) events.push(event);
  return events;
}

async function convertTogether(
  { batches }: SortedSpans,
  held: readonly Span[],
  convert: NonNullable<SpanFormat['convert']>,
): Promise<Read<Trace>> {
  const all: Span[][] = [];
  for await (const groups of batches()) all.push(groups.flat());
  return convert(all.flat().concat(held));
}

type SizeProblem = Pick<Diagnostic, 'code' | 'message' | 'hint'>;

const emptyInput = (format: SpanFormat | undefined): SizeProblem =>
  format?.name === 'HAR' ? NO_REQUESTS : { ...NO_SPANS, ...format?.whenEmpty };

const NO_SPANS: SizeProblem = {
  code: 'SPN406',
  message: 'the input contains no spans',
  hint: 'export traces, not logs or metrics; start the OpenTelemetry SDK before the application, and flush it before exit',
};

const NO_REQUESTS: SizeProblem = {
  code: 'SPN406',
  message: 'the HAR file contains no request that reached a server',
  hint: 'start recording before the first request, disable the cache, and clear any filter before you export',
};

const TOO_MANY_TRACES: SizeProblem = {
  code: 'SPN407',
  message: `the input has more than ${TRACES_MAX} traces`,
  hint: 'split it by trace ID, check each part with --save-result, and combine the results with asdrawn merge',
};

const groupTooLarge = (spans: number): SizeProblem => ({
  code: 'SPN408',
  message: `${spans} related spans must be in memory together, which is above the limit`,
  hint: 'record a shorter run, or raise --max-spans',
});
