import { someAndMore } from '../../core/base/text/index.ts';
import { hasErrors, type Diagnostic, type Read } from '../../core/base/diagnostics/index.ts';
import { contentOf, headOf, textOf, textsOf, type ByteInput } from '../../sources/files/index.ts';
import type { SpanFormat } from '../../sources/span-files/index.ts';
import {
  isLogOfLines,
  withLimits,
  readTraceText,
  readTraceTexts,
  sourceOfTrace,
  type EventSource,
  type FieldMap,
  type Trace,
  type TraceReadOptions,
} from '../../core/trace/index.ts';
import type { ByteSource } from '../../large-traces/indexing/index.ts';
import { FILE_BYTES_MAX, fileError } from '../files/files.ts';
import type { Io } from '../io.ts';
import { formatsOf } from './formats.ts';
import { STREAM_BYTES_MIN } from './spool.ts';
import { holdsEvents } from './folder.ts';
import { unreadable } from './trace-files.ts';
import type { TraceContent } from './types.ts';
import { UnreadableTrace } from '../../sources/event-files/index.ts';

const HEAD_BYTES = 4096;
/** More than the sample of a log keeps, so a log that is cut here never counts as ended. */
const LOG_SAMPLE_BYTES = 5_000_000;
const FILES_SHOWN = 5;
const NO_EVENTS: Trace = { events: [], begun: false, ended: false };

/** Opens native or plain events. Several inputs are merged into one trace. Large ones are streamed. */
export async function openNative(
  inputs: readonly ByteInput[],
  options: TraceReadOptions,
  earlier: readonly Diagnostic[],
  { isSample, mayStream }: { readonly isSample: boolean; readonly mayStream: boolean },
): Promise<TraceContent> {
  const sources = new Map<string, string>();
  const readAll = async (how: TraceReadOptions): Promise<Read<Trace>> => {
    const problems: Diagnostic[] = [];
    for (const input of inputs.filter(({ name }) => !sources.has(name)))
      problems.push(...(await readInto(sources, input)));
    const texts = [...sources].map(([source, text]) => ({ source, text }));
    const read = problems.length > 0 ? { value: NO_EVENTS, diagnostics: problems } : readTraceTexts(texts, how);
    return { value: read.value, diagnostics: [...earlier, ...read.diagnostics] };
  };
  let loading: Promise<Read<Trace>> | undefined;
  const load = (): Promise<Read<Trace>> => (loading ??= readAll(options));
  const loadSample = async (): Promise<Read<Trace>> => {
    const start = await startOfLog(inputs, options);
    return start === undefined ? load() : { ...start, diagnostics: [...earlier, ...start.diagnostics] };
  };
  const withFields = (fields: FieldMap): TraceReadOptions => ({ ...options, fields: { ...options.fields, ...fields } });
  const [first] = inputs;
  if (first !== undefined && mayStream && (await areStreamed(inputs)))
    return {
      source: largeSource(first, inputs, isSample ? loadSample : load, earlier),
      sources,
      load,
      sample: () => sampleOf(first, options),
      sampleWith: (fields) => sampleOf(first, withFields(fields)),
    };
  const { value, diagnostics } = await load();
  return {
    source: sourceOfTrace(value, first?.name ?? '', diagnostics),
    sources,
    load,
    sample: load,
    sampleWith: (fields) => readAll(withFields(fields)),
  };
}

/** The start of each file, if they are a log without senders and receivers. A sample needs no more of it. */
async function startOfLog(inputs: readonly ByteInput[], options: TraceReadOptions): Promise<Read<Trace> | undefined> {
  const bytesMax = Math.ceil(LOG_SAMPLE_BYTES / inputs.length);
  const heads: { readonly source: string; readonly text: string }[] = [];
  for (const input of inputs)
    heads.push({ source: input.name, text: textOf(await headOf(bytesOf(input), bytesMax)).slice(0, bytesMax) });
  return isLogOfLines(heads, withLimits(options)) ? readTraceTexts(heads, options) : undefined;
}

async function areStreamed(inputs: readonly ByteInput[]): Promise<boolean> {
  let bytes = 0;
  for (const input of inputs) {
    bytes += (await headOf(bytesOf(input), STREAM_BYTES_MIN)).length;
    if (bytes >= STREAM_BYTES_MIN) return true;
  }
  return false;
}

