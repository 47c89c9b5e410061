/** Checks one run with faults against one diagram. This module is pure. */
import { checkRuns } from '../../../checking/driver/index.ts';
import { INJECTED, type Crash } from '../inject/index.ts';
import { EXTERNAL_CALLER } from '../events/index.ts';
import type { SpanEnd, Trace } from '../../../core/trace/index.ts';
import type { InstanceVerdict } from '../../../core/verdict/index.ts';
import { ancestorsOf, CallTree, isUnsuccessful, joinRequests, returnedMs, subtreeOf, type Call } from './call-tree.ts';
import type { Drawing } from './drawing.ts';
import { assumedSafeIn } from './repeats.ts';
import { repeated, type Decision, type RuleContext } from './rule.ts';
import { shapeKey, type Site } from './sites.ts';
import {
  arrowsOf,
  isRecorded,
  isSettled,
  judgeIfFailed,
  judgeStrike,
  resentAfter,
  strikeOf,
  violated,
} from './strike.ts';
import type { Deviation, Injected, Strike, StrikeDecision } from './strike.ts';
import { surplusAfter, type Runs } from './surplus.ts';
import type { FaultRun } from './types.ts';
import { judgeUnanswered } from './unanswered.ts';

const SAME_KEY = 'which is safe only if both requests give it the same key; send an Idempotency-Key to show that';

export interface Judgement {
  readonly drawing: Drawing;
  /** Undefined for a request that had no fault of its own. */
  readonly strike: Strike | undefined;
  readonly decision: StrikeDecision;
  /** The calls of the request, to draw it. */
  readonly calls: readonly Call[];
}

export interface JudgedRun {
  readonly tree: CallTree;
  readonly judgements: readonly Judgement[];
}

/**
 * Decides the result of each fault in a run. `sites` and `usualCalls` come from the run without faults. A fault
 * gets no result if another fault may have affected its request.
 */
export function judgeRun(
  drawing: Drawing,
  run: FaultRun,
  sites: readonly Site[],
  usualCalls: readonly Call[],
): JudgedRun {
  const { trace, injection, timedOutAtMs } = run;
  const tree = new CallTree(drawing.unscoped, trace, injection.calls);
  if (hasDrawnRoots(tree, drawing))
    for (const instance of instancesIn(drawing, trace)) joinRequests(callsOf(instance, tree));
  const usual = new Map(sites.map((site) => [shapeKey(site.observed.request, site.observed.call), site]));
  const injected = injection.plans.flat().filter((result) => result.status === 'injected');
  const strikes = injected.flatMap((one) => strikeOf(one, tree, usual.get(shapeKey(one.at.request, one.fault.call))));
  const context: RuleContext = {
    drawing,
    usualTimes: ({ observed }) => (observed && usual.get(shapeKey(observed.request, observed.call))?.times) ?? 1,
  };
  const [crash] = injection.crashes;
  if (crash !== undefined)
    return { tree, judgements: judgeCrash(crash, injected, strikes, { ...context, usualCalls }) };
  const touched = new Set(injected.flatMap(({ touchedTraceIds }) => touchedTraceIds));
  const own = strikes.filter((strike) => !touched.has(strike.injected.at.traceId ?? ''));
  const failures = new Map(
    own.map((strike) => [strike, judgeFailed(strike, context, { calls: tree.calls, usual: usualCalls })]),
  );
  const superseded = [...failures.values()].flatMap((one) => (one?.status === 'held' ? (one.superseded ?? []) : []));
  const checked = without(trace, [...superseded, ...injected.flatMap((one) => resentAfter(one, tree))]);
  const deviations = deviationsIn(drawing, checked, tree);
  const timed = deviations.some(isInconclusive) ? deviationsIn(drawing, onOneClock(checked, tree), tree) : [];
  const unanswered = new Map(strikes.map((strike) => [strike, judgeUnanswered(strike, drawing, timedOutAtMs)]));
  // If no request with a fault hung, any of the faults may have kept the command from finishing.
  const isStuck = timedOutAtMs !== undefined && [...unanswered.values()].every((one) => one === undefined);
  const withProof = (decision: StrikeDecision, { call, message }: Strike): StrikeDecision => {
    if (isStuck) return { status: 'inconclusive', reason: 'the run with this fault timed out' };
    const assumed = decision.status === 'held' && call !== undefined ? assumedSafeIn(call) : undefined;
    if (assumed !== undefined) return { status: 'warning', reason: `${drawing.quote(assumed)} ran twice, ${SAME_KEY}` };
    // A proxy alone shows a retry, but not whether the caller reported the failure or ignored it.
    if (call?.event.from !== EXTERNAL_CALLER || call.fault === 'delay' || 'superseded' in decision) return decision;
    const reason = `${drawing.nameOf(message.from)} sends no spans, so what it did after the failure is not known`;
    return { status: 'not-reached', reason };
  };
  const judgements = own.flatMap((strike): Judgement[] => {
    const usually = deviations.find((one) => includes(one, strike));
    const deviation = (isInconclusive(usually) ? overtakingIn(timed, strike, drawing) : undefined) ?? usually;
    const isExcused = own.some((other) => deviation && includes(deviation, other) && isSettled(failures.get(other)));
    const byRule = judgeStrike(strike, { drawing, failure: failures.get(strike), deviation, isExcused });
    const decision = byRule.status === 'violated' ? byRule : (unanswered.get(strike) ?? withProof(byRule, strike));
    if (decision.status === 'violated' && decision.kind === 'violation' && isDisturbed(strike, deviation, injected))
      return [];
    const culprit = decision.status === 'violated' ? decision.culprit?.call : undefined;
    const retry = culprit ? [...ancestorsOf(culprit), culprit] : [];
    return [{ drawing, strike, decision, calls: [...requestOf(strike, tree), ...(deviation?.calls ?? []), ...retry] }];
  });
  const faulted = new Set([...touched, ...injected.map(({ at }) => at.traceId)]);
  const bystanders = deviations.filter(
    (one) =>
      !strikes.some((strike) => includes(one, strike)) &&
      ![...one.calls].some(({ event }) => faulted.has(event.traceId)),
  );
  const hasFailures =
    injected.some(({ fault }) => fault.kind !== 'delay') ||
    own.some((strike) => failures.get(strike) !== undefined || !isRecorded(strike.call));
  return {
    tree,
    judgements: [...judgements, ...bystanders.flatMap((one) => judgeBystander(one, drawing, hasFailures))],
  };
}

