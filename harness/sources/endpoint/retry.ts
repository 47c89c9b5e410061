import { setTimeout } from 'node:timers/promises';
import type { Failure } from './failures.ts';
import { type HttpResponse, retryAfterMsOf } from './request.ts';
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

interface Attempt {
  readonly failure: Pick<Failure, 'cause'> | null;
  readonly retryAfterMs: number | null;
}

/**
 * Repeats a request after a temporary failure, as long as the wait ends before the deadline. Waits that the server asks
 * for with `Retry-After` have no other limit.
 */
export async function withRetries<Result extends Attempt>(
  request: () => Promise<Result>,
  deadline: number,
  { clock = SYSTEM_CLOCK, signal }: PollTraceOptions,
): Promise<Result> {
  const backoff = [...BACKOFF_MS];
  for (;;) {
    const page = await request();
    if (page.failure?.cause !== 'temporary') return page;
    const pauseMs = page.retryAfterMs === null ? backoff.shift() : Math.max(INTERVAL_MS, page.retryAfterMs);
    if (pauseMs === undefined || clock.now() + pauseMs >= deadline) return page;
    await clock.wait(pauseMs, signal);
  }
}

/** Repeats a request that gets one of these statuses, or a 503 with `Retry-After`, for at most `timeoutMs`. Returns the last response. */
export async function retryOn(
  statuses: readonly number[],
  request: () => Promise<HttpResponse>,
  options: { readonly timeoutMs: number; readonly signal?: AbortSignal },
): Promise<HttpResponse> {
  let previous: HttpResponse | undefined;
  const attempt = async (): Promise<Attempt & { readonly response: HttpResponse }> => {
    previous?.body.destroy();
    const response = await request();
    previous = response;
    const retryAfterMs = retryAfterMsOf(response);
    const isRetried = (retryAfterMs === null ? statuses : [...statuses, 503]).includes(response.statusCode);
    return { response, failure: isRetried ? { cause: 'temporary' } : null, retryAfterMs };
  };
  const { response } = await withRetries(attempt, SYSTEM_CLOCK.now() + options.timeoutMs, options);
  return response;
}
