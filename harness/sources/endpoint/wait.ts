/** Waits for a system that is still starting. */
import { INTERVAL_MS, SYSTEM_CLOCK } from './retry.ts';
import type { PollTraceOptions } from './types.ts';

/** The default time limit for polling, which includes this wait. */
export const POLL_MS = 30_000;

/** Why an attempt is worth repeating, if it failed with this message. Docker's proxy resets a connection until the server is up. */
export const portIsClosed = (message = ''): string | undefined =>
  /ECONNREFUSED|ECONNRESET/.test(message) ? 'the port is not open yet' : undefined;

/**
 * Repeats an attempt until there is no reason to wait, or the time limit is reached. Returns its last result.
 * `attempt` gets the time limit on the clock.
 */
export async function waitWhile<Result>(
  attempt: (deadline: number) => Promise<Result>,
  reasonIn: (result: Result) => string | undefined,
  { clock = SYSTEM_CLOCK, pollMs = POLL_MS, signal, onWait }: PollTraceOptions,
): Promise<Result> {
  const deadline = clock.now() + pollMs;
  for (let told: string | undefined; ;) {
    const result = await attempt(deadline);
    const reason = reasonIn(result);
    if (reason === undefined || clock.now() + INTERVAL_MS >= deadline || signal?.aborted === true) return result;
    if (reason !== told) onWait?.(`${reason}; waiting up to ${pollMs / 1000} s (--timeout)`);
    told = reason;
    await clock.wait(INTERVAL_MS, signal);
  }
}
