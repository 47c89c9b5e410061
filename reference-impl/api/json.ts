import type { Json, JsonObject } from './types.ts';

/** Whether a value is a JSON object: neither null nor a list. */
export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Whether a value is a JSON list. */
export function isJsonArray(value: unknown): value is readonly Json[] {
  return Array.isArray(value);
}

/** Reads an own property, ignoring inherited ones. */
export function own(value: unknown, key: string): Json | undefined {
  return isJsonObject(value) && Object.hasOwn(value, key) ? value[key] : undefined;
}

/** The value at a chain of own properties. */
export function at(value: unknown, ...keys: readonly string[]): Json | undefined {
  let current: unknown = value;
  for (const key of keys) current = own(current, key);
  return current as Json | undefined;
}

/** The string at a chain of own properties, or undefined for any other type. */
export function textAt(value: unknown, ...keys: readonly string[]): string | undefined {
  const found = at(value, ...keys);
  return typeof found === 'string' ? found : undefined;
}

/** The number at a chain of own properties, or undefined for any other type. */
export function numberAt(value: unknown, ...keys: readonly string[]): number | undefined {
  const found = at(value, ...keys);
  return typeof found === 'number' ? found : undefined;
}

/** A copy with one property set (or, for undefined, removed). `__proto__` becomes an own property like any other. */
export function withProperty(object: JsonObject, key: string, value: Json | undefined): JsonObject {
  if (value !== undefined) return { ...object, [key]: value };
  if (!Object.hasOwn(object, key)) return object;
  return Object.fromEntries(Object.entries(object).filter(([name]) => name !== key));
}

/** A copy with the value at a path set. Missing intermediate objects are created. */
export function withValueAt(
  object: JsonObject,
  path: readonly [string, ...string[]],
  value: Json | undefined,
): JsonObject {
  const [key, next, ...rest] = path;
  if (next === undefined) return withProperty(object, key, value);
  const child = own(object, key);
  return withProperty(object, key, withValueAt(isJsonObject(child) ? child : {}, [next, ...rest], value));
}

/** The maximum nesting depth of a body. Deeper bodies are rejected before they are processed. */
export const NESTING_MAX = 64;

/** Whether a value nests deeper than `NESTING_MAX`. The recursion stops at that depth. */
export function nestsTooDeep(value: unknown, depth = 1): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return depth > NESTING_MAX || Object.values(value).some((child) => nestsTooDeep(child, depth + 1));
}

/** Whether two JSON values are equal, ignoring property order. They must not nest deeper than `NESTING_MAX`. */
export function equalJson(left: unknown, right: unknown): boolean {
  if (Object.is(left, right)) return true;
  if (isJsonArray(left) && isJsonArray(right)) {
    return left.length === right.length && left.every((item, i) => equalJson(item, right[i]));
  }
  if (!isJsonObject(left) || !isJsonObject(right)) return false;
  return (
    Object.keys(left).every((key) => equalJson(left[key], own(right, key))) &&
    Object.keys(right).every((key) => Object.hasOwn(left, key) || right[key] === undefined)
  );
}

/**
 * Serializes with sorted keys, so that equal values give equal strings. The value must not nest deeper than
 * `NESTING_MAX`.
 */
export function canonicalJson(value: Json): string {
  return JSON.stringify(value, (_, inner: unknown) =>
    isJsonObject(inner) ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1))) : inner,
  );
}

/** The list at a chain of own properties, or an empty list for any other type. */
export function listAt(value: unknown, ...keys: readonly string[]): readonly Json[] {
  const found = at(value, ...keys);
  return isJsonArray(found) ? found : [];
}
