/** Finds the times of a log in which no single field has a usual name for them. */
import { groupsOf } from '../../base/collections/index.ts';
import { foldValueName } from '../../contract/index.ts';
import type { Finding } from '../findings.ts';
import type { FieldMap } from './field-keys.ts';
import { foldField, hasRole, lastPartOf } from './fields.ts';
import { numberOfTime, textNamed, type Row } from './layout.ts';
import { optionText, quoted } from './messages.ts';
import { joinTime, timePartOf, timePartsIn, type TimePart } from './time-parts.ts';
import { isTime } from './times.ts';
import type { Trial } from './trial.ts';

/** Names that say when the record was written, such as `asctime`, `eventTime` and `logged_at`. */
const OF_RECORD =
  /^(?:asc|event|evt|log|logged|record|recorded|emitted|occurred|observed|captured|generated|created|sent|send|msg|message|wall|clock|real|local|iso|utc|unix|epoch|instant|time|date|stamp|ts|at|on|ms|millis|us|micros|ns|nanos?)+$/;
/** Names that say when something else happens. */
const OF_SUBJECT = /expir|deadline|due|until|valid|schedul|birth|since|lease/;

/** The fields that have a time in every message. A large number may be an ID, so it also needs the name of a time. */
function timesIn({ routed, reading, fields }: Trial): readonly string[] {
  const [first] = routed;
  if (first === undefined || reading.timeField !== undefined || 'time' in fields) return [];
  return first.layout.fields
    .filter(({ name, folded, value }) => isOfRecord(name) || (/\d{4}.*\d:\d\d/.test(value) && !OF_SUBJECT.test(folded)))
    .map(({ name }) => name)
    .filter((name) => routed.every((row) => isTimestamp(textNamed(name, row))));
}

const isOfRecord = (name: string): boolean => OF_RECORD.test(foldField(lastPartOf(name)));
/** A sentence or an address may hold something like a time of day. */
const isTimestamp = (text: string): boolean => /^\d{1,4}[-/.:]\d|^\d+(?:\.\d+)?$/.test(text) && isTime(text);

/** Maps a time that is in several fields, unless a single other field has the times. */
export function timeInParts({ routed, reading }: Trial): FieldMap {
  const names = new Set([...new Set(routed.map(({ layout }) => layout))].flatMap((layout) => layout.names));
  const current = reading.timeField?.name;
  const parts = groupsOf([...names].map(timePartOf), ({ stem }) => stem)
    .filter((all) => current === undefined || all.some(({ name }) => name === current))
    .find((all) => formsTime(all, routed));
  if (parts === undefined) return {};
  // Beside a `time` of its own, `time_ms` and `time_us` may be how long something took.
  const hasWhole = parts.some(({ unit }) => unit === 'whole');
  const used = parts.filter(({ name, unit }) => !hasWhole || unit === 'whole' || !/(?:ms|millis|us)$/iu.test(name));
  return { time: sourceOf(used) };
}

const sourceOf = (parts: readonly TimePart[]): string => parts.map(({ name }) => name).join(' + ');

/** Whether the parts form a time in most records. Seconds alone, or without the name of a time, may be a duration. */
function formsTime(parts: readonly [TimePart, ...TimePart[]], rows: readonly Row[]): boolean {
  const [{ stem, unit }] = parts;
  const isNamed = isOfRecord(stem.replace(/^header /u, '')) || hasRole(foldField(stem), 'time');
  const isCandidate = parts.length === 1 ? unit === 'second' : timePartsIn(sourceOf(parts)) !== undefined;
  if (!isCandidate || !(isNamed || stem === '')) return false;
  const wanted = isNamed && parts.length > 1 ? /./u : /^2\d{3}-/u;
  return 2 * rows.filter((row) => wanted.test(joinTime(parts, (name) => textNamed(name, row)))).length > rows.length;
}

/** Maps the field whose name says that it is the record's time. Of several, the one with the fewest ties is the finest. */
export function timeUnderOtherName(trial: Trial): FieldMap {
  const countOf = (name: string): number => new Set(trial.routed.map((row) => textNamed(name, row))).size;
  const [time] = timesIn(trial)
    .filter(isOfRecord)
    .toSorted((one, other) => countOf(other) - countOf(one));
  return time === undefined ? {} : { time };
}

/** A field of any other name may be the log's clock, or a value. That matters if it contradicts the order of a single list. */
export function doubtOfOrder(trial: Trial, drawn: ReadonlySet<string>): (Finding & { readonly row: Row })[] {
  const { routed, reading } = trial;
  const names = reading.hasPositions ? [] : timesIn(trial).filter((name) => !drawn.has(foldValueName(name)));
  const earlier = names.map((name) => {
    const times = routed.map((row) => numberOfTime(textNamed(name, row).replaceAll('/', '-')));
    return routed.find((_, at) => Number(times[at]) < Number(times[at - 1]));
  });
  const [[name], [row]] = [names, earlier];
  if (name === undefined || row === undefined || earlier.includes(undefined)) return [];
  const message = `the order of the events is in doubt: ${quoted(name)} has an earlier time here than in the event before`;
  const hint = `if it says when the events happened, add${optionText({ time: name })}; if the list has their order, add --field time=`;
  return [{ code: 'TRC126', message, hint, row }];
}
