import { stat } from 'node:fs/promises';
import { printable } from '../../core/base/diagnostics/index.ts';
import { exists, problem, readText, reasonOf, writeText, type Problem } from '../files.ts';
import type { Io } from '../io.ts';
import { replaceWithCopy } from '../replace-file.ts';

/** Writes a file. Different earlier content is first copied to `FILE.bak`, or `FILE.2.bak` and so on. */
export async function writeWithBackup(io: Io, file: string, text: string): Promise<Problem | null> {
  const isFile = (await stat(file).catch(() => null))?.isFile() === true;
  if (isFile && (await readText(file)) !== text) {
    let backup = `${file}.bak`;
    for (let count = 2; await exists(backup); count += 1) backup = `${file}.${count}.bak`;
    try {
      await replaceWithCopy(backup, file);
    } catch (error) {
      const message = `not replaced, because the backup ${backup} cannot be written: ${reasonOf(error)}`;
      return problem('CLI502', file, message, 'move the file away, or choose another output path');
    }
    io.out(`backup: ${printable(backup)}\n`);
  }
  return writeText(file, text);
}
