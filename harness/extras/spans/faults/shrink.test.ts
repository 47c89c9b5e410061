import { expect, test } from '@jest/globals';
import type { Sighting } from './finding.ts';
import { shrink } from './shrink.ts';
import type { Shot } from './sites.ts';

const call = { service: 'shop', protocol: 'http', label: 'GET /price', occurrence: 1 } as const;
const all = Array.from({ length: 41 }, (_, ordinal): Shot => ({
  request: { entry: 'shop POST /buy', ordinal },
  fault: { kind: 'refuse', call },
}));
const violated = { drawing: { contract: { spec: {} } }, decision: { cause: {} } } as unknown as Sighting['violated'];

test.each([
  [[0], 14],
  [[40], 14],
  [[3, 29], 25],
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
