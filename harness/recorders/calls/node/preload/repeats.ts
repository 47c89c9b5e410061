/** Stops the recording of functions and call sites that no diagram names, once they have been seen often enough. */
import type { FunctionInfo, SiteInfo } from '../rewritten.ts';
import { isFullyNamed, plan } from './plan.ts';

type Code = FunctionInfo | SiteInfo;

/** What this module needs of a call. */
interface Caller {
  readonly parent: Caller | undefined;
  readonly details: { readonly site?: SiteInfo; readonly body?: FunctionInfo; readonly bodyId?: string | undefined };
}

/** If every arrow is named, an undrawn call only has to show that it exists. A prose arrow may stand for any repeat. */
const REPEATS_MAX = plan.repeatsMax ?? (isFullyNamed ? 3 : 20);
const UTILITY = { calls: 500, callsPerRoot: 2 };

const participants = new Set<string | undefined>(plan.participants);
/** By the ID of a body. */
const usages = new Map<
  string | undefined,
  { calls: number; roots: number; lastRoot?: Caller | undefined; reachesOutside: boolean }
>();
const countsByRoot = new WeakMap<Caller, Map<Code, number>>();
/** A drawn call inside an undrawn one must not seem to come from the caller of both, so these are always recorded. */
const aroundDrawnCalls = new WeakSet<Code>();
let outermost = { test: undefined as number | undefined, counts: new Map<Code, number>() };

/** Counts a call below `root`, or among the outermost calls of a test. */
export function isRepeatedTooOften(code: Code, root: Caller | undefined, test: number | undefined): boolean {
  if (aroundDrawnCalls.has(code)) return false;
  if (root === undefined && outermost.test !== test) outermost = { test, counts: new Map() };
  let counts = root === undefined ? outermost.counts : countsByRoot.get(root);
  if (counts === undefined) countsByRoot.set(root as Caller, (counts = new Map<Code, number>()));
  const count = (counts.get(code) ?? 0) + 1;
  counts.set(code, count);
  return count > REPEATS_MAX;
}

/** Whether a function is a utility, as `RecordingPlan.participants` defines it. */
export function isUtility({ site, bodyId }: Caller['details'], root: Caller | undefined): boolean {
  if (root === undefined || participants.has(site?.file)) return false;
  const usage = usages.get(bodyId);
  if (usage === undefined || usage.reachesOutside) return false;
  if (usage.calls >= Math.max(UTILITY.calls, UTILITY.callsPerRoot * usage.roots)) return true;
  usage.calls++;
  if (usage.lastRoot !== root) usage.roots++;
  usage.lastRoot = root;
  return false;
}

/** Takes note of a call that has ended. */
export function noteUsage({ parent, details: { body, bodyId } }: Caller): void {
  if (plan.participants === undefined) return;
  const outer = usages.get(parent?.details.bodyId);
  if (body === undefined && outer !== undefined) outer.reachesOutside = true;
  if (body !== undefined && bodyId !== undefined && !participants.has(body.file) && !usages.has(bodyId))
    usages.set(bodyId, { calls: 0, roots: 0, lastRoot: undefined, reachesOutside: false });
}

/** Restarts the counts, so that each iteration of a drawn loop has all of its calls. */
export function noteDrawnCall(root: Caller | undefined, parent: Caller | undefined): void {
  if (plan.repeatsMax !== undefined || root === undefined) return;
  if (!isFullyNamed) countsByRoot.delete(root);
  for (let call = parent; call !== undefined; call = call.parent) {
    const code = call.details.site ?? call.details.body;
    if (code !== undefined) aroundDrawnCalls.add(code);
  }
}
