/** Faults that make an operation last, so that timers expire and the next operation meets it. */
import * as fc from 'fast-check';
import { COMPONENTS, type Channel, type ComponentName, type Fault, type Step } from '../scenario-runner/index.ts';
import { anyDuration, between, durationFrom, weighted } from './arbitraries.ts';

/** Faults that occur together. */
export interface Slowdown {
  readonly faults: readonly Fault[];
  /** For about how long they hold up one step. */
  readonly ms: number;
}

/** The latencies of the start options cover the shorter times. */
const anySlowMs = durationFrom(100);
/** How long a channel stays slow, as a multiple of the delay. */
const anyLength = between(1, 4);

const slow = (channel: Channel, ms: number, forMs: number): Fault => ({ fault: 'slow', channel, ms, forMs, skip: 0 });

/**
 * All channels of one component are slow together. They get different shares of the delay: with equal ones, its cache
 * would be current again whenever a reply arrives, and no change could overtake a reply.
 */
export function slowComponent(...components: readonly ComponentName[]): fc.Arbitrary<Slowdown> {
  const shares = fc.record({
    watch: fc.constantFrom(1, 1, 1, 0.1, 0.001),
    request: fc.constantFrom(1, 0.3, 0.1, 0.03),
    reply: fc.constantFrom(1, 0.3, 0.1, 0.03),
  });
  return fc.tuple(fc.constantFrom(...components), anySlowMs, anyLength, shares).map(([name, ms, length, share]) => ({
    ms,
    faults: (['watch', 'request', 'reply'] as const).map((part) =>
      slow(`${name}.${part}`, Math.ceil(ms * share[part]), ms * length),
    ),
  }));
}

const slowChannel = (...channels: readonly Channel[]): fc.Arbitrary<Slowdown> =>
  fc
    .tuple(fc.constantFrom(...channels), anySlowMs, anyLength)
    .map(([channel, ms, length]) => ({ ms, faults: [slow(channel, ms, ms * length)] }));

/** The first back-off of a crash loop in Kubernetes. */
const BACK_OFF_MS = 10_000;

const crashLoop: fc.Arbitrary<Slowdown> = fc.tuple(durationFrom(10), between(2, 4)).map(([ms, times]) => ({
  ms: ms + BACK_OFF_MS,
  faults: [{ fault: 'container-exit', ms, times, skip: 0 }],
}));

/** Pods that are slow to start or to stop, or that keep crashing. */
export const slowPods = weighted([2, slowChannel('runtime', 'runtime.stop')], [1, crashLoop]);

/** The first back-off of a work queue in client-go. It doubles with each failure. */
const RETRY_MS = 5;

/** The requests of one component fail until it backs off for seconds. */
export const failingComponent = (...components: readonly ComponentName[]): fc.Arbitrary<Slowdown> =>
  fc.tuple(fc.constantFrom(...components), between(8, 14)).map(([component, times]) => ({
    ms: RETRY_MS * 2 ** times,
    faults: [{ fault: 'fail-request', component, status: 500, times, skip: 0 }],
  }));

/** A component stops working for a while, and keeps its caches and timers. */
export const anyStall: fc.Arbitrary<readonly Step[]> = fc
  .tuple(fc.constantFrom(...COMPONENTS), anyDuration)
  .map(([component, ms]) => [
    { do: 'pause', component },
    { do: 'wait', ms },
    { do: 'resume', component },
  ]);

/** For the themes that are about something else. */
export const occasionalSlowdown = weighted<Slowdown | undefined>(
  [40, fc.constant(undefined)],
  [4, slowComponent(...COMPONENTS)],
  [2, slowPods],
  [1, slowChannel('store', 'store.watch')],
);
