/** A clock that runs only while nothing is in the way of a simulated control plane. */
import { countWhile } from '../../../core/base/collections/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import type { Period, StartOptions, Timeline } from '../types.ts';
import { isFailure } from './retries.ts';
import { backOffMs, RETRY_BOUNDS, WATCH_RETRY, type RetryBound } from './time-bounds.ts';

/** Converts a time of the trace. The result never falls as the time rises. */
type Clock = (time: number) => number;

/**
 * The clock stops while a message is in flight, a process is down or paused, or a client may be backing off. It does not
 * ask whose message that is: a step may depend on any other, and a longer excuse raises no false alarm.
 */
export function unhinderedClock(events: readonly TraceEvent[], start: StartOptions, timeline: Timeline): Clock {
  const outsideStalls = clockWithout([...timeline.stalls, ...serverDelays(events, start)]);
  const failures = events.filter(isSeenFailure);
  const backOffs = RETRY_BOUNDS.flatMap((bound) => {
    const own = failures.filter((failure) => RETRY_BOUNDS.find(({ applies }) => applies(failure)) === bound);
    const times = [...own.flatMap(({ time }) => time ?? []), ...(bound === WATCH_RETRY ? timeline.disconnects : [])];
    return backOffsAfter(times, bound, timeline.idleTimes, outsideStalls);
  });
  const outsideBackOffs = clockWithout(backOffs);
  return (time) => outsideBackOffs(outsideStalls(time));
}

/** A request that was lost is followed by its sender's `ConnectionFailed`, and must not count twice. */
const isSeenFailure = (event: TraceEvent): boolean =>
  event.label === 'ConnectionFailed' || event.status === 410 || (isFailure(event) && event.to !== 'ApiServer');

/** The API server may have held each of its messages for the longest delay of the start options. */
function serverDelays(events: readonly TraceEvent[], { replyDelaysMs, watchDelaysMs }: StartOptions): Period[] {
  const ms = Math.max(0, ...replyDelaysMs, ...watchDelaysMs);
  return events.flatMap(({ from, time }) =>
    from === 'ApiServer' && time !== undefined ? [{ from: time - ms, to: time }] : [],
  );
}

/** The back-off after each failure, on `clock`. An idle system has no timer left, so every back-off has ended by then. */
function backOffsAfter(
  failures: readonly number[],
  bound: RetryBound,
  idleTimes: readonly number[],
  clock: Clock,
): Period[] {
  let row = { length: 0, endsAt: -Infinity };
  return failures
    .toSorted((a, b) => a - b)
    .map((time) => {
      const idleAt = idleTimes.find((idle) => idle >= time) ?? Infinity;
      const length = time <= row.endsAt ? row.length + 1 : 1;
      row = { length, endsAt: bound.resetMs === undefined ? idleAt : time + bound.resetMs };
      return { from: clock(time), to: Math.min(clock(time) + backOffMs(bound, length), clock(idleAt)) };
    });
}

/** A clock that stands still in these periods, which may overlap. */
function clockWithout(periods: readonly Period[]): Clock {
  const pauses: (Period & { readonly earlierMs: number })[] = [];
  let [end, totalMs] = [-Infinity, 0];
  for (const period of periods.toSorted((a, b) => a.from - b.from)) {
    const from = Math.max(end, period.from);
    if (period.to <= from) continue;
    pauses.push({ from, to: period.to, earlierMs: totalMs });
    totalMs += period.to - from;
    end = period.to;
  }
  return (time) => {
    const last = pauses[countWhile(pauses, ({ from }) => from <= time) - 1];
    return last === undefined ? time : time - last.earlierMs - (Math.min(time, last.to) - last.from);
  };
}
