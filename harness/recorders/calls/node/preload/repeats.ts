/** Stops the recording of functions and call sites that no diagram names, once they have been seen often enough. */
import type { FunctionInfo, SiteInfo } from '../rewritten.ts';
import { plan } from './plan.ts';

type Code = FunctionInfo | SiteInfo;

/** What this module needs of a call. */
interface Caller {
  readonly parent: Caller | undefined;
  readonly details: { readonly site?: SiteInfo; readonly body?: FunctionInfo };
}

/** The repeats between two drawn calls, in a recording that is not broad. A prose arrow may stand for one of them. */
const REPEATS_MAX = 20;

const countsByRoot = new WeakMap<Caller, Map<Code, number>>();
/** A drawn call inside an undrawn one must not seem to come from the caller of both, so these are always recorded. */
const aroundDrawnCalls = new WeakSet<Code>();
let outermost = { test: undefined as number | undefined, counts: new Map<Code, number>() };

/** `count` changes whenever a function that was repeated too often may be recorded again. */
export const restarts = { count: 0 };

/** Counts a call below `root`, or among the outermost calls of a test. */
export function isRepeatedTooOften(code: Code, root: Caller | undefined, test: number | undefined): boolean {
  if (aroundDrawnCalls.has(code)) return false;
  if (root === undefined && outermost.test !== test) outermost = { test, counts: new Map() };
  let counts = root === undefined ? outermost.counts : countsByRoot.get(root);
  if (counts === undefined) countsByRoot.set(root as Caller, (counts = new Map<Code, number>()));
  const count = (counts.get(code) ?? 0) + 1;
  counts.set(code, count);
  return count > (plan.repeatsMax ?? REPEATS_MAX);
}

/** Restarts the counts, so that each iteration of a drawn loop has all of its calls. */
export function noteDrawnCall(root: Caller | undefined, parent: Caller | undefined): void {
  if (plan.repeatsMax !== undefined || root === undefined) return;
  countsByRoot.delete(root);
  restarts.count++;
  for (let call = parent; call !== undefined; call = call.parent) {
    const code = call.details.site ?? call.details.body;
    if (code !== undefined) aroundDrawnCalls.add(code);
  }
}
