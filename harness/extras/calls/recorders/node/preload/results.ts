/** Decides from a call's result when it ends, and notes whether its caller waited for it. */
import { types } from 'node:util';
import { endsByCallback } from './callbacks.ts';
import { currentCall, enclosingCalls, endCall, type Call } from './calls.ts';
import { delayResult } from './delays.ts';
import { keepsIfLazy } from './lazy.ts';
import { watchLibraryPromise } from './library-promises.ts';
import { consume, isPlainPromise, whenConsumed, whenSettled } from './promises.ts';
import { latestTime, now, write } from './writer.ts';

/** Each says whether it will end a call later, although the result is no promise of the language. */
const KEEPS_OPEN = [endsByCallback, endsByLibraryPromise, keepsIfLazy];

/** Ends a call now, or when its promise settles, its callback is called or its lazy work starts. */
export function endWithResult(call: Call, result: unknown): void {
  if (!types.isPromise(result)) {
    if (!KEEPS_OPEN.some((keeps) => keeps(call, result))) endCall(call);
    return;
  }
  // To return a promise is to pass it on.
  consume(result);
  call.details.callback = undefined;
  if (call.details.site !== undefined && call.details.site.use !== 'awaited' && isPlainPromise(result))
    watchForAwait(call, result);
  call.details.delayMs = delayResult(result, call.test, call.details.site, call.details.body);
  whenSettled(result, (error) => {
    // A caller that has returned did not wait, even if an instant mock's promise is the first to be looked at.
    for (const outer of enclosingCalls(call.parent))
      if (outer.details.hasReturned === true && outer.details.delayMs === undefined) endCall(outer);
    endCall(call, error);
  });
}

function endsByLibraryPromise(call: Call, result: unknown): boolean {
  return watchLibraryPromise(call.id, result, (error) => {
    endCall(call, error);
  });
}

function watchForAwait(call: Call, promise: Promise<unknown>): void {
  const { details } = call;
  let errorHandlers = details.site?.use === 'caught' ? 1 : 0;
  const returnedAt = latestTime();
  details.isUnawaited = true;
  whenConsumed(promise, () => {
    // V8 also reports an async function's own promise when the function awaits a plain value.
    if (enclosingCalls(currentCall()).includes(call) || errorHandlers-- > 0) return false;
    details.isUnawaited = false;
    if (latestTime() !== returnedAt) write({ kind: 'await', call: call.id, at: now() });
    return true;
  });
}
