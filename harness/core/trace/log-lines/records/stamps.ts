/** Finds the time at which a line was written. */
import { objectOf } from '../../plain/event-signs.ts';
import { ZONE } from '../../plain/time-zones.ts';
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
  String.raw`(?:${DATE}|(?<![\w:]))${CLOCK}(?:\s?[AP]M\b)?(?:${ZONE})?|(?<=^\[?)(?:${WITHOUT_COLONS})\b`,
);
/** The last column of a table, as in `Heartbeat | ok | 2027-01-04 10:00:01`. */
const LAST_COLUMN = new RegExp(String.raw` \| ((?:${DATE})${CLOCK}(?:\s?[AP]M\b)?(?:${ZONE})?)$`, 'm');
/** MongoDB puts its time into `{"$date": …}`. */
const TIME_FIELD =
  /"@?(?:t|time|timestamp|ts|asctime|datetime)" ?: ?(?:\{"\$date" ?: ?)?"?((?=[^",}]*\d:\d)[^"]{8,60}|1\d{9}[\d.]*)/i;
/** The start of a JSON object in a line. */
export const JSON_START = /\{\s*"/;
/** Behind syslog's `app[7]: `, the JSON is the program's whole line, and no payload. */
const SYSLOG_HEADER = /\[\d+\]: $/;
/** A logger writes its time at the start. A later one is a part of the message. */
const PREFIX_CHARS_MAX = 120;

/** The digits that decide whether a number is a time, and where a time ends, as the source of a regular expression. */
export const STAMP_DIGITS = [
  String.raw`(?<=(?:^|[|\]Z] )\[?|"@?(?:[tT](?:s|ime\w*)?|asctime|datetime|\$date)" ?: ?"?)\d\d(?=\d{6})`,
  String.raw`(?<=:\d\d(?:[.,]\d+)?(?:\s?[AP]M)? ?(?:UTC|GMT)?[+-])\d[\d:]*`,
].join('|');

const lastColumnOf = (text: string): string | undefined => LAST_COLUMN.exec(text)?.[1];

/** The time at the start of a line, or else in its last column. */
export const stampOf = (text: string): string | undefined =>
  STAMP.exec(text.slice(0, PREFIX_CHARS_MAX))?.[0] ?? lastColumnOf(text);

/** Whether a line has such a time. */
export const hasStamp = (text: string): boolean => stampOf(text) !== undefined;

/** Where that time stands. */
export function stampRangeIn(text: string): TextRange | undefined {
  const stamp = stampOf(text);
  return stamp === undefined ? undefined : { start: text.indexOf(stamp), end: text.indexOf(stamp) + stamp.length };
}

/** The time of a record: that before its JSON, or else one at the top level of the JSON. A deeper one is payload. */
export function stampOfRecord(text: string): string | undefined {
  const start = text.search(JSON_START);
  if (start < 0) return stampOf(text);
  const [head, json] = [text.slice(0, start), text.slice(start)];
  if (SYSLOG_HEADER.test(head)) return stampOfJson(json) ?? stampOf(head);
  return stampOf(head) ?? lastColumnOf(text) ?? stampOfJson(json);
}

/** Gives `stampOfRecord` for the records that have the shape of this one. */
export function stampReaderOf(example: string): typeof stampOfRecord {
  const stamp = stampOfRecord(example);
  if (stamp === undefined) return () => undefined;
  const start = example.indexOf(stamp);
  const isOnlyPlace = start >= 0 && start === example.lastIndexOf(stamp);
  return isOnlyPlace ? (text) => text.slice(start, start + stamp.length) : stampOfRecord;
}

function stampOfJson(json: string): string | undefined {
  const nested = json.indexOf('{', 1);
  if (nested < 0) return TIME_FIELD.exec(json)?.[1] ?? stampOf(json);
  // Most loggers write their time before any object, which then needs no parsing.
  const first = TIME_FIELD.exec(json);
  if (first !== null && first.index < nested) return first[1];
  return TIME_FIELD.exec(topLevelOf(json))?.[1] ?? stampOf(json.slice(0, nested));
}

function topLevelOf(json: string): string {
  const fields = Object.entries(objectOf(json.slice(0, json.lastIndexOf('}') + 1)));
  return JSON.stringify(Object.fromEntries(fields.filter(([, value]) => typeof value !== 'object')));
}
