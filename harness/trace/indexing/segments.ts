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

/** What an attribute is wanted for: nothing. Else the caller's own number, below 32. */
export const UNWANTED = -1;
export const WANTS_MAX = 32;

/** What is read after a segment. */
export const LINE_END = 0;
export const NOTHING = 1;
export const TEXT = 2;
export const SKIPPED_TEXT = 3;
export const NUMBER = 4;
export const ATTRIBUTE_TEXT = 5;
export const ATTRIBUTE_NUMBER = 6;
export const ATTRIBUTE_WORD = 7;

/** Ways on from a segment that are tried before it is parsed. */
const GUESSES = 6;
/** Different segments kept; a line with one more is unusual. */
const SEGMENTS_MAX = 4_000;
const SEGMENT_BYTES_MAX = 300;

/** Where in a line a segment ends: before its beginning, at its fields, among its attributes. */
const AT_START = 0;
const AT_FIELDS = 1;
const AT_ATTRIBUTES = 2;

/** What stands between two values, parsed. */
interface Parsed {
  readonly length: number;
  /** What is read after it, and of what. */
  readonly action: number;
  readonly what: number;
  readonly bits: number;
  readonly place: number;
}

/** The same, to be known again by its bytes. One object, and not places in many columns: that takes fewer look-ups. */
export interface Segment extends Parsed {
  /** Its bytes as whole words, and what is left as one masked word. */
  readonly words: readonly number[];
  readonly tail: number;
  readonly mask: number;
  /** What came next, the latest learnt first. */
  readonly guesses: Segment[];
}

/**
 * The texts between values: punctuation, names, and words like `"call"`. Each is parsed where it is met first, and then
 * known by its bytes. Successive lines of one writer are alike: what comes next is guessed from what came before.
 */
export class Segments {
  /** What is before each line. */
  readonly start = segmentOf({ length: 0, action: LINE_END, what: -1, bits: 0, place: AT_START }, new Uint8Array(0), 0);
  readonly #known = new Map<string, Segment>();
  readonly #wants = new Map<string, number>();
  readonly #wantOf: (name: string) => number;
  readonly #mustTell: (field: string) => boolean;

  /**
   * `wantOf` says what each attribute is wanted for; asked once for each name. A line with another field of which `mustTell`
   * is unusual, so that whoever parses it tells of it.
   */
  constructor(wantOf: (name: string) => number, mustTell: (field: string) => boolean) {
    this.#wantOf = wantOf;
    this.#mustTell = mustTell;
  }

  /** The segment that stands there, after `before`; null: none that is usual. */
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
    if (field === OTHER) return this.#mustTell(name.text) ? null : unwanted(segment, bytes, at, true);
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
    });
    // An attribute without a value is an error.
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
  const { length, action, what, bits, place } = parsed;
  // Written out, and not `...parsed`: objects of one form are read fastest.
  return {
    length,
    action,
    what,
    bits,
    place,
    words: Array.from({ length: whole }, (_, index) => wordAt(at + 4 * index, 4)),
    tail: wordAt(at + 4 * whole, rest),
    mask: rest === 0 ? 0 : (1 << (rest << 3)) - 1,
    guesses: [],
  };
}

/** The field of a number that nobody asks for: it may have decimals. */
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
