/**
 * The rule for a request in which a call failed. Its caller may retry, follow a drawn error branch, or stop and report a
 * failure. It may not continue as if the call had succeeded, or repeat a drawn write. A reported failure is a failed call
 * of the next caller, so the rule applies again there.
 */
import { tookEffect, undoes } from '../../../core/checker/index.ts';
import { shownLabel, type ContractMessage } from '../../../core/contract/index.ts';
import { effectOf, isCache } from '../../../core/operations/index.ts';
import { EXTERNAL_CALLER } from '../events/index.ts';
import {
  ancestorsOf,
  hasFailed,
  isDrawn,
  isUnsuccessful,
  laterSiblings,
  returnedMs,
  subtreeOf,
  type Call,
} from './call-tree.ts';
import { namesFailureStatus, type Branch, type Drawing } from './drawing.ts';
import { attemptsOf, isUndoing, redoneWith, repeatIn, type Repeat } from './repeats.ts';
import { writeCommittedBy } from './sites.ts';
import type { ProblemKind } from './types.ts';

export type Decision =
  | {
      readonly status: 'held' | 'warning';
      readonly reason: string;
      /** Set if a retry succeeded. Without these attempts, the request must conform as usual. */
      readonly superseded?: readonly Call[];
    }
  | Breach;

export interface Breach {
  readonly status: 'violated';
  readonly reason: string;
  readonly kind: ProblemKind;
  readonly hint: string;
  /** Equal for violations that one change to the system would fix, whichever fault showed them. */
  readonly cause: { readonly problem: string; readonly arrow: number | null };
  /** The call, or its reply, that breaks the rule. */
  readonly culprit?: { readonly call: Call; readonly isReply: boolean; readonly mark: string } | undefined;
}

/** The cause for a caller that continued without a call's result, whether that was late or a failure. */
export const ignored = (call: ContractMessage | undefined): Breach['cause'] => ({
  problem: 'ignored',
  arrow: call?.drawn ?? null,
});

/** The decision for a request that never replied after this call failed or was late. */
export const hung = (call: ContractMessage | undefined, reason: string): Breach => ({
  status: 'violated',
  kind: 'hung',
  reason,
  hint: 'reply with an error on every path that follows a failed call',
  cause: { problem: 'hung', arrow: call?.drawn ?? null },
});

/** When a client gives up, the server's span ends with its default status, 200. After such a silence it was no reply. */
const ABANDONED_MS = 4000;

export interface RuleContext {
  readonly drawing: Drawing;
  /** How often the request makes this call when nothing fails. */
  readonly usualTimes: (call: Call) => number;
}

/**
 * Writes that may just record that a call failed, and so do not show that the caller continued as if it had succeeded.
 */
const BOOKKEEPING = /^(?:UPDATE|PATCH)\b|\b(?:audit|log|metric|telemetry)/iu;

/** Decides whether the system handled the failure of this call correctly. */
export function judgeFailure(call: Call, context: RuleContext): Decision {
  const { drawing } = context;
  const attempts = attemptsOf(call, context.usualTimes(call));
  const groups = [attempts, ...redoneWith(lostCommitsOf(call)[0] ?? call, drawing)];
  for (const group of groups) {
    const repeat = repeatIn(group, drawing);
    if (repeat !== undefined) return repeated(repeat, group[0] ?? call, drawing);
  }
  const last = attempts.at(-1) ?? call;
  const reason = `${senderOf(call, drawing)} retried`;
  const isAnswered = attempts.length > 1 && !hasFailed(last);
  // If the caller reported a failure, the repeated call may be clean-up instead of a retry. It counts as clean-up if
  // every drawn call after it undoes something.
  const isCleanUp =
    isAnswered && !isUnsuccessful(last) && laterSiblings(last).every((one) => !isDrawn(one) || isUndoing(one, drawing));
  if (isCleanUp && call.parent !== undefined && hasFailed(call.parent)) return judgeFailure(call.parent, context);
  if (isAnswered && (!isUnsuccessful(last) || last.replyMessages.some(({ match }) => match.status !== undefined)))
    return { status: 'held', reason, superseded: groups.flatMap((group) => group.slice(0, -1)) };
  // After a lost reply, 409 or 404 tells the caller that an earlier attempt worked.
  if (isAnswered && attempts.some(tookEffect)) return { status: 'held', reason };
  if (isOutermost(call, drawing)) return stopped(call, drawing, `${receiverOf(call, drawing)} ${endOf(call)}`);
  return judgeCaller(call, context);
}

