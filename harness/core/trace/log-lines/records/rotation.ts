/** The names that logrotate, loggers and the kubelet give the older files of a log. */

/** A file, and its place among the files of its log. */
export interface RotatedFile {
  /** The name without compression, number and date. */
  readonly log: string;
  /** Sorts the files of one log, the oldest first. */
  readonly age: string;
}

const COMPRESSION = /\.(?:gz|zstd?)$/i;
/** `app.log.2027-01-04`, `app.log-20270104`, `app-2027-01-04.1.log` and `0.log.20270104-100000`. */
const DATE = /[._-](20\d\d-?[01]\d-?[0-3]\d(?:[T_.-]?\d+)*)(?=(?:\.[a-z]+)?$)/i;
/** `app.log.1` and `app.1.log`. But `app-1.log` may be a replica, and `10.0.0.1.log` a host. */
const NUMBER = /(?<![\d/\\])\.(\d{1,4})(?=(?:\.[a-z]+)?$)|(?<=\d)\.(\d{1,4})$/i;
const NUMBER_END = 10_000;

/** A higher number is older, and the file without a number or a date is the newest. */
export function rotatedFileOf(source: string): RotatedFile {
  const name = source.replace(COMPRESSION, '');
  const date = DATE.exec(name)?.[1];
  if (date !== undefined) return { log: name.replace(DATE, ''), age: `1 ${date}` };
  const [whole, inner, last = inner] = NUMBER.exec(name) ?? [];
  if (whole === undefined) return { log: name, age: '3' };
  return { log: name.replace(NUMBER, ''), age: `2 ${NUMBER_END - Number(last)}` };
}

/** Negative if the first file is older. */
export const byAge = (one: RotatedFile, other: RotatedFile): number =>
  one.age.localeCompare(other.age, 'en', { numeric: true });
