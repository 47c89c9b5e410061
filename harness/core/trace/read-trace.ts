import type { Read } from '../base/diagnostics/index.ts';
import { withoutByteOrderMark } from '../base/text/index.ts';
import { createFindings, type Findings } from './findings.ts';
import { finishEvents } from './finish-events.ts';
import { DECIDING_CHARS, isLogOfLines, LogReader, traceOfLog } from './log-lines/index.ts';
import {
  chooseByStart,
  createPlainSplitter,
  lossesIn,
  OtherLines,
  PlainStream,
  problemMarker,
  signsOfFullPage,
  signsOfMorePages,
  splitByFormat,
  type Arrangement,
  type SharedFile,
} from './plain/index.ts';
import { withOrigin } from './read-for-contract.ts';
import { createRecordSplitter } from './records.ts';
import { RecordTaker } from './take-records.ts';
import type { RecordOptions, TakerLimits } from './record-options.ts';
import type { SourcedEvent, Trace } from './types.ts';
import type { JsonObject } from './validate-record.ts';

/** Limits of a reader. Exceeding one is an error. */
interface TraceLimits {
  /** Maximum number of events. Default: 1,000,000. */
  readonly eventsMax?: number;
  /** Maximum number of characters in one event. Default: 1,000,000. */
  readonly lineCharsMax?: number;
}

/** Options for reading a native trace. */
export interface TraceReadOptions extends TraceLimits, RecordOptions {}

/** Reads a trace in chunks. */
export interface TraceReader {
  /** Adds the next chunk of text, which may end in the middle of a line. */
  readonly push: (chunk: string) => void;
  /** Returns the trace and its diagnostics. */
  readonly end: () => Read<Trace>;
}

export const EVENTS_MAX = 1_000_000;
export const LINE_CHARS_MAX = 1_000_000;

/**
 * Reads native or plain events: JSON lines, an array, or an object that holds the array. `source` is the file name or URL
 * to use in diagnostics and verdicts. If there are errors, the trace contains the events that could be read.
 */
export function readTraceText(text: string, source: string, options: TraceReadOptions = {}): Read<Trace> {
  const interpreted = new Set<string>();
  const reader = openReader(source, options, interpreted);
  reader.push(withoutByteOrderMark(text));
  return withOrigin(reader.end(), { interpreted, options }, (other) => readTraceText(text, source, other));
}

/** Like `readTraceText`, for text that arrives in chunks. It keeps no text, so only `contracts` can say which fields are drawn. */
export const createTraceReader = (source: string, options: TraceReadOptions = {}): TraceReader =>
  openReader(source, options, new Set());

/** The options with their default limits. */
export function withLimits(options: TraceReadOptions): TakerLimits {
  const { eventsMax = EVENTS_MAX, lineCharsMax = LINE_CHARS_MAX } = options;
  return { ...options, eventsMax, lineCharsMax };
}

/** `interpreted` gets the names of the fields that had a role. */
function openReader(source: string, options: TraceReadOptions, interpreted: Set<string>): TraceReader {
  const limits = withLimits(options);
  return chooseByStart(
    (head) => head.length >= DECIDING_CHARS,
    (text) =>
      isLogOfLines([{ source, text }], limits) ? openLog(source, limits) : openEvents(source, limits, interpreted),
  );
}

function openLog(source: string, limits: TakerLimits): TraceReader {
  const reader = new LogReader([source], { ...limits, keepsAll: true });
  const file = reader.open(source);
  return {
    push: file.push.bind(file),
    end() {
      file.end();
      return traceOfLog(reader.end(), limits.contracts ?? []);
    },
  };
}

function openEvents(source: string, limits: TakerLimits, interpreted: Set<string>): TraceReader {
  const findings = createFindings(source);
  const events: SourcedEvent[] = [];
  const taker = new RecordTaker(findings, limits, {
    take: (event, place) => void events.push({ event, source, ...place }),
  });
  const reader = createRecordReader(taker, findings, limits);
  return {
    push: reader.push,
    end() {
      const finished = finishEvents(events, reader.end(), findings);
      taker.tellEmpty();
      for (const name of taker.interpreted) interpreted.add(name);
      return { value: { ...finished, ...taker.facts() }, diagnostics: findings.all() };
    },
  };
}

/** Reads the chunks of one file. `end` returns the changes that plain events still need. */
export interface RecordReader {
  readonly push: (chunk: string) => void;
  readonly end: () => Arrangement | undefined;
}

/** Passes the native or plain events of a text to `taker`. */
export function createRecordReader(
  taker: RecordTaker,
  findings: Findings,
  options: TraceReadOptions,
  shared?: SharedFile,
): RecordReader {
  const { lineCharsMax = LINE_CHARS_MAX, fields } = options;
  const others = new OtherLines(taker, findings);
  const plain = new PlainStream({ taker, findings, options, others, shared });
  const take = plain.take.bind(plain);
  let fullPage: readonly string[] = [];
  const takeEnvelope = (envelope: JsonObject, count: number): void => {
    fullPage = signsOfFullPage(envelope, count);
    for (const title of [...lossesIn(envelope), ...signsOfMorePages(envelope, count)]) plain.take(problemMarker(title));
  };
  const splitter = splitByFormat(
    createRecordSplitter(lineCharsMax, taker.takePiece.bind(taker), 1),
    createPlainSplitter(lineCharsMax, {
      take,
      forLines: (head) => others.before(take, head, options),
      takeEnvelope,
      findings,
      fields,
    }),
    fields,
  );
  return {
    push: splitter.push,
    end() {
      splitter.end();
      const arrangement = plain.end();
      for (const title of taker.isEnded ? [] : fullPage) taker.takePiece(problemMarker(title));
      others.end();
      return arrangement;
    },
  };
}
