/** Brings the entries of every version of the lock into the shape that the checker reads, and back. */
import type { LockEntry } from '../../../core/contract/index.ts';
import { readTestId, testId } from './test-ids.ts';

/** An entry of version 1 has no `drawn`, and gets the calls that it names. The entry's `version` says what it still lacks. */
export function migrateEntry<Entry extends LockEntry>(entry: Entry): Entry {
  // Release 0.4.0 wrote the UUIDs and times of titles as they were.
  const paths = entry.paths.map((path) => ({ ...path, tests: path.tests.map((name) => testId(readTestId(name))) }));
  // The entry of a diagram that no test runs is the same in all versions.
  if (paths.length === 0) return entry.version === undefined ? entry : { ...entry, version: undefined };
  if (entry.drawn !== undefined) return { ...entry, paths };
  const named = [...paths.flatMap(({ calls }) => calls), ...(entry.checked ?? [])];
  return { ...entry, version: 1, paths, drawn: [...new Set(named)] };
}

/** The inverse of `migrateEntry`, for an entry that `check --update-lock` could not complete. */
export const asStored = <Entry extends LockEntry>(entry: Entry): Entry =>
  entry.version === 1 ? { ...entry, version: undefined, drawn: undefined } : entry;
