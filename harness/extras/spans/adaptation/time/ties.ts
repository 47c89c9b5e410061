/** Finds span events whose timestamps are too close to prove an order. */
import { TOLERANCES } from '../../../../core/trace/index.ts';
import { messagesIn, nodesOf, type Contract, type ContractMessage } from '../../../../core/contract/index.ts';
import { enclosingLoops } from '../../../../core/checker/algebra/paths.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';
import { messageText } from '../../../../core/checker/summary/arrow-names.ts';
import { endFailedAttempts } from './attempts.ts';
import type { Batch, Draft } from '../batch.ts';
import { matchedEnds, type MatchedEnd } from './matched-ends.ts';

const loopsOf = perContract(({ term }) => enclosingLoops(term));

/** The loops around the first arrow that an event matches. */
export const loopsAround = (contract: Contract, { messages }: Draft) =>
  loopsOf(contract).get(messages[0]?.index ?? -1) ?? [];

/** For each `par` and `alt`, the operand of each message in it. */
const operandsOf = perContract(({ term }) =>
  nodesOf(term).flatMap((node) =>
    node.kind === 'par' || node.kind === 'alt'
      ? [
          new Map(
            node.operands.flatMap((operand, index) => messagesIn(operand).map((message) => [message, index] as const)),
          ),
        ]
      : [],
  ),
);

/** Whether the diagram can put the first event before the second, and never the second before the first. */
export function isDrawnBefore(contract: Contract, earlier: Draft, later: Draft): boolean {
  const precedes = ({ index: one }: ContractMessage, { index: other }: ContractMessage): boolean =>
    one < other &&
    operandsOf(contract).every(
      (operands) => !operands.has(one) || !operands.has(other) || operands.get(one) === operands.get(other),
    );
  const mayPrecede = (first: Draft, second: Draft): boolean =>
    first.messages.some((one) => second.messages.some((other) => precedes(one, other)));
  return mayPrecede(earlier, later) && !mayPrecede(later, earlier);
}

/** Whether both events are in one parallel loop, so that they may belong to different iterations. */
function shareParallelLoop(contract: Contract, one: Draft, other: Draft): boolean {
  return loopsAround(contract, one).some(
    (loop) => loop.parallel === true && loopsAround(contract, other).includes(loop),
  );
}

/** Whether the event is the call, or was caused by it. */
export function isPartOf(draft: Draft, call: Draft | undefined): boolean {
  for (let next: Draft | undefined = draft; next !== undefined; next = next.cause) if (next === call) return true;
  return false;
}

/** Corrects the reply times of one trace, and returns whether its events must be sequenced again. */
export function adjustTimes(batch: Batch, drafts: readonly Draft[]): boolean {
  const hasRetries = endFailedAttempts(batch.plan.contract, drafts);
  let isChanged = orderConcurrentArrivals(batch.plan.contract, drafts) || hasRetries;
  for (const ends of Map.groupBy(matchedEnds(drafts), ({ at }) => at.clock).values())
    for (const [index, end] of ends.entries()) {
      const previous = ends[index - 1];
      if (previous === undefined) continue;
      if (end.isSend && end.draft.event.kind === 'reply' && advanceReply(batch, end, ends, index)) isChanged = true;
      if (previous.at.tickMs !== end.at.tickMs) continue;
      warnOfTie(batch, previous.isSend ? previous : (ends[index - 2] ?? previous), end);
      isChanged ||= isOpenTie(batch.plan.contract, previous, end);
    }
  return isChanged;
}

/**
 * Concurrent calls of one arrow in a loop may arrive in any order, and that is no fault. This changes their receipt
 * times to the order of their sends, and returns whether any time changed.
 */
function orderConcurrentArrivals(contract: Contract, drafts: readonly Draft[]): boolean {
  const isRepeated = ({ event, messages }: Draft): boolean =>
    event.kind === 'call' &&
    event.span.receiver.aliases === undefined &&
    messages.some(({ index }) => (loopsOf(contract).get(index) ?? []).length > 0);
  const keyOf = ({ event: { parent, span }, messages }: Draft): string =>
    [parent, span.sender.clock, span.receiver.clock, ...messages.map(({ index }) => index)].join();
  let isChanged = false;
  for (const calls of Map.groupBy(drafts.filter(isRepeated), keyOf).values())
    calls.reduceRight((later, call) => {
      const { span } = call.event;
      const { sender, receiver } = later.event.span;
      if ((call.returnedMs ?? -Infinity) <= sender.tickMs || span.receiver.tickMs <= receiver.tickMs) return call;
      call.event.span = { ...span, receiver: { ...span.receiver, tickMs: receiver.tickMs - TOLERANCES.tieBreakMs } };
      isChanged = true;
      return call;
    });
  return isChanged;
}

