/** Decides from the first records how a trace is read, or why it is refused. */

import { pick } from '../../base/collections/index.ts';
import { drawnFieldsOf, type DrawnFields } from '../drawn-fields.ts';
import type { Finding } from '../findings.ts';
import { quoteLargeIntegers } from '../normalize-record.ts';
import type { Piece, TraceRecord } from '../records.ts';
import type { RecordOptions } from '../record-options.ts';
import { hasMarkerKind, type JsonObject } from '../validate-record.ts';
import { attributeName } from './convert.ts';
import { isNative } from './detect.ts';
import { objectOf, resemblesEvent } from './event-signs.ts';
import { withDrawnEnds, yieldToDiagrams, type Sample } from './drawn-roles.ts';
import type { FieldMap } from './field-keys.ts';
import { problemOfField, readsField, type MappedField } from './field-map.ts';

import { adviceFor, hasGoodTexts } from './guess-fields.ts';
import { textFor, type Row } from './layout.ts';
import { logReadings, type LogReading } from './merge/shared-reading.ts';
import { listed, NAME_THE_FIELDS, optionText, quoted, twoReadings } from './messages.ts';
import { swappedEnds } from './reply-routes.ts';
import { namesIn, tryShapes } from './shapes.ts';
import { NumberSample } from './text-values/number-spelling.ts';
import type { Trial } from './trial.ts';
import { findUnknownEnds } from './unknown-ends.ts';
import { doubtOfOrder } from './other-times.ts';

/** How the records of one trace are read. */
export interface Decision extends Pick<Trial, 'sort'> {
  readonly reading: LogReading;
  /** The texts of the first messages. */
  readonly firstTexts: ReadonlySet<string>;
  /** The strings of the first records, which show how their numbers are spelled. */
  readonly numbers: NumberSample;
  /** Some file has an error, so nothing is read. */
  readonly isRefused: boolean;
  readonly findings: readonly Finding[];
  /** What to do about a record that may be a message. */
  readonly hintForUnread: () => string;
}

/** A finding about one of the first records. */
type Refusal = Finding & { readonly row?: Row | undefined };
type Advice = (fields?: FieldMap) => string | undefined;

/** One of the first records, and the number of its file. */
interface Entry {
  readonly file: number;
  readonly record: TraceRecord;
  readonly object: JsonObject;
}

/**
 * Decides for each file of a trace, from the first pieces of all. Undefined for a file with native events. `hasMore`:
 * further records follow.
 */
export function decideReadings(
  heads: readonly (readonly Piece[])[],
  { fields: given = {}, contracts }: RecordOptions,
  hasMore: boolean,
): readonly (Decision | undefined)[] {
  const byFile = heads.map(entriesOf);
  const arePlain = byFile.map((own) =>
    Object.keys(given).length > 0 ? own.length > 0 : !areNative(own.map(({ object }) => object)),
  );
  const entries = byFile.filter((_, file) => arePlain[file]).flat();
  const objects = entries.map(({ object }) => object);
  const sample: Sample = {
    read(values) {
      const asWritten = withDrawnEnds(
        (ends) => tryShapes(objects, { ...ends, ...given }, hasMore, values),
        drawnFieldsOf(contracts),
      );
      const swapped = swappedEnds(asWritten, heads.length);
      return 'sender' in swapped ? tryShapes(objects, { ...asWritten.fields, ...swapped }, hasMore, values) : asWritten;
    },
    fileOf: (record) => entries[record ?? -1]?.file,
    hasMore,
  };
  const { trial, kept } = yieldToDiagrams(sample, drawnFieldsOf(contracts));
  const advice: Advice = (fields = given) => adviceFor(objects, fields, contracts);
  const entryOf = (row: Row | undefined): Entry | undefined => entries[(row && trial.rows.get(row)) ?? 0];
  const doubts = heads.length === 1 ? doubtOfOrder(trial, kept) : [];
  const findings = [...findingsOf(trial, given, advice, drawnFieldsOf(contracts)), ...doubts].map(
    ({ row, ...finding }) => {
      const { file, record } = entryOf(row) ?? {};
      return { file, finding: { ...finding, ...(record && pick(record, ['line', 'column'])) } };
    },
  );
  const routed = Map.groupBy(trial.routed, (row) => entryOf(row)?.file);
  const readings = logReadings(
    heads.map((_, file) => routed.get(file) ?? []),
    { ...trial.reading, kept },
  );
  const shared = {
    sort: trial.sort,
    firstTexts: new Set(trial.messages.map((row) => trial.converter.textOf(row))),
    numbers: new NumberSample(() => trial.messages.flatMap(stringsOf)),
    isRefused: findings.some(({ finding }) => finding.severity === undefined),
    hintForUnread: () =>
      `complete the record, or ${advice() ?? 'say which records are messages with --field isMessage=CONDITION'}`,
  };
  const findingsIn = (file: number): Finding[] =>
    findings.filter((one) => one.file === file).map(({ finding }) => finding);
  return readings.map((reading, file) =>
    arePlain[file] ? { ...shared, reading, findings: findingsIn(file) } : undefined,
  );
}

