/** Observes promises without adding handlers to them, which would hide unhandled rejections. */
import { inspect } from 'node:util';
import { promiseHooks } from 'node:v8';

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

const listeners = new WeakMap<object, Listener[]>();
/** The listeners that wait for the end of a delay. */
const delayed = new WeakMap<object, Listener[]>();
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
    init(promise) {
      newest = promise;
    },
    settled(promise) {
      if (listeners.has(promise)) checkSoon(promise);
    },
  });
}

/** The promise that was created last. At the start of an async function, it is the function's own. */
export const newestPromise = (): Promise<unknown> | undefined => newest;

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
    whenSettled(promise, (error) => real.setTimeout(release, delayMs, error));
  });
  delayed.set(promise, waiting);
  const then = promise.then.bind(promise);
  const wait = (): Promise<unknown> => over.then(() => promise);
  const lateThen: typeof then = (...handlers) => then(wait, wait).then(...handlers);
  for (const [key, value] of Object.entries({ then: lateThen, constructor: new Proxy(promise.constructor, {}) }))
    Reflect.defineProperty(promise, key, { value, configurable: true, writable: true });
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
