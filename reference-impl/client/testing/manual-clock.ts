import type { Clock } from '../clock.ts';

/** A clock that moves only on request. */
export interface ManualClock extends Clock {
  /** Moves time forward and runs the due timers in order. */
  advance(ms: number): void;
}

interface Planned {
  readonly due: number;
  readonly run: () => void;
}

/** Creates a manual clock for tests. */
export function manualClock(start = 0): ManualClock {
  let now = start;
  const planned = new Set<Planned>();
  const next = (until: number): Planned | undefined =>
    [...planned].filter(({ due }) => due <= until).sort((left, right) => left.due - right.due)[0];
  return {
    now: () => now,
    after: (ms, run) => {
      const timer = { due: now + ms, run };
      planned.add(timer);
      return { cancel: () => void planned.delete(timer) };
    },
    advance: (ms) => {
      const until = now + ms;
      for (let timer = next(until); timer !== undefined; timer = next(until)) {
        planned.delete(timer);
        now = Math.max(now, timer.due);
        timer.run();
      }
      now = until;
    },
  };
}
