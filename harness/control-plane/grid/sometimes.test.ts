import { expect, test } from '@jest/globals';
import { withFinding, type SpecVerdict } from '../../core/verdict/index.ts';
import { checked } from '../../testing/plain-report.ts';
import { PLAIN } from './schedules.ts';
import { whereItHolds } from './sometimes.ts';
import type { AnyScenario, Row } from './types.ts';

const good = checked(['A-)B: ship'], ['A>B ship']).run.specs[0]!;
const bad = withFinding(good, { kind: 'violation', text: 'too many' });

function rowOf(replicas: string, verdict: SpecVerdict): Row<AnyScenario> {
  const scenario = { name: '', counts: [], clients: 1, steps: [] };
  const recording = () => Promise.reject(new Error('a summary needs no recording'));
  return {
    operation: '1 client',
    replicas,
    cells: [{ id: '', scenario, schedule: PLAIN, verdict, problems: [], recording }],
  };
}

test('a failure is put down to the replica count only if it repeats', () => {
  const rows = [rowOf('1', good), rowOf('2', bad)];
  expect(whereItHolds(rows, undefined, true)).toBe('holds for 1 replica, fails for 2 (1 client)');
  expect(whereItHolds(rows, undefined, false)).toBe('depends on the timing: holds in 1 of 2 schedules');
});
