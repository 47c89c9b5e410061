import { textOf, textsOf } from '../../sources/files/index.ts';
import { hasErrors } from '../../core/base/diagnostics/index.ts';
import { FIELDS_MARK } from '../../core/trace/added-attributes.ts';
import type { EventSource, SourceSummary } from '../../core/trace/event-source.ts';
import { createFindings, type Findings } from '../../core/trace/findings.ts';
import { linearise } from '../../core/trace/linearise.ts';
import { DECIDING_CHARS } from '../../core/trace/log-lines/index.ts';
import { parseRecord } from '../../core/trace/parse-record.ts';
import {
  arrangedEvent,
  HEAD_CHARS,
  holdsPlainEvents,
  noSuchEvent,
  ONLY_EXCHANGES,
  type Arrangement,
} from '../../core/trace/plain/index.ts';
import { headCharsOf, TraceFiles, type TraceText } from '../../core/trace/read-logs.ts';
import { createRecordReader, LINE_CHARS_MAX, type TraceReadOptions } from '../../core/trace/read-trace.ts';
import { RecordTaker } from '../../core/trace/take-records.ts';
import type { SourcedEvent, Trace, TraceEvent } from '../../core/trace/types.ts';
import { EVENT_KINDS } from './event-fields.ts';
import { isInOrder } from './event-order.ts';
import { lacksKinds, shapeFlagsOf, withKinds } from './index-kinds.ts';
import { IndexWriter } from './index-writer.ts';
import { NEWLINE } from './json-bytes.ts';
import { LineReader } from './line-reader.ts';
import { HAS, KIND_BITS, TraceIndex, type Projection } from './trace-index.ts';

/** Native or plain events that can be read repeatedly. A chunk's buffer may be reused once the next chunk is requested. */
export type ByteSource = Required<Pick<EventSource, 'name' | 'bytes'>>;

export interface IndexOptions extends TraceReadOptions {
  readonly projection: Projection;
  readonly eventsMax: number;
  /** Maximum number of events in a trace that has to be sorted. */
  readonly sortMax: number;
  readonly onProgress: (events: number) => void;
}

/** `Done` is what reading it again returns. A log is kept in memory, and so needs no promise. */
export interface IndexedTrace<Done = Promise<void>> {
  readonly index: TraceIndex;
  readonly summary: SourceSummary;
  /** If true, `reread` identifies events by line only, and their `seq` and times are as written. */
  readonly hasOneEventPerLine: boolean;
  /** Reads the source again and passes the complete events on these lines to `take`. */
  readonly reread: (lines: ReadonlySet<number>, take: Take) => Done;
}

type Take = (sourced: SourcedEvent) => void;

/** Indexes a trace of any format, from its bytes if it has them. */
export async function indexSource(source: EventSource, options: IndexOptions): Promise<IndexedTrace> {
  const { name, bytes, files = bytes && [{ name, bytes }] } = source;
  const [first, second] = files ?? [];
  if (files === undefined || first === undefined) return indexBatches(source, source.read(), options);
  const indexed = await (second === undefined ? indexBytes(first, options) : indexFiles(files, options));
  const diagnostics = [...source.summary().diagnostics, ...indexed.summary.diagnostics];
  return { ...indexed, summary: { ...source.summary(), ...indexed.summary, diagnostics } };
}

/** Indexes native or plain events. The events, their order and the diagnostics are those of `readTraceText`. */
export async function indexBytes(source: ByteSource, options: IndexOptions): Promise<IndexedTrace> {
  const isNative = !holdsPlainEvents(await headOf(source), options.fields);
  const scanned = isNative ? await scanLines(source, options) : undefined;
  return scanned ?? indexRecords(source, options);
}

/** Enough of the start of each file to decide how all are read. */
export async function headsOf(sources: readonly ByteSource[]): Promise<TraceText[]> {
  const charsMin = Math.min(headCharsOf(sources.length) + 1, sources.length === 1 ? DECIDING_CHARS : Infinity);
  const heads: TraceText[] = [];
  for (const one of sources) heads.push({ source: one.name, text: await headOf(one, charsMin) });
  return heads;
}

async function headOf({ bytes }: ByteSource, charsMin = HEAD_CHARS): Promise<string> {
  let text = '';
  for await (const part of textsOf(bytes())) {
    text += part;
    if (text.length >= charsMin) break;
  }
  return text;
}

/** Undefined unless the trace has one native event on each line. */
async function scanLines(source: ByteSource, options: IndexOptions): Promise<IndexedTrace | undefined> {
  const scan = beginIndex(source, options);
  const reader = new LineReader(scan.writer, scan.taker, options.lineCharsMax ?? LINE_CHARS_MAX);
  for await (const chunk of source.bytes()) {
    reader.push(chunk);
    options.onProgress(scan.taker.events);
    if (reader.isUnsupported || scan.taker.isFull) break;
  }
  reader.end();
  if (reader.isUnsupported) return undefined;
  return {
    ...endIndex(scan, options),
    hasOneEventPerLine: true,
    reread: (lines, take) => parseLines(source, lines, take),
  };
}

