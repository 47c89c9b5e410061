import type { Read } from '../base/diagnostics/index.ts';
import { createFindings, type Findings } from './findings.ts';
import { linearise } from './linearise.ts';
import { DECIDING_CHARS, logOfLines, type LineSink } from './log-lines/index.ts';
import {
  arrangedEvent,
  chooseByStart,
  createPlainSplitter,
  inferKinds,
  lossesIn,
  noSuchEvent,
  ONLY_EXCHANGES,
  OtherLines,
  PlainStream,
  problemMarker,
  signsOfFullPage,
  signsOfMorePages,
  splitByFormat,
  type Arrangement,
  type SharedFile,
  type TextSink,
} from './plain/index.ts';
import { withOrigin } from './read-for-contract.ts';
import { createRecordSplitter } from './records.ts';
import { type RecordOptions, RecordTaker } from './take-records.ts';
import type { SourcedEvent, Trace } from './types.ts';
import type { JsonObject } from './validate-record.ts';

/** Limits of a reader. Exceeding one is an error. */
export interface TraceLimits {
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
  const { push, end, interpreted } = openReader(source, options);
  push(text);
  return withOrigin(end(), { interpreted: [...interpreted], options }, (other) => readTraceText(text, source, other));
}

/**
 * Like `readTraceText`, for text that arrives in chunks. Only `contracts` can say which fields are drawn, because it keeps
 * no text, except that of a log without senders and receivers.
 */
export function createTraceReader(source: string, options: TraceReadOptions = {}): TraceReader {
  const reader = openReader(source, options);
  let kept = '';
  return {
    push(chunk) {
      reader.push(chunk);
      kept = kept.length < DECIDING_CHARS || reader.isOfLines() ? kept + chunk : kept;
    },
    end: () => withOrigin(reader.end(), { options }, (other) => readTraceText(kept, source, other)),
  };
}

type OpenReader = TraceReader & Pick<RecordTaker, 'interpreted'> & { readonly isOfLines: () => boolean };

function openReader(source: string, options: TraceReadOptions): OpenReader {
  const { eventsMax = EVENTS_MAX, lineCharsMax = LINE_CHARS_MAX } = options;
  const findings = createFindings(source);
  const events: SourcedEvent[] = [];
  const taker = new RecordTaker(
    findings,
    { ...options, eventsMax, lineCharsMax },
    { take: (event, place) => void events.push({ event, source, ...place }) },
  );
  const reader = createRecordReader(taker, findings, { ...options, lineCharsMax });
  return {
    interpreted: taker.interpreted,
    isOfLines: () => taker.lines !== undefined,
    push: reader.push,
    end() {
      const { events: final, ...merged } = arranged(events, reader.end());
      const linear = withKinds(linearise(final, findings), findings);
      taker.tellEmpty();
      return { value: { events: linear, ...taker.facts(), ...merged }, diagnostics: findings.all() };
    },
  };
}

/** Reads the chunks of one file. `end` returns the changes that plain events still need. */
export interface RecordReader {
  readonly push: (chunk: string) => void;
  readonly end: () => Arrangement | undefined;
}

/** One of several files. `lines` is present if they are a log without senders and receivers. */
export interface FileOfTrace extends SharedFile {
  readonly lines: ((sink: LineSink) => TextSink) | undefined;
}

/** Passes the events of a text to `taker`: native or plain ones, or those that the lines of a log stand for. */
export function createRecordReader(
  taker: RecordTaker,
  findings: Findings,
  options: TraceReadOptions,
  shared?: FileOfTrace,
): RecordReader {
  const { lineCharsMax = LINE_CHARS_MAX } = options;
  const choose = (text: string): RecordReader => {
    const log = shared ? undefined : logOfLines([{ source: findings.source, text }], options, lineCharsMax);
    if (log !== undefined) taker.lines = () => log.facts();
    const lines = shared?.lines ?? (log && ((sink: LineSink) => log.open(0, sink)));
    return createEventReader(taker, findings, options, { shared, lines });
  };
  return chooseByStart((head) => head.length >= DECIDING_CHARS, choose);
}

function createEventReader(
  taker: RecordTaker,
  findings: Findings,
  options: TraceReadOptions,
  { shared, lines }: { readonly shared: SharedFile | undefined } & Pick<FileOfTrace, 'lines'>,
): RecordReader {
  const { lineCharsMax = LINE_CHARS_MAX, fields } = options;
  const others = new OtherLines(taker, findings);
  const plain = new PlainStream({ taker, findings: lines ? withoutInfo(findings) : findings, options, others, shared });
  const take = plain.take.bind(plain);
  let fullPage: readonly string[] = [];
  const takeEnvelope = (envelope: JsonObject, count: number): void => {
    fullPage = signsOfFullPage(envelope, count);
    for (const title of [...lossesIn(envelope), ...signsOfMorePages(envelope, count)]) plain.take(problemMarker(title));
  };
  const splitter =
    lines?.({ take, takeEnvelope, findings }) ??
    splitByFormat(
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

/** The field names of events that were made from lines are internal, so they are not printed. */
const withoutInfo = (findings: Findings): Findings => ({
  ...findings,
  add: (finding) => {
    if (finding.severity !== 'info') findings.add(finding);
  },
});

/** The events in their final form and order. */
export function arranged(
  events: readonly SourcedEvent[],
  arrangement: Arrangement | undefined,
): Pick<Trace, 'events' | 'merge'> {
  if (arrangement === undefined) return { events };
  const eventAt = (number: number): SourcedEvent => events[number] ?? noSuchEvent();
  // An event that is invalid, or beyond the limit, was not kept.
  const kept = [...arrangement.order].filter((number) => number < events.length);
  const merge = arrangement.factsOf?.(eventAt);
  return { events: kept.map((number) => arrangedEvent(arrangement, number, eventAt)), ...(merge && { merge }) };
}

/** The kinds that can be inferred without a diagram, as `record` needs them. */
export function withKinds(events: readonly SourcedEvent[], findings: Findings): readonly SourcedEvent[] {
  if (!events.some(({ event }) => event.isKindInferred)) return events;
  const inferred = inferKinds(events);
  if (inferred.every(({ event }) => event.status !== undefined && event.kind !== 'reply')) findings.add(ONLY_EXCHANGES);
  return inferred;
}
