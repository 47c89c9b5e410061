import { ATTRIBUTES, EVENT_KINDS, EVENT_POINTS, fieldOf, KIND, OTHER, POINT, TEXT_FIELDS } from './event-fields.ts';
import {
  BLANK,
  blanksEnd,
  bytesOf,
  CLOSE,
  COMMA,
  isDigit,
  matches,
  MINUS,
  nameIn,
  NEWLINE,
  NULL_FIRST,
  OPEN,
  QUOTE,
  RETURN,
  wordEnd,
} from './json-bytes.ts';

/** The number of an attribute that is skipped. Indexed attributes have numbers below `WANTS_MAX`. */
export const UNWANTED = -1;
export const WANTS_MAX = 128;

/** The actions that can follow a segment. */
export const LINE_END = 0;
export const NOTHING = 1;
export const TEXT = 2;
export const SKIPPED_TEXT = 3;
export const NUMBER = 4;
export const ATTRIBUTE_TEXT = 5;
export const ATTRIBUTE_NUMBER = 6;
const ATTRIBUTE_WORD = 7;

/** How many known successors of a segment are tried before parsing. */
const GUESSES = 6;
/** The limit on distinct segments. A line that needs a further one goes to the JSON parser. */
const SEGMENTS_MAX = 4_000;
const SEGMENT_BYTES_MAX = 300;

/** Where a segment ends: before the line, among its fields, or among its attributes. */
const AT_START = 0;
const AT_FIELDS = 1;
const AT_ATTRIBUTES = 2;

/** The parsed text between two values. */
interface Parsed {
  readonly length: number;
  /** The action that follows, and its field or attribute. */
  readonly action: number;
  readonly what: number;
  readonly bits: number;
  readonly place: number;
  /** The events that need the JSON parser if they have the attribute that it names. */
  readonly readers?: number;
}

/** Bits for kinds of event. */
export const READ_IN = { replies: 1, others: 2, any: 3 } as const;

/** A parsed segment with the bytes by which it is recognized. */
export interface Segment extends Parsed {
  /** Its bytes as 32-bit words, and the remainder as one masked word. */
  readonly words: readonly number[];
  readonly tail: number;
  readonly mask: number;
  /** The segments that have followed it, newest first. */
  readonly guesses: Segment[];
}

/**
 * Recognizes the text between values, such as `","to":"`. Each segment is parsed once and afterwards only
 * compared. Lines from one writer are alike, so the next segment is predicted from the previous one.
 */
export class Segments {
  /** The empty segment before each line. */
  readonly start = segmentOf({ length: 0, action: LINE_END, what: -1, bits: 0, place: AT_START }, new Uint8Array(0), 0);
  readonly #known = new Map<string, Segment>();
  readonly #wants = new Map<string, number>();
  readonly #wantOf: (name: string) => number;
  readonly #needsField: (field: string) => boolean;
  readonly #readersOf: (attribute: string) => number;

  /**
   * `wantOf` gives the number of an attribute. A line with an unknown field for which `needsField` is true goes
   * to the JSON parser, and so does an event that is among the `readersOf` one of its attributes.
   */
  constructor(
    wantOf: (name: string) => number,
    needsField: (field: string) => boolean,
    readersOf: (attribute: string) => number = () => 0,
  ) {
    this.#readersOf = readersOf;
    this.#wantOf = wantOf;
    this.#needsField = needsField;
  }

  /** The segment at this offset, or null if the line needs the JSON parser. */
  next(before: Segment, bytes: Uint8Array, view: DataView, at: number): Segment | null {
    const { guesses } = before;
    for (let index = 0; index < guesses.length; index++) {
      const segment = guesses[index];
      if (segment !== undefined && isAt(segment, view, at)) return segment;
    }
    return this.#learn(before, bytes, at);
  }

  #learn({ place, guesses }: Segment, bytes: Uint8Array, at: number): Segment | null {
    const parsed = this.#parse(place, bytes, at);
    if (parsed === null || parsed.length > SEGMENT_BYTES_MAX) return null;
    let name = String(place);
    for (let index = at; index < at + parsed.length; index++) name += String.fromCharCode(bytes[index] ?? 0);
    let segment = this.#known.get(name);
    if (segment === undefined) {
      if (this.#known.size >= SEGMENTS_MAX) return null;
      this.#known.set(name, (segment = segmentOf(parsed, bytes, at)));
    }
    guesses.unshift(segment);
    if (guesses.length > GUESSES) guesses.pop();
    return segment;
  }

