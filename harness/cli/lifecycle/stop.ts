/** Ends a command at the first step whose input has an error, so that no later step has to ask. */
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import type { Problem } from '../files/files.ts';
import { Stopped, type Io } from '../io.ts';
import { printDiagnostics } from '../output/print-diagnostics.ts';

/** Prints the diagnostics, and ends the command if one of them is an error. */
export function stopOnErrors(
  io: Io,
  diagnostics: readonly Diagnostic[],
  sources: ReadonlyMap<string, string> = new Map(),
): void {
  if (printDiagnostics(io, diagnostics, sources)) throw new Stopped();
}

/** Like `stopOnErrors`, for the result of reading or writing a file. */
export function stopOnProblem(io: Io, failed: Problem | null, sources?: ReadonlyMap<string, string>): void {
  if (failed !== null) stopOnErrors(io, [failed.problem], sources);
}
