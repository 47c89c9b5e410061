import { expect, test } from '@jest/globals';
import type { Sighting } from './finding.ts';
import { shrink } from './shrink.ts';
import { ShrinkBudget } from './shrink-budget.ts';
import type { Shot } from './sites.ts';

const call = { service: 'shop', protocol: 'http', label: 'GET /price', occurrence: 1 } as const;
const all = Array.from({ length: 41 }, (_, ordinal): Shot => ({
  request: { entry: 'shop POST /buy', ordinal },
  fault: { kind: 'refuse', call },
}));
const violated = { drawing: { contract: { spec: {} } }, decision: { cause: {} } } as unknown as Sighting['violated'];

test.each([
  [[0], 17],
  [[40], 17],
  [[3, 29], 28],
])('41 faults shrink to the faults %j in at most %i runs', async (needed, runsMax) => {
  let runs = 0;
  const { sighting } = await shrink({ violated, shots: all, judgements: [] }, (shots) => {
    runs += 1;
    const isFailing = needed.every((ordinal) => shots.some(({ request }) => request.ordinal === ordinal));
    return Promise.resolve(isFailing ? [{ violated, shots, judgements: [] }] : []);
  });
  expect(sighting.shots.map(({ request }) => request.ordinal)).toEqual(needed);
  expect(runs).toBeLessThanOrEqual(runsMax);
});

test('a violation that recurs only once is not confirmed', async () => {
  let runs = 0;
  const seen = { violated, shots: all, judgements: [] };
  const result = await shrink(seen, (shots) => Promise.resolve(shots.length > 0 && runs++ === 0 ? [seen] : []));
  expect(result).toEqual({ sighting: seen, isConfirmed: false });
});

test.each([
  [new ShrinkBudget(1), /after 1 runs; raise --max-shrink-runs/],
  [new ShrinkBudget(60, 0), /time was up; raise --time/],
])('a budget names the limit that it reached', async (budget, warning) => {
  await budget.spend(() => Promise.resolve('played'));
  expect(await budget.spend(() => Promise.resolve('played'))).toBeUndefined();
  expect(budget.warning).toMatch(warning);
});
