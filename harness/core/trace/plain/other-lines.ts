/** Skips the lines of a log that are no messages. One that may be a message is unused evidence, and prevents a pass. */
import { counted } from '../../base/text/index.ts';
import { READS_NAMES } from '../drawn-names.ts';
import type { Findings } from '../findings.ts';
import type { Piece, TraceRecord } from '../records.ts';
import type { RecordTaker } from '../take-records.ts';
import type { RecordOptions } from '../record-options.ts';
import { hasMarkerKind, type JsonObject } from '../validate-record.ts';
import type { Converter } from './convert.ts';
import type { Decision } from './decide.ts';
import { isNative } from './detect.ts';
import { namesEventFields, objectOf } from './event-signs.ts';
import type { Role } from './fields.ts';
import type { Row } from './layout.ts';
import { Unwrapper } from './lines/unwrap.ts';
import { lossesIn, problemMarker, signsOfMorePages } from './more-pages.ts';
import { type TextValues } from './text-values/text-values.ts';

/** A record that may be a message, and why it was not read. */
interface Unused {
  readonly record: TraceRecord;
  readonly why: string;
  readonly hint: () => string;
}

const BLANK: Partial<Record<Role, string>> = {
  text: 'a message has a blank text',
  time: 'the list gives the order, because a time is blank or cannot be read',
};
const LOG_ENTRY = /"@?(?:msg|message|level|severity|event|time|timestamp|ts)"\s*:/i;
const DAMAGED = {
  why: 'it is not valid JSON or key=value pairs',
  hint: () => 'repair the line, or remove it if it is no message',
};

/** Counts the lines of one trace that are not read. */
export class OtherLines {
  readonly #taker: RecordTaker;
  readonly #findings: Findings;
  /** The records are lines, and not the items of an array. */
  #isLog = false;
  #values: TextValues | undefined;
  #contradictedLine: number | undefined;
  #skippedCount = 0;
  #unusedCount = 0;
  #firstUnused: Unused | undefined;
  /** By role: the line of the first message in which it is blank. */
  readonly #blankLines = new Map<Role, number>();

  constructor(taker: RecordTaker, findings: Findings) {
    this.#taker = taker;
    this.#findings = findings;
  }

  /** Returns a sink for the lines of a log, which passes on their records as JSON. `head` is its start. */
  before(take: (piece: Piece) => void, head: string, options: RecordOptions): (line: Piece) => void {
    const lines = new Unwrapper(head, options);
    this.#values = lines.values;
    return (line) => {
      this.#isLog = true;
      const piece = lines.unwrap(line);
      if (lines.values.contradiction !== undefined && piece.kind === 'record')
        this.#contradictedLine ??= piece.record.line;
      if (piece.kind !== 'record' || piece.record.text.startsWith('{')) take(piece);
      else this.#takeText(piece.record, piece.isLast === true);
    };
  }

