/** Judges one run with faults against one diagram. It is pure. */
import { check } from '../checker/index.ts';
import type { ContractMessage } from '../contract/index.ts';
import type { Crash, FaultResult } from '../inject/index.ts';
import type { Trace } from '../trace/index.ts';
import type { InstanceVerdict, Violation } from '../verdict/index.ts';
import { ancestorsOf, CallTree, hasFailed, isUnsuccessful, returnedMs, subtreeOf, type Call } from './call-tree.ts';
import type { Drawing } from './drawing.ts';
import { timesMade } from './repeats.ts';
import { isAwaited, judgeFailure, mayBeSkipped, senderOf, type Decision, type RuleContext } from './rule.ts';
import { shapeKey, type Shot, type Site } from './sites.ts';
import type { FaultRun } from './types.ts';

type Injected = Extract<FaultResult, { status: 'injected' }>;

/** A fault that struck a drawn call. `call` is undefined if no span recorded it. */
export interface Strike extends Shot {
  readonly message: ContractMessage;
  readonly call: Call | undefined;
  readonly injected: Injected;
}

export interface Judgement {
  readonly drawing: Drawing;
  /** Undefined for a request that had no fault of its own. */
  readonly strike: Strike | undefined;
  readonly decision: Decision | { readonly status: 'inconclusive'; readonly reason: string };
  /** The calls of the request, to draw it. */
  readonly calls: readonly Call[];
}

export interface JudgedRun {
  readonly tree: CallTree;
  readonly judgements: readonly Judgement[];
}

/** An instance that does not conform, with its calls. */
interface Deviation {
  readonly instance: InstanceVerdict;
  readonly calls: ReadonlySet<Call>;
}

const NO_SPANS = 'the request never finished, or its spans were lost';

/** `sites` are those of the run without faults. A fault that another one may have disturbed gets no judgement. */
export function judgeRun(drawing: Drawing, { trace, injection }: FaultRun, sites: readonly Site[]): JudgedRun {
  const tree = new CallTree(drawing, trace, injection.calls);
  const usual = new Map(sites.map((site) => [shapeKey(site.observed.request, site.observed.call), site]));
  const injected = injection.plans.flat().filter((result) => result.status === 'injected');
  const strikes = injected.flatMap((one) => strikeOf(one, tree, usual.get(shapeKey(one.at.request, one.fault.call))));
  const context: RuleContext = {
    drawing,
    usualTimes: ({ observed }) => (observed && usual.get(shapeKey(observed.request, observed.call))?.times) ?? 1,
  };
  const [crash] = injection.crashes;
  if (crash !== undefined) return { tree, judgements: judgeCrash(crash, injected, strikes, context) };
  const touched = new Set(injected.flatMap(({ touchedTraceIds }) => touchedTraceIds));
  const own = strikes.filter((strike) => !touched.has(strike.injected.at.traceId ?? ''));
  const failures = new Map(own.map((strike) => [strike, judgeIfFailed(strike, context)]));
  const superseded = [...failures.values()].flatMap((one) => (one?.status === 'held' ? (one.superseded ?? []) : []));
  const deviations = deviationsIn(drawing, without(trace, superseded), tree);
  const judgements = own.map((strike): Judgement => {
    const deviation = deviations.find((one) => includes(one, strike));
    const isExcused = own.some((other) => deviation && includes(deviation, other) && isSettled(failures.get(other)));
    const decision = decide(strike, failures.get(strike), deviation, { ...context, isExcused });
    return { drawing, strike, decision, calls: [...requestOf(strike, tree), ...(deviation?.calls ?? [])] };
  });
  const faulted = new Set([...touched, ...injected.map(({ at }) => at.traceId)]);
  const bystanders = deviations.filter(
    (one) =>
      !strikes.some((strike) => includes(one, strike)) &&
      ![...one.calls].some(({ event }) => faulted.has(event.traceId)),
  );
  const hasFailures = injected.some(({ fault }) => fault.kind !== 'delay') || tree.calls.some(isTimedOut);
  return {
    tree,
    judgements: [...judgements, ...bystanders.flatMap((one) => judgeBystander(one, drawing, hasFailures))],
  };
}

