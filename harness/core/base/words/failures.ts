/** The words with which a trace reports a failure, in the text of a reply and in a line of a log alike. */
import { mentionsError } from './drawn-errors.ts';
import { NOT_WORDS, OMISSION_WORDS } from './negations.ts';
import { FOREIGN_ALARM } from './other-languages.ts';

const ERROR_WORDS =
  'err|errors?|errored|fail|fails|failed|failing|failure|fatal|exception|panic|time(?:d )?out|unavailable|econn(?:refused|reset|aborted)|e(?:host|net)unreach|etimedout|epipe|giving up';
const REFUSAL_WORDS =
  'nak|nack|reject|rejected|refused|denied|declined|aborted|cancell?ed|invalid|unauthori[sz]ed|forbidden|unsuccessful|unable|cannot|insufficient|exceeded|exhausted|throttled|overloaded';

/** There is no result at all. It is for lower-case words. */
export const ERROR = new RegExp(String.raw`\b(?:${ERROR_WORDS})\b`, 'u');

/** A refusal may be a result, as `reject` is for `the vote`. It is for lower-case words. */
export const REFUSAL = new RegExp(String.raw`\b(?:${REFUSAL_WORDS})\b|^(?:could )?not\b`, 'u');

/** A shortcut for those two: most texts have none of their words. */
export const MAY_BE_FAILURE =
  /err|fa[it]|nac?k|re[jf]|de[nc]|ex[ch]|thro|overl|pan|time|un[asr]|econn|abo|in[sv]|forb|not|canc|giv|epi/iu;

const FAILURE = new RegExp(String.raw`\b(?:${ERROR_WORDS}|${REFUSAL_WORDS})\b|\B(?:Exception|Error)\b`, 'i');
const NEGATION = new RegExp(String.raw`\b(?:${NOT_WORDS}|${OMISSION_WORDS}|would)(?![\w-])|n't\b`, 'i');

/** `timeout=30`, `"error":null`, `0 errors` and `/failed` report nothing, but `level=error` and `err=EOF` do. */
const HARMLESS =
  /\b[\w-]+"?\s?[=:]\s?"?(?:null|<?nil>?|none|false|0|""|'')(?!\w)|\b(?!err(?:or)?\b)[\w-]+(?==|":)|(?<![\w/])\/\S*|(?<=\s)0 (?:errors|failed)\b/gi;
/** Only the start of a long text is searched. */
const SEARCHED_CHARS = 2000;

/**
 * Finds a word which says that a step failed or did not happen. Undefined if the step is `drawn` as an error, and so
 * may have any such word.
 */
export function alarmTest(drawn: string): ((text: string) => string | undefined) | undefined {
  if (mentionsError(drawn) || FAILURE.test(drawn)) return undefined;
  const rules = [NEGATION, FAILURE, FOREIGN_ALARM].filter((rule) => !rule.test(drawn));
  return (text) => {
    const start = text.slice(0, SEARCHED_CHARS);
    // Most texts have none of the words, not even a harmless one.
    const spaced = withSpaces(start);
    if (!rules.some((one) => one.test(spaced))) return undefined;
    const said = withSpaces(start.replace(HARMLESS, ' '));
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
