import { expect, test } from '@jest/globals';
import { withFinding } from '../core/verdict/index.ts';
import { checked } from '../testing/report/plain-report.ts';
import { PLAIN } from './schedules.ts';
import { withSmallestFirst } from './smallest.ts';
import { summaryOf } from './summary.ts';
import type { Cell, Row } from './types.ts';

const good = checked(['A-)B: ship'], ['A>B ship']).run.specs[0]!;
const bad = withFinding(good, { kind: 'violation', text: 'too many' });

function rowOf(replicas: number, change: Partial<Cell> = {}): Row {
  const place = { operation: change.operation ?? '1 client', replicas: String(replicas) };
  const recording = () => Promise.reject(new Error('a summary needs no recording'));
  const size = { steps: 1, replicas };
  const cell = { ...place, id: '', scenario: { name: '' }, schedule: PLAIN, size, problems: [], recording };
  return { ...place, cells: [{ ...cell, verdict: good, ...change }] };
}

test.each([
  [{ plays: { failed: 3, total: 3 } }, 'holds for 1 replica, fails for 2 (1 client)'],
  [{ plays: { failed: 2, total: 3 } }, 'a race: one scenario fails in 2 of 3 plays, so no count is safe'],
  [{ hasOverlap: true }, 'a race between clients: fails for 1 client, so no count is safe'],
  [{ history: 'after 30 requests' }, 'fails only on used nodes, after 30 requests'],
  [{ verdict: withFinding(good, { kind: 'limit', text: 'too long' }) }, 'is undecided in 1 of 2 scenarios'],
])('only a failure that needs no luck is put down to the replica count: %j', (change, summary) => {
  const failing = rowOf(2, { verdict: bad, ...change });
  expect(summaryOf([rowOf(1), failing], failing.cells[0]!, undefined)).toBe(summary);
});

test('no row above the smallest failure has a violation', () => {
  const [larger, smallest] = [rowOf(3, { verdict: bad }), rowOf(2, { verdict: bad, operation: 'generated' })];
  const rows = [rowOf(1), larger, rowOf(4, { verdict: bad, operation: 'generated' }), smallest];
  const ordered = withSmallestFirst(rows, smallest.cells[0]!);
  expect([ordered.length, ordered.find(({ cells }) => cells[0]?.verdict === bad)]).toEqual([4, smallest]);
});