function strikeOf(injected: Injected, tree: CallTree, site: Site | undefined): Strike[] {
  const { fault, at, isAbsorbed } = injected;
  const call = tree.locate(at);
  // A client that retries inside one span records only the status of its last attempt.
  const isHidden = fault.kind !== 'lose-reply' && call?.reply?.status !== undefined && !isUnsuccessful(call);
  if (call !== undefined && (fault.kind === 'delay' || !(isAbsorbed || isHidden))) call.fault = fault.kind;
  // A failed call may lack what its arrow matches, such as the route on the callee's span.
  if (call !== undefined && site !== undefined && (call.messages.length === 0 || isUnsuccessful(call)))
    call.messages = call.messages.includes(site.message) ? call.messages : [site.message];
  const message = call?.messages[0] ?? site?.message;
  return message === undefined ? [] : [{ request: at.request, fault, message, call, injected }];
}

const isRecorded = (call: Call | undefined): call is Call =>
  call !== undefined && ![call, ...ancestorsOf(call)].some(({ event }) => event.span?.gap === 'missing-parent');

const isTimedOut = (call: Call): boolean => call.fault === 'delay' && hasFailed(call);

/** Applies the rule for failures, if the fault made a call fail. A delay does if a caller gave up waiting. */
function judgeIfFailed({ call }: Strike, context: RuleContext): Decision | undefined {
  if (!isRecorded(call) || call.fault === undefined) return undefined;
  if (call.fault !== 'delay') return judgeFailure(call, context);
  const isAbandoned = (one: Call): boolean =>
    hasFailed(one) && (one === call || returnedMs(one) <= returnedMs(call) + 1);
  const isRetried = timesMade(call) > context.usualTimes(call);
  const abandoned = isRetried ? call : [call, ...ancestorsOf(call)].find(isAbandoned);
  if (abandoned === undefined) return undefined;
  // A timeout that does not cancel the call shows only in the caller's reply, such as 504.
  const decision = judgeFailure(abandoned === call.parent && abandoned.reply?.status ? call : abandoned, context);
  return { ...decision, reason: `after a timeout, ${decision.reason}` };
}

/** Whether the request left the diagram's usual path for a reason that the rule has already judged. */
const isSettled = (decision: Decision | undefined): boolean =>
  decision !== undefined && (decision.status === 'violated' || decision.superseded === undefined);

function decide(
  strike: Strike,
  failure: Decision | undefined,
  deviation: Deviation | undefined,
  { drawing, isExcused }: RuleContext & { readonly isExcused: boolean },
): Judgement['decision'] {
  const { call, message, fault } = strike;
  if (failure !== undefined && isSettled(failure)) return failure;
  const violations = deviation?.instance.outcome === 'violates' ? deviation.instance.violations : [];
  if (!isRecorded(call)) {
    // The tests ended while the call was still held back, and the request had its reply by then.
    const isOvertaken = call === undefined && fault.kind === 'delay' && message.kind === 'call' && !isExcused;
    const isAnswered = [...(deviation?.calls ?? [])].some(
      (one) =>
        one.messages[0]?.to === message.from &&
        !hasFailed(one) &&
        one.replyMessages.some((reply) => drawing.follows(reply, message)),
    );
    if (!isOvertaken || !isAnswered) return { status: 'inconclusive', reason: NO_SPANS };
    const reason = `${drawing.nameOf(message.from)} replied without waiting for ${drawing.quote(message)}`;
    return { status: 'violated', kind: 'violation', reason, hint: AWAIT_HINT };
  }
  const relevant = violations.filter((one) => isRelevant(one, strike, failure, { drawing, isExcused }));
  const [violation] = relevant;
  if (violation !== undefined && deviation !== undefined) {
    const isCutOff =
      fault.kind === 'delay' && message.kind !== 'call' && relevant.every(({ kind }) => kind === 'missing');
    return isCutOff
      ? { status: 'inconclusive', reason: `the tests may have ended too early: ${violation.text}` }
      : violated(
          violation,
          deviation,
          fault.kind === 'delay' ? AWAIT_HINT : 'after a retry, the request must go on as drawn',
        );
  }
  if (deviation?.instance.outcome === 'inconclusive' && !isExcused)
    return { status: 'inconclusive', reason: deviation.instance.reason ?? NO_SPANS };
  if (fault.kind !== 'delay') return failure ?? { status: 'held', reason: 'the client library retried' };
  return failure ?? judgeOpenCall(call, message, drawing);
}

