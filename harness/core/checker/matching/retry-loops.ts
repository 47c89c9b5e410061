/** A retry loop ends at the first success, so a write that succeeded may not be sent again. */
import { sendKeyOf } from '../retries/same-call.ts';
import { mentionsError } from '../../base/words/index.ts';
import { retriedCalls, type Contract } from '../../contract/index.ts';
import { effectOf } from '../../operations/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { askAboutFollowUps, type Question } from './follow-ups.ts';
import { handlersOf } from './handled-errors.ts';
import type { MatchedEvent } from './matcher.ts';
import { outcomeOf } from './outcome.ts';
import { perContract } from './per-contract.ts';
import { NO_RULES, type RuleMatch } from './rule-match.ts';
import { namesStatusCode, statusOf } from './status.ts';

/** By call: the retry loop around it. */
export const retryLoopsOf = perContract(retriedCalls);

/** Marks each attempt that follows a successful one. `callOf` maps the index of each reply to that of its call. */
export function markRetriesAfterSuccess(
  contract: Contract,
  events: readonly MatchedEvent[],
  trace: readonly SourcedEvent[],
  callOf: ReadonlyMap<number, number>,
): readonly MatchedEvent[] {
  const loops = retryLoopsOf(contract);
  if (loops.size === 0) return events;
  const byIndex = new Map(events.map((event) => [event.index, event]));
  const drawnMessages = ({ messages }: MatchedEvent): number[] =>
    messages.filter((one) => contract.messages[one]?.entry === undefined);
  const excess = new Map<MatchedEvent, Partial<RuleMatch>>();
  const questions = new Map<number, Question>();
  for (const [index, callIndex] of callOf) {
    const [call, reply] = [byIndex.get(callIndex), trace[index]?.event];
    const [message = -1, ...others] = call === undefined ? [] : drawnMessages(call);
    const loop = loops.get(message);
    if (call === undefined || reply === undefined || loop === undefined || others.length > 0) continue;
    if (effectOf(call.sourced.event) !== 'write' || !isFinal(contract, reply, byIndex.get(index))) continue;
    const { body, isCertain } = loop;
    if (!separatesRuns(contract, call.sourced.event, message, body)) continue;
    // Whether a message between two attempts only prepares the next one: it is in the loop, above the call or a
    // self-message, and in no error branch. After any other message, the new attempt may have a reason of its own.
    const leadsToAttempt = (one: number): boolean => {
      const { from, to, drawn = -1 } = contract.messages[one] ?? {};
      return body.has(one) && (one < message || from === to) && !handlersOf(contract).branches.has(drawn);
    };
    const isSettledBy = (next: MatchedEvent): boolean => {
      if (drawnMessages(next).join() === String(message))
        excess.set(next, rulesOfRepeat(message, isCertain, [call, next]));
      return !drawnMessages(next).every(leadsToAttempt);
    };
    questions.set(index, { call, isSettledBy });
  }
  askAboutFollowUps(contract, events, questions);
  return events.map((event) => {
    const broken = excess.get(event);
    return broken === undefined ? event : { ...event, rules: { ...(event.rules ?? NO_RULES), ...broken } };
  });
}

/** Where a call may have a reason to follow a success, only an equal one is suspect, and it blocks. */
function rulesOfRepeat(
  message: number,
  isCertain: boolean,
  calls: readonly [MatchedEvent, MatchedEvent],
): Partial<RuleMatch> {
  if (isCertain) return { excess: message, followsSuccess: true };
  const [first, second] = calls.map(({ sourced }) => sendKeyOf(sourced.event));
  return first === second ? { repeatedWrite: { message, call: message, isCertain } } : {};
}

/**
 * Whether the reply is a success that must end the retry loop. It needs a status code, because a query without an
 * error, such as an `UPDATE` that lost a race, may still be retried. A 202 counts only if it is drawn, and a 200 does
 * not count if its arrow says something like `declined`.
 */
function isFinal(contract: Contract, reply: TraceEvent, matched: MatchedEvent | undefined): boolean {
  const status = statusOf(reply);
  if (status === undefined || status >= 300 || outcomeOf(reply) !== 'success') return false;
  const arrows = (matched?.messages ?? []).flatMap((one) => contract.messages[one] ?? []);
  if (matched !== undefined && arrows.length === 0) return false;
  if (status === 202 && !arrows.some(({ match }) => namesStatusCode(match.status, reply))) return false;
  return arrows.every(
    ({ match, drawn }) => match.status !== undefined || !mentionsError(contract.drawn[drawn]?.text ?? ''),
  );
}

/**
 * Whether runs are distinguishable, so that the same call in the next run is not mistaken for another attempt. A parent
 * or trace ID does that, and so does a message of the caller outside the loop.
 */
function separatesRuns({ messages }: Contract, call: TraceEvent, message: number, body: ReadonlySet<number>): boolean {
  const caller = messages[message]?.from;
  return (
    (call.parent ?? call.traceId) !== undefined ||
    messages.some(({ index, from, entry }) => from === caller && !body.has(entry?.of ?? index))
  );
}
