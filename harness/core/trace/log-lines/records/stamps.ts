/** Finds the time at which a line was written. */
import type { TextRange } from '../types.ts';

export const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');
const MONTH = `(?:${MONTHS.join('|')})`;
/** A MAC address is no time of day. */
const CLOCK = String.raw`\d\d?:\d\d:\d\d(?:[.,]\d+)?(?![\d]|:[\da-f]{2}\b)`;
const DATE = [
  String.raw`\d{4}[-/.]\d\d[-/.]\d\d(?:T| - | )`,
  // klog
  String.raw`(?<=\b[IWEF])\d{4} `,
  String.raw`\d\d?[-/.]\d\d?[-/.]\d{4},? `,
  String.raw`\d\d?[-/ ]${MONTH}[-/ ]\d{4}[: ]`,
  String.raw`${MONTH} +\d\d?,? (?:\d{4} )?`,
].join('|');
/** A Unix time, or `20270104 101558.250`. */
const WITHOUT_COLONS = String.raw`1\d{9}(?:\d{3}|\.\d+)?|20\d\d[01]\d[0-3]\d[ T-][0-2]\d[0-5]\d[0-5]\d(?:\.\d+)?`;
const STAMP = new RegExp(
  String.raw`(?:${DATE}|(?<![\w:]))${CLOCK}(?:\s?[AP]M\b)?(?:Z| ?[+-]\d\d:?\d\d\b)?|(?<=^\[?)(?:${WITHOUT_COLONS})\b`,
);
const TIME_FIELD = /"@?(?:t|time|timestamp|ts|asctime|datetime)" ?: ?"?((?=[^",}]*\d:\d)[^"]{8,60}|1\d{9}[\d.]*)/i;
/** A logger writes its time at the start. A later one is a part of the message. */
const PREFIX_CHARS_MAX = 120;

/** The time at the start of a line. */
export const stampOf = (text: string): string | undefined => STAMP.exec(text.slice(0, PREFIX_CHARS_MAX))?.[0];

/** Whether a line has a time at its start. */
export const hasStamp = (text: string): boolean => STAMP.test(text.slice(0, PREFIX_CHARS_MAX));

/** Where that time stands. */
export function stampRangeIn(text: string): TextRange | undefined {
  const stamp = stampOf(text);
  return stamp === undefined ? undefined : { start: text.indexOf(stamp), end: text.indexOf(stamp) + stamp.length };
}

/** The time of a record: that in a field of its JSON, or else at its start. */
export const stampOfRecord = (text: string): string | undefined =>
  (text.includes('{') ? TIME_FIELD.exec(text)?.[1] : undefined) ?? stampOf(text);
