/** Finds a missing `await` that the diagram cannot reveal, because the call has no reply arrow. */
import type { Contract } from '../../contract/index.ts';
import { receivedDomainOf, type SourcedEvent, type TraceEvent } from '../../trace/index.ts';
import { callsOfReplies } from '../matching/call-pairs.ts';
import type { LabelledEvent } from '../matching/matcher.ts';
import { perContract } from '../matching/per-contract.ts';

/** A reply that was sent while a nested call was still open. */
export interface Unawaited {
  readonly call: LabelledEvent;
  readonly reply: LabelledEvent;
  readonly callMessage: number;
  readonly replyMessage: number;
}

/** The solid calls without a reply arrow that are nested in another call. */
export const blockingCalls = perContract(({ messages, drawn, unawaited }): ReadonlySet<number> => {
  const blocking = messages.filter(
    ({ kind, oneWay, from, to, drawn: arrow, match: { inside } }) =>
      kind === 'send' &&
      oneWay !== true &&
      from !== to &&
      drawn[arrow]?.style === 'solid' &&
      inside.kind === 'caller' &&
      inside.call !== null,
  );
  return new Set(unawaited === 'allow' ? [] : blocking.map(({ index }) => index));
});

/** A call counts as open only if its reply is recorded later: many traces record no replies for such calls. */
export function findUnawaited(
  contract: Contract,
  events: readonly SourcedEvent[],
  matched: readonly LabelledEvent[],
): Unawaited[] {
  const blocking = blockingCalls(contract);
  const calls = matched.filter(
    ({ messages, sourced }) =>
      sourced.event.kind === 'call' && messages.length > 0 && messages.every((one) => blocking.has(one)),
  );
  if (calls.length === 0) return [];
  const replyOf = new Map([...callsOfReplies(events)].map(([reply, call]) => [call, reply]));
  const byIndex = new Map(matched.map((event) => [event.index, event]));
  return calls.flatMap((call): Unawaited[] => {
    const result = events[replyOf.get(call.index) ?? -1]?.event;
    const reply = byIndex.get(replyOf.get(call.call ?? enclosingCall(call, byIndex, replyOf)) ?? -1);
    if (
      result === undefined ||
      reply === undefined ||
      reply.index < call.index ||
      !isSentBeforeReceipt(reply.sourced.event, result)
    )
      return [];
    const [callMessage = -1] = call.messages;
    const replyMessage = reply.messages.find((message) => message > callMessage);
    return replyMessage === undefined ? [] : [{ call, reply, callMessage, replyMessage }];
  });
}

/** How many events back the enclosing call of an event without a parent is looked for. */
const LOOKBACK_MAX = 200;

/** Without `parent`: the one open call to the sender that agrees in trace ID and values, or -1. */
function enclosingCall(
  { index, sourced: { event }, values }: LabelledEvent,
  matched: ReadonlyMap<number, LabelledEvent>,
  replyOf: ReadonlyMap<number, number>,
): number {
  const open: number[] = [];
  for (let at = Math.max(0, index - LOOKBACK_MAX); at < index; at++) {
    const other = (replyOf.get(at) ?? -1) > index ? matched.get(at) : undefined;
    if (other?.sourced.event.to !== event.from || other.sourced.event.traceId !== event.traceId) continue;
    if ([...values].every(([name, value]) => (other.values.get(name) ?? value) === value)) open.push(at);
  }
  return open.length === 1 ? (open[0] ?? -1) : -1;
}

function isSentBeforeReceipt(reply: TraceEvent, result: TraceEvent): boolean {
  // The position of a span reply may have been moved forward, so its recorded end is compared.
  if (reply.span !== undefined && result.span !== undefined)
    return (
      reply.span.sender.clock === result.span.receiver.clock &&
      (reply.time ?? Infinity) + 1 < result.span.receiver.tickMs
    );
  return (
    reply.point !== 'receive' &&
    reply.domain === receivedDomainOf(result) &&
    reply.seq < (result.receivedSeq ?? result.seq)
  );
}
