/** After a run of only some tests, a remedy has not been tried on the others. */
import { counted } from '../../../core/base/text/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { lockedName } from '../../../extras/calls/lock-entries/index.ts';
import type { LockEntry } from '../../../core/contract/index.ts';

/** Whether an edit gives up a call that the lock has from a test which did not run. A renamed call is not given up. */
export function dropsCallOfOtherTest(
  locked: LockEntry | undefined,
  before: SpecVerdict,
  after: SpecVerdict | undefined,
): boolean {
  const notRun = new Set(before.partialRun?.testsNotRun);
  const theirs = new Set(
    locked?.paths.flatMap(({ tests, calls }) => (tests.some((one) => notRun.has(one)) ? calls : [])),
  );
  const old = drawnCalls(before);
  const kept = drawnCalls(after);
  const countIn = (names: readonly string[], name: string): number => names.filter((one) => one === name).length;
  return kept.length < old.length && [...theirs].some((name) => countIn(kept, name) < countIn(old, name));
}

const drawnCalls = (verdict: SpecVerdict | undefined): string[] =>
  (verdict?.arrows ?? []).filter(({ callStatus = 'unobservable' }) => callStatus !== 'unobservable').map(lockedName);

/** The warning for a remedy that was found in a partial run. */
export const partialRunWarnings = ({ partialRun }: SpecVerdict): string[] =>
  partialRun === undefined ? [] : [`not tried on ${counted(partialRun.testsNotRun.length, 'test')} that did not run`];