/** Whether a call that can get a fault starts a trace of its own, as those that only a proxy saw do. */
export const hasDrawnRoots = ({ calls }: CallTree, drawing: Drawing): boolean =>
  calls.some(({ parent, messages }) => !parent && messages.some((one) => drawing.calls.includes(one)));

/** Applies the rule for failed calls, and then counts the request's writes over the whole run. */
function judgeFailed(strike: Strike, context: RuleContext, runs: Runs): Decision | undefined {
  const decision = judgeIfFailed(strike, context);
  if (strike.call === undefined || decision === undefined || decision.status === 'violated') return decision;
  const repeats = surplusAfter(strike.call, runs, context.drawing).map((one) =>
    repeated(one, one.first, context.drawing),
  );
  return repeats.find(({ status }) => status === 'violated') ?? repeats[0] ?? decision;
}

const isInconclusive = (deviation: Deviation | undefined): boolean => deviation?.instance.outcome === 'inconclusive';

/**
 * Gives the same host to all processes whose calls the injector saw. They all run on this machine, so their times are
 * comparable even without a `host.name`.
 */
function onOneClock(trace: Trace, { calls }: CallTree): Trace {
  const senders = calls.flatMap(({ observed, event }) => (observed && event.span?.sender) ?? []);
  const clocks = new Set(senders.map(({ clock }) => clock));
  const host = senders.find((one) => one.host !== undefined)?.host ?? 'this machine';
  const placed = (end: SpanEnd): SpanEnd => (clocks.has(end.clock) ? { ...end, host } : end);
  const events = trace.events.map((one) => {
    const { span } = one.event;
    if (span === undefined) return one;
    const ends = { sender: placed(span.sender), receiver: placed(span.receiver) };
    return { ...one, event: { ...one.event, span: { ...span, ...ends } } };
  });
  return { ...trace, events };
}

/**
 * The instance with the delayed call, keeping only the violations in which a message overtook that call. The delay did
 * not cause any other violation.
 */
function overtakingIn(deviations: readonly Deviation[], strike: Strike, drawing: Drawing): Deviation | undefined {
  const deviation = deviations.find((one) => includes(one, strike));
  if (deviation === undefined || strike.call?.fault !== 'delay') return undefined;
  const own = arrowsOf([strike.call], drawing);
  const violations = deviation.instance.violations.filter(({ mustFollow }) => own.includes(mustFollow));
  return violations.length === 0 ? undefined : { ...deviation, instance: { ...deviation.instance, violations } };
}

