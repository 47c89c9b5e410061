/** Follows lazy queries, as of Knex, Prisma or Mongoose. They are sent only when something calls their `then`. */
import type { SiteInfo } from '../rewritten.ts';
import { currentCall, endAsLastSeen, endCall, isOpen, linger, type Call } from './calls.ts';
import { classesOf, describeCallee, isObject, methodOf } from './values.ts';
import { now } from './writer.ts';

/** The calls that have built a query, which has not been sent yet. */
const builders = new WeakMap<object, readonly Call[]>();
/** The objects that code holds on to, and may await later: the `query` in `query.where(…).limit(…);`. */
const held = new WeakSet<object>();

/** Thenables whose work has already started: the promises of libraries, and a server's response. */
const EAGER_CLASS = /^(?:Promise|_?Reply)$/;

function isLazy(value: unknown): value is object {
  const then = methodOf(value, 'then');
  if (then === undefined || classesOf(value).some((name) => EAGER_CLASS.test(name))) return false;
  return !describeCallee(then).isBound;
}

/** Keeps a call open if its result may be a query that is sent later, or never. */
export function keepsIfLazy(call: Call, result: unknown): boolean {
  const { site } = call.details;
  if (site === undefined || site.use === 'awaited' || site.use === 'caught' || !isObject(result)) return false;
  // In `db.insert(table).values(row)`, only the last result has `then`.
  if (!isLazy(result) && (site.use !== 'chained' || call.details.body !== undefined)) return false;
  builders.set(result, [...(builders.get(result) ?? []).filter(isOpen), call]);
  linger(call);
  return true;
}

/** Whether a site is part of a statement that may drop a query. */
export function mayDropQuery({ use, isOnResult }: SiteInfo, self: unknown): boolean {
  if ((use !== 'chained' && use !== 'dropped') || !isObject(self)) return false;
  if (use === 'chained' && isOnResult !== true) held.add(self);
  return isOnResult === true && builders.has(self);
}

/** Follows a query from one call of a dropped chain to the next. After the last, it is known never to be sent. */
export function followChain(site: SiteInfo, receiver: unknown, args: readonly unknown[], result: unknown): void {
  if (site.use !== 'chained' && site.use !== 'dropped') return;
  const parts = [site.isOnResult === true ? receiver : undefined, result].filter(isObject);
  const calls = [...new Set(parts.flatMap((part) => builders.get(part) ?? []))];
  if (calls.length === 0) return;
  for (const part of parts) builders.delete(part);
  if (!isObject(result) || site.use === 'dropped') {
    const isHeld = (query: object): boolean =>
      held.has(query) || args.includes(query) || (query === receiver && site.isOnResult !== true);
    const isUnsent = isLazy(result) && !isHeld(result);
    for (const call of calls) {
      if (isUnsent) call.details.isUnsent = true;
      endAsLastSeen(call);
    }
  } else builders.set(result, calls);
}

/** A query that is awaited later than it was built happens now. */
export function awaitQuery(value: unknown): void {
  if (!isObject(value)) return;
  for (const call of builders.get(value) ?? [])
    if (isOpen(call) && call.parent === currentCall() && call.details.body === undefined) {
      call.start = now();
      endCall(call);
    }
}
