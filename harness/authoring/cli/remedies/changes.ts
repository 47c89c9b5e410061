/** The files that differ between two versions of a project. */
import { isAbsolute, relative } from 'node:path';
import { unifiedDiff } from '../../update/index.ts';
import { exists, readText } from '../../../cli/files/files.ts';
import type { CheckedProject, Project } from './project.ts';

/** The text of a file before and after a change. `before` is null for a new file. */
export interface FileChange {
  readonly file: string;
  readonly before: string | null;
  readonly after: string;
}

/** The changes that lead from one version to a later one. */
export async function changesBetween(start: CheckedProject, end: Project): Promise<FileChange[]> {
  const changes: FileChange[] = [];
  for (const [file, after] of end.diagrams.editedTexts ?? []) {
    const before = start.diagrams.editedTexts?.get(file) ?? start.loaded.sources.get(file) ?? (await savedText(file));
    if ((before ?? '') !== after) changes.push({ file, before, after });
  }
  return changes;
}

async function savedText(file: string): Promise<string | null> {
  const text = (await exists(file)) ? await readText(file) : null;
  return typeof text === 'string' ? text : null;
}

/** The unified diff of a change. A file below the current folder gets a relative path. */
export function diffOf({ file, before, after }: FileChange): string {
  const near = isAbsolute(file) ? relative('', file) : file;
  return unifiedDiff(near.startsWith('..') ? file : near, before, after);
}

/** The changes that a person reads. The lock is generated, and its changes are described in words. */
export const withoutLock = (changes: readonly FileChange[], { loaded }: CheckedProject): FileChange[] =>
  changes.filter(({ file }) => file !== loaded.lock?.file);
