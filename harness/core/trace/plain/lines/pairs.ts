/** Reads `key=value` pairs, as logfmt, Go's slog and logrus write them. */

const KEY = String.raw`[A-Za-z_@][\w.@/-]*`;
const FIRST_KEY = new RegExp(String.raw`(?<=^|\s)${KEY}=`);
/** A value has quotes, brackets or no spaces. A comma may follow it. */
const PAIR = new RegExp(
  String.raw`(${KEY})=(?:"([^"\\]*(?:\\.[^"\\]*)*)"|'([^']*)'|(\[[^[\]]*\]|\{[^{}]*\}|(?!")\S*?)),?(?:\s+|$)`,
  'gy',
);

/** The pairs that end a text, as a JSON object, and where they start. Undefined if other text follows the first one. */
export function readPairs(text: string): { readonly json: string; readonly start: number } | undefined {
  const start = text.search(FIRST_KEY);
  if (start < 0) return undefined;
  const fields: string[] = [];
  let end = start;
  for (const [pair, key, escaped, quoted, bare] of text.slice(start).matchAll(PAIR)) {
    fields.push(`"${key}":${JSON.stringify(escaped === undefined ? (quoted ?? bare) : unescaped(escaped))}`);
    end += pair.length;
  }
  return end === text.length && fields.length > 1 ? { json: `{${fields.join()}}`, start } : undefined;
}

/** Go has escapes that JSON lacks, such as `\x00`. A text with one stays as it is written. */
function unescaped(text: string): string {
  try {
    return String(JSON.parse(`"${text}"`));
  } catch {
    return text;
  }
}
