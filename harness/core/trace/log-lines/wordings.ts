/** What a record says around a label. Records with one label may mean different things. */
import { mentionsError } from '../../contract/index.ts';
import { FOREIGN_ALARM } from './other-languages.ts';
import type { TextRange } from './types.ts';

/** The nearest word on each side is looked for in so many characters. */
const NEAR_CHARS = 80;
/** Only the start of a long record is searched for the words below. */
const SEARCHED_CHARS = 2000;
const WORD = String.raw`[\p{L}\p{N}_@./-]`;
const BEFORE = new RegExp(String.raw`(?<!${WORD})(${WORD}*[\p{L}\p{N}])([^\p{L}\p{N}]*)$`, 'u');
const AFTER = new RegExp(String.raw`^([^\p{L}\p{N}]*)([\p{L}\p{N}]${WORD}*)(?<![.-])`, 'u');
/** An ID, an address, a host name or a path differs from line to line. */
const VARIES = /[\p{N}@/]|\.[^.]+\./u;

/** The word before a range. Undefined for a value, or for a name in brackets such as that of a thread. */
export function wordBefore(text: string, { start }: TextRange): TextRange | undefined {
  const [whole = '', word = '0', gap = ''] = BEFORE.exec(text.slice(Math.max(0, start - NEAR_CHARS), start)) ?? [];
  if (VARIES.test(word) || gap.startsWith(']')) return undefined;
  return { start: start - whole.length, end: start - gap.length };
}

/** The word behind a range. Undefined for a value, a quoted text, or the name of a field. */
export function wordAfter(text: string, { end }: TextRange): TextRange | undefined {
  const [whole = '', gap = '', word = '0'] = AFTER.exec(text.slice(end, end + NEAR_CHARS)) ?? [];
  if (VARIES.test(word) || /["'<\n=]/.test(gap) || text[end + whole.length] === '=') return undefined;
  return { start: end + gap.length, end: end + whole.length };
}

/** `Sending message capture` and `Received message capture` have the same words next to the label. */
const PHASE =
  /\b(?:sen[dt](?:ing)?|publish(?:ing|ed)|rec(?:v|eiv(?:ed|ing))|start(?:ed|ing)|begin|complet(?:ed|ing)|finish(?:ed|ing)|done|succe(?:eded|ss)|retry(?:ing)?)\b(?!"?[=:]\S)|\bWARN(?:ING)?\b|(?<!\S)(?:-+>|<-+|>>+|<<+)(?!\S)/gi;
const NEGATION =
  /\b(?:not|no|never|cannot|\w+n't|without|unable|skip(?:ped|ping|s)?|ignor(?:ed|ing)|dropp(?:ed|ing)|discard(?:ed|ing)|would|dry[- ]?run)\b/i;
const ERROR =
  /\b(?:err(?:or)?|fatal|panic|crit(?:ical)?|severe|fail(?:s|ed|ing|ure)?|declined|denied|rejected|refused|time(?:d )?out|unavailable|invalid|forbidden|aborted|cancell?ed|giving up)\b|\w+(?:Exception|Error)\b/i;
/** `timeout=30` and `"error":null` report nothing, but `level=error` and `err=EOF` do. */
const HARMLESS =
  /\b[\w-]+"?\s?[=:]\s?"?(?:null|<?nil>?|none|false|0|""|'')(?!\w)|\b(?!err(?:or)?\b)[\w-]+(?==|":)|(?<![\w/])\/\S*/gi;

/** The first word outside these parts that says which step of a message a record is about. */
export function phaseIn(text: string, parts: readonly TextRange[]): TextRange | undefined {
  for (const { 0: word, index } of text.slice(0, SEARCHED_CHARS).matchAll(PHASE))
    if (parts.every(({ start, end }) => index < start || index >= end))
      return { start: index, end: index + word.length };
  return undefined;
}

/** A word which says that something did not happen, or failed. An arrow that is `drawn` as an error may have errors. */
export function alarmIn(text: string, drawn: string): string | undefined {
  const said = text
    .slice(0, SEARCHED_CHARS)
    .replace(HARMLESS, ' ')
    .replace(/(?<=\p{Ll})(?=Fail|Skip|Not\b)|_/gu, ' ');
  const rules =
    mentionsError(drawn) || ERROR.test(drawn)
      ? []
      : [NEGATION, ERROR, FOREIGN_ALARM].filter((rule) => !rule.test(drawn));
  return rules.map((rule) => rule.exec(said)?.[0]).find(Boolean);
}

/** Equal for the records that say the same around their label. */
export function wordingKey(text: string, at: TextRange, parts: readonly TextRange[]): string {
  return [wordBefore(text, at), wordAfter(text, at), phaseIn(text, parts)]
    .map((word) => (word === undefined ? '' : text.slice(word.start, word.end).toLowerCase()))
    .join('\n');
}
