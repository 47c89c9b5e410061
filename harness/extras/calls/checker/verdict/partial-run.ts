/** Says what a run of only some tests leaves open. A test that did not run says nothing. */
import { counted, someAndMore } from '../../../../core/base/text/index.ts';
import { titleOfTest } from '../../lock-entries/index.ts';
import type { ArrowVerdict, PartialRun } from '../../../../core/verdict/index.ts';
import type { LockedTests } from '../lock/locked-tests.ts';
import { isPlainlyUnreached, type Facts } from './statuses.ts';

const LISTED_MAX = 3;

/**
 * Undefined if all tests ran. An unchecked arrow is excused, unless the lock has it only from tests that ran or are gone,
 * and nothing calls its function any more.
 */
export function partialRunOf(
  tests: LockedTests,
  facts: Facts,
  arrows: readonly ArrowVerdict[],
): PartialRun | undefined {
  if (!tests.isPartial) return undefined;
  const due = tests.arrowsOf((name) => !tests.notRun.has(name));
  const isExcused = (arrow: number): boolean =>
    tests.vouched.has(arrow) || !due.has(arrow) || facts.has('called', arrow);
  const unchecked = arrows.filter(
    ({ status, events }) => events === 0 && (status === 'unseen' || status === 'unobservable'),
  );
  return {
    testsNotRun: [...tests.notRun].sort(),
    arrows: unchecked.map(({ index }) => index).filter((arrow) => isExcused(arrow) && !facts.has('rebound', arrow)),
  };
}

/** "No test reaches it" is false of a call that the lock has from a test which did not run. */
export function withPartialRunReason({ vouched, mayHaveFailed }: LockedTests, arrow: ArrowVerdict): ArrowVerdict {
  const { index, callStatus, reason } = arrow;
  const isUnreached = callStatus === 'mocked' || (callStatus === 'not-reached' && isPlainlyUnreached(reason));
  const excuse = `the tests that reach it did not ${mayHaveFailed ? 'pass' : 'run'}`;
  return isUnreached && vouched.has(index) ? { ...arrow, reason: excuse } : arrow;
}

/** `2 tests in the lock did not run ("a", "b")`. */
export function notRunText({ notRun, mayHaveFailed }: LockedTests): string {
  const titles = [...notRun].sort().map((id) => `"${titleOfTest(id)}"`);
  return `${counted(notRun.size, 'test')} in the lock did not ${mayHaveFailed ? 'pass' : 'run'} (${someAndMore(titles, LISTED_MAX)})`;
}
