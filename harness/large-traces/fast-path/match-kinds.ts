import { hasSuspectOutcome } from '../../core/checker/review/outcomes.ts';
import { isInFlight, type TraceEvent } from '../../core/trace/index.ts';
import { blockingCalls } from '../../core/checker/review/unawaited.ts';
import type { Automaton, Letter } from '../../core/checker/automaton/lazy-dfa.ts';
import type { End, Machine } from '../../core/checker/automaton/step.ts';
import {
  anyStatusReplies,
  errorOf,
  lacksReplyArrow,
  reportsSetback,
} from '../../core/checker/matching/error-replies.ts';
import { candidatesOfEvent, type MatchResult } from '../../core/checker/matching/matcher.ts';
import { replyLimits, recordedEnds } from '../../core/checker/matching/reply-limits.ts';
import { rulesOf } from '../../core/checker/matching/rules.ts';
import type { EventClass, EventClasses } from '../partition/event-classes.ts';
import type { MatchedExample, Row } from '../../core/checker/results/partition-result.ts';
import { matchedRow } from '../../core/checker/results/tabulate.ts';
import { callsWithKeyedWork } from '../../core/checker/slicing/own-calls.ts';
import { arrowsOf } from '../../core/checker/summary/latencies.ts';

/** What the DFA monitor needs to know about all events of one class that match the same messages. */
export interface MatchKind {
  readonly eventClass: EventClass;
  /** Empty if the events are unmatched, or only satisfy preconditions. */
  readonly messages: readonly number[];
  readonly arrows: readonly number[];
  readonly isUnmatched: boolean;
  readonly letter: Letter;
  /** The letter of the receipt, if that has its own position. */
  readonly receipt: Letter | null;
  /** For each key parameter, the slot with its value, or -1. */
  readonly keySlots: readonly number[];
  /**
   * The DFA cannot accept such an event: its status is wrong, it lacks an end that it needs, or `withOwnCalls` may apply to
   * it.
   */
  readonly isSuspect: boolean;
  /** The event must be sent before the reply to the call that it is nested in. */
  readonly precedesReply: boolean;
  /** The event matches a reply arrow, and has neither `replyTo` nor the full key. */
  readonly isLooseReply: boolean;
  /**
   * `replyLimit` is the number of such replies that one call may have, or 0 for any number. `isLimitedReply` is true if
   * the event matches only reply arrows with a limit.
   */
  readonly replyLimit: number;
  readonly isLimitedReply: boolean;
  readonly ends: number;
  /** The status of an unmatched error reply. */
  readonly error: number | null;
  /** An unmatched reply that reports an error in words. */
  readonly isSetback: boolean;
  /** It has a field that may report a failure or another outcome. */
  readonly hasAlarm: boolean;
  /** An error reply whose arrows name no status. */
  readonly isUndrawnError: boolean;
  /** For a call without a reply arrow: its arrow, and whether its caller should wait for it. */
  readonly unansweredArrow: number | undefined;
  readonly isBlocking: boolean;
  readonly row: Row<MatchedExample>;
}

/** Returns a function that gives equal matches of an event class the same `MatchKind`. */
export function matchKinds(
  { contract, nestedCalls }: Machine,
  dfa: Automaton,
  classes: EventClasses,
): (event: number, label: MatchResult) => MatchKind {
  const { index } = classes;
  const known = new Map<string, MatchKind>();
  const limitsByCall = replyLimits(contract);
  const ownCalls = new Set(callsWithKeyedWork(contract).flat());
  const open = anyStatusReplies(contract);
  const create = (at: number, byArrows: MatchResult, keySlots: readonly number[]): MatchKind => {
    const [eventClass, sourced] = [classes.of(at), index.eventAt(at)];
    const { event } = sourced;
    // A message whose guard is false is left out, so the DFA cannot enter its fragment.
    const allowed = rulesOf(contract)?.extend(byArrows, event) ?? byArrows;
    const label = { ...byArrows, messages: allowed.messages, wrongStatus: allowed.wrongStatus };
    const ordered = label.messages.filter((one) => contract.standing.every(({ message }) => message !== one));
    const messages = candidatesOfEvent({ ...label, messages: ordered });
    const isReply = event.kind === 'reply';
    const limits =
      isReply && event.replyTo !== undefined
        ? [...ordered, ...label.wrongStatus].map((one) => limitsByCall.get(one) ?? 0)
        : [];
    return {
      eventClass,
      messages,
      keySlots,
      arrows: arrowsOf(contract, messages),
      isUnmatched: eventClass.isBetweenParticipants && candidatesOfEvent(label).length === 0,
      letter: dfa.letter(messages, firstEndOf(event)),
      receipt: event.receivedSeq === undefined ? null : dfa.letter(messages, 'receive'),
      isSuspect: ordered.length === 0 || lacksEnd(event) || messages.some((one) => ownCalls.has(one)),
      precedesReply: !isReply && messages.some((one) => nestedCalls.isBeforeAnswer(one)),
      isLooseReply:
        isReply &&
        event.replyTo === undefined &&
        keySlots.includes(-1) &&
        messages.some((one) => contract.messages[one]?.replyOf !== undefined),
      replyLimit: Math.max(0, ...limits),
      isLimitedReply: !limits.includes(0),
      ends: recordedEnds(event),
      ...(ordered.length === 0
        ? { error: errorOf(event), isSetback: reportsSetback(event) }
        : { error: null, isSetback: false }),
      hasAlarm: hasSuspectOutcome(contract, event, messages),
      isUndrawnError: ordered.length > 0 && errorOf(event) !== null && ordered.every((one) => open.has(one)),
      unansweredArrow: arrowsOf(
        contract,
        messages.filter((one) => lacksReplyArrow(contract, one)),
      )[0],
      isBlocking:
        event.kind === 'call' && messages.length > 0 && messages.every((one) => blockingCalls(contract).has(one)),
      row: matchedRow(contract, { ...label, messages: ordered, index: at, sourced }),
    };
  };
  return (event, label) => {
    const eventClass = classes.of(event);
    const keySlots = contract.key.map((parameter) =>
      eventClass.slots.findIndex(
        ({ name }, slot) =>
          name === parameter &&
          index.values.stringOf(classes.valueAt(event, eventClass, slot)) === label.values.get(name),
      ),
    );
    const key = `${eventClass.number} ${label.messages.join()} ${label.wrongStatus.join()} ${keySlots.join()}`;
    let kind = known.get(key);
    if (kind === undefined) known.set(key, (kind = create(event, label, keySlots)));
    return kind;
  };
}

const lacksEnd = (event: TraceEvent): boolean => firstEndOf(event) === 'only-receive' || isInFlight(event);

function firstEndOf({ receivedSeq, point, kind }: TraceEvent): End {
  if (receivedSeq !== undefined) return 'send';
  if (point === 'send' || kind === 'lost') return 'only-send';
  return point === 'receive' ? 'only-receive' : 'both';
}
