import { AsyncLocalStorage } from 'node:async_hooks';

const causes = new AsyncLocalStorage<string | undefined>();

/**
 * Runs `handle` so that every message it sends, even after an await, has `eventId` as its parent. Pass `undefined` for
 * work that no event caused, such as a timer.
 */
export function withCause<T>(eventId: string | undefined, handle: () => T): T {
  return causes.run(eventId, handle);
}

/** The event being handled here, if any. */
export function currentCause(): string | undefined {
  return causes.getStore();
}
