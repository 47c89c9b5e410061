/** Reads the times of one minute, which differ only in their seconds. */
import type { Moment, Moments } from '../types.ts';

const PARTS = /^(.*?(?<!\d)\d\d?:\d\d:)[0-5]\d(?:([.,])\d{1,15})?(?![\d.:])(.*)$/;
const ZERO = 0x30;

/** The text around the seconds of a time, and the moment at which that minute begins. */
export class Minute {
  readonly hasFraction: boolean;
  readonly #before: string;
  readonly #separator: string;
  readonly #after: string;
  readonly #start: Moment;

  /** Undefined if the time has no seconds behind a colon. */
  static of(stamp: string, calendar: Moments): Minute | undefined {
    const [, before, separator = '', after = ''] = PARTS.exec(stamp) ?? [];
    const start = before === undefined ? undefined : calendar.momentOf(`${before}00${after}`);
    return start && new Minute(String(before), separator, after, start);
  }

  private constructor(before: string, separator: string, after: string, start: Moment) {
    this.hasFraction = separator !== '';
    this.#before = before;
    this.#separator = separator;
    this.#after = after;
    this.#start = start;
  }

  /** Undefined for a time of another minute, or in another format. */
  momentOf(stamp: string): Moment | undefined {
    const [start, end] = [this.#before.length, stamp.length - this.#after.length];
    const fits = stamp.startsWith(this.#before) && stamp.endsWith(this.#after);
    if (!fits || !stamp.startsWith(this.#separator, start + 2) || this.hasFraction !== end > start + 2)
      return undefined;
    const digits = end - start - 3;
    const fraction = this.hasFraction ? (1000 * numberAt(stamp, start + 3, end)) / 10 ** digits : 0;
    const ms = this.#start.ms + 1000 * numberAt(stamp, start, start + 2) + fraction;
    return Number.isNaN(ms) ? undefined : { ms, periodMs: this.#start.periodMs };
  }
}

/** NaN unless the range has only digits. */
function numberAt(text: string, start: number, end: number): number {
  let number = 0;
  for (let at = start; at < end; at++) {
    const digit = text.charCodeAt(at) - ZERO;
    number = 10 * number + (digit >= 0 && digit <= 9 ? digit : NaN);
  }
  return number;
}
