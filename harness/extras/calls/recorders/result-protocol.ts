/**
 * What the recorders say about the run itself. It is kept apart from the calls, because the CLI must know the failed
 * tests before it reads any call: a test's child processes have record files of their own.
 */

/** Each thread appends `RunRecord`s as JSON lines to a file with this ending, in the plan's folder. */
export const RESULTS_SUFFIX = '.results';

/** The CLI creates this file in the plan's folder. A recorder that cannot write removes it, which works on a full disk. */
export const INTACT_FILE = 'intact';

export type RunRecord = ResultRecord | LossRecord;

/** The start or result of a test, which is named as in its `TestRecord`. A hook or a file that fails has one too. */
export interface ResultRecord {
  /** `ended`: it ran, but neither passed nor failed, as with an expected failure. */
  readonly kind: 'started' | 'passed' | 'failed' | 'ended' | 'skipped';
  readonly name: string;
  readonly file?: string | undefined;
  /** Set by runners that report each attempt of a retried test. The highest one decides. */
  readonly attempt?: number | undefined;
}

/** Any call may be missing, or attributed to the wrong test. */
interface LossRecord {
  readonly kind: 'loss';
  readonly reason: string;
}
