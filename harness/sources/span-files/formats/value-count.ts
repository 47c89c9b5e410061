/** Measures a document before it is decoded. A few compressed kilobytes can hold millions of empty spans. */

const [QUOTE, COMMA, OPEN_BRACKET, BACKSLASH, OPEN_BRACE] = Buffer.from('",[\\{');

/** Whether JSON text has more than `valuesMax` values. It does not check that the text is valid. */
export function exceedsJsonValues(bytes: Buffer, valuesMax: number): boolean {
  if (bytes.length <= valuesMax) return false;
  let values = 0;
  for (let at = 0; at < bytes.length && values <= valuesMax; at++) {
    const byte = bytes[at];
    if (byte === COMMA || byte === OPEN_BRACKET || byte === OPEN_BRACE) values++;
    else if (byte === QUOTE)
      for (at++; at < bytes.length && bytes[at] !== QUOTE; at++) if (bytes[at] === BACKSLASH) at++;
  }
  return values > valuesMax;
}
