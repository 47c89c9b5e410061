/** Decides whether the tests that passed can be used although their command failed, and names the others. */
import type { Diagnostic } from '../../../core/base/diagnostics/index.ts';
import { counted, someAndMore } from '../../../core/base/text/index.ts';
import type { RunResults } from '../recorders/index.ts';
import { fileError, warning } from '../../../cli/files/files.ts';
import { EXIT_AUTHOR_ERROR } from '../../../cli/io.ts';
import { COMMAND_SOURCE, type RawTrace, type TraceOptions } from '../../../cli/trace-sources/types.ts';

const LISTED_MAX = 5;

/** A command that was killed or timed out may not have written the calls of a test that passed. */
export const hasPassedTests = (hasExited: boolean, { passedCount }: RunResults): boolean =>
  passedCount > 0 && hasExited;

/** The failure is an error for a command that gives a verdict, and a warning for one that only learns from the tests. */
export function reportFailedTests(
  failure: string,
  { failed, passedCount }: RunResults,
  { isSample, verbose }: TraceOptions & { readonly verbose?: boolean },
): Pick<RawTrace, 'diagnostics' | 'failure'> {
  const names = failed.map((id) => `"${id}"`);
  const listed = someAndMore(names, verbose === true ? names.length : LISTED_MAX);
  const used = `using the ${counted(passedCount, 'test')} that passed`;
  const { message, hint } =
    failed.length > 0
      ? {
          message: `${failure}; ${used}, and not the ${failed.length} that failed: ${listed}`,
          hint: 'check exits with 2 until they are fixed or deselected; a test with a tight time limit may fail only while it is recorded',
        }
      : {
          message: `${failure}, but no test is known to have failed; ${used}`,
          hint: 'check exits with 2 until the command succeeds; see its output for another cause, such as a coverage threshold',
        };
  if (isSample === true) return { diagnostics: [warning('CLI455', COMMAND_SOURCE, message, hint)] };
  const error = fileError('CLI415', COMMAND_SOURCE, message, hint);
  return { diagnostics: [], failure: { error, exitCode: EXIT_AUTHOR_ERROR } };
}

/** A verdict names its losses itself. But diagrams, bindings and locks must not be written from such a recording. */
export const lossError = (reason: string): Diagnostic =>
  fileError('CLI456', COMMAND_SOURCE, reason, 'remove the cause and record again; please report an error in asdrawn');
