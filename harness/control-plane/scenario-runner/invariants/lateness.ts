/** The invariant that no step comes later than Kubernetes allows. Only a simulation has the exact times for it. */
import { countWhile } from '../../../core/base/collections/index.ts';
import type { BrokenInvariant } from '../invariant-table.ts';
import type { StartOptions, Timeline } from '../types.ts';
import type { ClusterObject, History } from './history.ts';
import { REACTION_MS, TIME_BOUNDS, type TimeBound } from './time-bounds.ts';
import { unhinderedClock } from './unhindered-time.ts';
import { nameOf } from './versions.ts';
import type { Wait } from './waits.ts';

/** A wait that was still pending at the event with the index `lastInTime`, which is the last one before its deadline. */
interface Overdue {
  readonly bound: TimeBound;
  readonly object: ClusterObject;
  readonly wait: Wait;
  readonly timerMs: number;
  readonly lastInTime: number;
}

/** Reports the first wait that outlasted its bound. A wait that the end of the trace cuts short is left to `settle`. */
export function lateSteps(history: History, start: StartOptions, timeline: Timeline): readonly BrokenInvariant[] {
  const clock = unhinderedClock(history.events, start, timeline);
  const times = history.events.map(({ time }) => clock(time ?? NaN));
  const timeAt = (at: number): number => times[at] ?? NaN;
  const changes = history.objects
    .flatMap(({ versions, actions }) => [...versions, ...actions].map(({ at }) => at))
    .sort((a, b) => a - b);
  const endOf = ({ at: from, isPending }: Wait): number =>
    changes.find((at) => at >= from && !isPending(at)) ?? times.length - 1;
  const overdue = TIME_BOUNDS.flatMap((bound) =>
    history.objects
      .filter(({ kind }) => bound.kinds.includes(kind))
      .flatMap((object) => bound.waits(object, history).map((wait) => ({ bound, object, wait }))),
  ).flatMap(({ bound, object, wait }): Overdue[] => {
    const timerMs = bound.timer?.ms(object, wait.at) ?? 0;
    const deadline = timeAt(wait.at) + timerMs + REACTION_MS;
    const lastInTime = countWhile(times, (time) => time <= deadline) - 1;
    const isLate = lastInTime < times.length - 1 && wait.isPending(lastInTime) && endOf(wait) > lastInTime;
    return isLate ? [{ bound, object, wait, timerMs, lastInTime }] : [];
  });
  return overdue
    .sort((a, b) => a.lastInTime - b.lastInTime || a.wait.at - b.wait.at)
    .slice(0, 1)
    .map((first) => {
      const [from, to] = [first.wait.at, endOf(first.wait)];
      const events = [from, to].flatMap((at) => history.events[at] ?? []);
      return { invariant: 'on-time', message: describe(first, timeAt(to) - timeAt(from)), events };
    });
}

const seconds = (ms: number): string => `${Math.round(ms / 100) / 10} s`;

function describe({ bound: { step, timer }, object, timerMs }: Overdue, waitedMs: number): string {
  const limit = timer === undefined ? '' : `${timer.name} of ${seconds(timerMs)} plus `;
  return `${nameOf(object)} waited ${seconds(waitedMs)} for ${step}, with nothing in the way; the limit is ${limit}${seconds(REACTION_MS)}`;
}