async function indexRecords(source: ByteSource, options: IndexOptions): Promise<IndexedTrace> {
  const pass = beginIndex(source, options);
  const read = (own: Pass, isDone: () => boolean): Promise<Arrangement | undefined> =>
    readRecords(source, { ...own, ...createRecordReader(own.taker, own.findings, options) }, options, isDone);
  const arrangement = await read(pass, () => pass.taker.isFull);
  const { writer, ...merged } = arranged(pass.writer, hasErrors(pass.findings.all()) ? undefined : arrangement);
  const reread: IndexedTrace['reread'] = async (lines, take) => {
    const picker = pickLines(lines, take, arrangement, 0);
    await read(beginPass(source, options, picker.take), picker.isDone);
  };
  const { index, summary } = endIndex({ ...pass, writer }, options);
  return { index, summary: { ...summary, ...merged }, hasOneEventPerLine: false, reread };
}

/** Indexes several files. The events, their order and the diagnostics are those of `readTraceTexts`. */
async function indexFiles(sources: readonly ByteSource[], options: IndexOptions): Promise<IndexedTrace> {
  const files = new TraceFiles(await headsOf(sources), options);
  const pass = beginIndex({ name: sources.map(({ name }) => name).join(', ') }, options);
  const firsts: number[] = [];
  for (const [number, source] of sources.entries()) {
    const before = pass.writer.index.size;
    const reader = files.open(number, pass.writer.addEvent.bind(pass.writer));
    const onProgress = (events: number): void => {
      options.onProgress(before + events);
    };
    firsts.push(before);
    await readRecords(source, reader, { ...options, onProgress }, () => reader.taker.isFull);
  }
  const { arrangement, diagnostics, ...facts } = files.end();
  const { writer, ...merged } = arranged(pass.writer, arrangement);
  const reread: IndexedTrace['reread'] = async (lines, take) => {
    for (const [number, source] of sources.entries()) {
      const picker = pickLines(lines, take, arrangement, firsts[number] ?? noSuchEvent());
      await readRecords(source, files.reopen(number, picker.take), options, picker.isDone);
    }
  };
  if (!hasErrors(diagnostics)) checkOrder(writer.index, pass.findings, options);
  const errors = pass.findings.all().filter(({ severity }) => severity === 'error');
  const summary = { ...facts, ...merged, diagnostics: [...diagnostics, ...errors] };
  return { index: writer.index, summary, hasOneEventPerLine: false, reread };
}

/** Passes on the events of these lines in their final form. `first` is the number of the file's first event. */
function pickLines(
  lines: ReadonlySet<number>,
  take: Take,
  arrangement: Arrangement | undefined,
  first: number,
): { readonly take: Take; readonly isDone: () => boolean } {
  const lastLine = [...lines].reduce((last, line) => Math.max(last, line), 0);
  let [number, reached] = [first, 0];
  return {
    take({ event, ...place }) {
      if (lines.has(place.line)) take({ ...place, event: arrangement?.finish(event, number) ?? event });
      number++;
      reached = place.line;
    },
    isDone: () => reached > lastLine,
  };
}

/** A writer with the events in their final form and order. */
export function arranged(
  read: IndexWriter,
  arrangement: Arrangement | undefined,
): Pick<Trace, 'merge'> & { writer: IndexWriter } {
  if (arrangement === undefined) return { writer: read };
  const { index } = read;
  const eventAt = index.eventAt.bind(index);
  const writer = new IndexWriter(new TraceIndex(index.name, index.projection));
  for (const number of arrangement.order)
    writer.addEvent(withDetails(arrangedEvent(arrangement, number, eventAt), arrangement.detailsOf(number)));
  // Only the samples of the first pass have all their attributes.
  writer.index.samples.splice(0, Infinity, ...index.samples);
  const merge = arrangement.factsOf?.(eventAt);
  return { writer, ...(merge && { merge }) };
}

/** The first pass has dropped the fields that paired the ends of a message, so a number stands for them. */
function withDetails(sourced: SourcedEvent, details: number): SourcedEvent {
  const { event } = sourced;
  if (event.receivedSeq === undefined) return sourced;
  return { ...sourced, event: { ...event, attributes: { ...event.attributes, [FIELDS_MARK]: details } } };
}

/** Indexes a source of event objects. `batches` is a pass over it that has already begun. */
export async function indexBatches(
  source: EventSource,
  batches: AsyncIterable<readonly SourcedEvent[]>,
  options: IndexOptions,
): Promise<IndexedTrace> {
  const { writer, taker, findings } = beginIndex(source, options);
  /** The file of the first event beyond the limit. A source can join several. */
  let file: string | undefined;
  for await (const batch of batches) {
    for (const sourced of batch)
      if (taker.count(sourced.line)) writer.addEvent(sourced);
      else file ??= sourced.source;
    options.onProgress(taker.events);
  }
  const reread: IndexedTrace['reread'] = async (lines, take) => {
    for await (const batch of source.read()) for (const sourced of batch) if (lines.has(sourced.line)) take(sourced);
  };
  const own = findings.all().map((one) => ({ ...one, file: file ?? one.file }));
  const summary = { ...source.summary(), diagnostics: [...source.summary().diagnostics, ...own] };
  return { index: writer.index, summary, hasOneEventPerLine: false, reread };
}

