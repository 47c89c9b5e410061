/**
 * Decides the result of one injected fault: by the rule for failed calls, or else by the usual check of the diagram.
 */
import type { ContractMessage } from '../../../core/contract/index.ts';
import type { FaultResult } from '../inject/index.ts';
import { EXTERNAL_CALLER } from '../events/index.ts';
import type { InstanceVerdict, Violation } from '../../../core/verdict/index.ts';
import {
  ancestorsOf,
  hasFailed,
  isUnsuccessful,
  returnedMs,
  subtreeOf,
  type Call,
  type CallTree,
} from './call-tree.ts';
import type { Drawing } from './drawing.ts';
import { attemptsOf, isDrawnWrite, isSafeToRepeat } from './repeats.ts';
import {
  ignored,
  isAwaited,
  judgeFailure,
  mayBeSkipped,
  senderOf,
  type Breach,
  type Decision,
  type RuleContext,
} from './rule.ts';
import { writeCommittedBy, type Shot, type Site, type Variant } from './sites.ts';

export type Injected = Extract<FaultResult, { status: 'injected' }>;

/** A fault that was injected into a drawn call. `call` is undefined if no span recorded it. */
export interface Strike extends Shot {
  readonly message: ContractMessage;
  readonly call: Call | undefined;
  readonly injected: Injected;
  readonly variant: Variant | undefined;
}

/** An instance that does not conform, with its calls. */
export interface Deviation {
  readonly instance: InstanceVerdict;
  readonly calls: ReadonlySet<Call>;
}

/** The evidence about a faulted request. */
export interface Evidence {
  readonly drawing: Drawing;
  /** The result of `judgeIfFailed`. */
  readonly failure: Decision | undefined;
  readonly deviation: Deviation | undefined;
  /** A failed call in the same instance explains why the instance deviates from the diagram. */
  readonly isExcused: boolean;
}

export type StrikeDecision = Decision | { readonly status: 'inconclusive' | 'not-reached'; readonly reason: string };

const NO_SPANS = 'the request never finished, or its spans were lost';
const ENDED_EARLY = 'the tests ended before the work that follows this call';
const LIBRARY_RETRIED = 'the client library retried';
const AWAIT_HINT = 'await the call; if the order does not matter, draw the calls in a `par` or as async arrows';

/** Finds the call that a fault hit, and marks it in the tree. `usual` is the same call in the run without faults. */
export function strikeOf(injected: Injected, tree: CallTree, usual: Site | undefined): Strike[] {
  const { fault, at, retries } = injected;
  const [call, resent] = attemptsInOneSpan(injected, tree);
  if (call !== undefined && resent !== undefined) call.fault = fault.kind;
  // Check that the fault hit the intended call. A TCP proxy identifies a call only by its position, which an earlier
  // fault may have shifted, even to a statement of a test fixture.
  const isOther =
    (fault.call.protocol === 'tcp' && call?.event.label !== usual?.label) ||
    ((fault.call.protocol === 'database' || at.isUnlinked === true) &&
      call !== undefined &&
      call.event.from !== usual?.sender);
  const site = isOther ? undefined : usual;
  const attempts = [at, ...retries.filter(({ isFaulted }) => isFaulted)].flatMap((one) => tree.locate(one) ?? []);
  for (const attempt of attempts) {
    if (fault.kind === 'delay' || !isRetriedInside(attempt, injected, tree)) attempt.fault = fault.kind;
    // A failed call may lack what its arrow matches, such as the callee's name and route, so use the arrow that it had
    // in the run without faults.
    if (site !== undefined && site.variant !== 'commit' && !attempt.messages.includes(site.message))
      if (attempt.messages.length === 0 || isUnsuccessful(attempt)) attempt.messages = [site.message];
  }
  // To the caller, a COMMIT without a reply is a failure of the transaction's write.
  const write = call && site?.variant === 'commit' ? writeCommittedBy(call) : undefined;
  if (write !== undefined && call?.fault !== undefined) write.fault = call.fault;
  const variant = fault.everyAttempt ? 'every-attempt' : site?.variant;
  const message = (write ?? call)?.messages[0] ?? site?.message;
  return message === undefined ? [] : [{ request: at.request, fault, message, call: write ?? call, injected, variant }];
}

/**
 * The call that a fault hit. If its library sent it again inside one client span, the callee or a proxy may have
 * recorded each attempt. Those are then calls of their own, which all have that span's start time.
 */
function attemptsInOneSpan({ at, retries }: Injected, tree: CallTree): readonly Call[] {
  const call = tree.locate(at);
  if (call === undefined) return [];
  if (!retries.some((one) => tree.locate(one) === call)) return [call];
  const attempts = call.siblings.filter(
    ({ event }) => event.time === call.event.time && event.label === call.event.label,
  );
  for (const attempt of attempts) attempt.observed ??= at;
  return attempts;
}

