import { mentionsError } from '../../base/words/index.ts';
import { foldName, type Contract, type ContractMessage, type Matcher } from '../../contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { callsByInstance } from './call-pairs.ts';
import { handledFailures, handlersOf, type Failure } from './handled-errors.ts';
import { loopedCallsOf, withoutEarlierReplies } from './last-attempts.ts';
import { contentOf, type MatchedEvent, type ScopedEvent } from './matcher.ts';
import { partlyAnswered } from './optional-replies.ts';
import { isUnsuccessful } from './outcome.ts';
import { perContract } from './per-contract.ts';
import { withoutRetried } from '../retries/chains.ts';
import { markRetriesAfterSuccess, retryLoopsOf } from './retry-loops.ts';
import { NO_RULES } from './rule-match.ts';
import { canAgree, readStatus, statusOf } from './status.ts';
import { isAskedFor, setbackWordOf } from './refusals.ts';

/** By arrow: the statuses of the errors that the diagram neither draws nor handles. */
export type FailedCalls = ReadonlyMap<number, readonly number[]>;

/**
 * Removes retried attempts and collects the failed calls, sends and consumers that the diagram does not mention. With
 * `errors: violate`, those become violations, as do errors on a reply arrow without a status.
 */
export function answers(
  contract: Contract,
  trace: readonly SourcedEvent[],
  inside: readonly MatchedEvent[],
): { readonly inside: readonly MatchedEvent[]; readonly failed: FailedCalls; readonly unhandled?: readonly Failure[] } {
  const isAsked =
    contract.messages.some(({ retry }) => retry !== undefined) ||
    loopedCallsOf(contract).size + retryLoopsOf(contract).size > 0 ||
    trace.some(({ event }) => hasFailed(event));
  if (!isAsked || inside.length === 0) return { inside, failed: new Map() };
  const callOf = callsByInstance(contract, trace, inside);
  const attempts = markRetriesAfterSuccess(contract, withoutRetried(contract, inside, trace, callOf), trace, callOf);
  const kept = onErrorArrows(contract, withoutEarlierReplies(contract, attempts, callOf), callOf);
  const byIndex = new Map(kept.map((event) => [event.index, event]));
  const failures = trace.flatMap((sourced, index) =>
    hasFailed(sourced.event) ? (undrawnFailure(contract, { sourced, index, byIndex, callOf }) ?? []) : [],
  );
  const handled = handledFailures(contract, kept, failures);
  const failed = new Map<number, number[]>();
  const unhandled: Failure[] = [];
  for (const failure of failures) {
    const { index, sourced, call, messages } = failure;
    const own = byIndex.get(index);
    const reply = sourced.event.kind === 'reply' ? own?.messages[0] : undefined;
    const message = reply ?? messages[0] ?? -1;
    if (handled.has(failure) || (contract.errors !== 'violate' && sourced.event.span?.isMiss === true)) {
      if (own !== undefined && reply !== undefined) byIndex.set(index, { ...own, isHandled: true });
    } else if (contract.errors === 'violate') {
      const event = own ?? { messages: [], wrongStatus: [], values: call.values, index, sourced };
      byIndex.set(index, { ...event, rules: { ...(own?.rules ?? NO_RULES), failed: [message] } });
    } else {
      unhandled.push(failure);
      if (reply !== undefined) continue;
      const statuses = failed.getOrInsertComputed(contract.messages[message]?.drawn ?? -1, (): number[] => []);
      statuses.push(statusOfFailure(sourced.event));
    }
  }
  return { inside: [...byIndex.values()].sort((a, b) => a.index - b.index), failed, unhandled };
}

/**
 * With `errors: violate`, an error that matches both `Order details` and `Not found` can only be the second, unless the
 * diagram handles it. Otherwise one error arrow would let every call with the same label fail.
 */
