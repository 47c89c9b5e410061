/** What the clocks of a trace prove about the order of an instance's steps. */
import type { Contract } from '../../../contract/index.ts';
import { groupsOf } from '../../../base/collections/index.ts';
import type { Occurrence } from '../../algebra/occurrence.ts';
import type { Wait } from './parts/part.ts';
import type { Step } from './steps.ts';
import { ANOTHER_NODE, nodeIn, type Values } from './variables.ts';

/** Sets the horizon of each step. With one clock for each node and the default order, no step has a rival. */
export function findRivals(contract: Contract, steps: readonly Step[]): void {
  const isByLifeline = ordersOnlyLifelines(contract);
  const placeOf = ({ candidates: [first] }: Step): unknown => isByLifeline && (first?.node?.name ?? first?.lifeline);
  for (const group of groupsOf(steps, placeOf)) {
    const times = group.map(({ time }) => time);
    const lastGap = times.findLastIndex((time, at) => times[at - 1]?.precedes(time) === false);
    for (const time of times.slice(0, lastGap + 1))
      time.horizon = times.findLast((other) => other === time || !time.precedes(other))?.offset ?? time.offset;
  }
}

/** Whether each of the contract's orders is between two ends of one lifeline. */
export const ordersOnlyLifelines = ({
  order,
  bridged,
  ordered = [],
  lifetimes = [],
  fragments = [],
}: Contract): boolean =>
  order !== 'strict' &&
  bridged.length + ordered.length + lifetimes.length === 0 &&
  fragments.every(({ kind }) => kind !== 'critical');

/** Whether a rival of the waiting step may be this end, so that in another order it has happened. */
export function mayHaveHappened(end: Occurrence, { move, evidence }: Wait, values: Values): boolean {
  if (move === undefined || !evidence.isLenient) return false;
  const { time } = move.step;
  const fits = ([lifeline, member]: readonly [number, string]): boolean =>
    [member, ANOTHER_NODE, undefined].includes(nodeIn(values, lifeline));
  return time
    .unorderedSteps(time.horizon)
    .some(({ candidates }) => candidates.some(({ occurrence, cast }) => occurrence === end && [...cast].every(fits)));
}
