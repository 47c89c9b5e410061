import type { Finding } from './findings.ts';
import { flatEntries, isInexact, isTooDeep, normalizeRecord, quoteLargeIntegers } from './normalize-record.ts';
import { earlyReceipt, invalidRecordFindings, notAnObject, syntaxFinding, tooDeep } from './record-findings.ts';
import type { TraceRecord } from './records.ts';
import type { TimeUnit } from './time-units.ts';
import type { Attribute, TraceEvent } from './types.ts';
import { hasMarkerKind, invalidFields, isEvent, isObject, type JsonObject } from './validate-record.ts';

/** A record that describes the trace itself. `problem` means that the source lost events. */
export type Marker =
  | { readonly kind: 'begin' }
  | { readonly kind: 'end' }
  | { readonly kind: 'problem'; readonly title?: string; readonly detail?: string };

export type ParsedRecord =
  | { readonly kind: 'event'; readonly event: TraceEvent; readonly hasSeq: boolean }
  | { readonly kind: 'marker'; readonly marker: Marker }
  | { readonly kind: 'bad'; readonly findings: readonly Finding[] };

/** Reads one JSON text as an event or a marker, or reports each invalid field. An event without `seq` gets `defaultSeq`. */
export function parseRecord(record: TraceRecord, defaultSeq = record.line, timeUnit: TimeUnit = 'ms'): ParsedRecord {
  let value: unknown;
  try {
    value = JSON.parse(record.text);
  } catch (error) {
    return { kind: 'bad', findings: [syntaxFinding(record, error)] };
  }
  if (!isObject(value))
    return { kind: 'bad', findings: [isTooDeep(value) ? tooDeep(record) : notAnObject(record, value)] };
  if (timeUnit === 'ms' && isEvent(value) && !hasInexactAttribute(value)) return parsedEvent(record, value, true);
  const exact = quoteLargeIntegers(record.text);
  return parseValue(record, exact === record.text ? value : (JSON.parse(exact) as JsonObject), defaultSeq, timeUnit);
}

/** Like `parseRecord`, for an object that was made from the record. It may change the object. */
export function parseValue(
  record: TraceRecord,
  value: JsonObject,
  defaultSeq: number,
  timeUnit: TimeUnit = 'ms',
): ParsedRecord {
  if (timeUnit === 'ms' && isEvent(value)) return parsedEvent(record, value, true);
  normalizeRecord(value, timeUnit);
  if (isMarker(value)) return { kind: 'marker', marker: value };
  // receivedSeq is a position on the same counter as seq, so line order cannot replace seq there.
  const hasSeq = value['seq'] !== undefined || value['receivedSeq'] !== undefined;
  const numbered = hasSeq ? value : { seq: defaultSeq, ...value };
  if (isEvent(numbered)) return parsedEvent(record, numbered, hasSeq);
  return { kind: 'bad', findings: invalidRecordFindings(record, value) };
}

/** These fields of a valid record, as attributes. The text is parsed again, so that large integers are exact. */
export function attributesIn({ text }: TraceRecord, names: readonly string[]): Record<string, Attribute> {
  const written = Object.entries(JSON.parse(quoteLargeIntegers(text)) as JsonObject);
  const wanted = written.filter(([name, value]) => names.includes(name) && !isTooDeep(value));
  // Flattened JSON has only strings, numbers and booleans.
  return Object.fromEntries(flatEntries(Object.fromEntries(wanted), '')) as Record<string, Attribute>;
}

const isMarker = (value: JsonObject): value is Marker => hasMarkerKind(value) && invalidFields(value).length === 0;

/** Whether `JSON.parse` may have rounded the value of an attribute. */
export function hasInexactAttribute({ attributes }: TraceEvent): boolean {
  for (const name in attributes) if (isInexact(attributes[name])) return true;
  return false;
}

function parsedEvent(record: TraceRecord, event: TraceEvent, hasSeq: boolean): ParsedRecord {
  const early = earlyReceipt(record, event);
  return early === null ? { kind: 'event', event, hasSeq } : { kind: 'bad', findings: [early] };
}
