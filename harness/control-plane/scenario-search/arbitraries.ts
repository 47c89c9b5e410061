/** The numbers and choices that the generators of control plane scenarios draw. */
import * as fc from 'fast-check';

export const weighted = <T>(...options: readonly (readonly [number, fc.Arbitrary<T>])[]): fc.Arbitrary<T> =>
  fc.oneof(...options.map(([weight, arbitrary]) => ({ weight, arbitrary })));

export const between = (min: number, max: number): fc.Arbitrary<number> => fc.integer({ min: Math.min(min, max), max });

/** A time that reorders messages, and is short enough for a real clock. */
export const anyMs = weighted([3, between(1, 30)], [1, between(30, 200)]);

/** The longest time that a step may have. */
export const DURATION_MAX_MS = 60_000;

/** A time from `minMs` to a minute. Each order of magnitude is equally likely, since a bug brings its own timer. */
export const durationFrom = (minMs: number): fc.Arbitrary<number> =>
  fc.oneof(
    ...[1, 10, 100, 1_000, 10_000]
      .filter((ms) => ms >= minMs)
      .map((ms) => between(ms, Math.min(DURATION_MAX_MS, 10 * ms))),
  );

/** A time on any scale. Only a simulation can afford it. */
export const anyDuration = durationFrom(1);
