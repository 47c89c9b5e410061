/**
 * The state of a function or call site in rewritten code. In a hot loop, each one keeps finding that it has nothing to
 * record. It is then idle until the context changes, and V8 can inline the test for that.
 */
import { soon } from './promises.ts';

/** A probe may become idle after this many uses without a record. */
const MISSES_MIN = 1000;
const FOREVER = 2 ** 30 - 1;

export const running = {
  /** It increases whenever other code, or the same code for another call, may be running. */
  epoch: 1,
  /** The functions on the stack that were left out for their repeats. Their own calls must not seem to be their callers'. */
  skipped: 0,
};
let isEndScheduled = false;

export function endEpoch(): void {
  running.epoch++;
}

export class Probe<Info> {
  readonly id: string;
  readonly info: Info;
  /** The last epoch in which it is idle. */
  idleUntil = 0;
  /** While it is idle: the callee of a site, or the frame of a function. */
  last: unknown = undefined;
  #misses = 0;

  constructor(id: string, info: Info) {
    this.id = id;
    this.info = info;
  }

  /** Notes a use that recorded nothing. With `isForever`, the context had no part in that. */
  miss(last: unknown, isForever = false): void {
    if (!isForever && ++this.#misses < MISSES_MIN) return;
    this.last = last;
    this.idleUntil = isForever ? FOREVER : running.epoch;
    if (isForever || isEndScheduled) return;
    // Timers and I/O change the context unseen, but only after the microtasks.
    isEndScheduled = true;
    soon(() => {
      isEndScheduled = false;
      endEpoch();
    });
  }
}
