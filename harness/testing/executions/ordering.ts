/** The second half of the oracle: whether recorded logs fit a partial order. */
import type { Arrow } from './diagram.ts';

/** A send, a receipt or a gate. It waits for the points in `after`, or for the `needed` number of them. */
export interface Point {
  readonly end: 'send' | 'receive' | 'gate';
  readonly after: readonly Point[];
  readonly needed?: number;
  readonly arrow?: Arrow;
  readonly key?: string;
}

/** Counts down. A search gives up below zero. */
export interface Budget {
  steps: number;
}

type Logs = readonly (readonly Pick<Point, 'end' | 'key'>[])[];

/** Whether the logs can be interleaved, and each entry given a point, so that no point comes too early. */
export function canOrder(points: readonly Point[], logs: Logs, budget: Budget): boolean {
  const recordedEnds = new Set(logs.flat().map(({ end }) => end));
  const unrecorded = points.filter(({ end }) => !recordedEnds.has(end));
  const visited = new Set<string>();

  function search(done: Set<Point>, rest: Logs): boolean {
    if (--budget.steps < 0) return false;
    if (rest.every((log) => log.length === 0)) return true;
    const isReady = ({ after, needed = after.length }: Point): boolean =>
      after.filter((point) => done.has(point)).length >= needed;
    for (const point of unrecorded) if (isReady(point)) done.add(point);
    const state = points.map((point) => Number(done.has(point))).join('');
    if (visited.has(state)) return false;
    visited.add(state);
    const moves = rest.flatMap(([entry, ...later], at) => {
      const fitting = points.filter((point) => point.end === entry?.end && point.key === entry.key && !done.has(point));
      return fitting.length === 0 ? [] : [{ fitting, next: rest.with(at, later) }];
    });
    // An entry whose points are all ready gains nothing by waiting, so the other logs need not be tried first.
    const safe = moves.find(({ fitting }) => fitting.every(isReady));
    return (safe === undefined ? moves : [safe]).some(({ fitting, next }) =>
      fitting.filter(isReady).some((point) => search(new Set(done).add(point), next)),
    );
  }

  return search(new Set(), logs);
}
