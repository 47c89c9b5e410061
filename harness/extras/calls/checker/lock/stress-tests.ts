/** A stress test makes more calls than can be recorded. Once the lock lists it, the other tests are still a gate. */
import type { PartitionResult } from '../../../../core/checker/results/partition-result.ts';
import type { Note } from '../../../../core/verdict/index.ts';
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

const LEFT_OUT = `is not checked, because it makes too many calls; to check it, raise ${LIMIT_FLAG}`;

/** The note on a test that was left out. Its text has the test's file, so that tests with one title stay apart. */
export function stressNote({ title = '', file }: TestOfCall): Note {
  const place = file === undefined ? '' : ` in ${file}`;
  return { kind: 'untried', text: `"${title}"${place} ${LEFT_OUT}`, subjects: [testId({ title, file })] };
}

/** The tests that were left out, as the lock names them. */
export const oversizedTestsIn = ({ warnings = [] }: PartitionResult['tables']): string[] =>
  warnings.flatMap(({ first: { key, subjects = [] } }) => (key.endsWith(LEFT_OUT) ? subjects : []));
