/** The fields of a record: its JSON, and its `key=value` and `key: value` pairs. */
import { flatEntries, isTooDeep, quoteLargeIntegers } from '../normalize-record.ts';
import { objectOf } from '../plain/event-signs.ts';
import { NumberSample } from '../plain/text-values/number-spelling.ts';
import { TextValues } from '../plain/text-values/text-values.ts';
import type { LogRecord } from './types.ts';

/** By name, with dots for a nested one. */
export type Fields = ReadonlyMap<string, unknown>;

const KEY = String.raw`(?<![\p{L}\p{N}_.@-])["']?([\p{L}_@][\p{L}\p{N}_.@-]{0,100})["']?`;
/** A value has quotes, brackets or no spaces. It is only looked at, so that a pair inside it is found too. */
const VALUE = String.raw`(?=("[^"]{0,1000}"|'[^']{0,1000}'|\[[^[\]]{0,5000}\]|<[^<>\s]{0,1000}>|[^\s,;&"')\]}]{1,1000}))`;
const ASSIGNED = new RegExp(`${KEY}(?:=| = )${VALUE}`, 'gu');
const WITH_COLON = new RegExp(String.raw`${KEY}(?::[ \t]{1,20}|(?<=["']):|:(?=\d))${VALUE}`, 'gu');
/** Further fields of a record are not read. */
const FIELDS_MAX = 200;

/** The first field of a name counts. JSON comes before pairs, and `order=7` before the logger's `order: created`. */
export function fieldsIn({ raw, text }: Pick<LogRecord, 'raw' | 'text'>, values: TextValues): Fields {
  const fields = new Map<string, unknown>(jsonEntries(raw).slice(0, FIELDS_MAX));
  // The keys of the JSON would be found again as `"key": value`, without their paths.
  const nested = new Set([...fields.keys()].map((name) => name.slice(name.lastIndexOf('.') + 1)));
  for (const [, name = '', value = ''] of [...text.matchAll(ASSIGNED), ...text.matchAll(WITH_COLON)])
    if (fields.size < FIELDS_MAX && !fields.has(name) && !nested.has(name)) addText(fields, name, bare(value), values);
  return fields;
}

const AS_WRITTEN = new TextValues({}, new NumberSample(() => []));

/** Whether a record has a field of exactly this name. */
export const hasField = (record: LogRecord, name: string): boolean => fieldsIn(record, AS_WRITTEN).has(name);

/** The values at the start of a file, which show how it spells numbers. */
export const entriesIn = (head: string): readonly (readonly [string, string])[] =>
  head
    .split('\n', 2000)
    .flatMap((raw) => [...fieldsIn({ raw, text: raw }, AS_WRITTEN)])
    .flatMap(([name, value]) => (typeof value === 'string' ? [[name, value] as const] : []));

/** Gives a text the value that JSON would. */
export function addText(fields: Map<string, unknown>, name: string, text: string, values: TextValues): void {
  const field = values.fieldOf(name);
  fields.set(name, field.isAbsent(text) ? null : JSON.parse(quoteLargeIntegers(field.jsonOf(text))));
}

/** Without its quotes, or without the punctuation that ends a sentence. */
const bare = (value: string): string => (/^["'<]/.test(value) ? value.slice(1, -1) : value.replace(/[.:]$/, ''));

function jsonEntries(raw: string): readonly (readonly [string, unknown])[] {
  const start = raw.search(/\{\s*"/);
  const object = start < 0 ? {} : objectOf(quoteLargeIntegers(raw.slice(start, raw.lastIndexOf('}') + 1)));
  return isTooDeep(object) ? [] : flatEntries(object, '');
}

/** The text of the first field whose name fits. */
export function fieldNamed(fields: Fields, pattern: RegExp): string | undefined {
  const [, value] = [...fields].find(([name, one]) => one !== null && pattern.test(name)) ?? [];
  return typeof value === 'string' ? value : JSON.stringify(value);
}
