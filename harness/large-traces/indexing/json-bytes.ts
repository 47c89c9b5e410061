// Plain constants, not destructured ones: those would be looked up for every byte.
export const NEWLINE = 0x0a;
export const RETURN = 0x0d;
export const BLANK = 0x20;
export const QUOTE = 0x22;
export const COMMA = 0x2c;
export const MINUS = 0x2d;
export const DOT = 0x2e;
const COLON = 0x3a;
const BACKSLASH = 0x5c;
export const OPEN = 0x7b;
export const CLOSE = 0x7d;
export const ZERO = 0x30;
export const NINE = 0x39;

/** Integers with more digits may not be exact. */
export const DIGITS_MAX = 15;

/**
 * Sets the high bit of each byte that is a quote, a backslash, a control character or non-ASCII. Only the lowest
 * set bit is reliable.
 */
export function specialIn(word: number): number {
  // With this bit flipped, a quote sorts below all plain characters, like the control characters.
  const flipped = word ^ 0x02020202;
  const backslash = word ^ 0x5c5c5c5c;
  return ((flipped - 0x21212121) | (backslash - 0x01010101) | word) & -0x7f7f7f80;
}

/** The end of an integer in JavaScript's own spelling, or -1. */
export function integerEnd(bytes: Uint8Array, start: number): number {
  let at = start;
  if (bytes[at] === MINUS) at++;
  const first = at;
  while (isDigit(bytes[at])) at++;
  const digits = at - first;
  if (digits === 0 || digits > DIGITS_MAX || isFraction(bytes[at])) return -1;
  return bytes[first] === ZERO && at - start > 1 ? -1 : at;
}

/** The end of a short decimal number without an exponent, or -1. */
export function decimalEnd(bytes: Uint8Array, start: number): number {
  let at = start;
  if (bytes[at] === MINUS) at++;
  const first = at;
  while (isDigit(bytes[at])) at++;
  const digits = at - first;
  if (digits === 0 || digits > DIGITS_MAX || (digits > 1 && bytes[first] === ZERO)) return -1;
  if (bytes[at] === DOT) {
    const dot = at++;
    while (isDigit(bytes[at])) at++;
    if (at === dot + 1 || at - dot > 2 * DIGITS_MAX) return -1;
  }
  return isFraction(bytes[at]) ? -1 : at;
}

export const isDigit = (byte: number | undefined): boolean => byte !== undefined && byte >= ZERO && byte <= NINE;
/** Whether the byte is a dot, `e` or `E`. */
const isFraction = (byte: number | undefined): boolean => byte === DOT || byte === 0x65 || byte === 0x45;

/** The end of `true`, `false` or `null`, or -1. */
export function wordEnd(bytes: Uint8Array, start: number): number {
  const end = WORDS.get(bytes[start] ?? 0);
  return end === undefined ? -1 : matches(bytes, start, end);
}

export const bytesOf = (text: string): Uint8Array => Uint8Array.from(text, (character) => character.charCodeAt(0));
const WORDS: ReadonlyMap<number, Uint8Array> = new Map([
  [0x74, bytesOf('true')],
  [0x66, bytesOf('false')],
  [0x6e, bytesOf('null')],
]);
export const NULL_FIRST = 0x6e;

/** The offset after `wanted` if it occurs at `start`, or -1. */
export function matches(bytes: Uint8Array, start: number, wanted: Uint8Array): number {
  for (let index = 0; index < wanted.length; index++) if (bytes[start + index] !== wanted[index]) return -1;
  return start + wanted.length;
}

/** Parses a decimal number exactly as `JSON.parse` does. */
export function numberIn(bytes: Uint8Array, start: number, end: number): number {
  let text = '';
  for (let at = start; at < end; at++) text += String.fromCharCode(bytes[at] ?? 0);
  return Number(text);
}

export function blanksEnd(bytes: Uint8Array, start: number): number {
  let at = start;
  while (bytes[at] === BLANK) at++;
  return at;
}

/** A longer name sends its line to the JSON parser. */
const NAME_MAX = 300;

/** Parses a property name and its colon. `end` is the offset of the value. */
export function nameIn(bytes: Uint8Array, start: number): { readonly text: string; readonly end: number } | null {
  let at = blanksEnd(bytes, start);
  if (bytes[at] !== QUOTE) return null;
  let text = '';
  for (at++; ; at++) {
    const byte = bytes[at] ?? 0;
    if (byte === QUOTE) break;
    if (byte === BACKSLASH || byte < BLANK || byte > 0x7e || text.length > NAME_MAX) return null;
    text += String.fromCharCode(byte);
  }
  at = blanksEnd(bytes, at + 1);
  return bytes[at] === COLON ? { text, end: blanksEnd(bytes, at + 1) } : null;
}
