import { isField, REQUIRED_FIELDS } from './mistyped.ts';
import { parseIsoTime, type TimeUnit, toMilliseconds } from './time-units.ts';
import type { EventKind } from './types.ts';
import { hasMarkerKind, isObject, type JsonObject } from './validate-record.ts';

const STRING_FIELDS = ['id', 'replyTo', 'parent', 'traceId', 'domain', 'receivedDomain', 'from', 'to', 'label'];
const DECIMAL = /^\s*-?\d+(?:\.\d+)?(?:e[+-]?\d+)?\s*$/i;
/** Attributes nested more deeply are left as they are, and validation refuses them. */
export const NESTING_MAX = 32;

/** The words that clearly name a kind of event. */
export const KIND_WORDS: ReadonlyMap<unknown, EventKind> = new Map<unknown, EventKind>([
  ...['call', 'request', 'req'].map((word) => [word, 'call'] as const),
  ...['reply', 'response', 'resp', 'res', 'return'].map((word) => [word, 'reply'] as const),
  ...(['async', 'lost', 'self'] as const).map((word) => [word, word] as const),
]);

/**
 * Converts a record as serializers and people write it into the form of the published schema, in place. A value with no
 * clear meaning is left for validation to report.
 */
export function normalizeRecord(record: JsonObject, timeUnit: TimeUnit): void {
  for (const field of ['kind', 'point']) update(record, field, lowerCase);
  update(record, 'kind', (word) => KIND_WORDS.get(word) ?? word);
  if (record['label'] === null || record['kind'] === 'reply') record['label'] ??= '';
  for (const [field, value] of Object.entries(record)) {
    const isOptional = field === 'seq' || hasMarkerKind(record) || (isField(field) && !REQUIRED_FIELDS.includes(field));
    if (isOptional && isEmpty(value)) delete record[field];
  }
  for (const field of STRING_FIELDS) update(record, field, numberToString);
  for (const field of ['seq', 'receivedSeq']) update(record, field, stringToNumber);
  for (const field of ['time', 'receivedTime']) update(record, field, (value) => normalizeTime(value, timeUnit));
  update(record, 'causes', (ids) => [ids].flat().flatMap((id) => (isEmpty(id) ? [] : [numberToString(id)])));
  update(record, 'attributes', normalizeAttributes);
  if (typeof record['status'] === 'string') normalizeStatus(record, record['status'].trim());
}

function update(record: JsonObject, field: string, convert: (value: unknown) => unknown): void {
  if (record[field] !== undefined) record[field] = convert(record[field]);
}

const isEmpty = (value: unknown): boolean => value === null || value === '';
const lowerCase = (value: unknown): unknown => (typeof value === 'string' ? value.trim().toLowerCase() : value);
const numberToString = (value: unknown): unknown =>
  typeof value === 'number' && !isInexact(value) ? String(value) : value;
const stringToNumber = (value: unknown): unknown =>
  typeof value === 'string' && DECIMAL.test(value) ? Number(value) : value;

function normalizeTime(written: unknown, unit: TimeUnit): unknown {
  const value = stringToNumber(written);
  if (typeof value === 'number') return toMilliseconds(value, unit);
  return typeof value === 'string' ? (parseIsoTime(value.trim()) ?? value) : value;
}

function normalizeAttributes(value: unknown): unknown {
  // PHP and Lua write an empty map as [].
  if (Array.isArray(value) && value.length === 0) return {};
  if (!isObject(value) || isTooDeep(value)) return value;
  return Object.fromEntries(flatEntries(value, ''));
}

/** Whether a value has too many levels to be flattened. */
export const isTooDeep = (value: unknown, levels = NESTING_MAX): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (levels === 0 || Object.values(value).some((inner) => isTooDeep(inner, levels - 1)));

/** A list becomes its JSON text, as OpenTelemetry specifies for formats with scalar attributes. */
export function flatEntries(object: JsonObject, prefix: string): readonly (readonly [string, unknown])[] {
  return Object.entries(object).flatMap(([key, value]) => {
    if (value === null) return [];
    if (isObject(value)) return flatEntries(value, `${prefix}${key}.`);
    return [[prefix + key, Array.isArray(value) ? JSON.stringify(value) : value] as const];
  });
}

/** Sets the `status` of a record to the code in a text. A text without one becomes an attribute. */
export function normalizeStatus(record: JsonObject, text: string): void {
  const code = /^(?:HTTP(?:\/[\d.]+)? +)?(\d{1,3})(?:$| +\D)/i.exec(text)?.[1];
  if (code !== undefined) {
    record['status'] = Number(code);
    return;
  }
  delete record['status'];
  const { attributes = {} } = record;
  if (isObject(attributes) && text !== '') record['attributes'] = { ...attributes, 'status.text': text };
}

/** Whether a value is an integer too large for a JavaScript number to hold exactly. */
export const isInexact = (value: unknown): boolean =>
  typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER;

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/** Puts quotes around the integers in valid JSON that `JSON.parse` would round. */
export function quoteLargeIntegers(json: string): string {
  if (!/[\s:,[-]\d{16}/.test(json)) return json;
  return json.replace(STRING_OR_NUMBER, (token) =>
    /^-?\d+$/.test(token) && isInexact(Number(token)) ? `"${token}"` : token,
  );
}
