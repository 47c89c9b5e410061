/** Tracks which request the running code is handling. */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { EventEmitter } from 'node:events';
import { Socket } from 'node:net';
import { wrap } from '../record/wrap.ts';

const storage = new AsyncLocalStorage<string | undefined>();

/** The ID of the request that is being handled. */
export const currentCause = (): string | undefined => storage.getStore();

/** Runs a function, and all that it starts, as part of a request. */
export const withCause = (cause: string | undefined, run: () => unknown): unknown =>
  cause === storage.getStore() ? run() : storage.run(cause, run);

/** Makes an emitter's listeners part of a request. They would otherwise run in the context of its connection. */
export function bindEvents(emitter: EventEmitter, cause: string | undefined): void {
  wrap(emitter, 'emit', (_, __, proceed) => withCause(cause, proceed));
}

/**
 * Clears the current request while a socket delivers data. A pooled connection keeps the context of the request that
 * opened it, so the callbacks of later requests would be attributed to that first request. Code that awaits a promise
 * keeps its own context.
 */
export function detachSockets(): void {
  wrap(Socket.prototype, 'push', (_, __, proceed) => withCause(undefined, proceed));
}
