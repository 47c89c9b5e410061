/** JSON has the texts of findings and notes. Their typed forms are for the code, and may change between releases. */
import { remarksOf, uncheckedCount } from './notes.ts';
import type { SpecVerdict } from './types.ts';

/** Each typed field, and the lists that identify its owner. A trace's attributes may have the same names. */
const TYPED_FIELDS: ReadonlyMap<string, readonly string[]> = new Map([
  ['finding', ['remarks', 'excerpt']],
  ['otherLines', ['excerpt']],
  ['notes', ['remarks']],
  ['used', ['remarks']],
  ['topic', ['expected']],
]);

/** A replacer for `JSON.stringify` that gives every verdict in the data its documented fields, and none of the typed ones. */
export function withJsonFields(this: object, name: string, value: unknown): unknown {
  const isTyped = TYPED_FIELDS.get(name)?.some((list) => Array.isArray(Reflect.get(this, list)));
  if (isTyped === true) return undefined;
  return isSpecVerdict(value)
    ? { ...value, remarks: remarksOf(value), unchecked: uncheckedCount(value) || undefined }
    : value;
}

const isSpecVerdict = (value: unknown): value is SpecVerdict =>
  value instanceof Object && ['notes', 'arrows', 'unmatched'].every((list) => Array.isArray(Reflect.get(value, list)));
