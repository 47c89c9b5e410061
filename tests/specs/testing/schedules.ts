/** The timings under which an operation is played. The same arguments always give the same schedules. */
import fc from 'fast-check';
import { CHANNELS, PLAIN_START, type StartOptions } from '../../../harness/control-plane/scenario-runner/index.ts';

/** The delays and the delivery order of one run. */
export interface Schedule {
  readonly name: string;
  readonly start: StartOptions;
}

const SEED = 1;
/** Longer than a pod takes to start, so that everything which does not wait for the slow channel overtakes it. */
const SLOW_MS = 200;

export const PLAIN: Schedule = { name: 'no delays', start: PLAIN_START };

const isRequest = (channel: string): boolean => channel.endsWith('.request');

/**
 * Each side of a race waits for a channel that the other does not need, so one of these makes it lose. The first failure
 * is reported, and a request that is overtaken in flight is the hardest to follow, so requests come last.
 */
export const ONE_SLOW_CHANNEL: readonly Schedule[] = CHANNELS.toSorted(
  (one, other) => Number(isRequest(one)) - Number(isRequest(other)),
).map((channel) => ({
  name: `slow ${channel}`,
  start: { ...PLAIN_START, latencyMs: { [channel]: SLOW_MS } },
}));

const anyDelayMs: fc.Arbitrary<number> = fc.constantFrom(0, 0, 0, 0, 3, 15, 60);
const anyDelaysMs: fc.Arbitrary<number[]> = fc.array(anyDelayMs, { minLength: 3, maxLength: 7 });
const anyTiming: fc.Arbitrary<Partial<StartOptions>> = fc.record({
  nodes: fc.integer({ min: 1, max: 3 }),
  replyDelaysMs: anyDelaysMs,
  watchDelaysMs: anyDelaysMs,
  latencyMs: fc.record(Object.fromEntries(CHANNELS.map((channel) => [channel, anyDelayMs]))),
  choices: fc.array(fc.nat(4), { minLength: 5, maxLength: 11 }),
});

/** Schedules that delay several channels, and let pods overtake each other. Each replica count gets its own. */
export const randomSchedules = (count: number, replicas: number): readonly Schedule[] =>
  fc
    .sample(fc.noBias(anyTiming), { seed: SEED + replicas, numRuns: count })
    .map((timing, at) => ({ name: `random delays ${at + 1}`, start: { ...PLAIN_START, ...timing } }));