/** Says which fields of plain events were used for what. */
export function printReading(io: Io, diagnostics: readonly Diagnostic[]): void {
  const readings = diagnostics.filter(({ code }) => code === 'TRC120');
  for (const [message, own] of Map.groupBy(readings, (one) => one.message))
    io.err(
      `${someAndMore(
        own.map(({ file }) => file),
        FILES_SHOWN,
      )}: ${message}\n`,
    );
}

/** An error for each input that is not a span file and does not look like a native trace either. */
export async function formatProblems(
  inputs: readonly ByteInput[],
  io: Io,
  { contracts = [] }: TraceReadOptions,
): Promise<readonly Diagnostic[]> {
  const heads = new Map<ByteInput, string>();
  for (const input of inputs) heads.set(input, textOf(await headOf(bytesOf(input), HEAD_BYTES)).slice(0, HEAD_BYTES));
  // Blank lines have no format. They are all that is left of a table without rows.
  const unknown = [...heads].filter(([, head]) => head.trim() !== '' && !holdsEvents(head));
  const texts = unknown.map(([{ name: source }, text]) => ({ source, text }));
  const problems: Diagnostic[] = [];
  for (const [input] of isLogOfLines(texts, withLimits({ contracts })) ? [] : unknown) {
    const { value, diagnostics } = await sampleOf(input, { partial: true, contracts });
    // TRC105 lists the fields of the records, and says how to map them.
    if (value.events.length === 0 && hasErrors(diagnostics) && !diagnostics.some(({ code }) => code === 'TRC105'))
      problems.push(
        fileError('CLI406', input.name, 'this is not a known trace format', formatsHint(await formatsOf(io))),
      );
  }
  return problems;
}

const formatsHint = (formats: readonly SpanFormat[]): string =>
  `supported formats: ${formats.map(({ name }) => name).join(', ')} and events such as {"from":"A","to":"B","message":"hi"}, as JSON, CSV with a header, or for OTLP also as protobuf; to record spans, use -- COMMAND or the Collector's file exporter`;

async function* bytesOf(input: ByteInput): AsyncGenerator<Buffer> {
  try {
    yield* contentOf(input);
  } catch (error) {
    throw error instanceof UnreadableTrace ? error : new UnreadableTrace(unreadable(input.name, error));
  }
}

/** Returns the problem, if the input cannot be read. */
async function readInto(sources: Map<string, string>, input: ByteInput): Promise<readonly Diagnostic[]> {
  let text = '';
  for await (const part of textsOf(bytesOf(input))) {
    text += part;
    if (text.length > FILE_BYTES_MAX)
      return [
        fileError('CLI103', input.name, `it is larger than ${FILE_BYTES_MAX} bytes`, 'split it into smaller files'),
      ];
  }
  sources.set(input.name, text);
  return [];
}

/** The checker streams `bytes` or `files`. Other callers of `read` get the trace from memory. */
function largeSource(
  input: ByteInput,
  all: readonly ByteInput[],
  load: TraceContent['load'],
  earlier: readonly Diagnostic[],
): EventSource {
  let loaded = sourceOfTrace(NO_EVENTS, input.name, earlier);
  const byteSourceOf = (one: ByteInput): ByteSource => ({ name: one.name, bytes: () => bytesOf(one) });
  return {
    name: input.name,
    ...(all.length === 1 ? byteSourceOf(input) : { files: all.map(byteSourceOf) }),
    async *read() {
      const { value, diagnostics } = await load();
      loaded = sourceOfTrace(value, input.name, diagnostics);
      yield value.events;
    },
    summary: () => loaded.summary(),
  };
}

async function sampleOf(input: ByteInput, options: TraceReadOptions): Promise<Read<Trace>> {
  const text = textOf(await headOf(bytesOf(input), STREAM_BYTES_MIN)).slice(0, STREAM_BYTES_MIN);
  const { value, diagnostics } = readTraceText(text, input.name, options);
  // The sample ends in the middle of an event, which is not a fault of the trace.
  const lastLine = value.events.at(-1)?.line ?? Infinity;
  return { value, diagnostics: diagnostics.filter(({ line }) => line < lastLine) };
}