/** Whether the request has an error that its own faults do not explain, after a failure in another request. */
function isDisturbed(
  { injected: { at } }: Strike,
  deviation: Deviation | undefined,
  all: readonly Injected[],
): boolean {
  const isUnexplained = (call: Call): boolean =>
    isUnsuccessful(call) &&
    call.replyMessages.length === 0 &&
    subtreeOf(call).every(({ fault }) => (fault ?? 'delay') === 'delay');
  // The other failure may come later than this request's own fault: its test then stops the services under this request.
  const isBefore = ({ fault, at: other }: Injected, call: Call): boolean =>
    fault.kind !== 'delay' && other.traceId !== at.traceId && other.atMs < Math.max(at.atMs, returnedMs(call));
  return [...(deviation?.calls ?? [])].some((call) => isUnexplained(call) && all.some((one) => isBefore(one, call)));
}

/**
 * Checks a request that had no fault. It may fail because an earlier one did: a circuit breaker opened, or the test
 * lacks data that it meant to create.
 */
function judgeBystander(deviation: Deviation, drawing: Drawing, hasFailures: boolean): Judgement[] {
  const {
    outcome,
    violations: [violation],
  } = deviation.instance;
  if (outcome !== 'violates' || violation === undefined) return [];
  const calls = [...deviation.calls];
  const isCutOff = deviation.instance.violations.every(({ kind }) => kind === 'missing');
  const decision: Decision =
    hasFailures && (calls.some(isUnsuccessful) || isCutOff)
      ? { status: 'warning', reason: `after a fault in another request: ${violation.text}` }
      : violated(violation, deviation, 'this request had no fault, so look for state that requests share');
  return [{ drawing, strike: undefined, decision, calls }];
}

/** A crash loses spans and fails later requests, so only the last fault before it gets a result. */
function judgeCrash(
  crash: Crash,
  all: readonly Injected[],
  strikes: readonly Strike[],
  context: RuleContext & { readonly usualCalls: readonly Call[] },
): Judgement[] {
  const [last] = all.filter(({ at }) => at.atMs <= crash.atMs).sort((a, b) => b.at.atMs - a.at.atMs);
  const strike = strikes.find(({ injected }) => injected === last);
  if (strike === undefined) return [];
  const { call } = strike;
  const reason = `${crash.service} crashed (${crash.message})`;
  const failure = judgeIfFailed(strike, context);
  // Any other error may be that of a test, which runs in the service's process or is itself the client.
  const isOwn = crash.message.includes(INJECTED) && context.usualCalls.some(({ event }) => event.to === crash.service);
  const byCrash: StrikeDecision = isOwn
    ? {
        status: 'violated',
        kind: 'crashed',
        reason: `${crash.service} crashed after ${context.drawing.quote(strike.message)} failed: ${crash.message}`,
        hint: 'catch the error, or listen for the "error" event of the connection',
        cause: { problem: `crash of ${crash.service}`, arrow: null },
      }
    : { status: 'inconclusive', reason: isRecorded(call) ? reason : `${reason} and lost the request's spans` };
  const decision = failure?.status === 'violated' ? failure : byCrash;
  return [
    { drawing: context.drawing, strike, decision, calls: call ? subtreeOf(ancestorsOf(call).at(-1) ?? call) : [] },
  ];
}

function without(trace: Trace, attempts: readonly Call[]): Trace {
  const events = new Set(attempts.flatMap(subtreeOf).flatMap(({ event, reply }) => [event, reply]));
  return { ...trace, events: trace.events.filter(({ event }) => !events.has(event)) };
}

const instancesIn = ({ contract }: Drawing, trace: Trace): readonly InstanceVerdict[] =>
  checkRuns(contract, trace, { complete: true, timelines: true }).instances;

function deviationsIn(drawing: Drawing, trace: Trace, tree: CallTree): readonly Deviation[] {
  return instancesIn(drawing, trace)
    .filter(({ outcome }) => outcome !== 'conforms')
    .map((instance) => ({ instance, calls: callsOf(instance, tree) }));
}

/** The calls that an instance's arrows consumed, and those nested in them. */
export const callsOf = ({ timeline, excerpt }: InstanceVerdict, tree: CallTree): ReadonlySet<Call> =>
  new Set((timeline ?? excerpt).flatMap(({ event }) => tree.find(event) ?? []).flatMap(subtreeOf));

function includes({ calls }: Deviation, { call, injected }: Strike): boolean {
  if (call?.parent !== undefined) return [call, ...ancestorsOf(call)].some((one) => calls.has(one));
  return [...calls].some(({ event }) => event.traceId === injected.at.traceId);
}

function requestOf({ call, injected }: Strike, tree: CallTree): readonly Call[] {
  const top = call && (ancestorsOf(call).findLast(({ messages }) => messages.length > 0) ?? call);
  if (top === undefined) return tree.calls.filter(({ event }) => event.traceId === injected.at.traceId);
  return top === call || top.parent === undefined ? top.siblings.flatMap(subtreeOf) : subtreeOf(top);
}
