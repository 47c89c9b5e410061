import { countsIn } from './operations.ts';
import type { Cell } from './types.ts';

/** A violation comes before an undecided scenario. Then fewer steps, fewer pods and fewer delays come first. */
const MEASURES: readonly ((cell: Cell) => number)[] = [
  ({ verdict }) => Number(verdict.outcome !== 'violates'),
  ({ scenario }) => scenario.steps.length,
  ({ scenario }) => Math.max(0, ...countsIn(scenario.steps)),
  ({ schedule }) => Object.keys(schedule.delaysMs).length,
];

/** Orders failures, with the one that is easiest to understand first. */
export function bySize(one: Cell, other: Cell): number {
  const differing = MEASURES.find((measure) => measure(one) !== measure(other));
  return differing === undefined ? 0 : differing(one) - differing(other);
}

/**
 * The failure to report. A server's own jitter can lose a race under any schedule, and such a square would not fail
 * again. So the schedules with most failures come first, and among them those with fewest delays.
 */
export function mostReliable(failures: readonly Cell[]): Cell | undefined {
  const simple = failures.filter(({ schedule }) => Object.keys(schedule.delaysMs).length <= 1);
  const countOf = ({ schedule }: Cell): number =>
    simple.filter((cell) => cell.verdict.outcome === 'violates' && cell.schedule.name === schedule.name).length;
  return failures.toSorted((one, other) => countOf(other) - countOf(one) || bySize(one, other))[0];
}
