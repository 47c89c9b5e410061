/** Writes the difference between two versions of an object as each kind of patch. */
import { fieldAt } from '../field-at.ts';

type Json = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
export const listAt = (object: unknown, ...path: readonly (string | number)[]): readonly unknown[] => {
  const value = fieldAt(object, ...path);
  return Array.isArray(value) ? value : [];
};
export const objectAt = (object: unknown, ...path: readonly (string | number)[]): Json => {
  const value = fieldAt(object, ...path);
  return isObject(value) ? value : {};
};

/** Equal values give equal texts, whatever the order of their keys. */
export const canonical = (value: unknown): string =>
  JSON.stringify(value ?? null, (_, part: unknown) =>
    isObject(part) ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => a.localeCompare(b))) : part,
  );

/** A copy with this value at the path. Undefined removes the value, and every object that this leaves empty. */
export function withValue(object: unknown, [key, ...rest]: readonly (string | number)[], value: unknown): unknown {
  if (key === undefined) return value;
  const part = withValue(fieldAt(object, key), rest, value);
  if (typeof key === 'number') return listAt(object).toSpliced(key, 1, ...(part === undefined ? [] : [part]));
  const entries = Object.entries({ ...objectAt(object), [key]: part }).filter(([, one]) => one !== undefined);
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

const changedKeys = (before: Json, after: Json): string[] =>
  Object.keys({ ...before, ...after }).filter((key) => canonical(before[key]) !== canonical(after[key]));

/** RFC 7386. */
export function mergePatch(before: unknown, after: unknown): unknown {
  if (!isObject(before) || !isObject(after)) return after ?? null;
  return Object.fromEntries(changedKeys(before, after).map((key) => [key, mergePatch(before[key], after[key])]));
}

/** RFC 6902. A list is changed entry by entry. */
export function jsonPatch(before: unknown, after: unknown, path = ''): readonly object[] {
  if (after === undefined) return [{ op: 'remove', path }];
  if (before === undefined) return [{ op: 'add', path, value: after }];
  if (isObject(before) && isObject(after))
    return changedKeys(before, after).flatMap((key) =>
      jsonPatch(before[key], after[key], `${path}/${key.replaceAll('/', '~1')}`),
    );
  if (!Array.isArray(before) || !Array.isArray(after)) return [{ op: 'replace', path, value: after }];
  return [
    ...after.flatMap((entry, index) => jsonPatch(before[index], entry, `${path}/${index}`)),
    ...before.slice(after.length).map(() => ({ op: 'remove', path: `${path}/${after.length}` })),
  ];
}

/** The lists that Kubernetes merges entry by entry, with the field that identifies an entry. */
const MERGE_KEYS: Readonly<Record<string, string>> = {
  containers: 'name',
  env: 'name',
  ports: 'containerPort',
  ownerReferences: 'uid',
  conditions: 'type',
};

/** A strategic merge patch, with the directives that `kubectl apply` uses. */
export function strategicPatch(before: unknown, after: unknown): unknown {
  if (!isObject(before) || !isObject(after)) return after ?? null;
  return Object.fromEntries(
    changedKeys(before, after).flatMap((key) => strategicEntries(key, before[key], after[key])),
  );
}

function strategicEntries(key: string, before: unknown, after: unknown): (readonly [string, unknown])[] {
  const [old, wanted, idKey] = [listAt(before), listAt(after), MERGE_KEYS[key]];
  if (old.length === 0 || wanted.length === 0) return [[key, strategicPatch(before, after)]];
  if (key === 'finalizers')
    return [
      [key, wanted.filter((one) => !old.includes(one))],
      [`$deleteFromPrimitiveList/${key}`, old.filter((one) => !wanted.includes(one))],
      [`$setElementOrder/${key}`, wanted],
    ];
  if (idKey === undefined) return [[key, after]];
  const idOf = (entry: unknown): object => ({ [idKey]: fieldAt(entry, idKey) });
  const twinIn = (list: readonly unknown[], entry: unknown): unknown =>
    list.find((one) => fieldAt(one, idKey) === fieldAt(entry, idKey));
  const kept = wanted.map((entry) => ({ ...idOf(entry), ...objectAt(strategicPatch(twinIn(old, entry), entry)) }));
  const removed = old.filter((entry) => twinIn(wanted, entry) === undefined);
  return [
    [key, [...kept, ...removed.map((entry) => ({ ...idOf(entry), $patch: 'delete' }))]],
    [`$setElementOrder/${key}`, wanted.map(idOf)],
  ];
}
