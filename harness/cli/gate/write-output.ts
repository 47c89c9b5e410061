import { writeText, type Problem } from '../files.ts';
import { writeWithBackup } from './backup.ts';
import type { Io } from '../io.ts';
import { isOwnOutput, startOf } from './report-files.ts';

/** Writes a report or result. A file that asdrawn did not write is backed up first, since the path may be a mistake. */
export async function writeOutput(io: Io, file: string, text: string): Promise<Problem | null> {
  const start = await startOf(file);
  // Standard output may carry the JSON verdict.
  return start === '' || isOwnOutput(start)
    ? writeText(file, text)
    : writeWithBackup({ ...io, out: io.err }, file, text);
}
