/** Turns the times of a log's records into numbers. */
import { numberOfTime } from '../../plain/layout.ts';
import { dayOf, formatsOf, localTimeOf } from '../../plain/local-times.ts';
import { hasZone } from '../../plain/time-zones.ts';
import { suspectedUnit, toMilliseconds, type TimeUnit } from '../../time-units.ts';
import type { Moment, Moments } from '../types.ts';
import { Minute } from './minute.ts';
import { MONTHS } from './stamps.ts';

const DAY_MS = 86_400_000;
/** Any leap year will do for dates without one. */
const [ANY_YEAR, YEAR_MS] = [2000, 366 * DAY_MS];
/** `Jan 4`, or klog's `0104`. */
const WITHOUT_YEAR = /^(?:([A-Z][a-z]{2}) (\d\d?)|(\d\d)(\d\d))$/;
/** `20270104 101558`. */
const COMPACT = /^(\d{4})(\d\d)(\d\d)[ T-](\d\d)(\d\d)(\d\d)/;
const DATE_CHARS_MAX = '14-Mar-2026'.length;
/** A clock that goes back by more than this share of its period has begun the next one. */
const BACKWARD_SHARE_MAX = 1 / 24;

/** The dates of a log, which together show whether the day or the month comes first. */
export class Calendar implements Moments {
  readonly #dates = new Set<string>();
  readonly #days = new Map<string, Moment | undefined>();
  readonly #unit: TimeUnit;
  #latestStart = '\0';

  /** `unit` is that of a number whose size does not show it. */
  constructor(unit: TimeUnit = 'ms') {
    this.#unit = unit;
  }

  /** Takes note of a time. Most begin with their year, and need none. */
  add(stamp: string): void {
    if (stamp.startsWith(this.#latestStart)) return;
    this.#latestStart = stamp.slice(0, DATE_CHARS_MAX);
    const date = /^\d\d?[-/.]/.test(stamp) ? localTimeOf(stamp)?.date : undefined;
    if (date === undefined || this.#dates.has(date)) return;
    this.#dates.add(date);
    this.#days.clear();
  }

  momentOf(stamp: string): Moment | undefined {
    if (stamp === '') return undefined;
    const number = numberOfTime(stamp);
    if (!Number.isNaN(number)) return { ms: toMilliseconds(number, this.#unitOf(stamp, number)), periodMs: 0 };
    const local = localTimeOf(stamp.replace(COMPACT, '$1-$2-$3 $4:$5:$6'));
    const day = local && this.#days.getOrInsertComputed(local.date, () => this.#dayOf(local.date));
    return day && { ms: day.ms + local.ms, periodMs: day.periodMs };
  }

  #unitOf(stamp: string, number: number): TimeUnit {
    return stamp.includes(':') ? 'ms' : (suspectedUnit(number) ?? this.#unit);
  }

  #dayOf(date: string): Moment | undefined {
    if (date === '') return { ms: 0, periodMs: DAY_MS };
    const [whole, name, named, month, day = named] = WITHOUT_YEAR.exec(date) ?? [];
    if (whole !== undefined) {
      const index = name === undefined ? Number(month) - 1 : MONTHS.indexOf(name);
      return { ms: Date.UTC(ANY_YEAR, index, Number(day)), periodMs: YEAR_MS };
    }
    const [format] = formatsOf(this.#dates.has(date) ? [...this.#dates] : [date]);
    return format === undefined ? undefined : { ms: dayOf(date, format), periodMs: 0 };
  }
}

/** Of the times that a moment may stand for, the one that is nearest to `aroundMs`. */
export const nearestTo = (aroundMs: number, { ms, periodMs }: Moment): number =>
  periodMs === 0 ? ms : ms + Math.round((aroundMs - ms) / periodMs) * periodMs;

/** The time of a moment that was written after `latestMs`: `00:10` is on the day after `23:50`, but `23:49` is not. */
export const following = (latestMs: number, moment: Moment): number =>
  nearestTo(latestMs + moment.periodMs * (1 / 2 - BACKWARD_SHARE_MAX), moment);

/** Follows the times of one writer, from its oldest record. */
export class Clock {
  /** Whether some time has a fraction of a second. Undefined before the first time. */
  hasFractions: boolean | undefined;
  /** Whether its first time lacks a zone. */
  isLocal: boolean | undefined;
  readonly #calendar: Moments;
  /** The first time of the log. */
  readonly #start: { moment?: Moment };
  #format: string | undefined;
  #latestMs: number | undefined;
  #minute: Minute | undefined;

  constructor(calendar: Moments, start: { moment?: Moment }) {
    this.#calendar = calendar;
    this.#start = start;
  }

  /**
   * Undefined if the time cannot be compared with the first ones: beside `10:00:01.500`, another logger's `10:00:01` is
   * not earlier, and a time without a date is on any day.
   */
  read(stamp: string): number | undefined {
    if (stamp === '') return undefined;
    const moment = this.#minute?.momentOf(stamp) ?? this.#momentOf(stamp);
    if (moment === undefined) return undefined;
    const start = (this.#start.moment ??= moment);
    if (moment.periodMs !== start.periodMs) return undefined;
    this.hasFractions ||= this.#minute?.hasFraction ?? /[.,]\d+(?![\d.])|^\d{13}/.test(stamp);
    this.#latestMs = this.#latestMs === undefined ? nearestTo(start.ms, moment) : following(this.#latestMs, moment);
    return this.#latestMs;
  }

  #momentOf(stamp: string): Moment | undefined {
    const format = formatOf(stamp);
    if (format !== (this.#format ??= format)) return undefined;
    this.isLocal ??= !hasZone(stamp);
    this.#minute = Minute.of(stamp, this.#calendar);
    return this.#minute?.momentOf(stamp) ?? this.#calendar.momentOf(stamp);
  }
}

/** RFC 3339 and Unix times are exact, although their writers leave out a fraction of zero. */
function formatOf(stamp: string): string {
  if (/^\d{4}-\d\d-\d\dT|^[\d.]+$/.test(stamp)) return 'exact';
  return stamp.replace(/\d+/g, '0').replace(/[A-Za-z ]+/g, 'a');
}

/** So many steps of its clock show in which direction a file runs. */
const STEPS_MAX = 200;
const RECORDS_MAX = 20_000;

/** Finds out whether the newest record of a writer comes first. */
export class Direction {
  readonly #calendar: Moments;
  #previous: { readonly stamp: string; readonly ms: number } | undefined;
  #records = 0;
  #rises = 0;
  #falls = 0;

  constructor(calendar: Moments) {
    this.#calendar = calendar;
  }

  get isDecided(): boolean {
    return this.#rises + this.#falls >= STEPS_MAX || this.#records >= RECORDS_MAX;
  }

  get isShown(): boolean {
    return this.#rises + this.#falls > 0;
  }

  /** The threads of a program write some records late, in either direction. */
  get isNewestFirst(): boolean {
    return this.#falls > 4 * this.#rises;
  }

  add(stamp: string | undefined): void {
    this.#records++;
    if (stamp === undefined || stamp === this.#previous?.stamp) return;
    const moment = this.#calendar.momentOf(stamp);
    if (moment === undefined) return;
    const previousMs = this.#previous?.ms ?? moment.ms;
    const ms = nearestTo(previousMs, moment);
    this.#rises += Number(ms > previousMs);
    this.#falls += Number(ms < previousMs);
    this.#previous = { stamp, ms };
  }
}
