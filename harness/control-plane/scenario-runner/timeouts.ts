/** Time limits for calls into a system under test, in milliseconds. */
export interface Timeouts {
  /** The limit for loading the module. */
  readonly loadMs: number;
  readonly startMs: number;
  /** The limit for one `pause` or `resume`. */
  readonly stepMs: number;
  /** The limit for one API request. A scenario may delay its reply by up to a minute. */
  readonly requestMs: number;
  /** The limit for becoming idle and closing the trace. */
  readonly finishMs: number;
  readonly stopMs: number;
}

/** The longest delay that `setTimeout` supports. Node fires a longer timer at once. */
const TIMER_MAX_MS = 2 ** 31 - 1;

export const TIMEOUTS: Timeouts = {
  loadMs: 60_000,
  startMs: 60_000,
  stepMs: 60_000,
  requestMs: 120_000,
  finishMs: 120_000,
  stopMs: 20_000,
};

/** The error of `within` when the time is up. */
export class TimeoutError extends Error {}

/**
 * Runs `work`, and rejects after `ms` or when `signal` is aborted. The work itself cannot be cancelled, so a later result is
 * ignored.
 */
export async function within<T>(
  ms: number,
  what: string,
  work: () => T | PromiseLike<T>,
  signal?: AbortSignal,
): Promise<T> {
  if (signal?.aborted === true) throw new Error('interrupted');
  let fail: (error: Error) => void;
  const failure = new Promise<never>((_, reject) => (fail = reject));
  const expire = (): void => {
    fail(new TimeoutError(`${what} took longer than ${ms / 1000} s`));
  };
  const interrupt = (): void => {
    fail(new Error('interrupted'));
  };
  // The timer also keeps the process alive, which would otherwise exit silently if the work never settles.
  const timer = setTimeout(expire, Math.min(ms, TIMER_MAX_MS));
  signal?.addEventListener('abort', interrupt);
  try {
    // Inside a promise, so that a synchronous exception is handled like a rejection.
    return await Promise.race([failure, Promise.resolve().then(work)]);
  } catch (error) {
    throw asError(error);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', interrupt);
  }
}

/** Converts any thrown value to an `Error`. */
export function asError(thrown: unknown): Error {
  if (thrown instanceof Error) return thrown;
  try {
    return new Error(String(thrown));
  } catch {
    return new Error('an unprintable value was thrown');
  }
}