  /** Takes a record that is no plain event: a marker, a native event, or something else. */
  takeUnconverted(piece: Piece): void {
    if (!this.#isLog || piece.kind !== 'record' || isForNativeReader(objectOf(piece.record.text)))
      this.#taker.takePiece(piece);
    else if (isJson(piece.record.text)) this.#skip(piece.record);
    else this.#takeText(piece.record, piece.isLast === true);
  }

  /** Returns false if the record is a message. */
  skips(record: TraceRecord, row: Row, converter: Converter, decision: Decision): boolean {
    const sort = decision.sort(row, converter);
    if (sort.kind === 'message')
      for (const role of converter.blankIn(row)) this.#blankLines.set(role, this.#blankLines.get(role) ?? record.line);
    if (sort.kind === 'other') this.#skip(record);
    if (sort.kind === 'unread') this.#leaveUnused({ record, why: sort.why, hint: decision.hintForUnread });
    return sort.kind !== 'message';
  }

  /** Reports what was left out. */
  end(): void {
    const hint = 'docs/reference/trace-format.md says which lines are messages';
    const notes = [
      this.#skippedCount > 0 &&
        `skipped ${counted(this.#skippedCount, 'line that is no message', 'lines that are no messages')}`,
      ...[...this.#blankLines].map(([role, line]) => `${BLANK[role]}, first in line ${line}`),
    ];
    for (const message of notes.filter((note) => note !== false))
      this.#findings.add({ code: 'TRC120', severity: 'info', message, hint });
    if (this.#firstUnused !== undefined) this.#reportUnused(this.#firstUnused);
    if (this.#values !== undefined) this.#endValues(this.#values);
  }

  #endValues({ isUsed, contradiction }: TextValues): void {
    if (isUsed) this.#taker.interpreted.add(READS_NAMES);
    if (contradiction !== undefined) this.#findings.add({ ...contradiction, line: this.#contradictedLine ?? 1 });
  }

  /** A line such as `{"hasMore":true}` is about the trace. In a logger's entry, such a field is about something else. */
  #skip(record: TraceRecord): void {
    const object = LOG_ENTRY.test(record.text) ? {} : objectOf(record.text);
    const [sign] = [...lossesIn(object), ...signsOfMorePages(object, Infinity)];
    if (sign === undefined) this.#skippedCount++;
    else this.#taker.takePiece({ kind: 'record', record: { ...record, text: problemMarker(sign).record.text } });
  }

  #reportUnused({ record: { line, column }, why, hint }: Unused): void {
    const more = this.#unusedCount > 1 ? ` (and ${counted(this.#unusedCount - 1, 'other line')} too)` : '';
    const message = `line ${line} may be a message${more}, but was not read: ${why}`;
    this.#taker.losses = [...this.#taker.losses, message];
    this.#findings.add({ code: 'TRC125', severity: 'warning', message, hint: hint(), line, column });
  }

  /** A last line without its line feed may still be being written, which the native reader decides. */
  #takeText(record: TraceRecord, isLast: boolean): void {
    if (!mayBeMessage(record.text)) this.#skippedCount++;
    else if (isLast)
      this.#taker.takeLast({ ...record, text: record.text.slice(Math.max(0, record.text.indexOf('{'))) });
    else this.#leaveUnused({ record, ...DAMAGED });
  }

  #leaveUnused(unused: Unused): void {
    this.#firstUnused ??= unused;
    this.#unusedCount++;
  }
}

/** That reader also reports a native event that lacks a field. */
const isForNativeReader = (object: JsonObject): boolean =>
  hasMarkerKind(object) || isNative(object) || 'from' in object || 'to' in object;

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Only this much of a line is searched for names. */
const NAMED_CHARS_MAX = 4_000;

const SIGNS_OF_MESSAGE: readonly ((text: string) => boolean)[] = [
  // An object that begins its line, or follows a known prefix.
  (text) => /^\{\s*$|(?:^|[|\]] |Z )\{\s*"/.test(text),
  // The start of an object without its end, or the end without the start.
  (text) => /\{\s*"/.test(text) && countOf('{', text) > countOf('}', text),
  (text) => /\S\}$/.test(text.trimEnd()) && text.includes('"') && countOf('{', text) < countOf('}', text),
  // One line of an indented event.
  (text) => /"(?:from|to|src|dest|dst|sender|receiver|peer)\\?"\s*:/.test(text),
  // An event in another notation, such as `from: A, to: B, msg: hi`.
  (text) => namesEventFields(text.slice(0, NAMED_CHARS_MAX).replace(/\b(\w+)\\?["']?[:=]/g, '"$1":')),
];

const countOf = (character: string, text: string): number => text.split(character).length - 1;

/** Whether a line that is not valid JSON may be a damaged message. */
const mayBeMessage = (text: string): boolean => SIGNS_OF_MESSAGE.some((isSign) => isSign(text));