function onErrorArrows(
  contract: Contract,
  events: readonly MatchedEvent[],
  callOf: ReadonlyMap<number, number>,
): readonly MatchedEvent[] {
  if (contract.errors !== 'violate') return events;
  const byIndex = new Map(events.map((event) => [event.index, event]));
  const failures = events
    .filter(({ sourced }) => errorOf(sourced.event) !== null)
    .map((reply) => {
      const call = byIndex.get(callOf.get(reply.index) ?? -1) ?? reply;
      return { index: reply.index, sourced: reply.sourced, call, messages: call.messages, reply };
    });
  const handled = handledFailures(contract, events, failures);
  for (const { index, reply } of failures.filter((one) => !handled.has(one))) {
    const messages = reply.messages.filter((one) => mayStandForError(contract, one));
    if (messages.length > 0) byIndex.set(index, { ...reply, messages });
  }
  return [...byIndex.values()];
}

const mayStandForError = (contract: Contract, message: number): boolean =>
  !anyStatusReplies(contract).has(message) ||
  handlersOf(contract).branches.has(contract.messages[message]?.drawn ?? -1);

/** An error reply, or a failed send or consumer in spans. The trace format has `lost` for a message that a network dropped. */
const hasFailed = (event: TraceEvent): boolean =>
  event.kind === 'reply'
    ? errorOf(event) !== null || reportsSetback(event)
    : event.kind !== 'self' && event.span !== undefined && isUnsuccessful(event);

/** Whether a plain reply without a status reports an error or a refusal in words. */
export const reportsSetback = (event: TraceEvent): boolean =>
  event.kind === 'reply' &&
  event.span === undefined &&
  setbackWordOf(event) !== undefined &&
  readStatus(event) === undefined;

interface FailedEvent extends Pick<MatchedEvent, 'index' | 'sourced'> {
  readonly byIndex: ReadonlyMap<number, MatchedEvent>;
  readonly callOf: ReadonlyMap<number, number>;
}

/** The failure of a drawn operation, unless an arrow stands for the error itself. */
function undrawnFailure(contract: Contract, { sourced, index, byIndex, callOf }: FailedEvent): Failure | undefined {
  const { event } = sourced;
  const own = byIndex.get(index);
  const isDrawn = (own?.messages.length ?? 0) > 0;
  if (event.kind === 'lost') return isDrawn ? undefined : unsentMessage(contract, sourced, index);
  if (event.kind !== 'reply') return own && isDrawn ? { index, sourced, call: own, messages: own.messages } : undefined;
  return failedReply(contract, { sourced, index }, own, byIndex.get(callOf.get(index) ?? -1));
}

/** `own` is the reply as it was matched, and `call` is the call that it answers. */
function failedReply(
  contract: Contract,
  { sourced, index }: Pick<FailedEvent, 'sourced' | 'index'>,
  own: MatchedEvent | undefined,
  call: MatchedEvent | undefined,
): Failure | undefined {
  const { event } = sourced;
  const isDrawn = (own?.messages.length ?? 0) > 0;
  if (reportsSetback(event) && (isDrawn || isAskedFor(contract, call?.messages ?? [], setbackWordOf(event))))
    return undefined;
  if (own !== undefined && isDrawn) {
    const open = anyStatusReplies(contract, isHiddenError(event));
    return own.messages.every((one) => open.has(one))
      ? { index, sourced, call: call ?? own, messages: call?.messages ?? [] }
      : undefined;
  }
  const messages =
    call?.messages.filter((one) => lacksReplyArrow(contract, one) || partlyAnswered(contract).has(one)) ?? [];
  return call === undefined || messages.length === 0 ? undefined : { index, sourced, call, messages };
}

/**
 * The failure for a message that could not be sent. Its event matches no arrow, so if the arrow is in a loop or an
 * `opt`, the run would otherwise pass without mentioning it.
 */
