import { groupsOf } from '../../core/base/collections/index.ts';
import { countsOf } from './operations.ts';
import type { AnyCell, Cell } from './types.ts';

/** A violation comes before an undecided scenario. Then fewer steps or clients, fewer replicas and fewer delays come first. */
const MEASURES: readonly ((cell: AnyCell) => number)[] = [
  ({ verdict }) => Number(verdict.outcome !== 'violates'),
  ({ scenario }) => ('clients' in scenario ? scenario.clients : scenario.steps.length),
  ({ scenario }) => Math.max(0, ...countsOf(scenario)),
  ({ schedule }) => Object.keys(schedule.delaysMs).length,
];

/** Orders failures, with the one that is easiest to understand first. */
export function bySize(one: AnyCell, other: AnyCell): number {
  const differing = MEASURES.find((measure) => measure(one) !== measure(other));
  return differing === undefined ? 0 : differing(one) - differing(other);
}

/**
 * A server's own jitter can lose a race under any schedule, and such a square would not fail
 * again. So the schedules with most failures come first, and among them those with fewest delays.
 */
function byReliability(failures: readonly Cell[]): readonly Cell[] {
  const simple = failures.filter(({ schedule }) => Object.keys(schedule.delaysMs).length <= 1);
  const countOf = ({ schedule }: Cell): number =>
    simple.filter((cell) => cell.verdict.outcome === 'violates' && cell.schedule.name === schedule.name).length;
  return failures.toSorted((one, other) => countOf(other) - countOf(one) || bySize(one, other));
}

const CANDIDATES_MAX = 6;

/**
 * The failures to play again, until one repeats: the likeliest, then the smallest of the row with most failures, then the
 * smallest and the largest of each schedule.
 */
export function candidatesAmong(failures: readonly Cell[]): readonly Cell[] {
  const violations = failures.filter(({ verdict }) => verdict.outcome === 'violates');
  const sorted = byReliability(violations.length > 0 ? violations : failures);
  const rows = groupsOf(sorted, ({ id }) => id.split('/')[0]).toSorted((one, other) => other.length - one.length);
  const columns = groupsOf(sorted, ({ schedule }) => schedule.name);
  const candidates = new Set([
    ...sorted.slice(0, 1),
    ...rows.slice(0, 1).flatMap((row) => row.toSorted(bySize).slice(0, 1)),
    ...columns.flatMap((column) => [column[0], ...column.slice(-1)]),
  ]);
  return [...candidates].slice(0, CANDIDATES_MAX);
}