const AWAIT_HINT = 'await the call; if the order does not matter, draw the calls in a `par` or as async arrows';

function isRelevant(
  { arrow, mustFollow }: Violation,
  { call, message, fault }: Strike,
  failure: Decision | undefined,
  { drawing, isExcused }: { readonly drawing: Drawing; readonly isExcused: boolean },
): boolean {
  const arrowsOf = (messages: readonly ContractMessage[]): number[] =>
    messages.flatMap((one) => [one, ...drawing.repliesTo(one)]).map(({ drawn }) => drawn);
  if (failure?.status === 'held') {
    // The retry may get another status, and need not repeat what the first attempt did.
    const attempted = (failure.superseded ?? []).flatMap(subtreeOf).flatMap(({ messages }) => messages);
    return !isExcused && !arrowsOf(attempted).includes(arrow ?? -1);
  }
  if (fault.kind !== 'delay') return !isExcused;
  const own = arrowsOf([message, ...(call === undefined ? [] : subtreeOf(call).flatMap(({ messages }) => messages))]);
  const isOwn = own.includes(mustFollow ?? -1);
  return (
    (!isExcused || isOwn) &&
    !(call !== undefined && mayBeSkipped(call, drawing) && (isOwn || own.includes(arrow ?? -1)))
  );
}

/** A solid arrow without a reply does not make the caller wait, so `check` only warns, and so does this. */
function judgeOpenCall(call: Call, message: ContractMessage, drawing: Drawing): Decision {
  const { parent } = call;
  const isOpen =
    message.kind === 'send' &&
    !drawing.isOneWay(message) &&
    message.mayFail === undefined &&
    parent?.reply?.time !== undefined &&
    isAwaited(call, parent, drawing) &&
    parent.reply.time + 1 < returnedMs(call);
  if (!isOpen) return { status: 'held', reason: 'the request conformed' };
  const reason = `${senderOf(call, drawing)} replied while the call was still open; to require the wait, draw its reply`;
  return { status: 'warning', reason };
}

function violated({ text, kind, event }: Violation, { calls }: Deviation, hint: string): Decision {
  const call = [...calls].find((one) => one.event.id === (event?.replyTo ?? event?.id));
  const mark = kind === 'out-of-order' ? 'too early' : kind.replaceAll('-', ' ');
  const culprit = call && kind !== 'missing' ? { call, isReply: event?.kind === 'reply', mark } : undefined;
  return { status: 'violated', kind: 'violation', reason: text, hint, culprit };
}

/** A request may fail because an earlier one did: a circuit breaker opened, or the test lacks what it meant to create. */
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

/** A crash loses spans and fails later requests, so only the fault that came last before it is judged. */
function judgeCrash(
  crash: Crash,
  all: readonly Injected[],
  strikes: readonly Strike[],
  context: RuleContext,
): Judgement[] {
  const [last] = all.filter(({ at }) => at.atMs <= crash.atMs).sort((a, b) => b.at.atMs - a.at.atMs);
  const strike = strikes.find(({ injected }) => injected === last);
  if (strike === undefined) return [];
  const { call } = strike;
  const reason = `${crash.service} crashed (${crash.message})`;
  const failure = judgeIfFailed(strike, context);
  const decision: Judgement['decision'] = !isRecorded(call)
    ? { status: 'inconclusive', reason: `${reason} and lost the request's spans` }
    : failure?.status === 'violated'
      ? failure
      : { status: 'warning', reason };
  return [
    { drawing: context.drawing, strike, decision, calls: call ? subtreeOf(ancestorsOf(call).at(-1) ?? call) : [] },
  ];
}

function without(trace: Trace, attempts: readonly Call[]): Trace {
  const events = new Set(attempts.flatMap(subtreeOf).flatMap(({ event, reply }) => [event, reply]));
  return { ...trace, events: trace.events.filter(({ event }) => !events.has(event)) };
}

function deviationsIn({ contract }: Drawing, trace: Trace, tree: CallTree): readonly Deviation[] {
  return check(contract, trace, { complete: true, timelines: true })
    .instances.filter(({ outcome }) => outcome !== 'conforms')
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
  if (top !== undefined && top !== call) return subtreeOf(top);
  return tree.calls.filter(({ event }) => event.traceId === injected.at.traceId);
}
