import { createHash, randomUUID } from 'node:crypto';
import { emptyResult, type PartitionResult, type SavedMark } from '../../core/checker/index.ts';
import type { StreamedCheck } from '../../checking/driver/index.ts';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { planOfResult, specResultOf } from '../../checking/shards/index.ts';
import { MASK, maskData } from '../../core/base/secrets/index.ts';
import { exists, problem, statOf } from '../files/files.ts';
import { writeOutput } from '../gate/write-output.ts';
import { readStart } from '../input/file-start.ts';
import type { Io } from '../io.ts';
import type { LoadedSpecs } from '../input/specs.ts';
import { printDiagnostics } from '../output/print-diagnostics.ts';
import {
  isResultText,
  readResult,
  resultText,
  savedResultText,
  type RunResult,
  type SavedResult,
} from './result-file.ts';

/** The error in the result of a run that has not checked anything yet. */
export const NOT_STARTED = 'CLI425';
const CARRIED_ERRORS_MAX = 5;

/**
 * Marks the result file as unfinished before anything else can fail, so that `merge` notices a run that writes no result.
 * A file that is not a result is left alone: the path may be a mistake, and `merge` refuses such a file anyway.
 */
export async function markUnfinished(
  file: string,
  { keepsEarlier }: { readonly keepsEarlier: boolean },
): Promise<void> {
  const isNew = !(await exists(file));
  if (!isNew && !(await isResultFile(file))) return;
  const empty: SavedResult = { runId: randomUUID(), specs: [], sources: [], results: [], diagnostics: [] };
  const result = isNew || !keepsEarlier ? empty : await readResult(file);
  if ('problem' in result) return;
  const { problem: error } = problem(
    NOT_STARTED,
    file,
    'the run that writes this result failed, was killed or is still running',
    'see the output of that run, and repeat it',
  );
  const diagnostics = [...withoutStartMark(result).diagnostics, error];
  // An unwritable file is reported when the run checks its outputs.
  await writeOutput({ err: () => undefined }, file, {
    kind: 'result',
    content: savedResultText({ ...result, diagnostics }),
  });
}

/** Puts the errors that ended a run into its unfinished result, so that `merge` can report them. */
export async function explainUnfinished(io: Io, file: string, errors: readonly Diagnostic[]): Promise<void> {
  const result = (await isResultFile(file)) ? await readResult(file) : null;
  if (result === null || 'problem' in result || !result.diagnostics.some(({ code }) => code === NOT_STARTED)) return;
  const marks = errors.slice(0, CARRIED_ERRORS_MAX).map((error) => {
    const location = error.file.startsWith('<') ? '' : `${error.file}:${error.line} `;
    const message = `the run that writes this result failed with ${location}${error.code}: ${error.message}`;
    return { ...error, code: NOT_STARTED, file, line: 1, column: 1, message };
  });
  const diagnostics = [...withoutStartMark(result).diagnostics, ...maskData(marks)];
  await writeOutput(io, file, { kind: 'result', content: savedResultText({ ...result, diagnostics }) });
}

export const withoutStartMark = (result: SavedResult): SavedResult => ({
  ...result,
  diagnostics: result.diagnostics.filter(({ code }) => code !== NOT_STARTED),
});

/** Whether a regular file begins like a result. Opening a named pipe to read it would block. */
export const isResultFile = async (file: string): Promise<boolean> =>
  (await statOf(file))?.isFile() === true && isResultText((await readStart(file, 100)).toString());

/** Writes a result file. Prints and returns the error, if there is one. */
export async function saveResult(
  io: Io,
  file: string,
  loaded: LoadedSpecs,
  run: RunResult,
): Promise<readonly Diagnostic[]> {
  const failed = await writeOutput(io, file, { kind: 'result', content: resultText(loaded, run) });
  const errors = failed === null ? [] : [failed.problem];
  printDiagnostics(io, errors, loaded.sources);
  return errors;
}

/** Like `saveResult`, for a run of `check`. */
export function saveCheckResult(
  io: Io,
  file: string,
  loaded: LoadedSpecs,
  checked: StreamedCheck & Pick<RunResult, 'failedInvariants'> & { readonly errors: readonly Diagnostic[] },
): Promise<readonly Diagnostic[]> {
  const results = loaded.specs.map(({ contract }, index) => {
    const partition = withDigests(checked.results[index] ?? emptyResult());
    return specResultOf(partition, planOfResult(contract, partition));
  });
  return saveResult(io, file, loaded, {
    runId: randomUUID(),
    results,
    failedInvariants: checked.failedInvariants,
    diagnostics: [...checked.summary.diagnostics, ...checked.errors],
  });
}

/** A secret mark keeps no values, so `merge` cannot compare it. */
function withDigests(result: PartitionResult): PartitionResult {
  const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 24);
  const saved = (mark: SavedMark): SavedMark =>
    mark.isSecret ? { ...mark, group: MASK, value: MASK } : { ...mark, group: digestOf(mark.group) };
  const marks = result.marks?.map((own) => own.map(saved));
  return { ...result, ...(marks && { marks }) };
}
