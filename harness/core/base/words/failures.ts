/** The words with which a trace reports a failure, in the text of a reply and in a line of a log alike. */
import { mentionsError } from './drawn-errors.ts';
import { REPORTED } from './failure-words.ts';
import { NOT_WORDS, OMISSION_WORDS } from './negations.ts';
import { FOREIGN_ALARM } from './other-languages.ts';

/** There is no result at all. It is for lower-case words. */
export const ERROR = new RegExp(String.raw`\b(?:${REPORTED.error})\b`, 'u');

/** A refusal may be a result, as `reject` is for `the vote`. It is for lower-case words. */
export const REFUSAL = new RegExp(String.raw`\b(?:${REPORTED.refusal})\b|^(?:could )?not\b`, 'u');

/** A shortcut for those two: most texts have none of their words. */
export const MAY_BE_FAILURE =
  /err|fa[it]|nac?k|re[jf]|de[nc]|ex[ch]|thro|overl|pan|time|un[asr]|econn|abo|in[sv]|forb|not|canc|giv|epi/iu;

const FAILURE = new RegExp(String.raw`\b(?:${REPORTED.error}|${REPORTED.refusal})\b|\B(?:Exception|Error)\b`, 'i');
const NEGATION = new RegExp(String.raw`\b(?:${NOT_WORDS}|${OMISSION_WORDS}|would)(?![\w-])|n't\b`, 'i');

/** `timeout=30`, `"error":null`, `0 errors` and `/failed` report nothing, but `level=error` and `err=EOF` do. */
const HARMLESS =
  /\b[\w-]+"?\s?[=:]\s?"?(?:null|<?nil>?|none|false|0|""|'')(?!\w)|\b(?!err(?:or)?\b)[\w-]+(?==|":)|(?<![\w/])\/\S*|(?<=\s)0 (?:errors|failed)\b/gi;
/** Only the start of a long text is searched. */
const SEARCHED_CHARS = 2000;

/** The start of a text, without the parts in which a word of failure reports nothing. */
export const withoutHarmlessParts = (text: string): string => text.slice(0, SEARCHED_CHARS).replace(HARMLESS, ' ');

/**
 * Finds a word which says that a step failed or did not happen. Undefined if the step is `drawn` as an error, and so
 * may have any such word.
 */
export function alarmTest(drawn: string): ((text: string) => string | undefined) | undefined {
  if (mentionsError(drawn) || FAILURE.test(drawn)) return undefined;
  const rules = [NEGATION, FAILURE, FOREIGN_ALARM].filter((rule) => !rule.test(drawn));
  return (text) => {
    // Most texts have none of the words, not even a harmless one.
    const spaced = withSpaces(text.slice(0, SEARCHED_CHARS));
    if (!rules.some((one) => one.test(spaced))) return undefined;
    const said = withSpaces(withoutHarmlessParts(text));
    const rule = rules.find((one) => one.test(said));
    return rule && wholeWordAt(said, said.search(rule), rule);
  };
}

const withSpaces = (text: string): string =>
  text.replace(/(?:Fail|Skip|Not\b)(?<=[a-z](?:Fail|Skip|Not))|_/g, (part) => ` ${part.replace('_', '')}`);

/** `IOException` for `Exception`. */
function wholeWordAt(text: string, start: number, rule: RegExp): string {
  const before = /\w*$/.exec(text.slice(Math.max(0, start - 100), start));
  return `${before?.[0]}${rule.exec(text)?.[0]}`;
}
