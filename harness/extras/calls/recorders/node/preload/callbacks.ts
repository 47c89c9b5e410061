/**
 * Ends a call when its callback is called. A callback is never replaced, since tests compare it. So that is seen only at
 * a recorded call site, or at the start of a recorded body.
 */
import { enclosingCalls, endCall, isOpen, linger, type Call } from './calls.ts';
import { describeCallee, errorName } from './values.ts';

/** By call: the calls that it has made with a callback. */
const made = new WeakMap<Call, Set<Call>>();

export function expectCallback(call: Call, callback: unknown): void {
  if (typeof callback !== 'function') return;
  call.details.callback = callback;
  if (call.parent !== undefined) made.set(call.parent, (made.get(call.parent) ?? new Set<Call>()).add(call));
}

export const expectsCallbacks = (call: Call | undefined): boolean => call !== undefined && made.has(call);

/** Takes note that a call has returned, and says whether it stays open. */
export function endsByCallback(call: Call, result: unknown): boolean {
  if (call.details.callback !== undefined) {
    if (isOpen(call)) linger(call);
    return true;
  }
  // A handler such as `(request, response) => { … }` has no way to wait, and its reply is not its return.
  if (result === undefined) for (const inner of made.get(call) ?? []) if (inner.lastSeen !== undefined) reply(inner);
  return false;
}

/** Ends the calls around `current` that were given this function. Returns the call that the function is part of. */
export function callBack(current: Call | undefined, callback: object, args: readonly unknown[]): Call | undefined {
  const call = enclosingCalls(current).findLast(({ details }) => details.callback === callback);
  const isErrorFirst = args.length > 0 && ((args[0] ?? null) === null || Error.isError(args[0]));
  return call !== undefined && acceptReply(call, isErrorFirst, args[0]) ? call.parent : current;
}

/** Ends the call that `creator` has given the function `id` to, as that function starts. Returns whether there is one. */
export function enterCallback(id: string, creator: Call, outer: readonly Call[], error?: { value: unknown }): boolean {
  const calls = made.get(creator);
  if (calls === undefined) return false;
  const idOf = ({ details: { callback } }: Call): string | undefined => callback && describeCallee(callback).bodyId;
  // If the callback is a library's, as in `waterfall`, the next step shows that it was called.
  const isAnswered = (call: Call): boolean => idOf(call) === id || (!idOf(call) && call.lastSeen !== undefined);
  // A connection pool may call back in the context of another call.
  const call = outer.find((one) => calls.has(one) && isAnswered(one)) ?? [...calls].find((one) => idOf(one) === id);
  return call !== undefined && acceptReply(call, error !== undefined, error?.value);
}

/** A function that is called before the return may be the work of `transaction(callback)` or `each(callback)`. */
function acceptReply(call: Call, isErrorFirst: boolean, error: unknown): boolean {
  const isReply = isErrorFirst || call.lastSeen !== undefined;
  if (isReply) reply(call, Error.isError(error) ? errorName(error) : undefined);
  else call.details.callback = undefined;
  return isReply;
}

function reply(call: Call, error?: string): void {
  for (const inner of made.get(call) ?? []) if (inner.details.callback === call.details.callback) reply(inner, error);
  if (call.parent !== undefined) made.get(call.parent)?.delete(call);
  endCall(call, error);
}
