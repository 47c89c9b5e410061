/** Tells plain events from native ones by the first event of a text. */
import { isField, meantBy } from '../mistyped.ts';
import type { Piece } from '../records.ts';
import { traceEventSchema } from '../schema.ts';
import { hasMarkerKind, isObject, type JsonObject } from '../validate-record.ts';
import type { FieldMap } from './field-keys.ts';
import { candidatesFor, fieldsOf } from './fields.ts';
import type { Row } from './layout.ts';
import { createLogSplitter, PREFIX_FIELDS } from './log-lines.ts';
import { namesEventFields, objectOf, resemblesEvent } from './event-signs.ts';
import { Unwrapper } from './lines/unwrap.ts';

/** How much of a text decides its format. */
export const HEAD_CHARS = 65_536;
/** The list of events may be this far inside an object, as in `{"data": {"trace": […]}}`. */
export const ENVELOPE_LEVELS_MAX = 3;
const KINDS = traceEventSchema.definitions.event.properties.kind.enum;
/** An object in which a list of objects, or an empty list, begins before any native event. Go writes an empty list as null. */
const HOLDS_LIST = /^\s*\{(?:(?!"from"\s*:)[^])*?(?:"\s*:\s*\[\s*[{\]]|"events"\s*:\s*null)/i;

const LIST_START = /"\s*:\s*\[\s*[{\]]/;

/** Markers and invalid records go to the native reader as they are. An event with too many levels or fields has no row. */
export const isEvent = (written: JsonObject, row: Row | undefined): boolean =>
  row === undefined || (row.layout.fields.length > 0 && !isMarker(written, row));

/** A sender that is mapped to a constant does not make a marker an event. */
const isMarker = (written: JsonObject, { layout: { fields } }: Row): boolean =>
  hasMarkerKind(written) && candidatesFor('sender', fields).length === 0;

/** Whether a record is meant as a native event: it has a native `kind`, and no required field under another name. */
export function isNative(record: JsonObject): boolean {
  const { kind } = record;
  if (typeof kind !== 'string' || !(KINDS.some((one) => one === kind) || meantBy(kind.trim(), KINDS))) return false;
  const required = [
    ['from', 'sender'],
    ['to', 'receiver'],
    ['label', 'text'],
  ] as const;
  return required.every(([name, role]) => name in record || candidatesFor(role, fieldsOf(record)).length === 0);
}

/** The pieces at the start of a text. Unless `isAll`, more text may follow. */
function piecesOf(head: string, isAll: boolean, charsMax = HEAD_CHARS): readonly Piece[] {
  const pieces: Piece[] = [];
  const take = (piece: Piece): unknown => pieces.push(piece);
  const lines = new Unwrapper(head);
  const splitter = createLogSplitter(head, charsMax, { take, forLines: () => (piece) => take(lines.unwrap(piece)) });
  splitter.push(head);
  if (isAll) splitter.end();
  return pieces;
}

const objectIn = (piece: Piece | undefined): JsonObject =>
  piece?.kind === 'record' ? objectOf(piece.record.text) : {};

const hasFields = (object: JsonObject): boolean => Object.keys(object).length > 0;

/** The records at the start of a text, apart from markers. One that is no JSON object has no fields. */
const recordsOf = (head: string, isAll: boolean): readonly JsonObject[] =>
  piecesOf(head, isAll)
    .map(objectIn)
    .filter((object) => !hasMarkerKind(object));

/** Start-up text and other log entries say nothing about the format of the events. */
const showsFormat = (object: JsonObject): boolean => resemblesEvent(object) || isNative(object);

/** Whether the start of a log has a line with an event, in any wrapping. */
export const hasEventLine = (head: string): boolean =>
  recordsOf(head, true).some((record) => namesEventFields(JSON.stringify(record)));

/** Whether a text needs the reader of plain events: it has such events, lines with a prefix, or an object with a list. */
export function holdsPlainEvents(text: string, fields: FieldMap = {}): boolean {
  const head = text.slice(0, HEAD_CHARS);
  const records = recordsOf(head, true);
  if (hasFields(fields) || (!resemblesEvent(records[0]) && HOLDS_LIST.test(head))) return true;
  const first = records.find(showsFormat);
  if (first !== undefined) return !isNative(first) || Object.values(PREFIX_FIELDS).some((name) => name in first);
  // The native reader says what `{"seq":1}` lacks, and the plain one lists unknown fields.
  const hasUnknownField = (record: JsonObject): boolean => !Object.keys(record).every(isField);
  return records.some(hasUnknownField) || (head.length === HEAD_CHARS && !/"kind"\s*:/.test(head));
}

/** Whether a plain trace is one object that holds the list of its events. `head` is all of it, or longer than any event. */
export function hasEnvelope(head: string, charsMax: number, isEventLike: (value: unknown) => boolean): boolean {
  if (!/^\s*\{/.test(head)) return false;
  const [first, second] = piecesOf(head, true, charsMax);
  const object = objectIn(first);
  if (!hasFields(object))
    return LIST_START.test(
      head
        .slice(0, HEAD_CHARS)
        .split(/(?<=\n\{)/, 1)
        .join(),
    );
  return second === undefined && (!isEventLike(object) || holdsEvents(object, ENVELOPE_LEVELS_MAX, isEventLike));
}

const holdsEvents = (holder: JsonObject, levels: number, isEventLike: (value: unknown) => boolean): boolean =>
  levels > 0 &&
  Object.entries(holder).some(
    ([name, value]) =>
      name !== 'attributes' &&
      (Array.isArray(value) ? value.some(isEventLike) : isObject(value) && holdsEvents(value, levels - 1, isEventLike)),
  );

/** Receives a text in chunks. */
export interface TextSink<Result = unknown> {
  readonly push: (chunk: string) => void;
  readonly end: () => Result;
}

/** Holds the start of a text until it `isEnough` to `choose` the sink for all of it. */
export function chooseByStart<Result>(
  isEnough: (head: string) => boolean,
  choose: (head: string) => TextSink<Result>,
): TextSink<Result> {
  let head = '';
  let chosen: TextSink<Result> | undefined;
  const decide = (): TextSink<Result> => {
    chosen = choose(head);
    chosen.push(head);
    head = '';
    return chosen;
  };
  return {
    push(chunk) {
      if (chosen !== undefined) chosen.push(chunk);
      else if (isEnough((head += chunk))) decide();
    },
    end: () => (chosen ?? decide()).end(),
  };
}

/** Passes a text to the sink for its format. */
export const splitByFormat = (native: TextSink, plain: TextSink, fields: FieldMap = {}): TextSink =>
  chooseByStart(
    (head) => head.length >= HEAD_CHARS || recordsOf(head, false).some(showsFormat),
    (head) => (holdsPlainEvents(head, fields) ? plain : native),
  );