/** Whether the caller never saw the fault, because its client library tried again within the call and got an answer. */
function isRetriedInside(call: Call, { fault, retries, isAbsorbed }: Injected, tree: CallTree): boolean {
  if (isAbsorbed) return true;
  if (hasFailed(call)) return false;
  // Only a later attempt can get a status, except that the callee's span also has the status of a lost reply.
  const hasStatus = fault.kind !== 'lose-reply' && call.reply?.status !== undefined && !isUnsuccessful(call);
  return hasStatus || retries.some((one) => !one.isFaulted && tree.locate(one) === call);
}

/**
 * The spans with which a client library sent calls again after a reset. They belong to whichever trace opened the
 * connection, so they would look like repeats there, and join the requests whose keys they have.
 */
export function resentAfter({ at, isAbsorbed, touchedTraceIds }: Injected, { calls }: CallTree): readonly Call[] {
  const traceIds = isAbsorbed ? [at.traceId, ...touchedTraceIds] : [];
  const pending = calls.filter(({ event }) => traceIds.includes(event.traceId));
  return calls.filter(({ event: { traceId, from, label, time = 0 }, parent }) => {
    const isOriginal = (one: Call): boolean =>
      one.event.from === from && one.event.label === label && (one.event.time ?? 0) < time && time < returnedMs(one);
    const isStray = parent === undefined ? !traceIds.includes(traceId) : returnedMs(parent) < time;
    return isStray && from !== EXTERNAL_CALLER && pending.some(isOriginal);
  });
}

/** Whether the call and the requests around it have spans. */
export const isRecorded = (call: Call | undefined): call is Call =>
  call !== undefined && ![call, ...ancestorsOf(call)].some(({ event }) => event.span?.gap === 'missing-parent');

/**
 * Applies the rule for failed calls (see rule.ts), if the fault made a call fail. A delay counts as a failure if a
 * caller gave up waiting.
 */
export function judgeIfFailed({ call, message, fault }: Strike, context: RuleContext): Decision | undefined {
  if (!isRecorded(call)) return undefined;
  if (call.fault === undefined) return fault.kind === 'lose-reply' ? judgeResent(call, message) : undefined;
  if (call.fault !== 'delay') return judgeFailure(call, context);
  const isAbandoned = (one: Call): boolean =>
    hasFailed(one) && (one === call || returnedMs(one) <= returnedMs(call) + 1);
  const isRetried =
    !context.drawing.isInLoop(message) &&
    attemptsOf(call, context.usualTimes(call)).some(
      ({ event }) => event.seq > call.event.seq && (event.time ?? 0) < returnedMs(call),
    );
  const abandoned = isRetried ? call : [call, ...ancestorsOf(call)].find(isAbandoned);
  if (abandoned === undefined) return undefined;
  // A timeout that does not cancel the call shows only in the caller's reply, such as 504.
  const isReported = abandoned === call.parent && abandoned.reply?.status !== undefined;
  const decision = judgeFailure(isReported ? call : abandoned, context);
  return { ...decision, reason: `after a timeout, ${decision.reason}` };
}

/** Decides a write that its client library sent again, if that explains a deviation from the diagram. */
function judgeResent(call: Call, message: ContractMessage): Decision | undefined {
  if (!isDrawnWrite(call) || hasFailed(call)) return undefined;
  // 409 or 404 tells the caller that an earlier attempt worked, so it may stop or go on.
  if (isUnsuccessful(call)) return { status: 'held', reason: LIBRARY_RETRIED };
  // Each copy of a message is delivered.
  return call.event.span?.protocol === 'messaging' ? afterResend(call, message) : undefined;
}

const afterResend = (call: Call, { idempotent }: ContractMessage): Decision =>
  isDrawnWrite(call) && !idempotent && !isSafeToRepeat(call, call)
    ? { status: 'warning', reason: 'the client library sent the write again, so it may have taken effect twice' }
    : { status: 'held', reason: LIBRARY_RETRIED };

/**
 * Whether the rule for failed calls (see rule.ts) gives the final result. After a successful retry, the usual check of
 * the diagram decides instead.
 */
export const isSettled = (decision: Decision | undefined): boolean =>
  decision !== undefined && (decision.status === 'violated' || decision.superseded === undefined);

/** Whether a retry made up for the fault, so that the run does not show what the caller does when it gives up. */
export const wasRetried = ({ call, fault, injected }: Strike, decision: StrikeDecision): boolean =>
  (fault.kind === 'refuse' || fault.kind === 'unavailable') &&
  decision.status === 'held' &&
  (decision.superseded !== undefined || (call?.fault === undefined && injected.retries.length > 0));

export function judgeStrike(strike: Strike, evidence: Evidence): StrikeDecision {
  const { call, message, fault } = strike;
  const { drawing, failure, deviation, isExcused } = evidence;
  if (failure !== undefined && isSettled(failure)) return failure;
  if (!isRecorded(call)) return judgeUnrecorded(strike, evidence);
  if (deviation?.instance.outcome === 'violates') {
    const violations = deviation.instance.violations.filter((one) => isRelevant(one, call, evidence));
    const [first] = violations;
    if (first !== undefined && isInBackground(call, drawing) && violations.every(({ kind }) => kind === 'missing'))
      return { status: 'not-reached', reason: ENDED_EARLY };
    if (first !== undefined && fault.kind === 'delay') return overtaken(first, call, deviation, drawing);
    if (first !== undefined) return violated(first, deviation, 'after a retry, the request must go on as drawn');
  } else if (deviation !== undefined && !isExcused)
    return { status: 'inconclusive', reason: whyUndecided(deviation.instance) };
  if (failure !== undefined) return failure;
  if (fault.kind === 'delay') return judgeOpenCall(call, message, drawing);
  return fault.kind === 'lose-reply' ? afterResend(call, message) : { status: 'held', reason: LIBRARY_RETRIED };
}

