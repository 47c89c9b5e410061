/** The timings under which an operation is played. The same arguments always give the same schedules. */
import * as fc from 'fast-check';
import { sampleMany, sampleOne } from '../../core/base/sampling/index.ts';
import { PLAIN, routeName, type Schedule } from '../../grid/index.ts';
import type { StartOptions } from '../scenario-runner/index.ts';

/** Each side of a race waits for a route that the other does not need, so slowing that route makes it lose. */
export const slowRoute = (route: string, ms: number): Schedule => ({
  name: `slow ${routeName(route)}`,
  delaysMs: { [route]: ms },
});

/** A schedule with those of the delays that are not 0. */
export function scheduleOf(delays: Schedule['delaysMs'], order?: number): Schedule {
  const entries = Object.entries(delays).filter(([, ms]) => ms > 0);
  const [first, second] = entries;
  if (order !== undefined || second !== undefined)
    return { name: 'other delays', delaysMs: Object.fromEntries(entries), order };
  return first === undefined ? PLAIN : slowRoute(...first);
}

const anyDelayMs = (): fc.Arbitrary<number> => fc.constantFrom(0, 0, 0, 0, 3, 15, 60);

/** A delay for each route. Each shrinks to 0. */
export const anyDelays = (routes: readonly string[]): fc.Arbitrary<Schedule['delaysMs']> =>
  fc.record(Object.fromEntries(routes.map((route) => [route, anyDelayMs()])), { noNullPrototype: true });

/** Schedules that delay several routes. Without routes they are repeats, which the system's own jitter may vary. */
export function randomSchedules(
  routes: readonly string[],
  { count, seed, isSimulated }: { readonly count: number; readonly seed: number; readonly isSimulated: boolean },
): readonly Schedule[] {
  const name = routes.length === 0 ? 'repeat' : 'random delays';
  return sampleMany(fc.tuple(anyDelays(routes), fc.nat(9999)), seed, count).map(([delays, order], at) => ({
    ...scheduleOf(delays, isSimulated ? order : undefined),
    name: `${name} ${at + 1}`,
  }));
}

/** What the schedule changes in the start of a simulation. */
export function startOf({ delaysMs, order }: Schedule): Partial<StartOptions> {
  const start = { latencyMs: delaysMs };
  if (order === undefined) return start;
  const anyDelaysMs = fc.array(anyDelayMs(), { minLength: 3, maxLength: 7 });
  const anyOrder = fc.record({
    nodes: fc.integer({ min: 1, max: 3 }),
    replyDelaysMs: anyDelaysMs,
    watchDelaysMs: anyDelaysMs,
    choices: fc.array(fc.nat(4), { minLength: 5, maxLength: 11 }),
  });
  return { ...start, ...sampleOne(anyOrder, order) };
}
