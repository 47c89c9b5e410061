/** Finds where a record has the value of each field, so that the next record of its shape needs no search. */
import { quoteLargeIntegers } from '../../normalize-record.ts';
import type { TextValues } from '../../plain/text-values/text-values.ts';
import type { Attribute } from '../../types.ts';
import { collectFields, jsonEntries, valueOfJson, type JsonPart } from '../fields.ts';
import { JSON_START } from '../records/stamps.ts';
import type { LogRecord, TextRange } from '../types.ts';
import type { ValuePatterns } from '../worded-values.ts';

/** Reads something from a record of one shape. */
export type Reader<Value> = (record: LogRecord) => Value;

/** Where a field is. Without a reader, that part of it is the same in all records of the shape. */
export interface FieldSource {
  readonly name?: Reader<string> | undefined;
  readonly value?: Reader<Attribute> | undefined;
}

/** Every slot has a digit. */
export const mayHaveSlot = (text: string): boolean => /\d/.test(text);

/** Reads a part of a record's text. */
export const textAt =
  ({ start, end }: TextRange): Reader<string> =>
  ({ text }) =>
    text.slice(start, end);

/** Reads a part of a record's text as the value of a field. */
export function valueAt({ start, end }: TextRange, name: string, values: TextValues): Reader<Attribute> {
  const { valueOf } = values.fieldOf(name);
  return ({ text }) => valueOf(text.slice(start, end));
}

/** The sources of the record's own fields. */
export function sourcesIn(
  record: LogRecord,
  values: TextValues,
  worded: ValuePatterns,
): ReadonlyMap<string, FieldSource> {
  const marked = { ...record, raw: withPlaces(record.raw), around: withPlaces(record.around) };
  return collectFields<FieldSource>(marked, worded, {
    ofJson: (name, value, part) => ({ value: jsonReader(name, String(value), { record, part }, values) }),
    ofPair(name, value, match) {
      const nameStart = match.index + match[0].indexOf(name);
      const start = match.index + match[0].length + String(match[2]).indexOf(value);
      return {
        name:
          mayHaveSlot(name) && match[1] === name
            ? textAt({ start: nameStart, end: nameStart + name.length })
            : undefined,
        value: mayHaveSlot(value) ? valueAt({ start, end: start + value.length }, name, values) : undefined,
      };
    },
  });
}

const JSON_TOKEN = /"(?:[^"\\]|\\.)*"(\s*:)?|-?\d[\d.eE+-]*/g;
const PLACE = /^(\d+):(\d+)$/;
/** A shorter number is exact. */
const EXACT_CHARS_MAX = 15;

/** Puts the place of each JSON value that may have a slot where that value was. */
function withPlaces(text: string): string {
  if (jsonEntries(text).length === 0) return text;
  const start = text.search(JSON_START);
  const place = (token: string, colon: string | undefined, at: number): string =>
    colon === undefined && mayHaveSlot(token) ? `"${start + at}:${start + at + token.length}"` : token;
  return text.slice(start).replace(JSON_TOKEN, place);
}

function jsonReader(
  name: string,
  marked: string,
  { record, part }: { readonly record: LogRecord; readonly part: JsonPart },
  values: TextValues,
): Reader<Attribute> | undefined {
  if (!mayHaveSlot(marked)) return undefined;
  const field = values.fieldOf(name);
  const [, start, end] = PLACE.exec(marked)?.map(Number) ?? [];
  // A list is one value, with places inside it.
  if (start === undefined) return (one) => valueOfJson(new Map(jsonEntries(one[part])).get(name) ?? '', field);
  const parse = parserOf(record[part].slice(start, end));
  return (one) => valueOfJson(parse((part === 'raw' ? one.raw : one.around).slice(start, end)), field);
}

function parserOf(example: string): (token: string) => Attribute {
  if (/^"[^\\]*$/.test(example)) return (token) => token.slice(1, -1);
  if (!example.startsWith('"') && example.length <= EXACT_CHARS_MAX) return Number;
  // The token is a string or a number.
  return (token) => JSON.parse(quoteLargeIntegers(` ${token.replace(/^(-?)0+(?=\d)/, '$1')}`)) as Attribute;
}
