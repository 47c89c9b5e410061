/** Keeps a command's output off the screen, so that its end can be shown if it fails. */
import { stripVTControlCharacters } from 'node:util';
import type { TemporaryFile } from '../../sources/files/index.ts';

const LINES_MAX = 12;
const BYTES_MAX = 4096;

/** The last lines that are not blank, without colors. Test runners print their summary there. */
export async function endOfOutput(file: TemporaryFile): Promise<readonly string[]> {
  const { size } = await file.handle.stat();
  const start = Math.max(0, size - BYTES_MAX);
  const bytes = await file.read(start, size - start);
  const lines = stripVTControlCharacters(bytes.toString()).split(/[\r\n]+/u);
  // A line that was cut may hold the rest of a secret, which masking would not recognize.
  const whole = start === 0 ? lines : lines.slice(1);
  return whole.filter((line) => line.trim() !== '').slice(-LINES_MAX);
}
