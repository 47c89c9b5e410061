/** Follows Vitest. A custom runner would replace the project's own, so this observes the functions that any runner uses. */
import { writeOpenCalls } from '../calls.ts';
import { guarded, type Outcome } from '../guard.ts';
import { logResult, OUTSIDE_TESTS, type ResultPlace } from '../run-log.ts';
import { scoped, startSetup } from '../tests.ts';
import { SEPARATOR } from './names.ts';

export const VITEST = "Vitest's tests";

const RESULTS: Readonly<Record<string, 'passed' | 'failed'>> = { pass: 'passed', fail: 'failed' };

/** A test, a suite or a file. */
export interface VitestTask {
  readonly name: string;
  readonly suite?: VitestTask;
  readonly filepath?: string;
  readonly file?: { readonly filepath: string };
  readonly tasks?: readonly VitestTask[];
  readonly result?: { readonly state: string; readonly errors?: readonly unknown[] };
}

/** The arguments of `startTests`. */
export type VitestRun = [files: (string | { filepath: string })[], runner: { config: { setupFiles?: string[] } }];

export function scopedVitestTest(task: VitestTask, body: unknown): unknown {
  return scoped(body, placeOf(task));
}

export function observeVitestRun([[file], runner]: VitestRun, proceed: () => Outcome): void {
  startSetup(typeof file === 'string' ? file : file?.filepath, runner.config.setupFiles);
  const finish = (files: readonly VitestTask[]): void => {
    writeOpenCalls();
    files.forEach(logResults);
  };
  (proceed().value as Promise<VitestTask[]>).then(guarded(VITEST, finish), guarded(VITEST, writeOpenCalls));
}

function logResults(task: VitestTask): void {
  const { state = '', errors = [] } = task.result ?? {};
  if (task.tasks === undefined || errors.length > 0) logResult(RESULTS[state] ?? 'skipped', placeOf(task));
  task.tasks?.forEach(logResults);
}

function placeOf(task: VitestTask): ResultPlace {
  if (task.filepath !== undefined) return { name: OUTSIDE_TESTS, path: task.filepath };
  return { name: namesOf(task).join(SEPARATOR), path: task.file?.filepath };
}

function namesOf(task: VitestTask | undefined): string[] {
  return task === undefined || task.filepath !== undefined ? [] : [...namesOf(task.suite), task.name];
}
