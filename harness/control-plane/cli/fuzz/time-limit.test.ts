import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import {
  phaseLimitMs,
  withShrinkLimit,
  type FuzzOptions,
  type FuzzResult,
  type FuzzRun,
} from '../../scenario-search/index.ts';
import { undecidedLevelLine } from '../conformance/levels.ts';

const start = () => Promise.reject(new Error('not started'));
const CLUSTER = { name: 'cluster', external: true, start } as const;

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

/** A search of 100 ms, whose failure takes `shrinkMs` to shrink. Returns why shrinking ended early. */
async function shrinkError(limitMs: number | undefined, shrinkMs: number, signal?: AbortSignal) {
  const search = (options: FuzzOptions): Promise<FuzzResult> => {
    jest.advanceTimersByTime(100);
    options.onRun?.({ findings: [{}] } as unknown as FuzzRun, 'search');
    jest.advanceTimersByTime(shrinkMs);
    const failure = options.signal?.aborted === true ? { shrinkError: 'interrupted' } : {};
    return Promise.resolve({ failure } as FuzzResult);
  };
  return (await withShrinkLimit(limitMs, { contracts: [], system: CLUSTER, signal }, search)).failure!.shrinkError;
}

test('the time limit of shrinking starts at the failure, and is not reported as an interruption', async () => {
  expect(await shrinkError(15, 14)).toBeUndefined();
  expect(await shrinkError(15, 16)).toMatch(/time was up/);
  expect(await shrinkError(undefined, 1_000)).toBeUndefined();
  expect(await shrinkError(15, 1, AbortSignal.abort())).toBe('interrupted');
});

test('the time limit is --time, or one minute on a running cluster', () => {
  expect(phaseLimitMs({ system: CLUSTER, timeMs: 15_000 })).toBe(15_000);
  expect(phaseLimitMs({ system: CLUSTER })).toBe(60_000);
  expect(phaseLimitMs({ system: { name: 'own', start }, timeMs: 15_000, shrinkRunsMax: 9 })).toBe(15_000);
  expect(phaseLimitMs({ system: { name: 'own', start } })).toBeUndefined();
  expect(phaseLimitMs({ system: CLUSTER, shrinkRunsMax: 9 })).toBeUndefined();
});

test('a level whose time ran out is not said to fail', () => {
  expect(undecidedLevelLine('replicaset')).toBe(
    'levels that pass: pod; the time ran out before --level replicaset was decided',
  );
});
