/** Reads several files as one trace. */
import { withoutByteOrderMark } from '../base/text/index.ts';
import { hasErrors, type Diagnostic, type Read } from '../base/diagnostics/index.ts';
import { isFaultRecord, readFaultRecord } from './faults.ts';
import { createFindings, toDiagnostic, type Findings } from './findings.ts';
import { arranged, finishEvents } from './finish-events.ts';
import { isLogOfLines, readLog, traceOfLog } from './log-lines/index.ts';
import { decideReadings, mergeRows, Rows, type Arrangement, type Decision } from './plain/index.ts';
import { withOrigin } from './read-for-contract.ts';
import { createRecordReader, readTraceText, withLimits, type TraceReadOptions } from './read-trace.ts';
import type { Piece } from './records.ts';
import { RecordTaker, type EventSink } from './take-records.ts';
import type { SourcedEvent, Trace, TraceEvent } from './types.ts';
import { isReadRecord, parseReadRecord } from './reads.ts';
import { isWireRecord, readWireRecord } from './wire.ts';

/** The content of a file, and the name to use for it in diagnostics and verdicts. */
export interface TraceText {
  readonly source: string;
  readonly text: string;
}

/** Reads one of the files, in chunks. */
export interface FileReader {
  readonly taker: RecordTaker;
  readonly findings: Findings;
  readonly push: (chunk: string) => void;
  readonly end: () => unknown;
}

/** How many characters at the start of each file decide how the fields of all are read. */
export const headCharsOf = (fileCount: number): number => Math.max(65_536, Math.floor(4_000_000 / fileCount));

/**
 * Like `readTraceText`, for several files, such as one log for each node. Each file keeps its own order, a receipt waits
 * for its send, and times only break ties.
 */
export function readTraceTexts(given: readonly TraceText[], options: TraceReadOptions = {}): Read<Trace> {
  const texts = given.map((one) => ({ ...one, text: withoutByteOrderMark(one.text) }));
  const ofWire = texts.find(({ text }) => isWireRecord(text));
  const logs = texts.filter(({ text }) => !isScenarioRecord(text));
  const read = ofWire === undefined ? readTogether(logs, options) : traceOfWire(ofWire, options);
  return texts.filter((one) => !logs.includes(one)).reduce(withRecord, read);
}

/** Whether a file with this start says what the grid did in a scenario. It stands beside the logs, or the wire. */
export const isScenarioRecord = (head: string): boolean => isFaultRecord(head) || isReadRecord(head);

function withRecord(read: Read<Trace>, { source, text }: TraceText): Read<Trace> {
  const [key, parse] = isFaultRecord(text)
    ? (['faults', readFaultRecord] as const)
    : (['reads', parseReadRecord] as const);
  const { value: facts, diagnostics } = parse(source, text);
  // The logs of a scenario have all of it.
  const value = { ...read.value, ...(facts && { [key]: facts }), begun: true, ended: true };
  return { value, diagnostics: [...read.diagnostics, ...diagnostics] };
}

/** The logs beside a record of the wire are only the output of its nodes. */
function traceOfWire({ source, text }: TraceText, { contracts = [] }: TraceReadOptions): Read<Trace> {
  const { value: record, diagnostics } = readWireRecord(source, text);
  const wire = record && { wire: { ...record, source, contracts } };
  return { value: { events: [], begun: true, ended: true, ...wire }, diagnostics };
}

function readTogether(texts: readonly TraceText[], options: TraceReadOptions): Read<Trace> {
  const [first] = texts;
  if (first !== undefined && texts.length === 1) return readTraceText(first.text, first.source, options);
  const limits = withLimits(options);
  if (isLogOfLines(texts, limits))
    return traceOfLog(readLog(texts, { ...limits, keepsAll: true }), options.contracts ?? []);
  const files = new TraceFiles(texts, options);
  const read: SourcedEvent[] = [];
  const interpreted = new Set<string>();
  for (const [number, { text }] of texts.entries()) {
    const reader = files.open(number, (sourced) => read.push(sourced));
    reader.push(text);
    reader.end();
    for (const name of reader.taker.interpreted) interpreted.add(name);
  }
  const { arrangement, diagnostics, ...facts } = files.end();
  const findings = createFindings(texts.map(({ source }) => source).join(', '));
  const finished = hasErrors(diagnostics) ? arranged(read, arrangement) : finishEvents(read, arrangement, findings);
  // Files may interleave, so the warning that events were sorted does not apply.
  const errors = findings.all().filter(({ severity }) => severity === 'error');
  const trace = { value: { ...finished, ...facts }, diagnostics: [...diagnostics, ...errors] };
  return withOrigin(trace, { interpreted, options }, (other) => readTogether(texts, other));
}