const stringsOf = ({ layout, values }: Row): readonly (readonly [string, string])[] =>
  layout.names.flatMap((name, at) =>
    typeof values[at] === 'string' ? [[attributeName(name), values[at]] as const] : [],
  );

const entriesOf = (pieces: readonly Piece[], file: number): readonly Entry[] =>
  pieces
    .filter((piece) => piece.kind === 'record')
    .map(({ record }) => ({ file, record, object: objectOf(quoteLargeIntegers(record.text)) }));

/** Other log entries may lie between native events. */
function areNative(objects: readonly JsonObject[]): boolean {
  const records = objects.filter((object) => Object.keys(object).length > 0 && !hasMarkerKind(object));
  const isOther = (object: JsonObject): boolean => !resemblesEvent(object) || !('to' in object || 'from' in object);
  return (
    records.every(isNative) || (records.some(isNativeWithEnds) && records.every((one) => isNative(one) || isOther(one)))
  );
}

const isNativeWithEnds = (object: JsonObject): boolean => 'from' in object && isNative(object);

function findingsOf(trial: Trial, given: FieldMap, advice: Advice, drawn: DrawnFields): readonly Refusal[] {
  const wrong = wrongFields(trial, given, advice, drawn);
  if (wrong.some(({ severity }) => severity === undefined)) return wrong;
  const refusal = twoFields(trial, advice) ?? noMessage(trial, advice) ?? unknownEnds(trial) ?? blankPosition(trial);
  return refusal === undefined ? [...wrong, ...poorTexts(trial, advice)] : [refusal];
}

/** Such a trace is read, but probably matches no arrow. */
function poorTexts(trial: Trial, advice: Advice): readonly Refusal[] {
  const isPoor =
    trial.messages.length === trial.routed.length && !trial.reading.isOfControlPlane && !hasGoodTexts(trial);
  const hint = isPoor ? advice() : undefined;
  if (hint?.includes('text=') !== true) return [];
  return [{ code: 'TRC120', severity: 'info', message: `if the arrows name another field, ${hint}`, hint }];
}

/** A trace without a reply has no `replyTo`, and is still read. */
const MAY_BE_ABSENT = ['status', 'traceId', 'id', 'parent', 'replyTo'];

/** The entries of the user's mapping that are invalid, or that name no field of the records. */
function wrongFields(
  { rows, reading }: Trial,
  given: FieldMap,
  advice: Advice,
  drawn: DrawnFields,
): readonly Refusal[] {
  const invalid = Object.entries(given).flatMap(([key, source]) => problemOfField(key, source) ?? []);
  if (invalid.length > 0) return invalid.map((message) => ({ code: 'TRC124', message, hint: NAME_THE_FIELDS }));
  const names = [...new Set([...new Set([...rows.keys()].map(({ layout }) => layout))].flatMap((one) => one.names))];
  const absent = reading.mapped.filter((field) => rows.size > 0 && isAbsent(field, names));
  const others = Object.entries(given).filter(([key]) => !absent.some((field) => field.key === key));
  const instead = (): string => prefixed('; or remove it and ', advice(Object.fromEntries(others)));
  return absent.map(({ key, source, syntaxError }) =>
    syntaxError === undefined
      ? {
          code: 'TRC124',
          ...(MAY_BE_ABSENT.includes(key) && { severity: 'warning' }),
          message: `no record has ${quoted(source)}, which was given for ${key}; the records have ${listed(names)}`,
          hint: drawn.namesParticipant(source) ? asConstant(key, source) : `correct it${instead()}`,
        }
      : {
          code: 'TRC124',
          message: `the value for ${key} is not a valid CEL expression: ${syntaxError}; nor is ${quoted(source)} one of the fields ${listed(names)}`,
          hint: `${syntaxError.includes('overload') ? STRING_FUNCTIONS : 'correct it'}${instead()}`,
        },
  );
}

