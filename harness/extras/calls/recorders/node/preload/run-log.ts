/** Writes the results of tests and the recorder's own errors. It does so at once, since a test may kill its process. */
import { RESULTS_SUFFIX, type ResultRecord, type RunRecord } from '../../result-protocol.ts';
import { projectFile } from '../paths.ts';
import { LineFile } from './line-file.ts';
import { plan } from './plan.ts';

/** A test, or a hook or file that has failed. */
export interface ResultPlace {
  readonly name: string;
  readonly path: string | undefined;
  readonly attempt?: number | undefined;
}

/** The name under which a file fails, as when it cannot be loaded. */
export const OUTSIDE_TESTS = '(outside its tests)';

const { stringify } = JSON;
const log = new LineFile(RESULTS_SUFFIX);

export function logResult(kind: ResultRecord['kind'], { name, path, attempt }: ResultPlace): void {
  logRecord({ kind, name, file: path && projectFile(plan, path), attempt });
}

export function logRecord(record: RunRecord): void {
  log.pending += `${stringify(record)}\n`;
  log.flush();
}