/** The files of one trace. Each is read once, in turn, and their events are numbered from 0 in that order. */
export class TraceFiles {
  readonly #names: readonly string[];
  readonly #options: TraceReadOptions;
  /** By file. Undefined for one with native events. */
  readonly #decisions: readonly (Decision | undefined)[];
  readonly #rows = new Rows();
  readonly #readers: FileReader[] = [];

  /** The texts need only be the starts of the files: more than `headCharsOf` characters, or all. */
  constructor(heads: readonly TraceText[], options: TraceReadOptions) {
    const charsMax = headCharsOf(heads.length);
    const firsts = heads.map(({ text }) => firstPiecesOf(text.slice(0, charsMax), options));
    const hasMore = heads.some(({ text }) => text.length > charsMax) || firsts.some((first) => first.hasMore);
    this.#names = heads.map(({ source }) => source);
    this.#options = options;
    this.#decisions = decideReadings(
      firsts.map(({ pieces }) => pieces),
      options,
      hasMore,
    );
  }

  open(number: number, take: (sourced: SourcedEvent) => void): FileReader {
    const reader = this.#createReader(number, take, this.#rows);
    this.#readers.push(reader);
    return reader;
  }

  /** Reads a file again, which changes nothing. */
  reopen(number: number, take: (sourced: SourcedEvent) => void): FileReader {
    return this.#createReader(number, take, undefined);
  }

  /** The arrangement is undefined if the events are final as they were read, or if there are errors. */
  end(): Omit<Trace, 'events'> & { arrangement: Arrangement | undefined; diagnostics: readonly Diagnostic[] } {
    const takers = this.#readers.map(({ taker }) => taker);
    // A node may have seen nothing, so one empty file is no error.
    if (takers.every(({ events }) => events === 0)) takers[0]?.tellEmpty();
    const diagnostics = this.#readers.flatMap(({ findings }) => findings.all());
    const ended = takers.some(({ isEnded }) => isEnded);
    const mayArrive = this.#options.partial === true && !takers.every(({ isEnded }) => isEnded);
    const report: Parameters<typeof mergeRows>[1] = (row, finding) => {
      const { file, line } = this.#rows.placeAt(row);
      diagnostics.push(toDiagnostic(file, { ...finding, line }));
    };
    const arrangement = hasErrors(diagnostics) ? undefined : mergeRows(this.#rows, report, mayArrive);
    const losses = takers.flatMap((taker) => taker.losses);
    const begun = takers.some(({ isBegun }) => isBegun);
    const coarse = takers.some(({ hasWholeSeconds }) => hasWholeSeconds) && { hasWholeSeconds: true as const };
    const vague = takers.flatMap(({ timesLack }) => (timesLack ? { timesLack } : []))[0];
    return { arrangement, diagnostics, begun, ended, ...(losses.length > 0 && { losses }), ...coarse, ...vague };
  }

  #createReader(number: number, take: (sourced: SourcedEvent) => void, rows: Rows | undefined): FileReader {
    const file = this.#names[number] ?? '';
    const decision = this.#decisions[number];
    const addNative = (event: TraceEvent, line: number): void => {
      const { domain } = event;
      rows?.add(event, { file, line, end: undefined, domain, isNumbered: taker.hasSeq || domain !== undefined });
    };
    const sink: EventSink = {
      take(event, place) {
        if (decision === undefined) addNative(event, place.line);
        take({ event, source: file, ...place });
      },
    };
    const findings = createFindings(file);
    const taker = new RecordTaker(findings, withLimits(this.#options), sink);
    const shared = { file, rows, decide: () => decision };
    return { taker, findings, ...createRecordReader(taker, findings, this.#options, shared) };
  }
}

/** Empty unless the text has plain events. */
function firstPiecesOf(text: string, options: TraceReadOptions): { pieces: readonly Piece[]; hasMore: boolean } {
  let first: ReturnType<typeof firstPiecesOf> = { pieces: [], hasMore: false };
  const findings = createFindings('');
  const taker = new RecordTaker(findings, withLimits(options), { take: () => undefined });
  // No event is needed, and none is parsed beyond the limit.
  taker.isFull = true;
  const decide = (pieces: readonly Piece[], hasMore: boolean): undefined => void (first = { pieces, hasMore });
  const reader = createRecordReader(taker, findings, options, { file: '', rows: undefined, decide });
  reader.push(text);
  reader.end();
  return first;
}
