/** The fields of a record: its JSON, and its `key=value` and `key: value` pairs, and the values behind some words. */
import { foldValueName } from '../../contract/index.ts';
import { flatEntries, isTooDeep, quoteLargeIntegers } from '../normalize-record.ts';
import { objectOf } from '../plain/event-signs.ts';
import { lastPartOf } from '../plain/fields.ts';
import { NumberSample } from '../plain/text-values/number-spelling.ts';
import { TextValues, type TextField } from '../plain/text-values/text-values.ts';
import type { Attribute } from '../types.ts';
import { JSON_START } from './records/stamps.ts';
import type { LogRecord } from './types.ts';
import type { ValuePatterns } from './worded-values.ts';

/** By name, with dots for a nested one. */
export type Fields = ReadonlyMap<string, Attribute | null>;

const KEY = String.raw`(?<![\p{L}\p{N}_.@-])["']?([\p{L}_@][\p{L}\p{N}_.@-]{0,100})["']?`;
/** A value has quotes, brackets or no spaces. It is only looked at, so that a pair inside it is found too. */
const VALUE = String.raw`(?=("[^"]{0,1000}"|'[^']{0,1000}'|\[[^[\]]{0,5000}\]|<[^<>\s]{0,1000}>|[^\s,;&"')\]}]{1,1000}))`;
const ASSIGNED = new RegExp(`${KEY}(?:=| = )${VALUE}`, 'gu');
const WITH_COLON = new RegExp(String.raw`${KEY}(?::[ \t]{1,20}|(?<=["']):|:(?=\d))${VALUE}`, 'gu');
/** Further fields of a record are not read. */
const FIELDS_MAX = 200;

/** The texts of a record that may have JSON. */
export type JsonPart = 'raw' | 'around';

/** Makes something of each field. The second group of `match` is the value as it is written. */
interface FieldReader<Value> {
  readonly ofJson: (name: string, value: Attribute, part: JsonPart) => Value;
  readonly ofPair: (name: string, value: string, match: RegExpExecArray) => Value;
}

/** The fields of a record, with their values. */
export const fieldsIn = (record: LogRecord, values: TextValues, worded: ValuePatterns = []): Fields =>
  collectFields(record, worded, {
    ofJson: (name, value) => valueOfJson(value, values.fieldOf(name)),
    ofPair: (name, value) => valueOfText(value, values.fieldOf(name)),
  });

/**
 * The first field of a name counts. JSON comes before pairs, `order=7` before the logger's `order: created`, then
 * the envelope, and `order 7` last.
 */
export function collectFields<Value>(
  record: LogRecord,
  worded: ValuePatterns,
  { ofJson, ofPair }: FieldReader<Value>,
): Map<string, Value> {
  const fields = new Map<string, Value>();
  const addJson = (part: JsonPart): void => {
    for (const [name, value] of jsonEntries(record[part]).slice(0, FIELDS_MAX))
      if (!fields.has(name)) fields.set(name, ofJson(name, value, part));
  };
  addJson('raw');
  // The keys of the JSON would be found again as `"key": value`, without their paths.
  const nested = new Set([...fields.keys()].map((name) => name.slice(name.lastIndexOf('.') + 1)));
  for (const pattern of [ASSIGNED, WITH_COLON])
    for (const match of record.text.matchAll(pattern)) {
      const { 1: name = '', 2: value = '' } = match;
      if (fields.size < FIELDS_MAX && !fields.has(name) && !nested.has(name))
        fields.set(name, ofPair(name, bare(value), match));
    }
  addJson('around');
  addWorded(fields, record.text, worded, ofPair);
  return fields;
}

function addWorded<Value>(
  fields: Map<string, Value>,
  text: string,
  worded: ValuePatterns,
  ofPair: FieldReader<Value>['ofPair'],
): void {
  for (const [known, pattern] of worded)
    for (const match of text.matchAll(pattern)) {
      const name = known ?? String(match[1]).toLowerCase();
      const isTaken = fields.keys().some((other) => foldFieldName(other) === foldFieldName(name));
      if (!isTaken) fields.set(name, ofPair(name, String(match[2]), match));
    }
}

/** Equal for `orderId`, `order_id` and `request.orderId`. */
export const foldFieldName = (name: string): string => foldValueName(lastPartOf(name));

/** A value of a record's JSON, as the checker gets it. */
export const valueOfJson = (value: Attribute, { respell }: TextField): Attribute => respell?.(value) ?? value;

const valueOfText = (text: string, field: TextField): Attribute | null =>
  field.isAbsent(text) ? null : field.valueOf(text);

const AS_WRITTEN = new TextValues({}, new NumberSample(() => []));

/** The fields of a text that is no line of a log. `json` is the part that may have an object. */
export function fieldsOfText(text: string, json: string): ReadonlyMap<string, Attribute> {
  const record = { text, raw: json, source: '', line: 0, stamp: '', around: '', writer: undefined };
  return new Map([...fieldsIn(record, AS_WRITTEN)].flatMap(([name, value]) => (value === null ? [] : [[name, value]])));
}

/** Whether a record has a field of exactly this name. */
export const hasField = (record: LogRecord, name: string): boolean => fieldsIn(record, AS_WRITTEN).has(name);

/** The fields of some records, as they are written. */
export const entriesIn = (
  records: readonly LogRecord[],
  worded?: ValuePatterns,
): readonly (readonly [string, string])[] =>
  records
    .flatMap((record) => [...fieldsIn(record, AS_WRITTEN, worded)])
    .flatMap(([name, value]) => (value === null ? [] : [[name, String(value)] as const]));

/** Gives a text the value that JSON would. */
export function addText(fields: Map<string, Attribute | null>, name: string, text: string, values: TextValues): void {
  fields.set(name, valueOfText(text, values.fieldOf(name)));
}

/** Without its quotes, or without the punctuation that ends a sentence. */
const bare = (value: string): string => (/^["'<]/.test(value) ? value.slice(1, -1) : value.replace(/[.:]$/, ''));

/** The fields of the JSON object in a text. */
export function jsonEntries(raw: string): readonly (readonly [string, Attribute])[] {
  const start = raw.search(JSON_START);
  if (start < 0) return [];
  const object = objectOf(quoteLargeIntegers(raw.slice(start, raw.lastIndexOf('}') + 1)));
  // Flattened JSON has only strings, numbers and booleans.
  return isTooDeep(object) ? [] : (flatEntries(object, '') as [string, Attribute][]);
}

/** The text of the first field whose name fits. */
export function fieldNamed(fields: Fields, pattern: RegExp): string | undefined {
  for (const [name, value] of fields) if (value !== null && pattern.test(name)) return String(value);
  return undefined;
}
