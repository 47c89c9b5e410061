/** Finds the time at which a line was written. */
import { readPrefix } from '../plain/lines/prefixes.ts';
import type { TextRange } from './types.ts';

const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');
const MONTH = `(?:${MONTHS.join('|')})`;
/** A MAC address is no time of day. */
const CLOCK = String.raw`\d\d?:\d\d:\d\d(?:[.,]\d+)?(?![\d]|:[\da-f]{2}\b)`;
const DATE = [
  String.raw`\d{4}[-/.]\d\d[-/.]\d\d[T ]`,
  String.raw`\d\d?[-/.]\d\d?[-/.]\d{4},? `,
  String.raw`\d\d?[-/ ]${MONTH}[-/ ]\d{4}[: ]`,
  String.raw`${MONTH} +\d\d?,? (?:\d{4} )?`,
].join('|');
const STAMP = new RegExp(
  String.raw`(?:${DATE}|(?<![\w:]))${CLOCK}(?: ?[AP]M\b)?(?:Z| ?[+-]\d\d:?\d\d\b)?|(?<=^\[?)1\d{9}(?:\d{3}|\.\d+)?\b`,
);
const WITHOUT_YEAR = new RegExp(String.raw`^(${MONTH}) +(\d\d?),? (\d\d?:.*)$`);
/** A logger writes its time at the start. A later one is a part of the message. */
const PREFIX_CHARS_MAX = 120;
/** Any leap year will do for dates without one. */
const FIRST_YEAR = 2000;

/** The time at the start of a line. */
export const stampOf = (text: string): string | undefined => STAMP.exec(text.slice(0, PREFIX_CHARS_MAX))?.[0];

/** Where that time stands. */
export function stampRangeIn(text: string): TextRange | undefined {
  const stamp = stampOf(text);
  return stamp === undefined ? undefined : { start: text.indexOf(stamp), end: text.indexOf(stamp) + stamp.length };
}

/**
 * Whether the order of the lines is not that of their events: the newest comes first, or the containers of a Compose project
 * or of several pods come one after the other.
 */
export function needsSorting(head: string): boolean {
  const lines = head
    .split('\n', 2000)
    .filter((line) => /\d{4}-\d\d-\d\d[T ]\d/.test(line) || readPrefix(line).container);
  const stamps = lines.map((line) => String(stampOf(line)));
  const isFalling = new Set(stamps).size > 2 && stamps.every((stamp, at) => stamp <= (stamps[at - 1] ?? stamp));
  return isFalling || new Set(lines.map((line) => readPrefix(line).container)).size > 1;
}

/** Follows the times of one file. */
export class Clock {
  /** Whether its times have fractions of a second. Undefined before the first time. */
  hasFractions: boolean | undefined;
  #format: string | undefined;
  #year = FIRST_YEAR;
  #month = 0;

  /**
   * The time as a plain event has it. Undefined if its format is not that of the first time: beside `10:00:01.500`,
   * another logger's `10:00:01` is not earlier.
   */
  read(stamp: string): string | undefined {
    const format = stamp.replace(/\d+/g, '0').replace(/[A-Za-z ]+/g, 'a');
    this.#format ??= format;
    this.hasFractions ??= /:0[.,]0|^0\.0$/.test(format) || /^\d{13}$/.test(stamp);
    return format === this.#format ? this.#withYear(stamp) : undefined;
  }

  #withYear(stamp: string): string {
    const [, name, day, time] = WITHOUT_YEAR.exec(stamp) ?? [];
    if (name === undefined) return stamp;
    const month = MONTHS.indexOf(name);
    if (month < this.#month - MONTHS.length / 2) this.#year += 4;
    this.#month = month;
    return `${day} ${name} ${this.#year} ${time}`;
  }
}
