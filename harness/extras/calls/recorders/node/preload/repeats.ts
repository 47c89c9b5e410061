/** Counts the calls of undrawn functions and call sites, as `RecordingPlan.repeatsMax` describes. */
import type { FunctionInfo, SiteInfo } from '../rewritten.ts';
import { plan } from './plan.ts';

type Code = FunctionInfo | SiteInfo;

/** For each function or call site: its calls, and the stretch of the latest. */
type Counts = Map<Code, { calls: number; stretch: number }>;

/** What this module needs of a call. */
interface Caller {
  readonly parent: Caller | undefined;
  readonly root: Caller | undefined;
  readonly isInRun: boolean;
  readonly details: { readonly site?: SiteInfo; readonly body?: FunctionInfo };
  hasDrawnCall: boolean;
}

/** Outside the runs, a call only has to show that it exists. */
const OUTSIDE_RUNS_MAX = 3;
/** A drawn call inside an undrawn one must not seem to come from the caller of both. */
const AROUND_DRAWN_CALLS_MAX = 1000;

const proseFiles = new Set(plan.proseFiles);
const inRuns = { byRoot: new WeakMap<Caller, Counts>(), callsMax: plan.repeatsMax };
const outsideRuns = { byRoot: new WeakMap<Caller, Counts>(), callsMax: OUTSIDE_RUNS_MAX };
const aroundDrawnCalls = new WeakSet<Code>();
let outermost: { readonly test?: number | undefined; readonly counts: Counts } = { counts: new Map() };
/** Numbers the stretches of time between two drawn calls. */
let stretch = 0;

/** Counts a call, and says whether it is above its limit. */
export function isRepeatedTooOften(
  code: Code,
  { isMock }: { readonly isMock?: boolean },
  parent: Caller | undefined,
  test: number | undefined,
): boolean {
  const { byRoot, callsMax } = parent?.isInRun === false ? outsideRuns : inRuns;
  const count = countOf(code, parent === undefined ? countsOfTest(test) : countsBelow(parent, byRoot));
  const isAround = aroundDrawnCalls.has(code);
  const restarts = isAround || isMock === true || proseFiles.has(code.file);
  if (restarts && count.stretch !== stretch) count.calls = 0;
  count.stretch = stretch;
  return ++count.calls > (isAround ? AROUND_DRAWN_CALLS_MAX : callsMax);
}

function countsOfTest(test: number | undefined): Counts {
  if (outermost.test !== test) outermost = { test, counts: new Map() };
  return outermost.counts;
}

const countsBelow = (parent: Caller, byRoot: WeakMap<Caller, Counts>): Counts =>
  byRoot.getOrInsertComputed(parent.root ?? parent, (): Counts => new Map());

const countOf = (code: Code, counts: Counts): { calls: number; stretch: number } =>
  counts.getOrInsertComputed(code, () => ({ calls: 0, stretch }));

/** Takes note of a drawn call inside `parent`. */
export function noteDrawnCall(parent: Caller | undefined): void {
  stretch++;
  for (let call = parent; call?.hasDrawnCall === false; call = call.parent) {
    call.hasDrawnCall = true;
    const code = call.details.site ?? call.details.body;
    if (code !== undefined) aroundDrawnCalls.add(code);
  }
}
