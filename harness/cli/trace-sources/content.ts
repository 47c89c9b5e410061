import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import type { Diagnostic, Read } from '../../core/base/diagnostics/index.ts';
import { contentOf, headOf, textOf, type ByteInput } from '../../sources/files/index.ts';
import { holdsSpans, openSpanSource, type SpanFormat } from '../../sources/span-files/index.ts';
import {
  collectTrace,
  isScenarioRecord,
  isWireRecord,
  type EventSource,
  type Trace,
  type TraceReadOptions,
} from '../../core/trace/index.ts';
import { fileError, problem, type Problem } from '../files/files.ts';
import { traceReadOptions } from '../input/trace-flags.ts';
import type { Io } from '../io.ts';
import { emptyLogProblems } from './empty-logs.ts';
import { formatsOf } from './formats.ts';
import { formatProblems, openNative } from './native-content.ts';
import { temporaryFileProblem } from './spool.ts';
import { START_BYTES, startsWithEvent, withTableAsEvents } from '../../sources/event-files/index.ts';
import { unreadable } from './trace-files.ts';
import { MEBIBYTE, type OpenContext, type RawTrace, type TraceContent, type TraceOptions } from './types.ts';
import { watchForUnnamedServices } from './unnamed-services.ts';
import { withLimitedHeapGrowth } from '../streaming/heap-growth.ts';

const SAMPLE_EVENTS = 20_000;
const LOADED_EVENTS_MAX = 1_000_000;

/** Detects the format of the inputs and opens them as one trace. */
export async function openContent(
  { inputs, diagnostics }: RawTrace,
  context: OpenContext,
): Promise<TraceContent | Problem> {
  const { io, options } = context;
  const readOptions = readOptionsOf(options);
  const found: Record<InputKind, ByteInput[]> = { spans: [], native: [], empty: [], record: [] };
  for (const input of inputs) {
    const kind = await kindOf(input, io);
    if (typeof kind !== 'string') return kind;
    found[kind].push(kind === 'native' ? await withTableAsEvents(input, readOptions) : input);
  }
  if (await areOtlpLogs(found.spans)) found.native.push(...found.spans.splice(0));
  const [[spans], [native]] = [found.spans, found.native];
  // A table is a known format, whatever its columns are.
  const unknown = await formatProblems(
    found.native.filter((input) => inputs.includes(input)),
    io,
    readOptions,
  );
  if (spans === undefined)
    return openNative(
      native === undefined ? inputs : [...found.native, ...found.record],
      readOptions,
      [...diagnostics, ...unknown, ...emptyLogs(found, readOptions, options)],
      { isSample: options.isSample === true, mayStream: found.record.length === 0 },
    );
  if (native === undefined) return openSpans(found.spans, diagnostics, await formatsOf(io), context);
  if (unknown[0] !== undefined) return { problem: unknown[0] };
  return problem(
    'CLI403',
    native.name,
    `this is not a span file, so it cannot be combined with ${spans.name}`,
    'check native traces and span files in separate runs',
  );
}

/** A sample is only a part of the traffic, so an empty log does not refuse it. */
function emptyLogs(
  { empty, native }: Record<InputKind, readonly ByteInput[]>,
  { contracts = [] }: TraceReadOptions,
  { isSample }: TraceOptions,
): readonly Diagnostic[] {
  const namesOf = (inputs: readonly ByteInput[]): readonly string[] => inputs.map(({ name }) => name);
  return native.length === 0 || isSample === true ? [] : emptyLogProblems(namesOf(empty), namesOf(native), contracts);
}

/** The Collector may write logs and spans to one file. Without any span, its logs are the trace. */
async function areOtlpLogs(inputs: readonly ByteInput[]): Promise<boolean> {
  for (const input of inputs) {
    if (!/^\s*\{\s*"resourceLogs"/.test(textOf(await headOf(contentOf(input), 100)))) return false;
    for await (const line of createInterface(Readable.from(contentOf(input))))
      if (/"resource_?[sS]pans"\s*:/.test(line)) return false;
  }
  return true;
}

/** How events are read for these options. */
export const readOptionsOf = (options: TraceOptions): TraceReadOptions =>
  options.readOptions ?? sampleReadOptions(options);

/** A sample is read with the drawn fields, but its times need no unit. */
function sampleReadOptions(options: TraceOptions): TraceReadOptions {
  const { callsRequest: request = { contracts: [] } } = options;
  return { ...traceReadOptions(options, 'contracts' in request ? request.contracts : []), hasTimeRules: false };
}

type InputKind = 'spans' | 'native' | 'empty' | 'record';

/** Objects and lists that each begin with another, too many for the recursion that detects span formats. */
const THOUSAND_LEVELS = /^(?:\s*(?:\[|\{\s*"[^"]*"\s*:)){1000}/;

async function kindOf(input: ByteInput, io: Io): Promise<InputKind | Problem> {
  try {
    if ((await headOf(input.read(), 1)).length === 0) return 'empty';
    const start = (await headOf(contentOf(input), START_BYTES)).toString('latin1', 0, START_BYTES);
    if (isScenarioRecord(start) || isWireRecord(start)) return 'record';
    if (startsWithEvent(start)) return 'native';
    if (THOUSAND_LEVELS.test(start))
      return problem('TRC109', input.name, 'the trace has more than 32 levels of nesting', 'leave out message bodies');
    return (await holdsSpans(input, { formats: await formatsOf(io) })) ? 'spans' : 'native';
  } catch (error) {
    return unreadable(input.name, error);
  }
}

async function openSpans(
  inputs: readonly ByteInput[],
  earlier: readonly Diagnostic[],
  formats: readonly SpanFormat[],
  { io: { temporaryFolder }, options, own }: OpenContext,
): Promise<TraceContent | Problem> {
  const { partial, maxSpans, maxBatchMb } = options;
  // Apply `--max-batch-mb` only to trace files. For received spans it has already limited each request, and a request
  // grows when it is written as JSON.
  const documentBytesMax = maxBatchMb === undefined || options.trace === undefined ? undefined : maxBatchMb * MEBIBYTE;
  const unnamed: Diagnostic[] = [];
  try {
    const spans = own(
      await withLimitedHeapGrowth((onHeld) =>
        openSpanSource(inputs, {
          onHeld,
          formats: watchForUnnamedServices(options.formats ?? formats, unnamed),
          partial,
          shareAttributes: true,
          temporaryFolder,
          documentBytesMax,
          bodyBytesMax: options.maxBodyKb === undefined ? undefined : options.maxBodyKb * 1024,
          groupSpansMax: maxSpans,
        }),
      ),
    );
    const summary = { ...spans.summary(), diagnostics: [...earlier, ...spans.summary().diagnostics, ...unnamed] };
    const source = { ...spans, summary: () => summary };
    return {
      source,
      sources: new Map(),
      load: () => loadUpTo(source, maxSpans ?? LOADED_EVENTS_MAX),
      sample: () => collectTrace(source, SAMPLE_EVENTS),
    };
  } catch (error) {
    if (typeof error !== 'object' || error === null || !('syscall' in error)) throw error;
    return temporaryFileProblem(inputs[0]?.name ?? '', error, temporaryFolder);
  }
}

async function loadUpTo(source: EventSource, eventsMax: number): Promise<Read<Trace>> {
  const read = await collectTrace(source, eventsMax + 1);
  if (read.value.events.length <= eventsMax) return read;
  const message = `this command holds the trace in memory, and it has more than ${eventsMax} events`;
  return {
    ...read,
    diagnostics: [fileError('CLI405', source.name, message, 'use a shorter recording, or raise --max-spans')],
  };
}