/** The reason for an instance's outcome, without trace locations, because the report does not show that trace. */
export const whyUndecided = ({ reason = NO_SPANS }: InstanceVerdict): string => reason.replace(/ in <\w+>:\d+/gu, '');

/**
 * Decides a fault whose call has no span, because its process stopped during the delay. If the request had replied by
 * then, it did not wait for the call.
 */
function judgeUnrecorded(
  { call, message, fault }: Strike,
  { drawing, deviation, isExcused }: Evidence,
): StrikeDecision {
  if (fault.kind !== 'delay') return { status: 'inconclusive', reason: NO_SPANS };
  const isAnswered = [...(deviation?.calls ?? [])].some(
    (one) =>
      one.messages[0]?.to === message.from &&
      !hasFailed(one) &&
      one.replyMessages.some((reply) => drawing.follows(reply, message)),
  );
  if (call !== undefined || message.kind !== 'call' || message.mayFail !== undefined || isExcused || !isAnswered)
    return { status: 'not-reached', reason: ENDED_EARLY };
  const reason = `${drawing.nameOf(message.from)} replied without waiting for ${drawing.quote(message)}`;
  return { status: 'violated', kind: 'violation', reason, hint: AWAIT_HINT, cause: ignored(message) };
}

/** Whether the call runs in the background, so that the tests may end before its effects. */
const isInBackground = (call: Call, drawing: Drawing): boolean =>
  [call, ...ancestorsOf(call)].some(
    (one) =>
      one.event.kind !== 'call' ||
      one.messages.some((message) => drawing.isOneWay(message)) ||
      (one.parent !== undefined && !isAwaited(one, one.parent, drawing)),
  );

/** The arrows of these calls, of the calls nested in them, and of their replies. */
export const arrowsOf = (calls: readonly Call[], drawing: Drawing): readonly (number | null)[] =>
  calls
    .flatMap(subtreeOf)
    .flatMap(({ messages }) => messages.flatMap((one) => [one, ...drawing.repliesTo(one)]))
    .map(({ drawn }) => drawn);

function isRelevant(
  { kind, arrow, mustFollow }: Violation,
  call: Call,
  { drawing, failure, isExcused }: Evidence,
): boolean {
  // Excuse violations on the arrows of the failed attempts: the retry may get another status, and need not repeat what
  // the first attempt did.
  if (failure?.status === 'held') return !isExcused && !arrowsOf(failure.superseded ?? [], drawing).includes(arrow);
  if (call.fault !== 'delay') return !isExcused;
  const own = arrowsOf([call], drawing);
  const isOvertaken = own.includes(mustFollow);
  // A call that a failure skipped is missing before the delayed one, but has not overtaken it.
  return (
    ((isOvertaken && kind !== 'missing') || !isExcused) &&
    !(mayBeSkipped(call, drawing) && (isOvertaken || own.includes(arrow)))
  );
}

/** Builds the decision for a violation after a delay, naming the missing wait if that is the cause. */
function overtaken(violation: Violation, call: Call, deviation: Deviation, drawing: Drawing): Decision {
  const decision = violated(violation, deviation, AWAIT_HINT);
  const early = drawing.messages.find(({ drawn }) => drawn === violation.arrow);
  const isOwn = violation.kind === 'out-of-order' && arrowsOf([call], drawing).includes(violation.mustFollow);
  const message = [call, ...ancestorsOf(call)].map((one) => one.messages[0]).find((one) => one?.from === early?.from);
  if (!isOwn || message === undefined || early === undefined) return decision;
  const reason = `${drawing.nameOf(message.from)} sent ${drawing.quote(early)} without waiting for ${drawing.quote(message)}`;
  return { ...decision, reason, cause: ignored(message) };
}

/**
 * Decides the case in which a caller replied while the delayed call was still open. This only warns, as `check` does,
 * because a solid arrow without a reply does not require the caller to wait.
 */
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

/** The decision for a violation that the checker found. */
export function violated({ text, kind, event, arrow }: Violation, { calls }: Deviation, hint: string): Breach {
  const call = [...calls].find((one) => one.event.id === (event?.replyTo ?? event?.id));
  const mark = kind === 'out-of-order' ? 'too early' : kind.replaceAll('-', ' ');
  const culprit = call && kind !== 'missing' ? { call, isReply: event?.kind === 'reply', mark } : undefined;
  return { status: 'violated', kind: 'violation', reason: text, hint, culprit, cause: { problem: kind, arrow } };
}
