/** What the reader and the writer of a lock file share. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { partsOfCall } from '../lock-entries/index.ts';
import type { LockEntry } from '../../../core/contract/index.ts';

/** The entry of one diagram. `file` is relative to the lock, with forward slashes. */
export interface LockedDiagram extends LockEntry {
  readonly file: string;
  readonly name: string;
}

export const VERSION = 3;
/** Stands for the file of a test that has only a title. */
export const NO_FILE = '(no file)';
/** Among the paths of a test: they vary. */
export const VARIES = 'varies';
/** In place of a path: a run that belongs to another diagram. */
export const ELSEWHERE = 'elsewhere';

/** The calls that a path may name by their label alone, each with that label. */
export function shortNames(drawn: readonly string[] = []): (readonly [name: string, label: string])[] {
  const labelled = [...new Set(drawn)].map((name) => [name, partsOfCall(name)[2] ?? name] as const);
  return groupsOf(labelled, ([, label]) => label)
    .filter(({ length }) => length === 1)
    .flat()
    .filter(([, label]) => !/^$|^write | -> /u.test(label));
}

export const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' ? { ...value } : {};

export const isTexts = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'string');

/**
 * The first of these comments promises the second, so a truncated lock is recognized. A count or checksum would not
 * survive a merge.
 */
export const END_PROMISE = '# It is complete only with its end marker.';
export const END_MARKER = '# End of the lock.';
