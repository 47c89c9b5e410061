/** Checks the JSON of the records that the grid keeps beside its logs. */

/** Undefined unless the text is JSON. */
export function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Empty unless the value is an object. */
export const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
  ({ ...Object(value) }) as Record<string, unknown>;

/** Whether it is a list of objects, whose fields with these names have these types. */
export const isListOf = (list: unknown, types: Readonly<Record<string, string>>): boolean =>
  Array.isArray(list) &&
  list.every((one) => Object.entries(types).every(([name, type]) => typeof fieldsOf(one)[name] === type));

/** Whether it maps names to lists of names. */
export const isNameTable = (table: unknown): boolean => table instanceof Object && Object.values(table).every(isNames);

const isNames = (names: unknown): boolean => Array.isArray(names) && names.every((name) => typeof name === 'string');
