/** Decides which words of a text may be shown. */
import { isCommonWord } from './common-words.ts';
import { isEnglishWord } from './english-words.ts';
import { STEP_WORDS, TECHNICAL_WORDS } from './log-words.ts';

const UNSPACED = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]`;
/** A script without spaces has a word for each character. A number with groups, such as an address, is one word. */
export const WORD = new RegExp(
  String.raw`${UNSPACED}|\d{1,99}(?:[.-]\d{1,99}){1,99}(?![\p{L}\p{N}])|(?:(?!${UNSPACED})[\p{L}\p{M}\p{N}]){1,4000}`,
  'gu',
);

/** A letter, a digit, a version such as `v2` or `v1beta1`, or the end of a contraction. */
const SHORT_FORM = /^(?:[a-z\d]|v\d{1,2}(?:(?:alpha|beta)\d)?|ll|re|ve|don|doesn|hasn|haven|aren|won)$/;
const PART_START = /(?<=\p{Ll})(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll}{2})/u;
const ABBREVIATION = /^\p{L}{2,4}$/u;
const CAPITALIZED = /^\p{Lu}(?:\p{Ll}+|\p{Lu}+)$/u;
/** The start of a text or a sentence, the end of a log line's prefix, or a part of an identifier. */
const BEFORE_CAPITAL =
  /(?:^\W*|[.!?\]|>*#] +|\t| - |\b(?:TRACE|DEBUG|INFO|NOTICE|WARN(?:ING)?|ERROR|FATAL)\W+|:\d\d\S* +|: +|\w[._])$/;
const BEFORE_CHARS_MAX = 40;
const NEXT_CAPITALIZED = /^[ ,]{1,2}(\p{Lu}\p{Ll}+|\p{Lu}+)(?!\p{L})/u;

/** The words of a text, in lower case. */
export const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(WORD) ?? [];

/** The parts of an identifier such as `reserveStock`, in lower case. */
export const partsOf = (word: string): readonly string[] => word.split(PART_START).map((part) => part.toLowerCase());

const isLogWord = (word: string): boolean =>
  [STEP_WORDS, TECHNICAL_WORDS].some((list) => list.has(word)) || SHORT_FORM.test(word) || isCommonWord(word);

/**
 * Whether a word is one of logs and protocols, or an identifier made of such words, as `MsgAppResp` is. Another English
 * word may be a diagnosis, so it counts only if there is evidence that it `isOfProgram`.
 */
export function isOrdinaryWord(word: string, isOfProgram: boolean): boolean {
  const isListed = (part: string): boolean => isLogWord(part) || (isOfProgram && isEnglishWord(part));
  const isLong = (part: string): boolean => part.length > 2 && isListed(part);
  const parts = partsOf(word);
  return (
    isListed(word.toLowerCase()) ||
    (parts.some(isLong) && parts.every((part) => ABBREVIATION.test(part) || isLong(part)))
  );
}

/** Whether the word at `start` may be a name, such as `Rose`: it has a capital in mid-sentence, or the next word has one too. */
export function mayBeName(text: string, start: number, word: string): boolean {
  if (!CAPITALIZED.test(word) || TECHNICAL_WORDS.has(word.toLowerCase())) return false;
  const before = text.slice(Math.max(0, start - BEFORE_CHARS_MAX), start);
  const next = NEXT_CAPITALIZED.exec(text.slice(start + word.length))?.slice(1) ?? [];
  return !BEFORE_CAPITAL.test(before) || next.some((one) => !STEP_WORDS.has(one.toLowerCase()));
}
