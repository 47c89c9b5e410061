/** The one way to write an output file. The path may be a mistake, so nothing of the user's is lost by it. */
import { chmod, lstat, rm, truncate } from 'node:fs/promises';
import { printable } from '../../core/base/diagnostics/index.ts';
import { exists, problem, readText, reasonOf, statOf, writeText, type Problem } from '../files/files.ts';
import type { Io } from '../io.ts';
import { replaceWithCopy, type Content } from '../files/replace-file.ts';
import { isUnchangedOutput, rememberOutput, sealed } from './unchanged-outputs.ts';

const PRIVATE = 0o600;

/**
 * How a later run recognizes the file. A `report` gets a checksum at its end, and a `result` has one. That of a `trace` or
 * of other `data` is remembered. A `draft` is for the user to edit, so it is never replaced without a copy.
 */
export type Output =
  | { readonly kind: 'report' | 'result' | 'draft' | 'data'; readonly content: string }
  | { readonly kind: 'trace'; readonly content: Content };

/** Writes a file. Earlier content is first copied to `FILE.bak`, unless asdrawn wrote it and it is unchanged. */
export async function writeOutput(io: Pick<Io, 'err'>, file: string, output: Output): Promise<Problem | null> {
  const content = output.kind === 'report' ? sealed(output.content) : output.content;
  const uncopied = (await wouldLose(file, content)) ? await keepCopy(io, file) : null;
  if (uncopied !== null) return uncopied;
  const mode = output.kind === 'trace' ? await makePrivate(file) : undefined;
  const failed = await writeText(file, content, mode);
  if (failed === null && ['trace', 'data'].includes(output.kind)) await rememberOutput(file);
  return failed;
}

/** Copies a file that is about to be replaced, and prints the name of the copy. */
export async function keepCopy({ err }: Pick<Io, 'err'>, file: string): Promise<Problem | null> {
  const backup = await backUp(file);
  if (typeof backup !== 'string') return backup;
  err(`backup: ${printable(backup)}\n`);
  return null;
}

/** Removes an output of an earlier run. One that may have been changed stays as `FILE.bak`. A link stays, and is emptied. */
export async function removeOutput(file: string): Promise<void> {
  const isSafe = (await isUnchangedOutput(file)) || typeof (await backUp(file)) === 'string';
  // A file that cannot be removed is reported when it is written.
  if (isSafe) await ((await lstat(file)).isSymbolicLink() ? truncate(file) : rm(file)).catch(() => undefined);
}

async function wouldLose(file: string, content: Content): Promise<boolean> {
  const found = await statOf(file);
  if (found?.isFile() !== true || found.size === 0 || (await isUnchangedOutput(file))) return false;
  return typeof content !== 'string' || found.size !== Buffer.byteLength(content) || (await readText(file)) !== content;
}

/** Returns the name of the copy: `FILE.bak`, or `FILE.2.bak` and so on. */
async function backUp(file: string): Promise<string | Problem> {
  let backup = `${file}.bak`;
  for (let count = 2; await exists(backup); count += 1) backup = `${file}.${count}.bak`;
  try {
    await replaceWithCopy(backup, file);
    return backup;
  } catch (error) {
    const message = `not replaced, because the backup ${backup} cannot be written: ${reasonOf(error)}`;
    return problem('CLI502', file, message, 'move the file away, or choose another output path');
  }
}

/** A file that is replaced keeps its permissions, so they are changed first. */
async function makePrivate(file: string): Promise<number> {
  if ((await statOf(file))?.isFile() === true) await chmod(file, PRIVATE).catch(() => undefined);
  return PRIVATE;
}
