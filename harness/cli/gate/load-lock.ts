/** Finds `asdrawn.lock`, and the entry in it that belongs to each diagram. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { withFormerName } from '../../core/base/text/index.ts';
import type { LockedDiagram } from '../../extras/calls/lock-file/index.ts';
import { followEdits, lockedName, migrateEntry } from '../../extras/calls/lock-entries/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { readText } from '../files/files.ts';
import { findConfig } from './load-config.ts';
import { relativePath } from './repository-path.ts';

export type { LockedDiagram };

/** A lock as it was read. It has no `text` if the file does not exist. */
export interface Lock {
  readonly file: string;
  readonly text?: string;
  readonly diagrams: readonly LockedDiagram[];
  /** The documents whose diagrams are all being checked, named as in the lock. A diagram may have moved out of one. */
  readonly searched?: readonly string[];
  readonly diagnostics: readonly Diagnostic[];
}

/** The options that concern the lock. */
export interface LockOptions {
  readonly config?: string | false;
  /** Accept the changes that can be accepted, and rewrite the lock. */
  readonly updateLock?: boolean;
  /** Every test in the lock must run. */
  readonly allTests?: boolean;
  readonly editedTexts?: ReadonlyMap<string, string> | undefined;
}

/** Reads the lock beside the config file, or else in the current folder. A lock that is to be rewritten may be damaged. */
export async function loadLock({ config, updateLock = false, editedTexts }: LockOptions): Promise<Lock> {
  const file = join(dirname(findConfig(config) ?? '.'), 'asdrawn.lock');
  const text = editedTexts?.get(file) ?? (existsSync(file) ? await readText(file) : undefined);
  if (text === undefined) return { file, diagrams: [], diagnostics: [] };
  if (typeof text !== 'string') return { file, diagrams: [], diagnostics: [text.problem] };
  const { NEWER_LOCK, readLock } = await import('../../extras/calls/lock-file/index.ts');
  const { value, diagnostics } = readLock(text, file);
  return {
    file,
    text,
    diagrams: value,
    diagnostics: diagnostics.filter(({ code }) => !updateLock || code === NEWER_LOCK),
  };
}

/** A contract in a saved result has its entry as the lock had it then. */
export function withMigratedEntry(contract: Contract): Contract {
  const { lock } = contract;
  return lock?.entry === undefined ? contract : { ...contract, lock: { ...lock, entry: migrateEntry(lock.entry) } };
}

/** How the lock names a diagram. */
export const addressIn = (
  lock: Lock,
  { file, name }: Pick<Contract['spec'], 'file' | 'name'>,
): Pick<LockedDiagram, 'file' | 'name'> => ({
  file: relativePath(dirname(lock.file), file),
  name,
});

/** The lock for a check of all diagrams in these documents. */
export const withSearched = (lock: Lock, files: readonly string[]): Lock => ({
  ...lock,
  searched: files.map((file) => relativePath(dirname(lock.file), file)),
});

/** Whether the document of an entry has been moved or deleted. */
export const hasLostFile = (lock: Lock, { file }: LockedDiagram): boolean =>
  !existsSync(join(dirname(lock.file), file));

/** The entry of each contract. A diagram with a new heading, or in a new file, takes over the entry that it left behind. */
export function entriesFor(lock: Lock, contracts: readonly Contract[]): (LockedDiagram | undefined)[] {
  const left = new Set(lock.searched);
  const exact = contracts.map(({ spec }) => {
    const { file, name } = addressIn(lock, spec);
    return withFormerName(name).flatMap((own) =>
      lock.diagrams.filter((one) => one.file === file && one.name === own),
    )[0];
  });
  const unclaimed = new Set(lock.diagrams.filter((one) => !exact.includes(one)));
  return contracts.map(({ spec, drawn }, at) => {
    if (exact[at] !== undefined || unclaimed.size === 0) return exact[at];
    const names = new Set(drawn.map(lockedName));
    const wasThisDiagram = (entry: LockedDiagram): boolean => {
      const calls = followEdits(entry, drawn).entry.paths.flatMap((path) => path.calls);
      const mayBe = entry.file === addressIn(lock, spec).file || hasLostFile(lock, entry) || left.has(entry.file);
      const isDrawn = (name: string): boolean => names.has(name);
      return mayBe && calls.some(isDrawn) && (entry.name === spec.name || calls.every(isDrawn));
    };
    const entry = [...unclaimed].find(wasThisDiagram);
    if (entry !== undefined) unclaimed.delete(entry);
    return entry;
  });
}
