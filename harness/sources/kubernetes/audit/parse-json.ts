/** The value of a JSON text, or undefined if it is invalid. The parser's error is dropped, since it may quote a Secret. */
export function parseOrUndefined(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
