/** fast-check chooses scenarios with two faults and with delays, and shrinks one that fails. */
import * as fc from 'fast-check';
import { sampleMany } from '../../../core/base/sampling/index.ts';
import type { Variations } from '../../workload.ts';
import { scheduleWith, withFaults, type Counts, type NodeSquare } from '../scenarios.ts';
import type { Fault } from './fault.ts';

const SHRINK_PLAYS_MAX = 8;

type Delay = readonly [route: string, ms: number];
type Choice = [faults: Fault[], delays: Delay[]];

interface Sampling {
  readonly count: number;
  readonly seed: number;
  /** Some of these routes get this delay. */
  readonly routes: readonly string[];
  readonly delayMs: number;
}

const squareOf = (counts: Counts, [faults, delays]: Choice): NodeSquare =>
  withFaults(counts, faults, scheduleWith(Object.fromEntries(delays)));

/** They are chosen beforehand, so that they can be played side by side. */
export function randomSquares(counts: Counts, all: readonly Fault[], sampling: Sampling): readonly NodeSquare[] {
  const { count, seed, routes, delayMs } = sampling;
  if (all.length === 0) return [];
  const faults = fc.array(fc.constantFrom(...all), { minLength: 2, maxLength: 2 });
  const delays = fc.subarray(routes.map((route): Delay => [route, delayMs]));
  return sampleMany(fc.tuple(faults, delays), seed, count).map((one) => squareOf(counts, one));
}

/** The scenarios with some of its faults and delays. */
export function simplerFormsOf(
  { counts, schedule }: NodeSquare,
  faults: readonly Fault[],
): Variations<NodeSquare, Choice> {
  const first: Choice = [[...faults], Object.entries(schedule.delaysMs)];
  return {
    choices: fc.tuple(fc.subarray(first[0], { minLength: 1 }), fc.subarray(first[1])),
    first,
    shrinkPlaysMax: SHRINK_PLAYS_MAX,
    squareOf: (choice) => squareOf(counts, choice),
  };
}
