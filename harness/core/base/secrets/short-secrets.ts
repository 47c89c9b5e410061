/**
 * The credentials of a recording that are too short or too plain to be replaced in its events: the password `admin` may
 * also be a segment of a drawn path, which must still match. So they are hidden when a text is shown. Like the config's
 * secrets, they are set for the whole process, so that no output can miss them.
 */
import type { Range } from './colours.ts';
import { isOrdinaryWord, wordsOf } from './ordinary-words.ts';
import type { ShownFields } from './shown-fields.ts';

/** A shorter value is a part of too many times, addresses and counts. */
const LENGTH_MIN = 3;
const NO_SECRET = /^(?:true|false|null)$/u;
const LETTER_OR_DIGIT = /[\p{L}\p{N}]/u;

const secrets = new Set<string>();
const lengths = new Set<number>();

/** Hides this value in all later output, wherever it is not a part of a longer word. */
export function addShortSecret(secret: string): void {
  if (secret.length < LENGTH_MIN || NO_SECRET.test(secret)) return;
  secrets.add(secret);
  lengths.add(secret.length);
}

/** Call it when a command has ended. */
export function clearShortSecrets(): void {
  secrets.clear();
  lengths.clear();
}

/** The short secrets in a text of a trace. A drawn word stays, since a gap in its place would give the secret away. */
export const shortSecretsInData = (text: string, shown: ShownFields): Range[] =>
  rangesIn(text).filter((range) => !isDrawn(text.slice(...range), shown));

/** The same for a text that may have our own words, or routes that are yet to be drawn. A word such as `test` stays too. */
export const shortSecretsInProse = (text: string, shown: ShownFields): Range[] =>
  shortSecretsInData(text, shown).filter((range) => !isOrdinaryWord(text.slice(...range), false));

const isDrawn = (secret: string, shown: ShownFields): boolean =>
  shown.isDrawn(secret) && wordsOf(secret).every((word) => shown.hasWord(word));

function rangesIn(text: string): Range[] {
  if (secrets.size === 0) return [];
  const isInWord = (at: number): boolean =>
    LETTER_OR_DIGIT.test(text.charAt(at - 1)) && LETTER_OR_DIGIT.test(text.charAt(at));
  const ranges: Range[] = [];
  for (let start = 0; start < text.length; start++) {
    if (isInWord(start)) continue;
    for (const length of lengths) {
      const end = start + length;
      if (end <= text.length && secrets.has(text.slice(start, end)) && !isInWord(end)) ranges.push([start, end]);
    }
  }
  return ranges;
}
