/** Reads the times of plain events, and reports those that leave the order of the events in doubt. */
import type { Finding } from '../findings.ts';
import type { RecordOptions } from '../record-options.ts';
import { isInWholeSeconds, suspectedUnit, toMilliseconds, type TimeUnit } from '../time-units.ts';
import type { Trace } from '../types.ts';
import type { MappedField } from './field-map.ts';
import { foldField } from './fields.ts';
import { numberOfTime, textAt, textFor, type Column, type Layout, type Row } from './layout.ts';
import { dayOf, formatsOf, localTimeOf, type LocalTime } from './local-times.ts';
import { quoted } from './messages.ts';
import { isPacketList } from './packet-texts.ts';
import { hasZone } from './time-zones.ts';

/** The field that says when each event happened. */
export interface TimeField {
  readonly name: string;
  /** The unit of a number whose size does not show it. */
  readonly unit: TimeUnit;
  /** The local dates of the first events. */
  readonly dates: readonly string[];
  /** The formats that fit all those dates, the likeliest first. */
  readonly formats: readonly string[];
  /** Some of the first times have no fraction of a second. */
  readonly hasWholeSeconds: boolean;
  /** The first time, as it is written. */
  readonly example: string;
}

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const TIMESTAMP_NAME = /^(?:time|ts|datetime)/;
/** `slot-2` is no time in any format. */
const IDENTIFIER = /^\p{L}+[-_]?\d+$/u;
const KEEP_LIST = 'if the list is in the order in which the events happened, add --field time=';
const USE_ISO = `write times as in 2026-03-14T09:05:10; ${KEEP_LIST}`;

/** Undefined if no field has the times. One that few events have, such as the `time` that a reply took, is a value. */
export function timeFieldOf(rows: readonly Row[], mapped: readonly MappedField[]): TimeField | undefined {
  const layouts = [...new Set(rows.map(({ layout }) => layout))];
  const columns = layouts.flatMap(({ fields, candidatesFor }) => candidatesFor('time', fields));
  const isMapped = mapped.some(({ role }) => role === 'time');
  const field = TIME_TESTS.flatMap((test) => columns.filter(test))[0] ?? columns.find(() => isMapped);
  if (field === undefined) return undefined;
  const texts = rows.map((row) => localText(row, field.name)).filter((text) => text !== '');
  const isTimestamp = TIMESTAMP_NAME.test(field.folded) && /\d:\d|\d{9}/.test(field.value);
  if (!isMapped && !isTimestamp && 2 * texts.length <= rows.length) return undefined;
  const dates = texts
    .filter((text) => Number.isNaN(numberOfTime(text)))
    .flatMap((text) => localTimeOf(text)?.date ?? []);
  // Wireshark counts seconds.
  const unit = layouts.some(({ names }) => names.includes('No.') || isPacketList(names)) ? 's' : 'ms';
  const distinct = [...new Set(dates)].filter(Boolean);
  return {
    name: field.name,
    unit,
    dates: distinct,
    formats: formatsOf(distinct),
    hasWholeSeconds: texts.some(isInWholeSeconds),
    example: texts.slice(0, 1).join(),
  };
}

/** Unix milliseconds have been above this since 1973. */
const EPOCH_MS_MIN = 1e11;
const MILLISECONDS_NAME = /(?:ms|millis(?:econds)?)\W?$/i;

/** What the times of a field do not say. `30.1` may be the seconds or the milliseconds since any start. */
export function lackOf({ name, unit, example }: TimeField, { timeUnit }: RecordOptions): Trace['timesLack'] {
  if (example.includes(':')) return hasZone(example) ? undefined : 'zone';
  const isNamed = timeUnit !== undefined || unit !== 'ms' || MILLISECONDS_NAME.test(name);
  return !isNamed && Number(example) < EPOCH_MS_MIN && suspectedUnit(Number(example)) === null ? 'unit' : undefined;
}

/** Whether a value is a date or a time of day. A MAC address is neither. */
export const isTime = (value: string): boolean =>
  localTimeOf(value) !== undefined && value.length > 7 ? !/^[\da-f:]{17}$/i.test(value) : numberOfTime(value) > 1e9;

/** The signs of a field with times, the strongest first. */
const TIME_TESTS: readonly ((field: Column) => boolean)[] = [
  ({ value }) => Number.isFinite(numberOfTime(value)),
  ({ value }) => localTimeOf(value) !== undefined,
  ({ value, folded }) => TIMESTAMP_NAME.test(folded) && /\d/.test(value) && !IDENTIFIER.test(value),
];

const placeNamed = ({ candidatesFor }: Layout, name: string): number =>
  candidatesFor('time').find((field) => field.name === name)?.at ?? -1;

/** By layout: the places of the time, and of a date in a column of its own. */
const PLACES = new WeakMap<Layout, readonly number[]>();

function localText({ layout, texts }: Row, name: string): string {
  const places = PLACES.getOrInsertComputed(layout, () => {
    const at = placeNamed(layout, name);
    const isTimeOfDay = localTimeOf(textAt(texts, at) ?? '')?.date === '';
    return isTimeOfDay ? [layout.names.findIndex((one) => foldField(one) === 'date'), at] : [at];
  });
  return places
    .map((at) => textAt(texts, at))
    .join(' ')
    .trim();
}

/** Reads the times of one trace. */
export class TimeReader {
  readonly #field: TimeField | undefined;
  /** Without positions, the times give the order. */
  readonly #givesOrder: boolean;
  readonly #options: RecordOptions;
  /** The formats that fit every date so far. */
  #formats: readonly string[];
  /** By date: its start under each format. The first dates of a trace are those of all its files. */
  readonly #days = new Map<string, ReadonlyMap<string, number>>();
  /** The dates that have one place among the others. */
  readonly #placed = new Set<string>();
  #zone: string | undefined;
  /** The days that have passed, for times without a date. */
  #passedMs = 0;
  /** The time of the row that was followed last, in milliseconds. */
  #time: number | undefined;
  #previous = NaN;
  #previousText = '';
  #isOutOfOrder = false;
  /** The first event without a time that can be read. */
  #untimed: { readonly line: number; readonly text: string } | undefined;

