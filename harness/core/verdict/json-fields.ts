/** JSON has the texts of findings and notes. Their typed forms are for the code, and may change between releases. */

/** Each typed field, and the lists that identify its owner. A trace's attributes may have the same names. */
const TYPED_FIELDS: ReadonlyMap<string, readonly string[]> = new Map([
  ['finding', ['remarks', 'excerpt']],
  ['notes', ['remarks']],
  ['topic', ['expected']],
]);

/** A replacer for `JSON.stringify` that leaves the typed fields out of every verdict in the data. */
export function omitTypedFields(this: object, name: string, value: unknown): unknown {
  const isTyped = TYPED_FIELDS.get(name)?.some((list) => Array.isArray(Reflect.get(this, list)));
  return isTyped === true ? undefined : value;
}
