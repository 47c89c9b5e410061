/** Timers and clocks, saved before any test runs. Fake timers replace the globals and the exports of `node:timers`. */
import timers from 'node:timers';

export const { setImmediate, setTimeout } = timers;
export const { queueMicrotask } = globalThis;
export const { now: epochMs } = Date;
export const elapsedMs: () => number = performance.now.bind(performance);