/** The undrawn COMMITs of a write and its retries that got no reply. Until then, the caller knew of no failure. */
const lostCommitsOf = (call: Call): readonly Call[] =>
  laterSiblings(call).filter(
    (one) => one.fault === 'lose-reply' && writeCommittedBy(one)?.event.label === call.event.label,
  );

/** Checks how the caller behaved after the call's last attempt failed. */
function judgeCaller(call: Call, context: RuleContext): Decision {
  const { drawing } = context;
  const { parent, messages } = call;
  const sender = senderOf(call, drawing);
  const branch = messages[0] && drawing.failureBranches(messages[0]).find((one) => follows(call, one, drawing));
  const excuse = branch === undefined ? excuseOf(call, drawing) : `${sender} followed the branch "${branch.text}"`;
  const wrong = excuse === undefined ? (wentOn(call, drawing) ?? skippedBranch(call, drawing)) : undefined;
  if (wrong !== undefined) return wrong;
  const isAnswered = parent?.reply !== undefined && isAwaited(call, parent, drawing);
  if (parent !== undefined && isUnsuccessful(parent) && (isAnswered || parent.reply === undefined)) {
    const above = judgeFailure(parent, context);
    // If the caller followed a drawn error branch, do not warn about writes that were not undone: the branch says what
    // to undo, so the rest are intended.
    return branch !== undefined && excuse !== undefined && above.status !== 'violated' && above.superseded === undefined
      ? { status: 'held', reason: excuse }
      : above;
  }
  if (excuse !== undefined) return { status: 'held', reason: excuse };
  if (!isAnswered) return { status: 'held', reason: `${sender} stopped, and no reply depends on the call` };
  if (Math.floor((parent.reply?.status ?? 0) / 100) === 3)
    return { status: 'warning', reason: `${sender} stopped and redirected, which may or may not report the failure` };
  const silenceMs = (parent.reply?.time ?? 0) - Math.max(...parent.children.map(returnedMs));
  if (silenceMs > ABANDONED_MS)
    return hung(
      call.messages[0],
      `${sender} was silent for ${Math.round(silenceMs / 1000)} s after ${nameOf(call, drawing)} failed`,
    );
  const culprit = { call: parent, isReply: true, mark: 'reports success' };
  return continued(call, drawing, `${sender} ${endOf(parent)}`, culprit);
}

/** Whether the diagram says nothing about this call's caller, which is then the test or a person. */
function isOutermost(call: Call, drawing: Drawing): boolean {
  const [message] = call.messages;
  if (call.event.from === EXTERNAL_CALLER) return true;
  if (ancestorsOf(call).some(isDrawn)) return false;
  return message === undefined || !drawing.calls.includes(message);
}

/** Why the caller may carry on without this call. */
function excuseOf(call: Call, drawing: Drawing): string | undefined {
  const [message] = call.messages;
  if (message === undefined) return undefined;
  if (message.mayFail !== undefined) return `the binding says that it may fail: ${message.mayFail}`;
  if (drawing.isOneWay(message) || call.event.point === 'receive') return 'the diagram does not wait for it';
  if (drawing.isBestEffort(message)) return 'it is drawn as best effort';
  if (isCacheAccess(call, drawing)) return 'a cache may fail';
  const isDrawnInLine = (reply: ContractMessage): boolean =>
    drawing.isFailureReply(reply) && !drawing.isOnErrorPath(reply);
  return drawing.repliesTo(message).some(isDrawnInLine) ? 'the diagram goes on after this error' : undefined;
}

/**
 * Whether the caller may stop waiting for this call and carry on: it is optional, or reads a cache. A write to a cache
 * must still be waited for.
 */
export const mayBeSkipped = (call: Call, drawing: Drawing): boolean =>
  call.messages.some((one) => one.mayFail !== undefined || drawing.isBestEffort(one)) ||
  (isCacheAccess(call, drawing) && effectOf(call.event) === 'read');

