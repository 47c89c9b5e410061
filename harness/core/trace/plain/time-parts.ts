/** Reads a time that a record has in several fields, such as protobuf's `{ seconds, nanos }`. One part alone is no time. */
import { parseIsoTime } from '../time-units.ts';

const UNITS = {
  year: /^year$/,
  month: /^month(?:value)?$/,
  day: /^day(?:ofmonth)?$/,
  hour: /^hours?(?:ofday)?$/,
  minute: /^min(?:ute)?s?$/,
  second: /^(?:(?:tv|epoch|unix)?(?:s|secs?|seconds?)(?:sinceepoch|low)?|epoch|unix)$/,
  milli: /^(?:tv)?(?:ms|msecs?|milli(?:s|secs?|seconds?)?)(?:ofsecond)?$/,
  micro: /^(?:tv)?(?:us|usecs?|micro(?:s|secs?|seconds?)?)(?:ofsecond)?$/,
  nano: /^(?:tv)?(?:ns|nsecs?|nano(?:s|secs?|seconds?)?)(?:ofsecond|sinceepoch)?$/,
};

/** `whole` is a time of its own, as `time` is beside `time_nanos`. */
type Unit = keyof typeof UNITS | 'whole';

/** A field that may be a part of a time. */
export interface TimePart {
  readonly name: string;
  /** The words of its name before the unit, which the parts of one time share. */
  readonly stem: string;
  readonly unit: Unit;
}

const UNIT_ENTRIES = Object.entries(UNITS) as readonly (readonly [Unit, RegExp])[];
const UNIT_WORDS_MAX = 3;
const WORD = /\p{Lu}?\p{Ll}+|\p{Lu}+|[\p{L}\p{N}]+/gu;
const YEAR_10000_MS = 253_402_300_800_000;

/** The unit is the longest known end of the name: `ts.tv_sec` has the stem `ts`. */
export function timePartOf(name: string): TimePart {
  const words: readonly string[] = name.match(WORD) ?? [];
  for (let at = Math.max(0, words.length - UNIT_WORDS_MAX); at < words.length; at++) {
    const [unit] = UNIT_ENTRIES.find(([, pattern]) => pattern.test(words.slice(at).join('').toLowerCase())) ?? [];
    if (unit !== undefined) return { name, stem: stemOf(words.slice(0, at)), unit };
  }
  return { name, stem: stemOf(words), unit: 'whole' };
}

const stemOf = (words: readonly string[]): string => words.join(' ').toLowerCase();

/** The parts of a source such as `ts.sec + ts.nsec`. Undefined for any other source. */
export function timePartsIn(source: string): readonly TimePart[] | undefined {
  const names = source.split(' + ');
  const parts = names.map(timePartOf);
  const isOneTime =
    Map.groupBy(parts, ({ stem }) => stem).size === 1 && Map.groupBy(parts, ({ unit }) => unit).size > 1;
  return isOneTime && names.every((name) => /^[\w.@$ -]+$/u.test(name)) ? parts : undefined;
}

/** The time in ISO 8601, or as a time of day. It is empty if the parts form none. A serializer may omit a fraction of 0. */
export function joinTime(parts: readonly TimePart[], textOf: (name: string) => string): string {
  const texts = parts.map(({ name, unit }) => [unit, textOf(name)] as const).filter(([, text]) => text !== '');
  const given: Partial<Record<Unit, string>> = Object.fromEntries(texts);
  const { milli = 0, micro = 0, nano = 0 } = given;
  // Beside `nano`, Java may repeat the same fraction in a coarser unit.
  const nanos = Math.max(Number(milli) * 1e6, Number(micro) * 1e3, Number(nano));
  const seconds = wholeSecondsOf(given);
  if (seconds === undefined || !Number.isInteger(nanos) || nanos >= 1e9) return '';
  return `${seconds}.${String(nanos).padStart(9, '0')}`;
}

function wholeSecondsOf(given: Partial<Record<Unit, string>>): string | undefined {
  const { year, month, day, hour, minute, second, whole = second } = given;
  if (hour === undefined) return isoSecondsOf(parseIsoTime(String(whole)) ?? Number(whole) * 1000);
  const clock = [hour, minute, second].map(twoDigits).join(':');
  return year === undefined ? clock : `${year}-${twoDigits(month)}-${twoDigits(day)}T${clock}`;
}

const twoDigits = (text = ''): string => text.padStart(2, '0');

/** A time with a fraction of its own has no further part. */
const isoSecondsOf = (ms: number): string | undefined =>
  ms % 1000 === 0 && ms >= 0 && ms < YEAR_10000_MS ? new Date(ms).toISOString().slice(0, -'.000Z'.length) : undefined;
