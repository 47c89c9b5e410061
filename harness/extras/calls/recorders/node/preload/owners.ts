/** Finds the call that asked for some work. A queue or limiter may run it in the async context of another call. */
import type { FunctionInfo, SiteInfo } from '../rewritten.ts';
import { currentCall, enclosingCalls, isDrawn, isOpen, recordedCallOf, type Call } from './calls.ts';
import { drawnNames } from './plan.ts';
import { currentTestId } from './tests.ts';
import { describeCallee } from './values.ts';
import { write } from './writer.ts';

/** By the ID of a body: the open calls that have passed it on as a value, and for which it has not run yet. */
const askers = new Map<string, Call[]>();
const reported = new WeakMap<SiteInfo, Call>();

const hasBody = ({ details }: Call): boolean => details.site === undefined || details.body !== undefined;

const isServing = (calls: readonly Call[]): boolean => calls.some(({ details }) => details.http?.role === 'server');

/** Whether a function that `creator` has made runs for that call, although the calls in `outer` are running it. */
export function runsForCreator(
  { name, isJob, isContinuation }: FunctionInfo,
  creator: Call,
  outer: readonly Call[],
): boolean {
  if (isContinuation === true) return true;
  if (outer.includes(creator) || creator.test !== currentTestId()) return false;
  // A handler belongs to its request, and not to the call that has set up the server.
  if (isServing(outer) && !isServing(enclosingCalls(creator))) return false;
  if (isOpen(creator)) return true;
  if (!drawnNames.has(name) && isLeftOver(outer.find(hasBody), creator)) return true;
  // A drawn call of another function may run the hooks that earlier calls have left.
  const isSameFunction = outer.some(({ details }) => details.body === creator.details.body);
  return isJob === true && (isSameFunction || !outer.some((call) => isOpen(call) && isDrawn(call.details)));
}

/** A stream runs its reader in the context of the earlier step that filled it, although that step has ended. */
const isLeftOver = (context: Call | undefined, creator: Call): boolean =>
  context?.root !== undefined && context.root === creator.root && !isOpen(context) && context.start < creator.start;

/** The call for which a body runs if no call site leads to it. */
export function askerOf(id: string, current: Call | undefined): Call | undefined {
  const waiting = askers.get(id)?.filter(isOpen);
  if (waiting === undefined) return current;
  const outer = enclosingCalls(current);
  const own = waiting.findIndex((call) => outer.includes(call));
  const [asker] = waiting.splice(Math.max(own, 0), 1);
  if (waiting.length === 0) askers.delete(id);
  else askers.set(id, waiting);
  return own < 0 ? (asker ?? current) : current;
}

/** Takes note of a drawn function that is passed on as a value. Only the project's own functions report their start. */
export function noteReference(site: SiteInfo, value: unknown): void {
  const call = recordedCallOf(currentCall());
  if (call === undefined || typeof value !== 'function') return;
  const { bodyId } = describeCallee(value);
  if (bodyId !== undefined) askers.set(bodyId, [...new Set(askers.get(bodyId)).add(call)].filter(isOpen));
  else if (reported.get(site) !== call) {
    reported.set(site, call);
    const { name, file, line } = site;
    const reason = `${file}:${line} uses ${name} as a value, and such a call of a mock or a library cannot be recorded`;
    write({ kind: 'gap', call: call.id, name, reason });
  }
}