  constructor(
    reading: { timeField: TimeField | undefined; hasPositions: boolean; isMerged?: boolean },
    options: RecordOptions,
  ) {
    this.#field = reading.timeField;
    this.#formats = reading.timeField?.formats ?? [];
    this.#givesOrder = !reading.hasPositions && reading.isMerged !== true;
    this.#options = options;
    for (const date of reading.timeField?.dates ?? []) this.#daysOf(date);
  }

  /** The place of the time in the events of a layout, or -1. */
  placeIn(layout: Layout): number {
    const at = layout.placeOf('time');
    if (at >= 0 || this.#field === undefined) return at;
    const { name } = this.#field;
    return layout.candidatesFor('time').find((one) => one.name === name && localTimeOf(one.value))?.at ?? -1;
  }

  /** The time of the row that was followed last. The native reader applies a unit that the user gave. */
  timeOf(row: Row): string | number | undefined {
    const text = textFor('time', row);
    if (this.#options.timeUnit === undefined) return this.#time;
    return text ?? (this.#time === undefined ? undefined : new Date(this.#time).toISOString());
  }

  /** Reads the time of the next event. Returns why the order of the events so far is unknown, if it is. */
  follow(row: Row, line: number): Finding | undefined {
    const standard = textFor('time', row);
    this.#time = standard === undefined ? undefined : this.#standardTime(standard);
    if (this.#field === undefined) return undefined;
    const text = standard ?? localText(row, this.#field.name);
    const problem = (standard === undefined ? this.#readLocal(text) : undefined) ?? this.#problemOfOrder(text, line);
    if (problem === undefined || !this.#givesOrder) return undefined;
    return { code: 'TRC126', message: `${quoted(this.#field.name)} gives no order: ${problem}`, hint: this.#hint() };
  }

  /** If a time is only missing, the others were read, and contradict the list. Its order could then hide a fault. */
  #hint(): string {
    return this.#untimed?.text === '' ? 'give every event a time, as in 2026-03-14T09:05:10' : USE_ISO;
  }

  /** The size of a number shows its unit. */
  #standardTime(text: string): number {
    const time = Number(text);
    if (Number.isNaN(time)) return numberOfTime(text);
    return toMilliseconds(time, suspectedUnit(time) ?? this.#field?.unit ?? 'ms');
  }

  /** Sets `#time` if the text has a single reading. */
  #readLocal(text: string): string | undefined {
    const time = localTimeOf(text);
    if (time === undefined || (this.#zone ??= time.zone) !== time.zone) return undefined;
    if (time.date === '') return this.#readTimeOfDay(time, text);
    if (!this.#placed.has(time.date) && !this.#place(time.date))
      return `day and month may be swapped in ${quoted(text)}, which changes its place in time`;
    const day = this.#daysOf(time.date).get(this.#field?.formats[0] ?? '') ?? NaN;
    if (!Number.isNaN(day)) this.#time = day + time.ms;
    return undefined;
  }

  /** A clock that goes back a little is out of order, and one that goes back a day has passed midnight. */
  #readTimeOfDay({ ms }: LocalTime, text: string): string | undefined {
    const step = this.#passedMs + ms - this.#previous;
    if (Math.abs(step) > DAY_MS - HOUR_MS) this.#passedMs -= Math.sign(step) * DAY_MS;
    else if (step < -HOUR_MS) return `${quoted(text)} has no date, and may be on the next day`;
    this.#time = this.#passedMs + ms;
    return undefined;
  }

  #daysOf(date: string): ReadonlyMap<string, number> {
    return this.#days.getOrInsertComputed(
      date,
      () => new Map(this.#formats.map((format) => [format, dayOf(date, format)])),
    );
  }

  /** False if two formats put this date at different places among the others. */
  #place(date: string): boolean {
    const days = this.#daysOf(date);
    const formats = this.#formats.filter((format) => !Number.isNaN(days.get(format)));
    const measure = this.#options.hasTimeRules === true ? Number : Math.sign;
    const differs = (other: ReadonlyMap<string, number>): boolean =>
      new Set(formats.map((format) => measure(Number(days.get(format)) - Number(other.get(format))))).size > 1;
    if (formats.length > 1 && [...this.#days.values()].some(differs)) return false;
    if (formats.length > 0) this.#formats = formats;
    this.#placed.add(date);
    return true;
  }

  /** Events without a time cannot be sorted. That matters only if something says that the list is out of order. */
  #problemOfOrder(text: string, line: number): string | undefined {
    if (this.#time === undefined) this.#addUntimed(text, line);
    else {
      this.#isOutOfOrder ||= this.#time < this.#previous;
      this.#previous = this.#time;
    }
    if (!this.#isOutOfOrder || this.#untimed === undefined) return undefined;
    const what = this.#untimed.text === '' ? 'is blank' : `${quoted(this.#untimed.text)} cannot be read`;
    return `the list is not sorted by it, and ${this.#untimed.text === '' ? 'it ' : ''}${what} in line ${this.#untimed.line}`;
  }

  /** Texts in an unknown format agree with the list if their numbers ascend. */
  #addUntimed(text: string, line: number): void {
    this.#untimed ??= { line, text };
    if (text === '') return;
    this.#isOutOfOrder ||= text.localeCompare(this.#previousText, 'en', { numeric: true }) < 0;
    this.#previousText = text;
  }
}
