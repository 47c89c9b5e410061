import {
  DOMAIN,
  EVENT_KINDS,
  NON_EMPTY,
  MANDATORY,
  RECEIVED_DOMAIN,
  RECEIVED_SEQ,
  RECEIVED_TIME,
  SEQ,
  STATUS,
  TEXT_FIELDS,
  TIME,
} from './event-fields.ts';
import {
  decimalEnd,
  DIGITS_MAX,
  DOT,
  NINE,
  numberIn,
  QUOTE,
  specialIn,
  integerEnd,
  wordEnd,
  ZERO,
} from './json-bytes.ts';
import {
  ATTRIBUTE_NUMBER,
  ATTRIBUTE_TEXT,
  LINE_END,
  NOTHING,
  NUMBER,
  type Segments,
  SKIPPED_TEXT,
  TEXT,
  WANTS_MAX,
  READ_IN,
} from './segments.ts';
import { HASH_FACTOR, HASH_START, keyAt, keyOf } from './texts.ts';

/** The types of attribute values. */
export const AS_STRING = 0;
export const AS_NUMBER = 1;
export const AS_BOOLEAN = 2;

/** Readable bytes required after a line, because the scanner reads four at a time. */
export const SLACK_BYTES = 8;

/**
 * Scans one line in a single pass over its bytes, recording the offsets and hashes of values without building
 * strings. It accepts and fully validates simple lines: ASCII, no escapes, plain numbers and flat attributes.
 * Any other line is left to the JSON parser, which also reports errors.
 */
export class LineScanner {
  /** By string field: its offsets and hash key. Valid only if the field's bit is set in `present`. */
  readonly starts = new Int32Array(TEXT_FIELDS);
  readonly ends = new Int32Array(TEXT_FIELDS);
  readonly keys = new Int32Array(TEXT_FIELDS);
  present = 0;
  /** Indexes into `EVENT_KINDS` and `EVENT_POINTS`; -1 if absent. */
  kind = 0;
  point = -1;
  seq = 0;
  /** -1 if absent. */
  receivedSeq = -1;
  status = -1;
  /** NaN if absent. */
  time = NaN;
  receivedTime = NaN;
  /** The number of indexed attributes in the line. The arrays below describe them in order. */
  attributes = 0;
  readonly attributeWants = new Int32Array(WANTS_MAX);
  readonly attributeTypes = new Uint8Array(WANTS_MAX);
  readonly attributeStarts = new Int32Array(WANTS_MAX);
  readonly attributeEnds = new Int32Array(WANTS_MAX);
  readonly attributeKeys = new Int32Array(WANTS_MAX);
  /** For each indexed attribute, its position in the last line that had it. */
  readonly #positions = new Int32Array(WANTS_MAX);
  readonly #segments: Segments;
  /** Hash of the text that was read last. */
  #hash = 0;

  constructor(segments: Segments) {
    this.#segments = segments;
  }

  has(field: number): boolean {
    return (this.present & (1 << field)) !== 0;
  }

  /**
   * Scans the line at `start`. Returns the offset after its newline, or -1 if it needs the JSON parser. The buffer
   * must contain that newline and `SLACK_BYTES` more.
   */
  scan(bytes: Uint8Array, view: DataView, start: number): number {
    const segments = this.#segments;
    let present = 0;
    let readers = 0;
    let segment = segments.start;
    let at = start;
    this.attributes = 0;
    this.point = -1;
    this.receivedSeq = -1;
    this.status = -1;
    this.time = NaN;
    this.receivedTime = NaN;
    for (;;) {
      const next = segments.next(segment, bytes, view, at);
      if (next === null) return -1;
      segment = next;
      const { length, action, what, bits } = segment;
      at += length;
      // JSON allows a duplicate name, and the last value wins.
      if ((present & bits) !== 0) return -1;
      present |= bits;
      readers |= Number(segment.readers);
      switch (action) {
        case TEXT: {
          const end = this.#readText(view, at);
          if (bytes[end] !== QUOTE || (at === end && (NON_EMPTY & (1 << what)) !== 0)) return -1;
          this.starts[what] = at;
          this.ends[what] = end;
          this.keys[what] = keyOf(this.#hash, view, at, end);
          at = end + 1;
          break;
        }
        case ATTRIBUTE_TEXT: {
          const end = this.#readText(view, at);
          if (bytes[end] !== QUOTE || !this.#addAttribute(what, AS_STRING, at, end, keyOf(this.#hash, view, at, end)))
            return -1;
          at = end + 1;
          break;
        }
        case SKIPPED_TEXT: {
          at = this.#readText(view, at);
          if (bytes[at] !== QUOTE) return -1;
          at++;
          break;
        }
        case NOTHING:
          if (what >= 0) this.#readKeyword(what);
          break;
        case NUMBER:
          at = this.#readNumber(bytes, at, what);
          if (at < 0) return -1;
          break;
        case LINE_END:
          this.present = present;
          return this.#isComplete(readers) ? at : -1;
        default:
          at = this.#readAttribute(bytes, view, at, action, what);
          if (at < 0) return -1;
      }
    }
  }

  /** Whether the line that was scanned needs nothing from the JSON parser. */
  #isComplete(readers: number): boolean {
    if (readers & (EVENT_KINDS[this.kind] === 'reply' ? READ_IN.replies : READ_IN.others)) return false;
    return (this.present & MANDATORY) === MANDATORY && this.#isReceiptValid();
  }

  /** Leaves two errors to the parser: `receivedDomain` without `receivedSeq`, and a receipt before its send on one clock. */
  #isReceiptValid(): boolean {
    if (this.receivedSeq < 0) return !this.has(RECEIVED_DOMAIN);
    if (this.receivedSeq >= this.seq) return true;
    return this.has(RECEIVED_DOMAIN) && (!this.has(DOMAIN) || this.keys[DOMAIN] !== this.keys[RECEIVED_DOMAIN]);
  }

