import { setTimeout } from 'node:timers/promises';
import type { Page } from './http.ts';
import type { Clock, PollTraceOptions } from './types.ts';

/** The pause between polls, and the shortest one after `Retry-After`. */
export const INTERVAL_MS = 250;

/** Real time. */
export const SYSTEM_CLOCK: Clock = {
  now: () => performance.now(),
  wait: (ms, signal) => setTimeout(ms, undefined, { signal }).catch(() => undefined),
};

/** The pauses before the second and each later attempt, if the server asks for none. */
const BACKOFF_MS = [100, 300, 900];

/**
 * Repeats a request after a temporary failure, as long as the wait ends before the deadline. Waits that the server asks
 * for with `Retry-After` have no other limit.
 */
export async function withRetries(
  request: () => Promise<Page>,
  deadline: number,
  { clock = SYSTEM_CLOCK, signal }: PollTraceOptions,
): Promise<Page> {
  const backoff = [...BACKOFF_MS];
  for (;;) {
    const page = await request();
    if (page.failure?.cause !== 'temporary') return page;
    const pauseMs = page.retryAfterMs === null ? backoff.shift() : Math.max(INTERVAL_MS, page.retryAfterMs);
    if (pauseMs === undefined || clock.now() + pauseMs >= deadline) return page;
    await clock.wait(pauseMs, signal);
  }
}
