/** What a record says around a label. Records with one label may mean different things. */
import { alarmTest, CALM_LEVELS, errorLevelIn, TIME_AGO } from '../../base/words/index.ts';
import type { LogRecord, TextRange } from './types.ts';

/** The nearest word on each side is looked for in so many characters. */
const NEAR_CHARS = 80;
/** Only the start of a long record is searched for the words below. */
const SEARCHED_CHARS = 2000;
const WORD = String.raw`[\p{L}\p{N}_@./-]`;
const BEFORE = new RegExp(String.raw`(?<!${WORD})(${WORD}*[\p{L}\p{N}])([^\p{L}\p{N}]*)$`, 'u');
const AFTER = new RegExp(String.raw`^([^\p{L}\p{N}]*)([\p{L}\p{N}]${WORD}*)(?<![.-])`, 'u');
const STARTS_WITH_TIME = new RegExp(String.raw`^\W*${TIME_AGO}`);
/** An ID, an address, a host name or a path differs from line to line. */
const VARIES = /[\p{N}@/]|\.[^.]+\./u;

/** The word before a range. Undefined for a value, or for a name in brackets such as that of a thread. */
export function wordBefore(text: string, { start }: TextRange): TextRange | undefined {
  const [whole = '', word = '0', gap = ''] = BEFORE.exec(text.slice(Math.max(0, start - NEAR_CHARS), start)) ?? [];
  if (VARIES.test(word) || gap.startsWith(']')) return undefined;
  return { start: start - whole.length, end: start - gap.length };
}

/** The word behind a range. Undefined for a value, a time, a quoted text, or the name of a field. */
export function wordAfter(text: string, { end }: TextRange): TextRange | undefined {
  const near = text.slice(end, end + NEAR_CHARS).replace(STARTS_WITH_TIME, ' 0');
  const [whole = '', gap = '', word = '0'] = AFTER.exec(near) ?? [];
  if (VARIES.test(word) || /["'<\n=]/.test(gap) || text[end + whole.length] === '=') return undefined;
  return { start: end + gap.length, end: end + whole.length };
}

/** `Sending message capture` and `Received message capture` have the same words next to the label. */
const PHASE =
  /\b(?:sen[dt](?:ing)?|publish(?:ing|ed)|rec(?:v|eiv(?:ed|ing))|start(?:ed|ing)|begin|complet(?:ed|ing)|finish(?:ed|ing)|done|succe(?:eded|ss)|retry(?:ing)?)\b(?!"?[=:]\S)|\bWARN(?:ING)?\b|(?<!\S)(?:-+>|<-+|>>+|<<+)(?!\S)/gi;

/** The first word outside these parts that says which step of a message a record is about. */
export function phaseIn(text: string, parts: readonly TextRange[]): TextRange | undefined {
  for (const { 0: word, index } of text.slice(0, SEARCHED_CHARS).matchAll(PHASE))
    if (parts.every(({ start, end }) => index < start || index >= end))
      return { start: index, end: index + word.length };
  return undefined;
}

const CALM_LEVEL = new RegExp(String.raw`\b(?:${CALM_LEVELS})\b`, 'i');

/**
 * Finds a word or a level which says that something did not happen, or failed. An arrow that is `drawn` as an error may
 * have errors. A collector gives all of standard error the level of an error, so the line's own level comes first.
 */
export function alarmFinder(drawn: string): (record: LogRecord, label?: TextRange) => string | undefined {
  const wordIn = alarmTest(drawn);
  if (wordIn === undefined) return () => undefined;
  const levelIn = ({ text, around }: LogRecord): string | undefined =>
    errorLevelIn(text.slice(0, SEARCHED_CHARS)) ?? (CALM_LEVEL.test(text) ? undefined : errorLevelIn(around));
  return (record, label) => wordIn(withoutOpeningNo(record.text, label?.start ?? 0)) ?? levelIn(record);
}

const OPENING_NO = /\b[Nn]o \p{L}+(?: \p{L}+)?[;,.] /gu;

/**
 * Blanks a clause such as `no work;` before a label, which only gives the reason for the step. Behind the label, as in
 * `capture; no response`, it may be the outcome.
 */
export const withoutOpeningNo = (text: string, labelStart: number): string =>
  text.slice(0, labelStart).replace(OPENING_NO, (clause) => ' '.repeat(clause.length)) + text.slice(labelStart);

/** Equal for the records that say the same around their label. */
export function wordingKey(text: string, at: TextRange, parts: readonly TextRange[]): string {
  return [wordBefore(text, at), wordAfter(text, at), phaseIn(text, parts)]
    .map((word) => (word === undefined ? '' : text.slice(word.start, word.end).toLowerCase()))
    .join('\n');
}