  /** Reads and hashes plain characters. Returns the offset of the first other character. */
  #readText(view: DataView, start: number): number {
    let at = start;
    let hash = HASH_START;
    let word = view.getInt32(at, true);
    let special = specialIn(word);
    while (special === 0) {
      hash = Math.imul(hash ^ word, HASH_FACTOR);
      at += 4;
      word = view.getInt32(at, true);
      special = specialIn(word);
    }
    const before = (31 - Math.clz32(special & -special)) >> 3;
    if (before > 0) hash = Math.imul(hash ^ (word & ((1 << (before << 3)) - 1)), HASH_FACTOR);
    this.#hash = hash;
    return at + before;
  }

  /** Records a kind or point, which is part of the segment. */
  #readKeyword(what: number): void {
    if (what < EVENT_KINDS.length) this.kind = what;
    else this.point = what - EVENT_KINDS.length;
  }

  /** Reads a number, with decimals if the field allows them. Returns its end, or -1. */
  #readNumber(bytes: Uint8Array, start: number, field: number): number {
    let at = start;
    let value = 0;
    let byte = bytes[at] ?? 0;
    while (byte >= ZERO && byte <= NINE) {
      value = value * 10 + byte - ZERO;
      byte = bytes[++at] ?? 0;
    }
    const digits = at - start;
    let isExact = digits > 0 && digits <= DIGITS_MAX && (digits === 1 || bytes[start] !== ZERO);
    if (byte === DOT) {
      let scale = 1;
      for (byte = bytes[++at] ?? 0; byte >= ZERO && byte <= NINE; byte = bytes[++at] ?? 0) {
        value = value * 10 + (byte - ZERO);
        scale *= 10;
      }
      // If both operands are exact, the division rounds correctly (Clinger, 1990).
      isExact &&= field >= TIME && scale > 1 && scale <= 1e22 && value <= Number.MAX_SAFE_INTEGER;
      value /= scale;
    }
    if (!isExact) {
      at = field >= TIME ? decimalEnd(bytes, start) : -1;
      if (at < 0) return -1;
      if (field <= RECEIVED_TIME) value = numberIn(bytes, start, at);
    }
    if (field === SEQ) this.seq = value;
    else if (field === RECEIVED_SEQ) this.receivedSeq = value;
    else if (field === STATUS) this.status = value;
    else if (field === TIME) this.time = value;
    else if (field === RECEIVED_TIME) this.receivedTime = value;
    return at;
  }

  /** Reads a numeric or boolean attribute. Returns its end, or -1. */
  #readAttribute(bytes: Uint8Array, view: DataView, start: number, action: number, want: number): number {
    const type = action === ATTRIBUTE_NUMBER ? AS_NUMBER : AS_BOOLEAN;
    const end = type === AS_NUMBER ? integerEnd(bytes, start) : wordEnd(bytes, start);
    return end >= 0 && this.#addAttribute(want, type, start, end, keyAt(view, start, end)) ? end : -1;
  }

  /** Returns false for a duplicate attribute. */
  #addAttribute(want: number, type: number, start: number, end: number, key: number): boolean {
    const known = this.#positions[want] ?? 0;
    if (known < this.attributes && this.attributeWants[known] === want) return false;
    const count = this.attributes++;
    this.#positions[want] = count;
    this.attributeWants[count] = want;
    this.attributeTypes[count] = type;
    this.attributeStarts[count] = start;
    this.attributeEnds[count] = end;
    this.attributeKeys[count] = key;
    return true;
  }
}
