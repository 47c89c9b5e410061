import { randomUUID } from 'node:crypto';
import { truncate } from 'node:fs/promises';
import { emptyResult, type StreamedCheck } from '../../checker/index.ts';
import type { Diagnostic } from '../../diagnostics/index.ts';
import { planOfResult, specResultOf } from '../../live/index.ts';
import { writeOutput } from '../gate/write-output.ts';
import { readStart } from '../input/file-start.ts';
import type { Io } from '../io.ts';
import type { LoadedSpecs } from '../specs.ts';
import { tell } from '../tell.ts';
import { isResultText, resultText, type RunResult } from './result-file.ts';

/** Empties the result of an earlier run. If this run writes none, `merge` then fails instead of using the old one. */
export async function clearStaleResult(file: string): Promise<void> {
  // An unwritable file is reported when the result is written.
  if (isResultText((await readStart(file, 100)).toString())) await truncate(file).catch(() => undefined);
}

/** Writes a result file. Prints and returns the error, if there is one. */
export async function saveResult(
  io: Io,
  file: string,
  loaded: LoadedSpecs,
  run: RunResult,
): Promise<readonly Diagnostic[]> {
  const failed = await writeOutput(io, file, resultText(loaded, run));
  const errors = failed === null ? [] : [failed.problem];
  tell(io, errors, loaded.sources);
  return errors;
}

/** Like `saveResult`, for a run of `check`. */
export function saveCheckResult(
  io: Io,
  file: string,
  loaded: LoadedSpecs,
  checked: StreamedCheck & { readonly errors: readonly Diagnostic[] },
): Promise<readonly Diagnostic[]> {
  const results = loaded.specs.map(({ contract }, index) => {
    const partition = checked.results[index] ?? emptyResult();
    return specResultOf(partition, planOfResult(contract, partition));
  });
  return saveResult(io, file, loaded, {
    runId: randomUUID(),
    results,
    diagnostics: [...checked.summary.diagnostics, ...checked.errors],
  });
}
