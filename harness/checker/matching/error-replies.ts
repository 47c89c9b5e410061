import type { Contract, ContractMessage, Matcher } from '../../contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { callsByInstance } from './call-pairs.ts';
import type { MatchedEvent } from './matcher.ts';
import { withoutRetried } from './retries.ts';
import { NO_RULES } from './rule-match.ts';
import { canAgree, readStatus, statusOf } from './status.ts';

/** By arrow: the error statuses returned to a call that has no reply arrow. */
export type FailedCalls = ReadonlyMap<number, readonly number[]>;

/**
 * Removes retried attempts and collects error replies that the diagram does not mention. With `errors: violate`, those
 * replies become violations, as do errors on a reply arrow without a status.
 */
export function answers(
  contract: Contract,
  trace: readonly SourcedEvent[],
  inside: readonly MatchedEvent[],
): { readonly inside: readonly MatchedEvent[]; readonly failed: FailedCalls } {
  const isAsked =
    contract.messages.some(({ retry }) => retry !== undefined) || trace.some(({ event }) => errorOf(event) !== null);
  if (!isAsked || inside.length === 0) return { inside, failed: new Map() };
  const callOf = callsByInstance(contract, trace, inside);
  const kept = withoutRetried(contract, inside, trace, callOf);
  const labels = new Map(kept.map((matchedEvent) => [matchedEvent.index, matchedEvent]));
  const failed = new Map<number, number[]>();
  const reported: MatchedEvent[] = [];
  for (const [reply, call] of callOf) {
    const sourced = trace[reply];
    const called = labels.get(call);
    const status = sourced === undefined || called === undefined ? null : errorOf(sourced.event);
    if (sourced === undefined || called === undefined || status === null || labels.get(reply)?.messages.length)
      continue;
    const messages = called.messages.filter((message) => lacksReplyArrow(contract, message));
    const [message] = messages;
    if (message === undefined) continue;
    const arrow = contract.messages[message]?.drawn ?? -1;
    failed.set(arrow, [...(failed.get(arrow) ?? []), status]);
    const rules = { ...NO_RULES, failed: [message] };
    reported.push({ messages: [], wrongStatus: [], values: called.values, rules, index: reply, sourced });
  }
  if (contract.errors !== 'violate') return { inside: kept, failed };
  const open = anyStatusReplies(contract);
  const all = [...kept.map((matchedEvent) => asFailedReply(matchedEvent, open)), ...reported];
  return { inside: all.sort((a, b) => a.index - b.index), failed: new Map() };
}

/** Marks an error reply as failed if none of its arrows names a status. */
function asFailedReply(matchedEvent: MatchedEvent, open: ReadonlySet<number>): MatchedEvent {
  const { messages, rules = NO_RULES, sourced } = matchedEvent;
  const [reply] = messages;
  if (reply === undefined || errorOf(sourced.event) === null || !messages.every((one) => open.has(one)))
    return matchedEvent;
  return { ...matchedEvent, rules: { ...rules, failed: [reply] } };
}

/** Stands for the status of a failure that has no code, such as a timeout. */
export const NO_CODE = -1;

/** The status of an error reply, or null for any other event. */
export function errorOf(event: TraceEvent): number | null {
  return event.kind === 'reply' && readStatus(event)?.failed === true ? (statusOf(event) ?? NO_CODE) : null;
}

/** Whether the message is a solid arrow without a reply arrow. */
export function lacksReplyArrow({ messages, drawn }: Contract, message: number): boolean {
  const found = messages[message];
  return found?.kind === 'send' && found.entry === undefined && drawn[found.drawn]?.style !== 'dashed';
}

/** Reply arrows that accept any status, and whose label does not suggest an error as `not found` does. */
const anyStatusReplies = (contract: Contract): ReadonlySet<number> =>
  new Set(
    contract.messages.filter((one) => isReplyArrow(one) && namesNoStatus(contract, one)).map(({ index }) => index),
  );

/** The same arrows, except those that may be the error branch because another reply to their call stands for success. */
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

/** Whether neither the label nor the binding restricts the reply's outcome. */
const namesNoStatus = ({ drawn }: Contract, { drawn: arrow, match }: ContractMessage): boolean =>
  (match.status ?? match.httpStatus) === undefined &&
  match.when === undefined &&
  !readsLabel(match) &&
  !MENTIONS_ERROR.test(drawn[arrow]?.text ?? '');

const MENTIONS_ERROR =
  /\b(?:errors?|fail\w*|not ?found|declin\w*|den(?:y|ied|ies)|reject\w*|time(?:d )?-?out|refus\w*|conflict\w*|unavailable|invalid\w*|forbidden|unauthori[sz]ed|exception|no such|missing|abort\w*|cancel\w*|bad|nack)\b/iu;

const readsLabel = ({ label, words, template }: Matcher): boolean =>
  label !== undefined || words !== undefined || template !== undefined;
