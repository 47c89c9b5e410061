import type { Diagram } from '../../diagram/index.ts';
import type { Arrow, Enclosure } from './drawing.ts';

/** Limits on how many of the latest open calls between two participants are examined, and on how many are returned. */
const LOOKED_AT_MAX = 64;
const CALLS_MAX = 8;

/**
 * For each solid arrow, the calls that it could be the reply to, latest first. Some authors draw replies as solid
 * arrows. A candidate goes in the opposite direction, is above the arrow on a path that leads to it, and has no dashed
 * reply.
 */
export function answerableCalls(
  arrows: readonly Arrow[],
  answered: ReadonlySet<number>,
  fragments: Diagram['fragments'],
): ReadonlyMap<number, readonly number[]> {
  const kindOf = (fragment: number): string => fragments[fragment]?.kind ?? 'group';
  const open = new Map<string, Arrow[]>();
  const answerable = new Map<number, readonly number[]>();
  for (const arrow of arrows) {
    const { from, to, line, isOneWay, index } = arrow;
    if (from === null || to === null || from === to || line === 'dashed' || isOneWay || answered.has(index)) continue;
    const calls = (open.get(`${to}>${from}`) ?? []).slice(-LOOKED_AT_MAX).reverse();
    const found = calls.filter((call) => isOnPath(call.within, arrow.within, kindOf)).slice(0, CALLS_MAX);
    if (found.length > 0)
      answerable.set(
        index,
        found.map((call) => call.index),
      );
    const key = `${from}>${to}`;
    const known = open.get(key);
    if (known === undefined) open.set(key, [arrow]);
    else known.push(arrow);
  }
  return answerable;
}

/**
 * Whether a path leads from the call to the reply. None leads out of a `break` or into a sibling operand, except from
 * the body of a `critical` to its options.
 */
function isOnPath(call: Enclosure | null, reply: Enclosure | null, kindOf: (fragment: number) => string): boolean {
  const operands = new Map<number, number>();
  for (let around = reply; around !== null; around = around.outer) operands.set(around.fragment, around.operand);
  for (let around = call; around !== null; around = around.outer) {
    const operand = operands.get(around.fragment);
    const kind = kindOf(around.fragment);
    if (operand === undefined ? kind === 'break' : operand !== around.operand && kind !== 'critical') return false;
  }
  return true;
}
