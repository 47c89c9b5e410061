/** Converts plain events as they arrive, and passes them to the reader of native events. */
import type { Finding, Findings } from '../findings.ts';
import { isTooDeep, quoteLargeIntegers } from '../normalize-record.ts';
import { parseValue, type ParsedRecord } from '../parse-record.ts';
import { tooDeep } from '../record-findings.ts';
import type { Piece, TraceRecord } from '../records.ts';
import type { RecordTaker } from '../take-records.ts';
import type { RecordOptions } from '../record-options.ts';
import type { JsonObject } from '../validate-record.ts';
import { Converter } from './convert.ts';
import { decideReadings, type Decision } from './decide.ts';
import { lackOf } from './times.ts';
import { isEvent } from './detect.ts';
import { objectOf } from './event-signs.ts';
import { FIELDS_MAX, RowReader, type Row } from './layout.ts';
import type { Rows } from './merge/rows.ts';
import { howRead, tooManyFields } from './messages.ts';
import { orderFor, type Order } from './orders.ts';
import type { OtherLines } from './other-lines.ts';
import { TextValues } from './text-values/text-values.ts';
import type { Arrangement } from './timeline.ts';
import type { TraceEvent } from '../types.ts';
import { MessageFinder } from './messages-of/records.ts';

/** The first events decide how all are read: this many, or those in this many characters. */
const FIRST_EVENTS = 10_000;
const FIRST_CHARS = 4_000_000;

/** One of several files that are read as one trace. */
export interface SharedFile {
  readonly file: string;
  /** Collects the events of all files. Undefined if they were collected before. */
  readonly rows: Rows | undefined;
  /** Gets the first records of this file. Undefined leaves its events unconverted. */
  readonly decide: (pieces: readonly Piece[], hasMore: boolean) => Decision | undefined;
}

interface Destination {
  readonly shared?: SharedFile | undefined;
  readonly taker: RecordTaker;
  readonly findings: Findings;
  readonly options: RecordOptions;
  readonly others: OtherLines;
}

/** Holds the first records until they have decided the reading. Native events in an object pass through unchanged. */
export class PlainStream {
  readonly #destination: Destination;
  #first: Piece[] | undefined = [];
  #firstChars = 0;
  #conversion: Conversion | undefined;

  constructor(destination: Destination) {
    this.#destination = destination;
  }

  take(piece: Piece): void {
    if (this.#first === undefined) {
      if (piece.kind !== 'record' || this.#conversion?.take(piece.record) !== true)
        this.#destination.others.takeUnconverted(piece);
      return;
    }
    this.#firstChars += piece.kind === 'record' ? piece.record.text.length : 0;
    if (this.#first.push(piece) > FIRST_EVENTS || this.#firstChars > FIRST_CHARS) this.#decide(this.#first, true);
  }

  /** Returns the changes that the events still need. */
  end(): Arrangement | undefined {
    if (this.#first !== undefined) this.#decide(this.#first, false);
    return this.#conversion?.end();
  }

  #decide(pieces: readonly Piece[], hasMore: boolean): void {
    const { shared, options } = this.#destination;
    const [decision] = shared ? [shared.decide(pieces, hasMore)] : decideReadings([pieces], options, hasMore);
    if (decision !== undefined) this.#conversion = new Conversion(decision, this.#destination);
    this.#first = undefined;
    for (const piece of pieces) this.take(piece);
  }
}

/** The limit that a record without a row is past. */
const limitOf = (record: TraceRecord, written: JsonObject): Finding =>
  isTooDeep(written) ? tooDeep(record) : tooManyFields(FIELDS_MAX);

class Conversion {
  readonly #destination: Destination;
  readonly #decision: Decision;
  readonly #rows: RowReader;
  readonly #values: TextValues;
  readonly #converter: Converter;
  readonly #finder: MessageFinder;
  readonly #order: Order;
  #count = 0;
  /** Only the first event without a reading is reported. The others usually have the same fields. */
  #hasFailed: boolean;

  constructor(decision: Decision, destination: Destination) {
    const { reading, findings, isRefused } = decision;
    findings.forEach(destination.findings.add);
    this.#hasFailed = isRefused;
    this.#decision = decision;
    this.#destination = destination;
    this.#rows = new RowReader(reading.constants, reading.mapped);
    this.#values = new TextValues(destination.options, decision.numbers);
    this.#converter = new Converter(reading, destination.options, this.#values);
    this.#finder = new MessageFinder(this.#converter, decision, destination.options);
    this.#order = orderFor(reading, destination.findings.source, destination.shared);
  }

  /** Returns false for a record that is no event. */
  take(record: TraceRecord): boolean {
    if (this.#hasFailed || this.#destination.taker.isFull) return true;
    let written = objectOf(record.text);
    let row = this.#rows.read(written);
    const exact = row?.mayBeRounded === true ? quoteLargeIntegers(record.text) : record.text;
    if (exact !== record.text) row = this.#rows.read((written = objectOf(exact)));
    if (!isEvent(written, row)) return false;
    if (row !== undefined && this.#destination.others.skips(record, row, this.#converter, this.#decision)) return true;
    const problems = row === undefined ? [limitOf(record, written)] : this.#converter.problemsOf(row, record.line);
    if (row === undefined || problems.length > 0) this.#fail(problems, record);
    else this.#convert(record, row, written);
    return true;
  }

  end(): Arrangement | undefined {
    const { findings, taker, options } = this.#destination;
    for (const name of this.#converter.interpreted) taker.interpreted.add(name);
    if (this.#hasFailed) return undefined;
    const { timeField } = this.#decision.reading;
    taker.hasWholeSeconds = timeField?.hasWholeSeconds === true;
    taker.timesLack = timeField && lackOf(timeField, options);
    taker.losses = [...taker.losses, ...this.#finder.doubts()];
    return this.#order.arrange(findings, options.partial === true && !taker.isEnded, (counts) => {
      findings.add(howRead(this.#converter.used, counts));
      this.#finder.findings().forEach(findings.add);
    });
  }

  #convert(record: TraceRecord, row: Row, written: JsonObject): void {
    const { taker, options } = this.#destination;
    const seq = this.#count + 1;
    const event = this.#converter.convert(row, written, seq);
    const parsed: ParsedRecord = this.#converter.isFinal(event, row)
      ? { kind: 'event', event, hasSeq: true }
      : parseValue(record, event, seq, options.timeUnit);
    if (parsed.kind === 'event') this.#addMessages(parsed.event, record, row, parsed.hasSeq);
    else taker.takeParsed(record, parsed);
    const problem = this.#values.contradiction ?? this.#order.problem?.();
    if (problem !== undefined) this.#fail([problem], record);
  }

  /** The messages of a packet share its position until the order is arranged. Each gets a column of its own. */
  #addMessages(whole: TraceEvent, record: TraceRecord, row: Row, hasSeq: boolean): void {
    let place = record;
    this.#count++;
    for (const event of this.#finder.messagesOf(whole, row)) {
      if (this.#order.add(event, record.line, row))
        this.#destination.taker.takeParsed(place, { kind: 'event', event, hasSeq });
      if (event !== whole) place = { ...place, column: place.column + 1 };
    }
  }

  #fail(problems: readonly Finding[], { line, column }: TraceRecord): void {
    for (const problem of problems) this.#destination.findings.add({ ...problem, line, column });
    this.#hasFailed = true;
  }
}
