/** Brings the lock up to date with the answers of a review. */
import type { Reviewed } from '../../review/index.ts';
import { lockedCounts } from '../../../extras/calls/lock-entries/index.ts';
import type { LockEntry } from '../../../core/contract/index.ts';
import { lockEntryOf } from '../../../extras/calls/cli/lock-entry.ts';
import { updateLock } from '../../../extras/calls/cli/write-lock.ts';
import type { Refusal } from './answered.ts';
import type { View } from './views.ts';

/** Lines that say what was written. */
export type Saved = { readonly lines: readonly string[] } | Refusal;

/** Changes only the entries of the diagrams that the view shows. `isCurrent` is that of the recording. */
export async function writeLock({ loaded, specs, all }: View, isCurrent: boolean): Promise<Saved> {
  const changed = specs.filter(changesLock);
  const verdicts = all.map((spec) => (changed.includes(spec) ? spec.verdict : { ...spec.verdict, paths: undefined }));
  const { lock } = loaded;
  if (lock === undefined || verdicts.every(({ paths }) => paths === undefined)) return { lines: [] };
  if (!isCurrent) return { lines: [`${lock.file} was not updated: record the tests again`] };
  const lines: string[] = [];
  const failed = await updateLock((line) => lines.push(line.trimEnd()), { specs: loaded.specs, lock }, verdicts, []);
  return failed === null ? { lines } : { error: `${lock.file} ${failed.problem.message}` };
}

/** Only `--update-lock` accepts a change in the code, so an entry otherwise changes only with its arrows. */
export const changesLock = ({ contract: { lock }, verdict }: Reviewed): boolean =>
  lock?.acceptsChanges === true ||
  (verdict.outcome === 'conforms' && callsIn(lockEntryOf(verdict)) !== callsIn(lock?.entry));

/** The arrows that an entry of the lock has, and those that must stay checked, as a text to compare. */
const callsIn = (entry: LockEntry | undefined): string | undefined =>
  entry &&
  [...new Set(entry.paths.flatMap(({ calls }) => calls)), ...lockedCounts(entry)].map(String).sort().join('\n');