/**
 * Whether the call accesses a cache: its receiver is named as one, or it reads from Redis or Memcached, or it is a SET
 * that follows such a read.
 */
function isCacheAccess(call: Call, drawing: Drawing): boolean {
  const { event, siblings } = call;
  if (/cache/iu.test(receiverOf(call, drawing))) return true;
  if (!isCache(event.attributes ?? {})) return false;
  const isRead = (one: Call): boolean =>
    one.event.to === event.to && effectOf(one.event) === 'read' && one.event.span?.isHousekeeping !== true;
  return (
    isRead(call) || (/^P?SET(?:EX)?\b/iu.test(event.label) && siblings.slice(0, siblings.indexOf(call)).some(isRead))
  );
}

/** Whether the caller's reply is drawn after this call, and so implies that the call succeeded. */
export function isAwaited({ messages: [message], event }: Call, parent: Call, drawing: Drawing): boolean {
  const replies = parent.messages.flatMap((one) => drawing.repliesTo(one));
  if (message === undefined || replies.length === 0) return event.seq < (parent.reply?.seq ?? Infinity);
  if (replies.some((reply) => drawing.follows(message, reply))) return false;
  return replies.some((reply) => drawing.follows(reply, message));
}

const requiredIn = (branch: Branch, { messages: [message] }: Call): readonly ContractMessage[] =>
  branch.messages.filter(({ kind, from, to }) => kind !== 'reply' && from === message?.from && from !== to);

const missingFrom = (branch: Branch, call: Call): ContractMessage | undefined =>
  requiredIn(branch, call).find((one) => !laterSiblings(call).some(({ messages }) => messages.includes(one)));

/** Whether the caller sent the messages of this branch, and none that the branch rules out. */
function follows(call: Call, branch: Branch, drawing: Drawing): boolean {
  const { parent } = call;
  const isRuledOut = (one: ContractMessage): boolean =>
    drawing.isBeside(one, branch) || (branch.kind === 'break' && !drawing.isInside(one, branch));
  const replies = (parent?.messages ?? []).flatMap((one) => drawing.repliesTo(one));
  const own = replies.filter((reply) => drawing.isInside(reply, branch));
  const isReplyWrong =
    parent !== undefined &&
    own.length > 0 &&
    !isUnsuccessful(parent) &&
    !own.some((reply) => parent.replyMessages.includes(reply) && !drawing.isFailureReply(reply));
  const strays = laterWrites(call, drawing).some(({ messages }) => messages.every(isRuledOut));
  return missingFrom(branch, call) === undefined && !isReplyWrong && !strays;
}

/** The caller's drawn writes that depend on this call. Calls in a `par` and other iterations of a loop do not. */
function laterWrites(call: Call, drawing: Drawing): readonly Call[] {
  const [message] = call.messages;
  if (message === undefined || (message.kind === 'send' && drawing.contract.order === 'causal')) return [];
  const depends = (one: ContractMessage): boolean => drawing.follows(one, message) && !drawing.shareLoop(one, message);
  return laterSiblings(lostCommitsOf(call).at(-1) ?? call).filter(
    (later) => effectOf(later.event) === 'write' && isDrawn(later) && later.messages.every(depends),
  );
}

function wentOn(call: Call, drawing: Drawing): Decision | undefined {
  const isCleanUp = (later: Call): boolean =>
    isUndoing(later, drawing) ||
    BOOKKEEPING.test(`${later.event.label} ${later.event.to}`) ||
    later.messages.some((one) => one.mayFail !== undefined || drawing.isOnErrorPath(one));
  const next = laterWrites(call, drawing).find((later) => !isCleanUp(later));
  if (next === undefined) return undefined;
  const action = `${senderOf(call, drawing)} sent ${nameOf(next, drawing)}`;
  return continued(call, drawing, action, { call: next, isReply: false, mark: 'sent anyway' });
}