/** Whether two ends with equal timestamps might fit the diagram better in the opposite order. */
function isOpenTie(contract: Contract, previous: MatchedEnd, next: MatchedEnd): boolean {
  const repeats = previous.draft.messages.some(({ index }) => (loopsOf(contract).get(index) ?? []).length > 0);
  return repeats || !isDrawnBefore(contract, previous.draft, next.draft);
}

/** Warns if the diagram orders two requests, and the opposite order would have left the same timestamps. */
function warnOfTie({ plan: { contract }, warnings }: Batch, one: MatchedEnd, other: MatchedEnd): void {
  const isRequest = ({ isSend, draft }: MatchedEnd): boolean => isSend && draft.event.kind !== 'reply';
  if (!isRequest(one) || !isRequest(other) || one.at === other.at || one.at.tickMs !== other.at.tickMs) return;
  const [first, second] = isDrawnBefore(contract, one.draft, other.draft)
    ? [one.draft, other.draft]
    : [other.draft, one.draft];
  const outlastsTick = ({ returnedMs = -Infinity }: Draft): boolean => returnedMs > one.at.tickMs;
  if (!isDrawnBefore(contract, first, second) || (outlastsTick(second) && !outlastsTick(first))) return;
  if (shareParallelLoop(contract, first, second)) return;
  const names = [first, second].map(({ messages }) => messageText(contract, messages[0]?.index));
  warnings.add(
    { key: `${names.join(' and ')} have the same timestamp, so their order was not checked`, kind: 'assumed' },
    second,
  );
}

/**
 * Moves a reply back to the earliest time at which it may have been written. Otherwise `res.send(); audit()` would look like
 * a call before the reply, because the server span ends later. Returns whether the reply passed another event.
 */
function advanceReply(
  { plan: { contract }, warnings }: Batch,
  { draft, at }: MatchedEnd,
  ends: readonly MatchedEnd[],
  index: number,
): boolean {
  let tickMs = at.tickMs - TOLERANCES.replyLagMs;
  let passed: Draft | undefined;
  let hasMoved = false;
  for (let before = index - 1; before >= 0; before--) {
    const end = ends[before];
    if (end === undefined || end.at.tickMs < at.tickMs - TOLERANCES.replyLagMaxMs) break;
    if (end.draft.entry !== draft.entry) continue;
    if (shareParallelLoop(contract, draft, end.draft) && !isPartOf(end.draft, draft.cause)) {
      // An event of another iteration of a parallel loop may overlap with the reply. It does not limit how far the
      // reply moves, and needs no warning.
      if (isDrawnBefore(contract, draft, end.draft) && mayFollowReply(end, at.tickMs))
        [tickMs, hasMoved] = [Math.min(tickMs, end.at.tickMs), true];
      continue;
    }
    if (!isDrawnBefore(contract, draft, end.draft)) {
      tickMs = Math.max(tickMs, end.at.tickMs);
      break;
    }
    if (!mayFollowReply(end, at.tickMs)) return false;
    passed = end.draft;
    tickMs = Math.min(tickMs, end.at.tickMs);
  }
  // The reply of an exchange has its real time. Moving it without need could take it past the calls of other traces.
  if (passed === undefined && !hasMoved && draft.event.span.isExchange === true) return false;
  draft.event.span = { ...draft.event.span, sender: { ...at, tickMs } };
  if (passed === undefined) return hasMoved;
  const [reply, other] = [draft, passed].map(({ messages }) => messageText(contract, messages[0]?.index));
  warnings.add(
    { key: `${other} started as the server span of ${reply} ended, so their order was not checked`, kind: 'assumed' },
    draft,
  );
  return true;
}

/** Whether an event that precedes the end of a server span may still have followed the reply. */
function mayFollowReply({ draft: { returnedMs }, at }: MatchedEnd, spanEndMs: number): boolean {
  const isInstant = returnedMs === undefined || returnedMs === at.tickMs;
  return isInstant ? at.tickMs >= spanEndMs - TOLERANCES.replyLagMs : returnedMs >= spanEndMs;
}
