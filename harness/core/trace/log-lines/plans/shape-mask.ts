/** Hides the numbers and IDs of a line, which are its slots. Every character keeps its place. */
import type { DrawnTexts } from './drawn-texts.ts';

/** A longer line has no shape. */
export const LINE_CHARS_MAX = 4000;

const [ZERO, OTHER_DIGIT, HEX_LETTER, OTHER_LETTER] = [1, 2, 4, 8];
const [DIGITS, LETTERS] = [ZERO | OTHER_DIGIT, HEX_LETTER | OTHER_LETTER];
const KIND_OF = new Uint8Array(0x10000);
for (const [kind, characters] of [
  [ZERO, '0'],
  [OTHER_DIGIT, '123456789'],
  [HEX_LETTER, 'abcdefx'],
  [OTHER_LETTER, 'ghijklmnopqrstuvwyzABCDEFGHIJKLMNOPQRSTUVWXYZ'],
] as const)
  for (const character of characters) KIND_OF[character.charCodeAt(0)] = kind;

/** Unicode reserves these codes for a program's own use. */
const [DIGIT_MARK, LETTER_MARK, ID_MARK, END_MARK] = [0xfdd0, 0xfdd1, 0xfdd2, 0xfdd3];
const DASH = 0x2d;
const HEX_CHARS_MIN = 4;
const UUID_FIRST_CHARS = 8;
const UUID = /(?![0-]{36})[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}(?![\da-z])/iy;
const UUID_CHARS = 36;
/** `k3J9x0Qa` is an ID. `sha256`, `250ms` and `21T14` are words with numbers. */
const MIXED_ID = /(?=(?:\d*[a-z]){3})[a-z]*\d+[a-z]+\d/iy;
const MIXED_CHARS_MIN = 6;

/** The mask of one line at a time. */
export class ShapeMask {
  /** Pairs of characters. The first `length` are those of the latest line. */
  readonly pairs = new Int32Array(LINE_CHARS_MAX / 2 + 1);
  length = 0;
  readonly #codes = new Uint16Array(this.pairs.buffer);
  readonly #drawn: DrawnTexts;

  constructor(drawn: DrawnTexts) {
    this.#drawn = drawn;
  }

  read(text: string): void {
    const codes = this.#codes;
    let [start, kinds] = [0, 0];
    for (let at = 0; at < text.length; at++) {
      const code = text.charCodeAt(at);
      const kind = KIND_OF[code] ?? 0;
      codes[at] = kind & DIGITS ? DIGIT_MARK : code;
      kinds |= kind;
      if (kind !== 0) continue;
      if (kinds & DIGITS || code === DASH) at = this.#endWord(text, start, at, kinds);
      start = at + 1;
      kinds = 0;
    }
    if (kinds & DIGITS) this.#endWord(text, start, text.length, kinds);
    if (this.#drawn.hasNumbers) this.#showDrawnNumbers(text);
    codes[text.length] = END_MARK;
    this.length = (text.length + 1) >> 1;
  }

  /** Returns the place of the last character that it has dealt with. */
  #endWord(text: string, start: number, end: number, kinds: number): number {
    if (end - start === UUID_FIRST_CHARS && isAt(UUID, text, start)) {
      this.#hideId(text, start, start + UUID_CHARS);
      return start + UUID_CHARS - 1;
    }
    // `errors=0` reports nothing, and a trace ID of zeros is none.
    if (kinds === ZERO) this.#show(text, start, end);
    else if (isId(text, start, end, kinds)) this.#hideId(text, start, end);
    return end;
  }

  /** Rules tell a word that begins or ends with a digit from one that does not. */
  #hideId(text: string, start: number, end: number): void {
    if (this.#drawn.mayBeRead(text.slice(start, end))) {
      this.#show(text, start, end);
      return;
    }
    this.#codes.fill(ID_MARK, start, end);
    this.#codes[start] = markAt(text, start);
    this.#codes[end - 1] = markAt(text, end - 1);
  }

  /** With the label `phase 2`, the line `phase 3` has another shape. */
  #showDrawnNumbers(text: string): void {
    for (let start = 0, end = 0; end <= text.length; end++) {
      if (end < text.length && isDigitAt(text, end)) continue;
      if (start < end && this.#codes[start] !== ID_MARK && this.#drawn.hasNumber(text, start, end))
        this.#show(text, start, end);
      start = end + 1;
    }
  }

  #show(text: string, start: number, end: number): void {
    for (let at = start; at < end; at++) this.#codes[at] = text.charCodeAt(at);
  }
}

const isDigitAt = (text: string, at: number): boolean => ((KIND_OF[text.charCodeAt(at)] ?? 0) & DIGITS) !== 0;

const markAt = (text: string, at: number): number => (isDigitAt(text, at) ? DIGIT_MARK : LETTER_MARK);

function isId(text: string, start: number, end: number, kinds: number): boolean {
  if ((kinds & LETTERS) === 0 || (kinds & DIGITS) === 0) return false;
  return kinds & OTHER_LETTER
    ? end - start >= MIXED_CHARS_MIN && isAt(MIXED_ID, text, start)
    : end - start >= HEX_CHARS_MIN;
}

function isAt(pattern: RegExp, text: string, at: number): boolean {
  pattern.lastIndex = at;
  return pattern.test(text);
}