const asConstant = (key: string, name: string): string =>
  `to give every record this participant, put its name in quotes:${optionText({ [key]: JSON.stringify(name) })}`;

const STRING_FUNCTIONS =
  'use a function that exists for these types: a string has contains, startsWith, endsWith, matches, indexOf, substring, split, trim, lowerAscii and upperAscii, and text.split("a").join("b") replaces a part';

const prefixed = (prefix: string, text: string | undefined): string => (text === undefined ? '' : prefix + text);

/** An expression that reads no field is a constant. */
const isAbsent = (field: MappedField, names: readonly string[]): boolean =>
  field.source !== '' &&
  ((field.expression ?? field.parts) === undefined
    ? !names.includes(field.source)
    : field.reads.length > 1 && !names.some((name) => readsField(field, name)));

function twoFields({ routed, converter }: Trial, advice: Advice): Refusal | undefined {
  const row = routed.find((one) => converter.rivalsIn(one));
  const rivals = row && converter.rivalsIn(row);
  if (rivals === undefined) return undefined;
  const finding = twoReadings(rivals[0], rivals[1].name, rivals[2].name);
  return { ...finding, hint: advice() ?? finding.hint, row };
}

function noMessage({ rows, messages, converter, sort }: Trial, advice: Advice): Refusal | undefined {
  if (messages.length > 0 || rows.size === 0) return undefined;
  const all = [...rows.keys()];
  const [row] = all.toSorted((one, other) => converter.missingIn(one).length - converter.missingIn(other).length);
  if (row === undefined) return undefined;
  const [missing, sorted] = [converter.missingIn(row), sort(row, converter)];
  const lack = missing.length > 0 ? `this event has no ${missing.join(' and no ')}` : 'isMessage is true for no record';
  const why =
    sorted.kind === 'unread' && (missing.length === 0 || row.failure)
      ? `this record was not read: ${sorted.why}`
      : lack;
  const message = `${why}; the records have values for ${listed(namesIn(all))}`;
  return { code: 'TRC105', message, hint: advice() ?? NAME_THE_FIELDS, row };
}

/** Read as they are, all messages would be repeated. */
function unknownEnds(trial: Trial): Refusal | undefined {
  const found = findUnknownEnds(trial);
  if (found === undefined) return undefined;
  return {
    code: 'TRC126',
    message: `each message is listed twice, with the unknown kinds ${listed(found.values)} in ${quoted(found.name)}`,
    hint: `if those are its two ends, add${optionText({ kind: found.kind })}; if they are two messages, add --field kind=`,
    row: trial.messages[0],
  };
}

/** Most events are numbered, and not in the order of the list. The place of one without a number is unknown. */
function blankPosition({ messages, reading }: Trial): Refusal | undefined {
  const numbers = messages.flatMap((row) => textFor('position', row) ?? []).map(Number);
  const row = messages.find((one) => textFor('position', one) === undefined);
  const isCounter = new Set(numbers).size === numbers.length && 2 * numbers.length > messages.length;
  const isOutOfOrder = numbers.some((number, at) => number < (numbers[at - 1] ?? number));
  if (row === undefined || reading.timeField !== undefined || !isCounter || !isOutOfOrder) return undefined;
  return {
    code: 'TRC126',
    message: 'the events have no order: the list is not sorted by their numbers, and this one has no "seq"',
    hint: 'number every event; if the list is in the order in which they happened, add --field seq=',
    row,
  };
}
