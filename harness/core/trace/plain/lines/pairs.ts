/** Reads `key=value` pairs, as logfmt, Go's slog and logrus write them. */
import type { TextValues } from '../text-values/text-values.ts';

const KEY = String.raw`[A-Za-z_@][\w.@/-]*`;
const FIRST_KEY = new RegExp(String.raw`(?<=^|\s)${KEY}=`);
/** A value has quotes, brackets or no spaces. A comma may follow it. */
const PAIR = new RegExp(
  String.raw`(${KEY})=(?:"([^"\\]*(?:\\.[^"\\]*)*)"|'([^']*)'|(\[[^[\]]*\]|\{[^{}]*\}|(?!")\S*?)),?(?:\s+|$)`,
  'gy',
);
/** The only record with a single pair. */
const MARKER = /^kind=(["']?)(?:begin|end)\1$/;

/** A key and its value. */
export interface Pair {
  readonly key: string;
  readonly text: string;
  readonly isQuoted: boolean;
}

/** The pairs that end a text, and where they start. Undefined if other text follows the first one. */
export function readPairs(text: string): { readonly pairs: readonly Pair[]; readonly start: number } | undefined {
  const start = text.search(FIRST_KEY);
  if (start < 0) return undefined;
  const pairs: Pair[] = [];
  let end = start;
  for (const [pair, key = '', escaped, quoted, bare] of text.slice(start).matchAll(PAIR)) {
    const value = escaped === undefined ? String(quoted ?? bare) : unescaped(escaped);
    pairs.push({ key, text: value, isQuoted: bare === undefined });
    end += pair.length;
  }
  const isRecord = MARKER.test(text) || (pairs.length > 1 && !startsAgain(pairs));
  return end === text.length && isRecord ? { pairs, start } : undefined;
}

/** Two records that lack the line break between them repeat their first keys. The second would replace the first. */
const startsAgain = (pairs: readonly Pair[]): boolean =>
  pairs.some(({ key }, at) => at > 1 && key === pairs[0]?.key && pairs[at + 1]?.key === pairs[1]?.key);

/** The pairs as a JSON object. A value in quotes is never absent. */
export function jsonOfPairs(pairs: readonly Pair[], values: TextValues): string {
  const members = pairs.map(({ key, text, isQuoted }) => {
    const field = values.fieldOf(key);
    return `"${key}":${!isQuoted && field.isAbsent(text) ? 'null' : field.jsonOf(text)}`;
  });
  return `{${members.join()}}`;
}

/** Go has escapes that JSON lacks, such as `\x00`. A text with one stays as it is written. */
function unescaped(text: string): string {
  try {
    return String(JSON.parse(`"${text}"`));
  } catch {
    return text;
  }
}
