/** The words with which a trace reports a failure, in the text of a reply and in a line of a log alike. */
import { mentionsError } from './drawn-errors.ts';
import { REPORTED } from './failure-words.ts';
import { NOT_WORDS, OMISSION_WORDS } from './negations.ts';
import { FOREIGN_ALARM } from './other-languages.ts';
import { SUCCESS_WORDS } from './steps.ts';

/** There is no result at all. It is for lower-case words. */
export const ERROR = new RegExp(String.raw`\b(?:${REPORTED.error})\b`, 'u');

/** A refusal may be a result, as `reject` is for `the vote`. It is for lower-case words. */
export const REFUSAL = new RegExp(String.raw`\b(?:${REPORTED.refusal})\b|^(?:could )?not\b`, 'u');

/** A shortcut for those two: most texts have none of their words. */
export const MAY_BE_FAILURE =
  /err|fa[it]|nac?k|re[jf]|de[nc]|ex[ch]|thro|overl|pan|time|un[asr]|econn|abo|in[sv]|forb|not|canc|giv|epi/iu;

const FAILURE = new RegExp(String.raw`\b(?:${REPORTED.error}|${REPORTED.refusal})\b|\B(?:Exception|Error)\b`, 'i');
const NEGATION = new RegExp(String.raw`\b(?:${NOT_WORDS}|${OMISSION_WORDS}|would)(?![\w-])|n't\b`, 'i');

/** `timeout=30`, `"error":null`, `code=NoError`, PHP's empty `[failure_code] =>`, `0 keys skipped` and `/failed` report nothing, but `level=error` and `err=EOF` do. */
const HARMLESS =
  /\b[\w-]+"?\s?[=:]\s?"?(?:null|<?nil>?|none|no_?error|false|0|""|'')(?!\w)|\[[\w-]+\] =>(?= *$| +(?:null|false|0)(?!\w)| *\[\w+\] =>| *\))|\b(?!err(?:or)?\b)[\w-]+(?==|":)|(?<![\w/])\/\S*|(?<!\S)0 (?:[a-z]+ )?(?:errors|failures|failed|skipped|ignored|dropped|discarded|rejected)\b/gim;
/** `Non blocking` is `non-blocking`. */
const NON_PREFIX = /\bnon (?=\p{L})/giu;
/** `tls=no`, `"tls": "no"` and `tls: no`, but not `login: no password`. */
const SAYS_NO = /\b([\w-]+)(?:=|": ?|: (?=no(?:[,;)]|\s*$)))"?no\b(?![\w-])/gi;
/** The name of a field that says how a step went, such as `success`, `isValid` or `granted`. Any other is a setting. */
const OUTCOME_NAME = new RegExp(
  String.raw`(?:${SUCCESS_WORDS}|[a-z]{2}(?<!enabl|disabl)ed|result|status|outcome|answer|reply|response|vote|ack|commit|auth|allow|accept|match|valid|ready|healthy|alive|available|found|paid|sent|written)$`,
  'i',
);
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
  const rules = [FAILURE, NEGATION, FOREIGN_ALARM].filter((rule) => !rule.test(drawn));
  return (text) => {
    // Most texts have none of the words, not even a harmless one.
    const spaced = withSpaces(text.slice(0, SEARCHED_CHARS));
    if (!rules.some((one) => one.test(spaced))) return undefined;
    const said = withSpaces(withoutHarmlessParts(withoutSettings(text.slice(0, SEARCHED_CHARS), drawn)));
    const rule = rules.find((one) => one.test(said));
    return rule && wholeWordAt(said, said.search(rule), rule);
  };
}

/** A field that the diagram names is no setting: `stock=no` answers `check stock`. */
const withoutSettings = (text: string, drawn: string): string =>
  text
    .replace(NON_PREFIX, ' ')
    .replace(SAYS_NO, (whole, name: string) =>
      OUTCOME_NAME.test(name) || drawn.toLowerCase().includes(name.toLowerCase()) ? whole : ' ',
    );

const withSpaces = (text: string): string =>
  text.replace(/(?:Fail|Skip|Not\b)(?<=[a-z](?:Fail|Skip|Not))|_/g, (part) => ` ${part.replace('_', '')}`);

/** `IOException` for `Exception`. */
function wholeWordAt(text: string, start: number, rule: RegExp): string {
  const before = /\w*$/.exec(text.slice(Math.max(0, start - 100), start));
  return `${before?.[0]}${rule.exec(text)?.[0]}`;
}
