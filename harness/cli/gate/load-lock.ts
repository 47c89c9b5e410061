/** Finds `asdrawn.lock`, and the entry in it that belongs to each diagram. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Diagnostic } from '../../base/diagnostics/index.ts';
import type { LockedDiagram } from '../../checking/config/index.ts';
import { lockedName, type Contract } from '../../diagrams/contract/index.ts';
import { readText } from '../files.ts';
import { findConfig } from './load-config.ts';
import { relativePath } from './repository-path.ts';

/** A lock as it was read. It has no `text` if the file does not exist. */
export interface Lock {
  readonly file: string;
  readonly text?: string;
  readonly diagrams: readonly LockedDiagram[];
  readonly diagnostics: readonly Diagnostic[];
}

/** The options that concern the lock. */
export interface LockOptions {
  readonly config?: string | false;
  /** Accept the changes that can be accepted, and rewrite the lock. */
  readonly updateLock?: boolean;
}

/** Reads the lock beside the config file, or else in the current folder. A lock that is to be rewritten may be damaged. */
export async function loadLock({ config, updateLock = false }: LockOptions): Promise<Lock> {
  const file = join(dirname(findConfig(config) ?? '.'), 'asdrawn.lock');
  if (!existsSync(file)) return { file, diagrams: [], diagnostics: [] };
  const text = await readText(file);
  if (typeof text !== 'string') return { file, diagrams: [], diagnostics: [text.problem] };
  const { NEWER_LOCK, readLock } = await import('../../checking/config/index.ts');
  const { value, diagnostics } = readLock(text, file);
  return {
    file,
    text,
    diagrams: value,
    diagnostics: diagnostics.filter(({ code }) => !updateLock || code === NEWER_LOCK),
  };
}

/** How the lock names a diagram. */
export const addressIn = (lock: Lock, { file, name }: Contract['spec']): Pick<LockedDiagram, 'file' | 'name'> => ({
  file: relativePath(dirname(lock.file), file),
  name,
});

/** Whether the document of an entry has been moved or deleted. */
export const hasLostFile = (lock: Lock, { file }: LockedDiagram): boolean =>
  !existsSync(join(dirname(lock.file), file));

/** The entry of each contract. A diagram with a new heading, or in a new file, takes over the entry that it left behind. */
export function entriesFor(lock: Lock, contracts: readonly Contract[]): (LockedDiagram | undefined)[] {
  const exact = contracts.map(({ spec }) => {
    const { file, name } = addressIn(lock, spec);
    return lock.diagrams.find((one) => one.file === file && one.name === name);
  });
  const unclaimed = new Set(lock.diagrams.filter((one) => !exact.includes(one)));
  return contracts.map(({ spec, drawn }, at) => {
    if (exact[at] !== undefined || unclaimed.size === 0) return exact[at];
    const names = new Set(drawn.map(lockedName));
    const wasThisDiagram = (entry: LockedDiagram): boolean => {
      const calls = entry.paths.flatMap((path) => path.calls);
      const mayBe = entry.file === addressIn(lock, spec).file || hasLostFile(lock, entry);
      return mayBe && calls.length > 0 && calls.every((name) => names.has(name));
    };
    const entry = [...unclaimed].find(wasThisDiagram);
    if (entry !== undefined) unclaimed.delete(entry);
    return entry;
  });
}
