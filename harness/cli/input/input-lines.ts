/** Says in a report what was read. */
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { someAndMore } from '../../core/base/text/index.ts';
import type { Io } from '../io.ts';
import { printReading } from '../trace-sources/native-content.ts';

const FILES_SHOWN = 5;

/** The lines that the terminal has about the reading of a trace, and the names of the files that they do not have. */
export function inputLines(io: Io, files: readonly string[], diagnostics: readonly Diagnostic[] = []): string[] {
  const readings: string[] = [];
  printReading({ ...io, err: (line) => readings.push(line.trimEnd()) }, diagnostics);
  const others = files.filter((file) => !readings.some((line) => line.includes(file)));
  return others.length === 0 ? readings : [...readings, `read ${someAndMore(others, FILES_SHOWN)}`];
}