/** Indexes events that are in memory and in order. `extraOf` describes further fields that belong to an event's shape. */
export function indexEvents(
  events: readonly SourcedEvent[],
  projection: Projection,
  extraOf: (event: TraceEvent) => string = () => '',
): TraceIndex {
  const writer = new IndexWriter(new TraceIndex(events[0]?.source ?? '', projection));
  for (const sourced of events) writer.addEvent(sourced, extraOf(sourced.event));
  writer.index.originals = events;
  return writer.index;
}

interface Pass {
  readonly findings: Findings;
  readonly taker: RecordTaker;
}

type IndexPass = Pass & { readonly writer: IndexWriter };

function beginPass({ name }: Pick<ByteSource, 'name'>, options: IndexOptions, take: Take): Pass {
  const findings = createFindings(name);
  const taker = new RecordTaker(
    findings,
    { lineCharsMax: LINE_CHARS_MAX, ...options },
    {
      take: (event, place) => {
        take({ event, source: name, ...place });
      },
    },
  );
  return { findings, taker };
}

function beginIndex(source: Pick<ByteSource, 'name'>, options: IndexOptions): IndexPass {
  const writer = new IndexWriter(new TraceIndex(source.name, options.projection));
  return { ...beginPass(source, options, writer.addEvent.bind(writer)), writer };
}

function endIndex(
  { writer: { index }, findings, taker }: IndexPass,
  options: IndexOptions,
): Pick<IndexedTrace, 'index' | 'summary'> {
  checkOrder(index, findings, options);
  taker.tellEmpty();
  return { index, summary: { ...taker.facts(), diagnostics: findings.all() } };
}

/** Sorts the events if they are not in causal order. */
export function checkOrder(index: TraceIndex, findings: Findings, { sortMax }: IndexOptions): void {
  if (!isInOrder(index)) sort(index, findings, sortMax);
  if (hasOnlyExchanges(index)) findings.add(ONLY_EXCHANGES);
}

/** Whether every plain event has a status, and none is a reply. */
const hasOnlyExchanges = (index: TraceIndex): boolean =>
  lacksKinds(index) &&
  shapeFlagsOf(index).every((flags) => flags & HAS.status) &&
  shapeFlagsOf(withKinds(index)).every((flags) => EVENT_KINDS[flags & KIND_BITS] !== 'reply');

function sort(index: TraceIndex, findings: Findings, sortMax: number): void {
  if (index.size > sortMax) {
    findings.add({
      code: 'TRC601',
      message: `the trace is out of order or uses an id twice, and it has too many events to sort (more than ${sortMax})`,
      hint: 'write events in the order in which they happen, or raise --max-partition-events',
    });
    return;
  }
  const events = Array.from({ length: index.size }, (_, number) => {
    const { event, source, line } = index.eventAt(number);
    return { event, source, line, number };
  });
  index.permute(linearise(events, findings).map(({ number }) => number));
}

/** The general reader, for plain events, JSON arrays and pretty-printed objects. It stops early if it `isDone`. */
async function readRecords<Result>(
  source: ByteSource,
  { taker, push, end }: Pick<Pass, 'taker'> & { readonly push: (text: string) => void; readonly end: () => Result },
  options: IndexOptions,
  isDone: () => boolean,
): Promise<Result | undefined> {
  for await (const text of textsOf(source.bytes())) {
    push(text);
    if (isDone()) return undefined;
    options.onProgress(taker.events);
  }
  return end();
}

const parseLines = (source: ByteSource, lines: ReadonlySet<number>, take: Take): Promise<void> =>
  readLines(source, lines, (text, line) => {
    const parsed = parseRecord({ text: text.slice(text.indexOf('{')), line, column: 1 });
    if (parsed.kind === 'event') take({ event: parsed.event, source: source.name, line });
  });

const LINE_BYTES_MAX = 3 * LINE_CHARS_MAX;

/** Decodes only the given lines, and stops after the last of them. */
export async function readLines(
  source: ByteSource,
  lines: ReadonlySet<number>,
  take: (text: string, line: number) => void,
): Promise<void> {
  const pending = [...lines].sort((a, b) => b - a);
  let [line, length, wanted] = [1, 0, pending.pop()];
  const parts: Uint8Array[] = [];
  const finishLine = (): void => {
    take(textOf(Buffer.concat(parts.splice(0))), line);
    [length, wanted] = [0, pending.pop()];
  };
  for await (const chunk of source.bytes()) {
    for (let start = 0; start < chunk.length; line++) {
      const end = chunk.indexOf(NEWLINE, start);
      if (line === wanted && length <= LINE_BYTES_MAX) {
        parts.push(Uint8Array.from(chunk.subarray(start, end < 0 ? undefined : end)));
        length += Number(parts.at(-1)?.length);
      }
      if (end < 0) break;
      if (line === wanted) finishLine();
      start = end + 1;
    }
    if (wanted === undefined) return;
  }
  finishLine();
}
