import type { Clock } from '../client/index.ts';

/** A repeating list of delays, and the clock on which they elapse. An empty list means no delay. */
export class Delays {
  readonly clock: Clock;
  readonly #delaysMs: readonly number[];
  #used = 0;

  constructor(delaysMs: readonly number[], clock: Clock) {
    this.#delaysMs = delaysMs;
    this.clock = clock;
  }

  next(): number {
    const { length } = this.#delaysMs;
    return length === 0 ? 0 : (this.#delaysMs[this.#used++ % length] ?? 0);
  }
}