function unsentMessage(contract: Contract, sourced: SourcedEvent, index: number): Failure | undefined {
  const event: ScopedEvent = sourced.event;
  const isSender = (lifeline: number | null): boolean =>
    contract.lifelines[lifeline ?? -1]?.traced.some(({ name }) => foldName(name) === foldName(event.from)) === true;
  for (const { from, kind, match, index: message } of event.isOutOfScope === true ? [] : contract.messages) {
    const isNamed = kind === 'send' && isSender(from) && (readsLabel(match) || match.when !== undefined);
    const values = isNamed ? contentOf(match)({ ...event, kind: 'async' }) : null;
    if (values !== null)
      return { index, sourced, call: { messages: [], wrongStatus: [], values, index, sourced }, messages: [message] };
  }
  return undefined;
}

/** Whether the span failed although its status code means success. */
export const isHiddenError = (event: TraceEvent): boolean =>
  errorOf(event) !== null && Math.floor((statusOf(event) ?? 0) / 100) === 2;

/** Pseudo-statuses for a one-way message that could not be sent, or whose consumer failed. */
export const NOT_SENT = -2;
const CONSUMER_FAILED = -3;

/** The pseudo-status of a failure that has no code, such as a timeout. */
export const NO_CODE = -1;

function statusOfFailure(event: TraceEvent): number {
  if (event.kind === 'reply') return errorOf(event) ?? NO_CODE;
  return event.point === undefined ? NOT_SENT : CONSUMER_FAILED;
}

/** The status of an error reply, or null for any other event. */
export function errorOf(event: TraceEvent): number | null {
  return event.kind === 'reply' && readStatus(event)?.failed === true ? (statusOf(event) ?? NO_CODE) : null;
}

/** Whether the message is a solid arrow without a reply arrow. */
export function lacksReplyArrow({ messages, drawn }: Contract, message: number): boolean {
  const found = messages[message];
  return found?.kind === 'send' && found.entry === undefined && drawn[found.drawn]?.style !== 'dashed';
}

/**
 * Reply arrows that accept any status, and whose label does not suggest an error as `not found` does. With `isHidden`,
 * for an error sent under HTTP 200, arrows that name a success status are included too.
 */
export const anyStatusReplies = (contract: Contract, isHidden = false): ReadonlySet<number> =>
  openReplies(contract)[isHidden ? 'hidden' : 'any'];

const openReplies = perContract((contract) => {
  const replies = contract.messages.filter((one) => isReplyArrow(one) && namesNoError(contract, one));
  const any = replies.filter(({ match }) => (match.status ?? match.httpStatus) === undefined);
  return { any: new Set(any.map(({ index }) => index)), hidden: new Set(replies.map(({ index }) => index)) };
});

/**
 * Like `anyStatusReplies`, without the arrows that may be the error branch because another reply to their call stands
 * for success.
 */
export function presumedSuccessReplies(contract: Contract): ReadonlySet<number> {
  const mayNameSuccess = ({ match }: ContractMessage): boolean =>
    match.status === undefined
      ? match.when !== undefined || readsLabel(match)
      : canAgree(match.status, { kind: 'success' });
  const calls = new Set(
    contract.messages
      .filter(isReplyArrow)
      .filter(mayNameSuccess)
      .map(({ replyOf }) => replyOf),
  );
  return new Set([...anyStatusReplies(contract)].filter((reply) => !calls.has(contract.messages[reply]?.replyOf)));
}

const isReplyArrow = ({ kind, replyOf }: ContractMessage): boolean => kind === 'reply' && replyOf !== undefined;

/** Whether neither the words of the label nor a condition in the binding may stand for an error. */
const namesNoError = ({ drawn }: Contract, { drawn: arrow, match }: ContractMessage): boolean =>
  (match.status === undefined || !canAgree(match.status, { kind: 'error' })) &&
  match.when === undefined &&
  !readsLabel(match) &&
  !mentionsError(drawn[arrow]?.text ?? '');

const readsLabel = ({ label, words, template }: Matcher): boolean =>
  label !== undefined || words !== undefined || template !== undefined;
