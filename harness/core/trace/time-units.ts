/** Units in which a trace may give numeric times. Events always hold milliseconds. */
export type TimeUnit = 's' | 'ms' | 'us' | 'ns';

/** The name of each unit, for messages. */
export const TIME_UNIT_NAMES: Readonly<Record<TimeUnit, string>> = {
  s: 'seconds',
  ms: 'milliseconds',
  us: 'microseconds',
  ns: 'nanoseconds',
};

const PER_MILLISECOND = { ms: 1, us: 1e3, ns: 1e6 } as const;

/** Converts a time in the given unit to milliseconds. */
export const toMilliseconds = (time: number, unit: TimeUnit): number =>
  unit === 's' ? time * 1000 : time / PER_MILLISECOND[unit];

/** Whether a Unix time in seconds lies between the years 2000 and 2100. */
const isThisCentury = (seconds: number): boolean => seconds >= 946_684_800 && seconds < 4_102_444_800;

/** The unit other than milliseconds in which this value would be a date in this century, or null. */
export function suspectedUnit(time: number): TimeUnit | null {
  if (time < 1e14) return isThisCentury(time) ? 's' : null;
  if (isThisCentury(time / 1e6)) return 'us';
  return isThisCentury(time / 1e9) ? 'ns' : null;
}

const ISO_TIME = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(?:(:\d\d)(?:[.,](\d+))?)? ?(?:Z|UTC|([+-]\d\d)(?::?(\d\d))?)?$/i;

/** An ISO 8601 date and time as Unix milliseconds, or null. Without an offset it is UTC, on every machine. */
export function parseIsoTime(text: string): number | null {
  const match = ISO_TIME.exec(text);
  if (match === null) return null;
  const [, date = '', minutes = '', seconds = ':00', fraction = '0', hoursAhead = '+00', minutesAhead = '00'] = match;
  const time = Date.parse(`${date}T${minutes}${seconds}${hoursAhead}:${minutesAhead}`);
  // Date.parse turns 30 February into 2 March.
  if (Number.isNaN(time) || new Date(date).getUTCDate() !== Number(date.slice(-2))) return null;
  return time + Number(`0.${fraction}e3`);
}

/** Whether a written time ends with its seconds, as `09:00:01Z` and the Unix time `1772442001` do. */
export const isInWholeSeconds = (text: string): boolean =>
  /^\d{10}$/.test(text) || (/\d:\d\d/.test(text) && !/:\d\d:\d\d[.,:]\d/.test(text));
