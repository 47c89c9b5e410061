/** Orders the failures of a diagram. */
import { groupsOf } from '../core/base/collections/index.ts';
import { delayCount } from './schedules.ts';
import type { Cell, Row } from './types.ts';
import { isProven } from './verdicts.ts';

/** The number of its delays and faults. */
export const disturbanceCount = ({ schedule, faultCount = 0 }: Cell): number => delayCount(schedule) + faultCount;

/** A violation comes before an undecided scenario, and one that a hold proves before any other. Then fewer faults, fewer steps or clients, fewer replicas and fewer delays come first. */
const MEASURES: readonly ((cell: Cell) => number)[] = [
  ({ verdict }) => Number(verdict.outcome !== 'violates'),
  ({ verdict }) => Number(!isProven(verdict)),
  ({ faultCount = 0 }) => faultCount,
  ({ size }) => size.steps,
  ({ size }) => size.replicas,
  ({ schedule }) => delayCount(schedule),
];

/** Orders failures, with the one that is easiest to understand first. */
export function bySize(one: Cell, other: Cell): number {
  const differing = MEASURES.find((measure) => measure(one) !== measure(other));
  return differing === undefined ? 0 : differing(one) - differing(other);
}

/** Puts the operation of the smallest failure first, by rising count. So no row above that failure has a violation. */
export function withSmallestFirst<One extends Row>(rows: readonly One[], smallest: Cell): readonly One[] {
  const own = rows.find(({ cells }) => cells.includes(smallest));
  const countOf = ({ cells }: One): number => Math.max(...cells.map(({ size }) => size.replicas));
  const first = rows
    .filter(({ operation }) => operation === own?.operation)
    .sort((one, other) => countOf(one) - countOf(other) || Number(other === own) - Number(one === own));
  return [...new Set([...first, ...rows])];
}

/**
 * A server's own jitter can lose a race under any schedule, and such a square would not fail
 * again. So the schedules with most failures come first, and among them those with fewest delays.
 */
function byReliability<One extends { readonly cell: Cell }>(failures: readonly One[]): readonly One[] {
  const simple = failures.filter(({ cell }) => delayCount(cell.schedule) <= 1);
  const countOf = ({ cell: { schedule } }: One): number =>
    simple.filter(({ cell }) => cell.schedule.name === schedule.name).length;
  return failures.toSorted((one, other) => countOf(other) - countOf(one) || bySize(one.cell, other.cell));
}

const CANDIDATES_MAX = 6;

/**
 * Those to play again of these failures, which are sorted by size, until one repeats: the smallest, the likeliest, the
 * smallest of the row with most failures, and then the smallest and the largest of each schedule.
 */
export function candidatesAmong<One extends { readonly cell: Cell }>(failures: readonly One[]): readonly One[] {
  const alike = failures.filter(({ cell }) => cell.verdict.outcome === failures[0]?.cell.verdict.outcome);
  const sorted = byReliability(alike);
  const rows = groupsOf(alike, ({ cell }) => cell.id.split('/')[0]).toSorted((one, other) => other.length - one.length);
  const columns = groupsOf(sorted, ({ cell }) => cell.schedule.name);
  const candidates = new Set([
    ...alike.slice(0, 1),
    ...sorted.slice(0, 1),
    ...rows.slice(0, 1).map(([first]) => first),
    ...columns.flatMap((column) => [column[0], ...column.slice(-1)]),
  ]);
  return [...candidates].slice(0, CANDIDATES_MAX);
}
