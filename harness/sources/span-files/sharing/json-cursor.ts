/** Reads the tokens of JSON text from bytes. Its methods throw if the text is not what they expect. */

const SPACE = 0x20;
export const QUOTE = 0x22;
export const COMMA = 0x2c;
const DIGIT_ZERO = 0x30;
export const COLON = 0x3a;
const OPEN_ARRAY = 0x5b;
const BACKSLASH = 0x5c;
export const CLOSE_ARRAY = 0x5d;
export const OPEN_OBJECT = 0x7b;
export const CLOSE_OBJECT = 0x7d;
const ASCII_MAX = 0x7f;

/** By byte: 0 for "0", 1 for other lowercase hexadecimal digits, and 2 for the rest. */
const DIGIT_CLASSES = Uint8Array.from({ length: 256 }, (_, code) =>
  code === DIGIT_ZERO ? 0 : /[1-9a-f]/u.test(String.fromCharCode(code)) ? 1 : 2,
);
/** Times between the years 2001 and 2286. */
const NANOSECOND_DIGITS = 19;

export class JsonCursor {
  bytes: Buffer = Buffer.alloc(0);
  at = 0;

  /** Skips white space, and returns the next byte. */
  peek(): number | undefined {
    for (const { bytes } = this; this.at < bytes.length; this.at++) {
      const byte = bytes[this.at] ?? 0;
      if (byte > SPACE || (byte !== SPACE && byte !== 0x09 && byte !== 0x0a && byte !== 0x0d)) return byte;
    }
    return undefined;
  }

  skip(byte: number): boolean {
    if (this.peek() !== byte) return false;
    this.at++;
    return true;
  }

  expect(byte: number): void {
    if (!this.skip(byte)) throw new SyntaxError(`expected ${String.fromCharCode(byte)}`);
  }

  /** Parses any value, and stops at the comma or bracket after it. */
  value(): unknown {
    const { bytes, at: start } = this;
    for (let at = start, depth = 0; at < bytes.length; at++) {
      const byte = bytes[at];
      if (byte === QUOTE) {
        for (at++; at < bytes.length && bytes[at] !== QUOTE; at++) if (bytes[at] === BACKSLASH) at++;
      } else if (byte === OPEN_OBJECT || byte === OPEN_ARRAY) depth++;
      else if (byte === CLOSE_OBJECT || byte === CLOSE_ARRAY ? depth-- === 0 : byte === COMMA && depth === 0) {
        this.at = at;
        return JSON.parse(bytes.toString('utf8', start, at));
      }
    }
    throw new SyntaxError('the document is truncated');
  }

  // The following methods start after the opening quote of a string.

  /** Accepts only ASCII without escapes. */
  text(): string {
    const { bytes, at: start } = this;
    let end = start;
    for (let byte = bytes[end] ?? 0; byte !== QUOTE; byte = bytes[++end] ?? 0)
      if (byte < SPACE || byte > ASCII_MAX || byte === BACKSLASH) throw new SyntaxError('expected plain text');
    this.at = end + 1;
    return bytes.toString('latin1', start, end);
  }

  /** Returns an ID in its normal form, or the empty string. Otherwise returns undefined. */
  id(digits: number): string | undefined {
    const { bytes, at: start } = this;
    if (bytes[start] === QUOTE) return this.text();
    let classes = 0;
    for (let at = start; at < start + digits; at++) classes |= DIGIT_CLASSES[bytes[at] ?? 0] ?? 2;
    if (classes !== 1 || bytes[start + digits] !== QUOTE) return undefined;
    this.at = start + digits + 1;
    return bytes.toString('latin1', start, start + digits);
  }

  /** Reads nanoseconds as milliseconds, truncated to microseconds. Returns NaN for any other text. */
  milliseconds(): number {
    const { bytes, at: start } = this;
    let microseconds = 0;
    for (let index = 0; index < NANOSECOND_DIGITS; index++) {
      const digit = (bytes[start + index] ?? 0) - DIGIT_ZERO;
      if (digit < 0 || digit > 9) return NaN;
      if (index < NANOSECOND_DIGITS - 3) microseconds = microseconds * 10 + digit;
    }
    if (bytes[start + NANOSECOND_DIGITS] !== QUOTE) return NaN;
    this.at = start + NANOSECOND_DIGITS + 1;
    return microseconds / 1000;
  }
}