/** If the diagram has a branch for exactly the status that the call returned, that branch is required. */
function skippedBranch(call: Call, drawing: Drawing): Decision | undefined {
  const [message] = call.messages;
  const reply = call.replyMessages.find(({ match }) => namesFailureStatus(match.status));
  const branch = message && reply && drawing.failureBranches(message).find(({ messages }) => messages.includes(reply));
  const missing = branch && missingFrom(branch, call);
  if (call.reply?.status === undefined || reply === undefined || missing === undefined) return undefined;
  const reason = `${senderOf(call, drawing)} did not send ${drawing.quote(missing)} after ${drawing.quote(reply)}`;
  const hint = 'the diagram requires this message after that reply';
  return { status: 'violated', kind: 'violation', reason, hint, cause: { problem: 'missing', arrow: missing.drawn } };
}

function continued(call: Call, drawing: Drawing, action: string, culprit: Breach['culprit']): Decision {
  const reason = `${action} although ${nameOf(call, drawing)} failed`;
  const hint =
    'await the call and handle its error; if it may fail, draw an error branch or set `mayFail` on it in the binding';
  return { status: 'violated', kind: 'continued', reason, hint, culprit, cause: ignored(call.messages[0]) };
}

export function repeated({ first, second }: Repeat, retried: Call, drawing: Drawing): Decision {
  const name = nameOf(first, drawing);
  if (first.event.span?.protocol === 'messaging')
    return { status: 'warning', reason: `${name} was published twice, so its consumers must be idempotent` };
  if (effectOf(first.event) === 'unknown')
    return { status: 'warning', reason: `${name} ran twice; if that is safe, set \`idempotent: true\` on it` };
  return {
    status: 'violated',
    kind: 'repeated-write',
    reason: `a retry made ${name} take effect twice`,
    hint: 'send one Idempotency-Key with every attempt; if repeating it is safe, set `idempotent: true` on it in the binding',
    cause: { problem: 'repeated-write', arrow: retried.messages[0]?.drawn ?? null },
    culprit: { call: second, isReply: false, mark: 'second write' },
  };
}

/** The decision for a request that ended with a failure. It warns about a write that was not undone. */
function stopped(request: Call, drawing: Drawing, reason: string): Decision {
  const calls = subtreeOf(request).slice(1);
  const effective = calls.filter((one) => effectOf(one.event) !== 'read' && tookEffect(one));
  // A call that undoes a write counts even if it is not drawn, because few diagrams draw their clean-up.
  const compensations = effective.filter(
    (one) =>
      isUndoing(one, drawing) ||
      (isDrawn(one) && one.messages.every((each) => drawing.isOnErrorPath(each))) ||
      // After a failure, a second UPDATE of a table usually restores what the first one changed.
      (/^UPDATE\b/iu.test(one.event.label) && one.siblings.slice(0, one.siblings.indexOf(one)).some(isUnsuccessful)),
  );
  const isUndone = ({ event: write }: Call): boolean =>
    compensations.some(({ event }) => event.seq > write.seq && undoes(event, write, { isCompensation: true }));
  const left = effective
    .filter((one) => isDrawn(one) && effectOf(one.event) === 'write' && !compensations.includes(one))
    .filter((one) => ![one, ...ancestorsOf(one)].some(isUndone))
    .filter((one) => !isCacheAccess(one, drawing) && !one.messages[0]?.mayFail);
  const lines = [...new Set(left.map(({ messages }) => drawing.contract.drawn[messages[0]?.drawn ?? -1]?.line))];
  const [first] = left;
  if (first === undefined) return { status: 'held', reason };
  const names = lines.length === 1 ? nameOf(first, drawing) : `the writes in lines ${lines.join(', ')}`;
  return { status: 'warning', reason: `the request failed, and no call undid ${names}` };
}

const endOf = ({ reply }: Call): string =>
  reply === undefined ? 'failed' : reply.label === 'error' ? 'gave no reply' : `replied ${shownLabel([], reply)}`;

const nameOf = ({ messages: [message], event }: Call, drawing: Drawing): string =>
  message === undefined ? `"${shownLabel(drawing.contract, event)}"` : drawing.quote(message);

export const senderOf = ({ messages: [message], event }: Call, drawing: Drawing): string =>
  (message && drawing.nameOf(message.from)) || event.from;

export const receiverOf = ({ messages: [message], event }: Call, drawing: Drawing): string =>
  (message && drawing.nameOf(message.to)) || event.to;
