/** Hides the numbers and IDs of a line, which are its slots. Lines with equal masks have their slots in the same places. */
import type { DrawnTexts } from './drawn-texts.ts';

/** A longer line has no shape. */
export const LINE_CHARS_MAX = 4000;

const [ZERO, OTHER_DIGIT, HEX_LETTER, OTHER_LETTER] = [1, 2, 4, 8];
const [DIGITS, LETTERS] = [ZERO | OTHER_DIGIT, HEX_LETTER | OTHER_LETTER];
const KIND_OF = new Uint8Array(256);
for (const [kind, characters] of [
  [ZERO, '0'],
  [OTHER_DIGIT, '123456789'],
  [HEX_LETTER, 'abcdefx'],
  [OTHER_LETTER, 'ghijklmnopqrstuvwyzABCDEFGHIJKLMNOPQRSTUVWXYZ'],
] as const)
  for (const character of characters) KIND_OF[character.charCodeAt(0)] = kind;

/** UTF-8 has none of these bytes. */
const [DIGIT_MARK, LETTER_MARK, ID_MARK, END_MARK] = [0xf8, 0xf9, 0xfa, 0xfb];
const DASH = 0x2d;
const HEX_CHARS_MIN = 4;
const UUID_FIRST_CHARS = 8;
const UUID = /(?![0-]{36})[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}(?![\da-z])/iy;
const UUID_CHARS = 36;
/** `k3J9x0Qa` is an ID. `sha256`, `250ms` and `21T14` are words with numbers. */
const MIXED_ID = /(?=(?:\d*[a-z]){3})[a-z]*\d+[a-z]+\d/iy;
const MIXED_CHARS_MIN = 6;

const ENCODER = new TextEncoder();
const BYTE_DECODER = new TextDecoder('latin1');
const BYTES_PER_CHAR_MAX = 3;

/** The mask of one line at a time. It is made in the line's UTF-8, which is much faster to go through than a string. */
export class ShapeMask {
  /** Groups of four bytes. The first `length` are those of the latest line. */
  readonly words = new Int32Array((BYTES_PER_CHAR_MAX * LINE_CHARS_MAX) / 4 + 2);
  length = 0;
  readonly #codes = new Uint8Array(this.words.buffer);
  readonly #drawn: DrawnTexts;

  constructor(drawn: DrawnTexts) {
    this.#drawn = drawn;
  }

  read(line: string): void {
    const codes = this.#codes;
    const { written } = ENCODER.encodeInto(line, codes);
    // It has one character for each byte.
    const text = written === line.length ? line : BYTE_DECODER.decode(codes.subarray(0, written));
    for (let at = written; at < written + 4; at++) codes[at] = END_MARK;
    this.#hideSlots(text);
    if (this.#drawn.numbers !== undefined) this.#showDrawnNumbers(text, this.#drawn.numbers);
    this.length = (written + 3) >> 2;
  }

  #hideSlots(text: string): void {
    const codes = this.#codes;
    for (let at = 0; at < text.length; at++) {
      const start = at;
      let kinds = 0;
      for (let kind = KIND_OF[codes[at] ?? 0] ?? 0; kind !== 0; kind = KIND_OF[codes[++at] ?? 0] ?? 0) {
        if (kind & DIGITS) codes[at] = DIGIT_MARK;
        kinds |= kind;
      }
      if (at - start === UUID_FIRST_CHARS && codes[at] === DASH && isAt(UUID, text, start))
        this.#hideId(text, start, (at = start + UUID_CHARS));
      // `errors=0` reports nothing, and a trace ID of zeros is none.
      else if (kinds === ZERO) this.#show(text, start, at);
      else if (isId(text, start, at, kinds)) this.#hideId(text, start, at);
    }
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
  #showDrawnNumbers(text: string, numbers: RegExp): void {
    const codes = this.#codes;
    for (let match = numbers.exec(text); match !== null; match = numbers.exec(text)) {
      const isInId =
        codes[match.index - 1] === ID_MARK || codes[match.index] === ID_MARK || codes[match.index + 1] === ID_MARK;
      if (!isInId) this.#show(text, match.index, numbers.lastIndex);
    }
  }

  #show(text: string, start: number, end: number): void {
    for (let at = start; at < end; at++) this.#codes[at] = text.charCodeAt(at);
  }
}

const markAt = (text: string, at: number): number =>
  (KIND_OF[text.charCodeAt(at)] ?? 0) & DIGITS ? DIGIT_MARK : LETTER_MARK;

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
