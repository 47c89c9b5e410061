/** A retry loop ends at the first success, so a write that succeeded may not be sent again. */
import { sendKeyOf } from '../retries/same-call.ts';
import { hasNegation, mentionsError, partsOfName } from '../../base/words/index.ts';
import { retriedCalls, type Contract } from '../../contract/index.ts';
import { effectOf } from '../../operations/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { alarmsOf } from './failure-fields.ts';
import { askAboutFollowUps, instanceOf, type Question } from './follow-ups.ts';
import { handlersOf } from './handled-errors.ts';
import type { MatchedEvent } from './matcher.ts';
import { outcomeOf } from './outcome.ts';
import { perContract } from './per-contract.ts';
import { isAskedFor, setbackWordOf } from './refusals.ts';
import { NO_RULES, type RuleMatch } from './rule-match.ts';
import { namesStatusCode, readStatus, statusOf } from './status.ts';

/** By call: the retry loop around it. */
export const retryLoopsOf = perContract(retriedCalls);

/** Marks each attempt that follows a successful one. `callOf` maps the index of each reply to that of its call. */
export function markRetriesAfterSuccess(
  contract: Contract,
  events: readonly MatchedEvent[],
  trace: readonly SourcedEvent[],
  callOf: ReadonlyMap<number, number>,
): readonly MatchedEvent[] {
  if (retryLoopsOf(contract).size === 0) return events;
  const byIndex = new Map(events.map((event) => [event.index, event]));
  const excess = new Map<MatchedEvent, Partial<RuleMatch>>();
  const questions = new Map<number, Question>();
  const rounds = new Map<number, ReadonlyMap<number, number> | undefined>();
  for (const [index, callIndex] of callOf) {
    const attempt = successfulWrite(contract, byIndex.get(callIndex), trace[index]?.event, byIndex.get(index));
    if (attempt === undefined) continue;
    const { call, message, body } = attempt;
    const isSeparate = separatesRuns(contract, call.sourced.event, message, body);
    const roundOf = isSeparate
      ? ONE_ROUND
      : rounds.getOrInsertComputed(message, () => roundsOf(contract, events, attempt));
    if (roundOf === undefined) continue;
    // If only received messages separate the runs, the next attempt may be that of an overlapping run.
    const isCertain = attempt.isCertain && isSeparate;
    const isSettledBy = (next: MatchedEvent): boolean => {
      if (roundOf.get(next.index) !== roundOf.get(call.index)) return true;
      const messages = drawnMessages(contract, next);
      if (messages.join() === String(message)) excess.set(next, rulesOfRepeat(message, isCertain, [call, next]));
      return !messages.every((one) => leadsToAttempt(contract, attempt, one));
    };
    questions.set(index, { call, isSettledBy });
  }
  askAboutFollowUps(contract, events, questions);
  return events.map((event) => {
    const broken = excess.get(event);
    return broken === undefined ? event : { ...event, rules: { ...(event.rules ?? NO_RULES), ...broken } };
  });
}

/** A write in a retry loop that has succeeded. `isCertain`: another attempt is wrong, whatever its values. */
interface Attempt {
  readonly call: MatchedEvent;
  readonly message: number;
  readonly body: ReadonlySet<number>;
  readonly isCertain: boolean;
}

const drawnMessages = (contract: Contract, { messages }: MatchedEvent): number[] =>
  messages.filter((one) => contract.messages[one]?.entry === undefined);

function successfulWrite(
  contract: Contract,
  call: MatchedEvent | undefined,
  reply: TraceEvent | undefined,
  matched: MatchedEvent | undefined,
): Attempt | undefined {
  if (call === undefined || reply === undefined) return undefined;
  const [message = -1, ...others] = drawnMessages(contract, call);
  const loop = retryLoopsOf(contract).get(message);
  if (loop === undefined || others.length > 0 || effectOf(call.sourced.event) !== 'write') return undefined;
  if (isFinal(contract, reply, matched)) return { ...loop, call, message };
  return isSuccessInWords(contract, reply, message) ? { ...loop, call, message, isCertain: false } : undefined;
}

/**
 * Whether a message between two attempts only prepares the next one: it is in the loop, above the call or a
 * self-message, and in no error branch. After any other message, the new attempt may have a reason of its own.
 */
function leadsToAttempt(contract: Contract, { message, body }: Attempt, one: number): boolean {
  const { from, to, drawn = -1 } = contract.messages[one] ?? {};
  return body.has(one) && (one < message || from === to) && !handlersOf(contract).branches.has(drawn);
}

const ONE_ROUND: ReadonlyMap<number, number> = new Map();

/**
 * By event: how many messages from outside the loop the caller of its instance has received. Each may begin another
 * run. Undefined if the diagram has no such message.
 */
function roundsOf(
  { key, messages }: Contract,
  events: readonly MatchedEvent[],
  { message, body }: Attempt,
): ReadonlyMap<number, number> | undefined {
  const received = messages.filter(
    ({ index, to, entry }) => to === messages[message]?.from && !body.has(entry?.of ?? index),
  );
  if (received.length === 0) return undefined;
  const counts = new Map<string | undefined, number>();
  const numbered = events.map((event) => {
    const instance = instanceOf(key, event);
    const isReceived = received.some(({ index }) => event.messages.includes(index));
    counts.set(instance, (counts.get(instance) ?? 0) + Number(isReceived));
    return [event.index, counts.get(instance) ?? 0] as const;
  });
  return new Map(numbered);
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

const SUCCESS =
  /^(?:ok|okay|success(?:ful)?|succeeded|done|completed?|ack|acknowledged|approved|authori[sz]ed|created|granted|confirmed|paid|sent)$/u;

/** Whether a plain reply without a status code says `OK`, or `charged` after `charge`, and nothing against that. */
function isSuccessInWords(contract: Contract, reply: TraceEvent, call: number): boolean {
  if ((reply.span ?? statusOf(reply) ?? setbackWordOf(reply) ?? alarmsOf(reply)[0]) !== undefined) return false;
  const status = readStatus(reply);
  if (status !== undefined) return status.isStatedOk === true;
  const words = partsOfName(reply.label.replace(/[({].*/su, ''));
  const last = words.at(-1) ?? '';
  const isAchieved = last.endsWith('ed') && isAskedFor(contract, [call], last);
  return (isAchieved || SUCCESS.test(last)) && !hasNegation(words.join(' '));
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
