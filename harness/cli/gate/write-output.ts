import { stat } from 'node:fs/promises';
import { writeText, type Problem } from '../files.ts';
import { writeWithBackup } from '../generate/backup.ts';
import { readStart } from '../input/file-start.ts';
import type { Io } from '../io.ts';
import { isOwnOutput, SIGNATURE_BYTES } from './report-files.ts';

/** Writes a report or result. A file that asdrawn did not write is backed up first, since the path may be a mistake. */
export async function writeOutput(io: Io, file: string, text: string): Promise<Problem | null> {
  // Opening a named pipe to read it would block.
  const isFile = (await stat(file).catch(() => null))?.isFile() === true;
  const start = isFile ? (await readStart(file, SIGNATURE_BYTES)).toString() : '';
  // Standard output may carry the JSON verdict.
  return start === '' || isOwnOutput(start)
    ? writeText(file, text)
    : writeWithBackup({ ...io, out: io.err }, file, text);
}
