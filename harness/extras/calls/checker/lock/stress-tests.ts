/** A stress test makes more calls than can be recorded. It must not keep the other tests from being a gate. */
import type { TestOfCall } from '../../../spans/conventions/index.ts';
import { testId, titleOfTest } from '../../lock-entries/index.ts';
import type { CallNode } from '../call-tree.ts';
import type { Policy } from '../policy.ts';

/** Every recorder names this flag in the gap of a call that exceeds it. */
const LIMIT_FLAG = '--max-nested-calls';

/** Whether the recording of an outermost call ended at the limit. */
export const isOverLimit = ({ call }: CallNode): boolean => call.gap?.includes(LIMIT_FLAG) === true;

/** Whether such a call may be left out. If the lock has its test, the code may have begun to loop. */
export function mayLeaveOut({ name, locked }: Policy, { title, file }: TestOfCall): boolean {
  if (name !== 'lock' || title === undefined) return false;
  const id = testId({ title, file });
  return locked?.paths.some(({ tests }) => tests.includes(id) || tests.includes(titleOfTest(id))) !== true;
}

/** The note on a test that was left out. */
export const stressNote = ({ title }: TestOfCall): string =>
  `"${title}" is not checked, because it makes too many calls; to check it, raise ${LIMIT_FLAG}`;
