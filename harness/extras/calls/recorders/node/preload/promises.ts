/** Observes promises without adding handlers to them, which would hide unhandled rejections. */
import { inspect } from 'node:util';
import { promiseHooks } from 'node:v8';
import { classesOf } from './values.ts';

/** Receives the class name of the error if the promise was rejected. */
type Listener = (error: string | undefined) => void;

const INSPECT_OPTIONS = {
  depth: 0,
  customInspect: false,
  showProxy: true,
  showHidden: false,
  colors: false,
  maxStringLength: 0,
  breakLength: Infinity,
};
const STATE = /^[^{]*\{\s*<(?:(pending)>|rejected> \[?([A-Z][\w$]*)?)/;
const TURN_MS = 5;

const listeners = new WeakMap<object, Listener[]>();
/** The listeners that wait for the end of a delay. */
const delayed = new WeakMap<object, Listener[]>();
const consumers = new WeakMap<object, (() => boolean)[]>();
const real = { Promise, setTimeout };
const resolved = Promise.resolve();
const afterResolved = resolved.then.bind(resolved);
let newest: Promise<unknown> | undefined;
let isTracking = false;

/** Starts to follow promises. It slows them down, so a process calls it only once it has something to record. */
export function trackPromises(): void {
  if (isTracking) return;
  isTracking = true;
  promiseHooks.createHook({
    init(promise, awaited: Promise<unknown> | undefined) {
      newest = promise;
      if (awaited !== undefined) consume(awaited);
    },
    settled(promise) {
      if (listeners.has(promise)) checkSoon(promise);
    },
  });
}

/** The promise that was created last. At the start of an async function, it is the function's own. */
export const newestPromise = (): Promise<unknown> | undefined => newest;

/** Whether a promise behaves as the language defines. A subclass or an own `then` may be lazy, or never add a handler. */
export const isPlainPromise = (promise: Promise<unknown>): boolean =>
  classesOf(promise)[0] === 'Promise' && Object.isExtensible(promise) && !Object.hasOwn(promise, 'then');

/** Calls a listener whenever a promise is awaited or gets a handler, until it returns true. */
export function whenConsumed(promise: Promise<unknown>, listener: () => boolean): void {
  consumers.set(promise, [...(consumers.get(promise) ?? []), listener]);
}

export function consume(promise: Promise<unknown>): void {
  const waiting = consumers.get(promise)?.filter((listener) => !listener());
  if (waiting !== undefined) consumers.set(promise, waiting);
}

/** Runs a function in a microtask, on a queue that fake timers do not replace. */
export function soon(run: () => void): void {
  void afterResolved(run);
}

/**
 * Calls a listener once a promise has settled, just before the code that awaits it goes on. That is never at once, so a
 * missing `await` shows even if a mock returns a promise that is already resolved.
 */
export function whenSettled(promise: Promise<unknown>, listener: Listener): void {
  trackPromises();
  const waiting = delayed.get(promise) ?? listeners.get(promise);
  if (waiting === undefined) listeners.set(promise, [listener]);
  else waiting.push(listener);
  checkSoon(promise);
}

/**
 * Makes a promise seem to settle late to the handlers that are added from now on. It remains the same object, and gets
 * no handler of ours. `await` calls a promise's own `then` only if its constructor is not `Promise` itself.
 */
export function delaySettling(promise: Promise<unknown>, delayMs: number): void {
  const waiting: Listener[] = [];
  const over = new real.Promise<void>((resolve) => {
    const release: Listener = (error) => {
      delayed.delete(promise);
      for (const key of ['then', 'constructor']) Reflect.deleteProperty(promise, key);
      for (const listener of waiting) listener(error);
      resolve();
    };
    // Nothing is slowed down by a promise that nothing waits for, so its delay starts only with its first handler.
    const consumed = new real.Promise<void>((start) => {
      whenConsumed(promise, () => {
        start();
        return true;
      });
    });
    whenSettled(promise, (error) => {
      void consumed.then(afterTurns.bind(undefined, delayMs, release.bind(undefined, error)));
    });
  });
  delayed.set(promise, waiting);
  const then = promise.then.bind(promise);
  const wait = (): Promise<unknown> => over.then(() => promise);
  const lateThen: typeof then = (...handlers) => {
    // With another constructor, V8 does not say which promise gets the handler.
    consume(promise);
    return then(wait, wait).then(...handlers);
  };
  for (const [key, value] of Object.entries({ then: lateThen, constructor: new Proxy(promise.constructor, {}) }))
    Reflect.defineProperty(promise, key, { value, configurable: true, writable: true });
}

/** Waits in short steps, so that a process that is paused or blocked does not use up the time of its other work. */
function afterTurns(delayMs: number, run: () => void): void {
  if (delayMs <= 0) run();
  else real.setTimeout(afterTurns, Math.min(delayMs, TURN_MS), delayMs - TURN_MS, run);
}

/** V8 reports a promise before it changes state, and also when it is only resolved with another promise. */
function checkSoon(promise: Promise<unknown>): void {
  soon(() => {
    const waiting = listeners.get(promise);
    if (waiting === undefined) return;
    const state = stateOf(promise);
    if (state?.[1] !== undefined) return;
    listeners.delete(promise);
    for (const listener of waiting) listener(state ? (state[2] ?? 'Error') : undefined);
  });
}

/** `inspect` is Node's only public way to read a promise's state. It returns null for a fulfilled promise. */
function stateOf(promise: Promise<unknown>): RegExpExecArray | null {
  try {
    return STATE.exec(inspect(promise, INSPECT_OPTIONS));
  } catch {
    // Only a value can make it throw, so the promise has settled.
    return null;
  }
}
