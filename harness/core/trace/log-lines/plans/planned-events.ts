/** Makes the event of one record again for another of its shape. */
import { LOG_TEXT } from '../../added-attributes.ts';
import type { TextValues } from '../../plain/text-values/text-values.ts';
import type { Attribute } from '../../types.ts';
import { rolesIn, textOf, TRACE_ID_FIELD, type LineEvent } from '../events.ts';
import type { Fields } from '../fields.ts';
import type { Found } from '../phrases.ts';
import type { LogRecord, TextRange } from '../types.ts';
import { mayHaveSlot, textAt, valueAt, type FieldSource, type Reader } from './field-sources.ts';

/** A field of the example, and where other records have it. */
export interface PlannedField {
  readonly name: string;
  readonly value: Attribute | null;
  readonly source: FieldSource;
}

/** The event of an example record, and what differs in other records. */
export interface PlannedEvent {
  readonly example: LineEvent;
  readonly fields: readonly PlannedField[];
  readonly roles: readonly (readonly [role: string, read: Reader<string>])[];
  /** Undefined if the label is always the same. */
  readonly label: ((fields: Fields, record: LogRecord) => string) | undefined;
  /** The slots that rules have read, such as the number in a sender's name. */
  readonly readSlots: readonly Reader<unknown>[];
}

/** No rule looks at the values of these roles. */
const COPIED_ROLES = ['traceId', 'time', 'seq', 'id', 'parent', 'replyTo'];

/** Undefined if the record does not show where a value of its phrase stands. `own` are the sources of its fields. */
export function planEvent(
  example: LineEvent,
  record: LogRecord,
  own: ReadonlyMap<string, FieldSource>,
  values: TextValues,
): PlannedEvent | undefined {
  const { hit } = example;
  const places = hit && placesOf(hit.found, record.text);
  if (hit === undefined || places === undefined) return undefined;
  const sourceOf = (name: string): FieldSource => {
    const place = places.get(name);
    if (hit.found.values.has(name)) return { value: place && valueAt(place, name, values) };
    return name === LOG_TEXT ? { value: ({ text }) => text } : (own.get(name) ?? {});
  };
  const named = Object.keys(rolesIn(hit.found, hit.target));
  const inPhrase = [...places].filter(([name]) => name === 'status' || named.includes(name));
  const copied = inPhrase.filter(([name]) => COPIED_ROLES.includes(name));
  const mayVary = hit.target.label.includes('{') || hit.target.template !== undefined;
  const isMade = mayVary && mayHaveSlot(example.text) && example.text === textOf(hit.target, example.fields, record);
  return {
    example,
    fields: [...example.fields].map(([name, value]) => ({ name, value, source: sourceOf(name) })),
    roles: [...traceIdOf(example, own), ...copied.map(([name, place]) => [name, textAt(place)] as const)],
    label: isMade ? (fields, one) => textOf(hit.target, fields, one) : undefined,
    readSlots: inPhrase.filter((one) => !copied.includes(one)).map(([, place]) => textAt(place)),
  };
}

function traceIdOf({ traceId, hit, fields }: LineEvent, own: ReadonlyMap<string, FieldSource>): PlannedEvent['roles'] {
  const read = [...own].find(([name]) => fields.get(name) !== null && TRACE_ID_FIELD.test(name))?.[1].value;
  const isOwn = traceId !== undefined && hit?.found.values.has('traceId') === false;
  return isOwn && read !== undefined ? [['traceId', (record) => String(read(record))]] : [];
}

/** The places of the values that may have a slot. A reply has the status of its request's line, which is in its shape. */
function placesOf(found: Found, text: string): ReadonlyMap<string, TextRange> | undefined {
  const places = new Map<string, TextRange>();
  for (const [name, value] of found.values) {
    if (!mayHaveSlot(value) || (found.parts !== undefined && ['status', 'text'].includes(name))) continue;
    const [start, other] = startsOf(value, text, found);
    if (start === undefined || other !== undefined || found.isRewritten === true) return undefined;
    places.set(name, { start, end: start + value.length });
  }
  return places;
}

/** Where a range has a value, other than inside a longer number. */
function startsOf(value: string, text: string, { start, end }: TextRange): readonly number[] {
  const starts = [];
  for (let at = text.indexOf(value, start); at >= 0 && at + value.length <= end; at = text.indexOf(value, at + 1))
    if (![at, at + value.length].some((edge) => /^\d\d$/.test(text.slice(Math.max(0, edge - 1), edge + 1))))
      starts.push(at);
  return starts;
}

/** These fields of a record. */
export function fieldsOf(planned: readonly PlannedField[], record: LogRecord): Fields {
  const fields = new Map<string, Attribute | null>();
  for (const { name, value, source } of planned)
    fields.set(source.name?.(record) ?? name, source.value?.(record) ?? value);
  return fields;
}

/** The event of a record that has the shape of the example. */
export function eventFrom({ example, fields: planned, roles, label }: PlannedEvent, record: LogRecord): LineEvent {
  const fields = fieldsOf(planned, record);
  const event = { ...example, fields, text: label?.(fields, record) ?? example.text };
  for (const [role, read] of roles) Object.assign(event, { [role]: read(record) });
  return event;
}
