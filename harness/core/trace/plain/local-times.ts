/** Times as spreadsheets and loggers write them, such as `14.03.2026 09:05:10` and `Mar 14, 2026 9:05 AM`. */
import { zoneAtStartOf } from './time-zones.ts';

/** A text with a time of day. */
export interface LocalTime {
  /** The rest of the text, as words and numbers with one space between them. Empty if it has no date. */
  readonly date: string;
  /** Milliseconds since the date began in UTC, or in the zone of `zone`. */
  readonly ms: number;
  /** The name of a time zone whose offset the text does not give. */
  readonly zone: string;
}

const CLOCK =
  /^(?<before>.*?)(?<!\d)(?<hour>[01]?\d|2[0-3]):(?<minute>[0-5]\d)(?::(?<second>[0-5]\d)(?:[.,:](?<fraction>\d+))?)?(?![\d:.])(?:\s*(?<half>[ap])\.?m\b\.?)?(?<after>.*)$/iu;
/** What follows a zone may repeat it, as in Go's `+0100 CET m=+0.001` and in `+01:00[Europe/Paris]`. */
const REPEATED_ZONE = /^\s*(?:[A-Z]{3,5}\b|[[(+-]|m=).*/;
const ZONE_NAME = /^\s*[A-Z]{3,5}\b/;
const WEEKDAY = /^(?:mon|tue|wed|thu|fri|sat|sun|t$|at$)/i;
const TEXT_CHARS_MAX = 100;

/** Undefined if the text has no time of day. */
export function localTimeOf(text: string): LocalTime | undefined {
  const parts = text.length > TEXT_CHARS_MAX ? undefined : CLOCK.exec(text)?.groups;
  if (parts === undefined) return undefined;
  const { before = '', after = '' } = parts;
  const known = zoneAtStartOf(after);
  if (known !== undefined) {
    const rest = after.slice(known.length).replace(REPEATED_ZONE, '');
    return { date: dateWords(`${before} ${rest}`), ms: sinceMidnightMs(parts) - known.offsetMs, zone: '' };
  }
  const zone = ZONE_NAME.exec(after)?.[0] ?? '';
  return { date: dateWords(`${before} ${after.slice(zone.length)}`), ms: sinceMidnightMs(parts), zone: zone.trim() };
}

function sinceMidnightMs({
  hour,
  minute,
  second = '0',
  fraction = '0',
  half,
}: Partial<Record<string, string>>): number {
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + 12 * Number(/p/i.test(half));
  return ((60 * hours + Number(minute)) * 60 + Number(second)) * 1000 + Number(`0.${fraction}e3`);
}

/** A month's name is cut to three letters, so that one format reads `Mar` and `March`. */
const dateWords = (text: string): string =>
  (text.match(/\d+|\p{L}+/gu) ?? [])
    .filter((word) => !WEEKDAY.test(word))
    .map((word) => (/\d/.test(word) ? word : word.slice(0, 3)))
    .join(' ');

const WITH_CENTURY = ['yyyy M d', 'd M yyyy', 'M d yyyy', 'd MMM yyyy', 'MMM d yyyy', 'yyyy MMM d', 'yyyyMMdd'];
const WITHOUT_CENTURY = ['d M yy', 'M d yy', 'yy M d', 'd MMM yy', 'MMM d yy'];

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const FIELDS: Readonly<Record<string, string>> = {
  yyyy: String.raw`(?<year>\d{4})`,
  yy: String.raw`(?<year>\d\d)`,
  MMM: `(?<month>${MONTHS.join('|')})`,
  MM: String.raw`(?<month>\d\d)`,
  M: String.raw`(?<month>\d\d?)`,
  dd: String.raw`(?<day>\d\d)`,
  d: String.raw`(?<day>\d\d?)`,
};

/** The start of a date in Unix milliseconds. NaN if it does not have this format. */
export function dayOf(date: string, format: string): number {
  const pattern = new RegExp(`^${format.replace(/y+|M+|d+/g, (field) => String(FIELDS[field]))}$`);
  const { year, month = '', day } = pattern.exec(date.toLowerCase())?.groups ?? {};
  if (year === undefined) return NaN;
  const fields = { year: fullYearOf(year), month: MONTHS.indexOf(month) + 1 || Number(month), day: Number(day) };
  try {
    return Temporal.PlainDate.from(fields, { overflow: 'reject' }).toZonedDateTime('UTC').epochMilliseconds;
  } catch {
    return NaN;
  }
}

/** Two digits mean a year from 1961 to 2060. */
const fullYearOf = (year: string): number => (year.length > 2 ? Number(year) : 1961 + ((Number(year) + 39) % 100));

/** The formats that read all these dates. The one under which they are closest together comes first. */
export function formatsOf(dates: readonly string[]): readonly string[] {
  const formats = dates.some((date) => /\d{4}/.test(date)) ? WITH_CENTURY : WITHOUT_CENTURY;
  const spanOf = (format: string): number => {
    const days = dates.map((date) => dayOf(date, format));
    return Math.max(...days) - Math.min(...days);
  };
  return formats
    .filter((format) => dates.length > 0 && dates.every((date) => !Number.isNaN(dayOf(date, format))))
    .toSorted((one, other) => spanOf(one) - spanOf(other));
}
