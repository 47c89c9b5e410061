import { expect, test } from '@jest/globals';
import type { Step } from '../../scenario-runner/index.ts';
import { stallText } from './stall.ts';

const SHOP = { kind: 'replicaset', name: 'shop' } as const;
const STEPS: readonly Step[] = [
  { do: 'create', ...SHOP, replicas: 3 },
  { do: 'scale', ...SHOP, replicas: 1 },
  { do: 'create', kind: 'pod', name: 'other' },
  { do: 'await', ...SHOP, pods: 1, running: 1 },
  { do: 'settle' },
];

test('a stuck await names the last operation on its object, and how long nothing changed', () => {
  expect(stallText(STEPS, 'found 2', { step: 3, unchangedMs: 19_960 })).toBe(
    'step 2 of 5 (scale replicaset shop replicas=1): found 2; no change for 20 s',
  );
});

test('any other stuck step names itself', () => {
  expect(stallText(STEPS, 'found 2', { step: 4 })).toBe('step 5 of 5 (settle): found 2');
});
