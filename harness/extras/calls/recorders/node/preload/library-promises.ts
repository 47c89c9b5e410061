/** Watches the promises of libraries such as Bluebird and Q. V8 does not report them, but they can be asked for their state. */
import { types } from 'node:util';
import { errorName, methodOf } from './values.ts';

interface Inspectable {
  isPending(): boolean;
  isRejected(): boolean;
  reason?(): unknown;
}

/** Each is asked at the start and the end of every call. Beyond this many, a call ends when it returns. */
const WATCHED_MAX = 200;

const watched = new Map<number, { readonly promise: Inspectable; readonly end: (error?: string) => void }>();

const isInspectable = (value: unknown): value is Inspectable =>
  !types.isProxy(value) && ['isPending', 'isRejected', 'then'].every((name) => methodOf(value, name) !== undefined);

/** Says whether the result of the call with this ID is such a promise. If so, `end` is called after it has settled. */
export function watchLibraryPromise(id: number, promise: unknown, end: (error?: string) => void): boolean {
  if (watched.size >= WATCHED_MAX || !isInspectable(promise)) return false;
  watched.set(id, { promise, end });
  return true;
}

/** Ends the calls whose promises have settled, each before its caller. */
export function endSettledCalls(): void {
  if (watched.size === 0) return;
  const settled = [...watched].filter(([, { promise }]) => !promise.isPending()).sort(([one], [other]) => other - one);
  for (const [id] of settled) watched.delete(id);
  for (const [, { promise, end }] of settled) end(promise.isRejected() ? errorName(promise.reason?.()) : undefined);
}
