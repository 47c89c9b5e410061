/** Groups records by what they say, with their times, numbers and IDs masked. */
import { groupsOf } from '../../base/collections/index.ts';
import type { LogRecord, TextRange } from './types.ts';

/** A word, a number or an ID. */
export interface Token extends TextRange {
  readonly text: string;
  /** It may differ between the records of one logging statement. */
  readonly isValue: boolean;
}

const TOKEN =
  /[\p{L}\p{N}_](?:[\p{L}\p{N}_@-]|[.:](?=\p{N})(?<=\p{N}.)|(?<=\b[\da-f]{2}):(?=[\da-f]{2}\b)|\.(?=\p{Ll}))*/gu;
const CALENDAR = /^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)$/;
/** Only the start of a long record is compared. */
const CHARS_MAX = 600;

/** The tokens in the first line of a record, or in all lines down to the one that has the offset `reach`. */
export function tokensOf(text: string, reach = 0): readonly Token[] {
  const first = text.slice(0, reach) + text.slice(reach, reach + CHARS_MAX).replace(/\n.*/s, '');
  return [...first.matchAll(TOKEN)].map(({ 0: token, index: start }) => ({
    text: token,
    start,
    end: start + token.length,
    isValue: /[\p{N}@]/u.test(token) || CALENDAR.test(token) || isAssigned(first, start),
  }));
}

/** In logfmt, the message is a value too. */
const isAssigned = (text: string, start: number): boolean =>
  /(?<!\b(?:msg|message|event|level))=$/.test(text.slice(Math.max(0, start - 9), start));

/** The words of a record. */
const fixedWordsOf = (text: string): readonly string[] =>
  tokensOf(text).flatMap((token) => (token.isValue ? [] : token.text));

/** The records with the same words, in the order of their first occurrence. */
export const byShape = <Record extends LogRecord>(records: readonly Record[]): readonly [Record, ...Record[]][] =>
  groupsOf(records, ({ text }) => fixedWordsOf(text).join(' '));