  #parse(place: number, bytes: Uint8Array, start: number): Parsed | null {
    let at = blanksEnd(bytes, start);
    if (place === AT_START) return bytes[at] === OPEN ? this.#parseField(bytes, start, at + 1) : null;
    if (place === AT_ATTRIBUTES) {
      if (bytes[at] === COMMA) return this.#parseAttribute(bytes, start, at + 1, 0);
      if (bytes[at] !== CLOSE) return null;
      at = blanksEnd(bytes, at + 1);
    }
    if (bytes[at] === COMMA) return this.#parseField(bytes, start, at + 1);
    if (bytes[at] !== CLOSE) return null;
    at++;
    while (bytes[at] === BLANK || bytes[at] === RETURN) at++;
    if (bytes[at] !== NEWLINE) return null;
    return { length: at + 1 - start, action: LINE_END, what: -1, bits: 0, place: AT_START };
  }

  #parseField(bytes: Uint8Array, start: number, from: number): Parsed | null {
    const name = nameIn(bytes, from);
    if (name === null) return null;
    const field = fieldOf(name.text);
    const bits = field === OTHER ? 0 : 1 << field;
    const at = name.end;
    const segment = (action: number, what: number, end = at): Parsed => ({
      length: end - start,
      action,
      what,
      bits,
      place: AT_FIELDS,
    });
    if (field < TEXT_FIELDS) return bytes[at] === QUOTE ? segment(TEXT, field, at + 1) : null;
    if (field < KIND) return segment(NUMBER, field);
    if (field === KIND || field === POINT) {
      const words = field === KIND ? EVENT_KINDS : EVENT_POINTS;
      const index = words.findIndex((word) => matches(bytes, at, bytesOf(`"${word}"`)) > 0);
      const offset = field === KIND ? 0 : EVENT_KINDS.length;
      return index < 0 ? null : segment(NOTHING, offset + index, at + (words[index] ?? '').length + 2);
    }
    if (field === OTHER) return this.#needsField(name.text) ? null : unwanted(segment, bytes, at, true);
    if (field !== ATTRIBUTES || bytes[at] !== OPEN) return null;
    const inside = blanksEnd(bytes, at + 1);
    return bytes[inside] === CLOSE
      ? segment(NOTHING, -1, inside + 1)
      : this.#parseAttribute(bytes, start, inside, bits);
  }

  #parseAttribute(bytes: Uint8Array, start: number, from: number, bits: number): Parsed | null {
    const name = nameIn(bytes, from);
    if (name === null) return null;
    const want = this.#wantFor(name.text);
    const at = name.end;
    const segment = (action: number, what: number, end = at): Parsed => ({
      length: end - start,
      action,
      what,
      bits,
      place: AT_ATTRIBUTES,
      readers: this.#readersOf(name.text),
    });
    // A null attribute is left to the JSON parser.
    if (want === UNWANTED) return unwanted(segment, bytes, at, false);
    if (want < 0 || want >= WANTS_MAX) return null;
    if (bytes[at] === QUOTE) return segment(ATTRIBUTE_TEXT, want, at + 1);
    if (isDigit(bytes[at]) || bytes[at] === MINUS) return segment(ATTRIBUTE_NUMBER, want);
    return wordEnd(bytes, at) < 0 || bytes[at] === NULL_FIRST ? null : segment(ATTRIBUTE_WORD, want);
  }

  #wantFor(name: string): number {
    let want = this.#wants.get(name);
    if (want === undefined) this.#wants.set(name, (want = this.#wantOf(name)));
    return want;
  }
}

function isAt({ words, tail, mask }: Segment, view: DataView, at: number): boolean {
  let place = at;
  for (let index = 0; index < words.length; index++, place += 4)
    if (view.getInt32(place, true) !== words[index]) return false;
  return ((view.getInt32(place, true) ^ tail) & mask) === 0;
}

function segmentOf(parsed: Parsed, bytes: Uint8Array, at: number): Segment {
  const wordAt = (from: number, count: number): number => {
    let word = 0;
    for (let offset = count - 1; offset >= 0; offset--) word = (word << 8) | (bytes[from + offset] ?? 0);
    return word;
  };
  const whole = parsed.length >> 2;
  const rest = parsed.length & 3;
  const { length, action, what, bits, place, readers = 0 } = parsed;
  // A literal instead of `...parsed`, so that all segments have one hidden class.
  return {
    length,
    action,
    what,
    bits,
    place,
    readers,
    words: Array.from({ length: whole }, (_, index) => wordAt(at + 4 * index, 4)),
    tail: wordAt(at + 4 * whole, rest),
    mask: rest === 0 ? 0 : (1 << (rest << 3)) - 1,
    guesses: [],
  };
}

/** The field number for a skipped number, which may have decimals. */
const ANY_NUMBER = 31;

function unwanted(
  segment: (action: number, what: number, end?: number) => Parsed,
  bytes: Uint8Array,
  at: number,
  mayBeNull: boolean,
): Parsed | null {
  if (bytes[at] === QUOTE) return segment(SKIPPED_TEXT, -1, at + 1);
  if (isDigit(bytes[at]) || bytes[at] === MINUS) return segment(NUMBER, ANY_NUMBER);
  if (bytes[at] === NULL_FIRST && !mayBeNull) return null;
  const end = wordEnd(bytes, at);
  return end < 0 ? null : segment(NOTHING, -1, end);
}
