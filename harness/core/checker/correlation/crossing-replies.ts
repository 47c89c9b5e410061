/** Merged logs do not show whether two equal replies were on their way at once. If both were due, either may have arrived first. */
import { countWhile, groupsOf } from '../../base/collections/index.ts';
import { callsOfReply, type Contract } from '../../contract/index.ts';
import { isSentBeforeReceipt, type TraceEvent } from '../../trace/index.ts';
import type { Violation } from '../../verdict/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { OVERLAPPING_CALLS_MAX } from '../matching/open-calls.ts';
import { messageAt } from '../monitor/members/layout.ts';
import { contentOf, isPairedInOrder } from '../monitor/search/flights.ts';
import type { TraceFacts } from '../monitor/trace-facts.ts';

interface Reply {
  readonly matched: MatchedEvent;
  readonly event: TraceEvent;
  /** Its likeliest call, or all possible ones. */
  readonly calls: readonly TraceEvent[];
  /** The matcher took it for the answer to an undrawn call. */
  readonly isSpare: boolean;
}

/** The groups of replies that nothing tells apart, each in trace order. */
export function equalRepliesOf(matched: readonly MatchedEvent[], facts: TraceFacts): (readonly Reply[])[] {
  const drawn = matched.map((one) => {
    const indexes = one.closes === undefined ? (one.answers ?? []) : [one.closes];
    const calls = indexes.flatMap((index) => facts.eventAt?.(index)?.event ?? []);
    return { matched: one, event: one.sourced.event, calls, isSpare: false };
  });
  const spares = (facts.search?.openReplies().spares ?? []).map(({ event, spareOf }) => ({
    matched: event,
    event: event.sourced.event,
    calls: spareOf === undefined ? [] : [spareOf.event],
    isSpare: true,
  }));
  const replies = [...drawn, ...spares]
    .filter(({ event }) => event.kind === 'reply' && isPairedInOrder(event))
    .sort((one, other) => one.event.seq - other.event.seq);
  return groupsOf(replies, ({ event }) => contentOf(event)).filter(({ length }) => length > 1);
}

/** The replies of one group whose order of arrival may explain a violation. */
export function crossingAt(contract: Contract, violation: Violation, equal: readonly Reply[]): MatchedEvent[] {
  const crossing = violation.event === null ? [] : crossingOver(violation.event.seq, equal);
  const events = crossing.map(({ matched }) => matched);
  const messages = events.flatMap((one) => one.messages);
  if (precedesOwnCall(contract, violation, messages)) return [];
  if (crossing.some(({ isSpare }) => isSpare)) return events;
  return hasSeveralCalls(contract, messages) && !waitsForAll(contract, violation, messages) ? events : [];
}

/** The replies that had arrived by this position, and the later ones that were due in their place. */
function crossingOver(seq: number, equal: readonly Reply[]): Reply[] {
  const count = countWhile(equal, ({ event }) => Number(event.receivedSeq) <= seq);
  const arrived = equal.slice(Math.max(0, count - OVERLAPPING_CALLS_MAX), count);
  const later = equal.slice(count, count + OVERLAPPING_CALLS_MAX);
  const due = later.filter((one) => arrived.slice(-1).some((last) => isDueBefore(one, last)));
  return [...arrived.filter((other) => due.some((one) => isDueBefore(one, other))), ...due];
}

/** A reply without a call, or whose call was sent after the other reply's receipt, cannot have arrived in its place. */
const isDueBefore = ({ calls }: Reply, other: Reply): boolean =>
  calls.some((call) => isSentBeforeReceipt(call, other.event));

const hasSeveralCalls = (contract: Contract, messages: readonly number[]): boolean =>
  new Set(messages.flatMap((message) => messageAt(contract, message).replyOf ?? [])).size > 1;

/** An arrow below a `par` waits for each of the replies in it, so it is early whichever of them has arrived. */
function waitsForAll(contract: Contract, { arrow, mustFollow }: Violation, messages: readonly number[]): boolean {
  const replies = messages.map((message) => messageAt(contract, message).drawn);
  const pars = (contract.fragments ?? []).filter(({ kind }) => kind === 'par' && contract.unordered.length === 0);
  return pars
    .map(({ operands }) => operands.flatMap(({ arrows }) => arrows))
    .some(
      (arrows) => [mustFollow, ...replies].every((one) => arrows.includes(one ?? -1)) && !arrows.includes(arrow ?? -1),
    );
}

/** A reply that was sent before its call arrived is early in whichever order the replies were received. */
const precedesOwnCall = (contract: Contract, { arrow, mustFollow }: Violation, messages: readonly number[]): boolean =>
  messages
    .map((message) => messageAt(contract, message))
    .filter(({ drawn }) => drawn === arrow)
    .flatMap(callsOfReply)
    .some((call) => messageAt(contract, call).drawn === mustFollow);
