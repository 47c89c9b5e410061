/**
 * Span events arrive as one sequence, part of whose order is arbitrary. Where that part could decide a verdict, the events get
 * one clock domain per host or process, so that the checker considers every order that the spans allow.
 */
import type { Contract } from '../../../../core/contract/index.ts';
import { proveOrder, receiptEnd, type SpanEnd } from '../../../../core/trace/index.ts';
import { append } from '../../../../core/base/collections/index.ts';
import type { Batch, Draft } from '../batch.ts';
import { resequence } from './tie-order.ts';

/** Returns the events unchanged if their sequence is safe to check, and otherwise with clock domains. */
export const withDomainsIfNeeded = (batch: Batch, drafts: readonly Draft[]): readonly Draft[] =>
  needsDomains(batch.plan.contract, drafts) ? withClockDomains(batch, drafts) : drafts;

/**
 * Whether the arbitrary part of the sequence could decide a verdict. The answer depends on the order of the events and
 * on their clocks, but not on their timestamps.
 */
export const needsDomains = (contract: Contract, drafts: readonly Draft[]): boolean =>
  comparesAcrossLifelines(contract) ||
  !(hasOneClockPerLifeline(drafts) || isEachLifelineOrdered(drafts.map(withDomains)));

/**
 * Returns copies of the drafts with clock domains. If processes share a host, it also changes the clocks and positions
 * of the original drafts.
 */
export const withClockDomains = (batch: Batch, drafts: readonly Draft[]): readonly Draft[] =>
  (shareHostClocks(drafts) ? resequence(batch, drafts) : drafts).map(withDomains);

/** Gives the processes of one host the same clock. Returns false if no two of them share a host, or if it would be unsafe. */
function shareHostClocks(drafts: readonly Draft[]): boolean {
  if (drafts.some(arrivesAfterItsReply) || drafts.some(arrivesBeforeItsSend)) return false;
  const ends = drafts.flatMap(({ event: { span } }) => [span.sender, span.receiver]);
  const clockOf = ({ clock, host }: SpanEnd): string => (host === undefined ? clock : `host ${host}`);
  if (new Set(ends.map(clockOf)).size === new Set(ends.map(({ clock }) => clock)).size) return false;
  for (const { event } of drafts) {
    const { sender, receiver } = event.span;
    event.span = {
      ...event.span,
      sender: { ...sender, clock: clockOf(sender) },
      receiver: { ...receiver, clock: clockOf(receiver) },
    };
  }
  return true;
}

/**
 * Whether the host's clock has a call arrive after its caller got the reply. The JavaScript SDK rounds start times to a
 * millisecond, so this happens to short calls, and such times cannot be compared between processes.
 */
const arrivesAfterItsReply = ({ event: { kind, span }, returnedMs = Infinity }: Draft): boolean =>
  kind === 'call' &&
  span.sender.host !== undefined &&
  span.sender.host === span.receiver.host &&
  span.receiver.tickMs > returnedMs;

/**
 * Whether the host's clock has a message arrive before it was published. The span of a long poll starts before the
 * message exists, and its time would move the publish ahead of the producer's earlier calls.
 */
const arrivesBeforeItsSend = ({ event: { point, span }, cause }: Draft): boolean =>
  point === 'receive' &&
  span.receiver.host !== undefined &&
  span.receiver.host === cause?.event.span.sender.host &&
  span.receiver.tickMs < cause.event.span.sender.tickMs;

const comparesAcrossLifelines = ({ order, ordered, bridged, standing, ends, fragments = [] }: Contract): boolean =>
  order === 'strict' ||
  (ordered ?? ends) !== undefined ||
  bridged.length + standing.length > 0 ||
  fragments.some(({ kind }) => kind === 'critical');

/**
 * Whether all events on each lifeline have the same clock. That is false if a lifeline stands for several replicas, or
 * for a database whose calls are recorded by several clients.
 */
function hasOneClockPerLifeline(drafts: readonly Draft[]): boolean {
  const clocks = new Map<number | null, string>();
  const agrees = (lifeline: number | null, { clock }: SpanEnd): boolean => {
    if (!clocks.has(lifeline)) clocks.set(lifeline, clock);
    return clocks.get(lifeline) === clock;
  };
  return drafts.every(({ event: { span, point }, messages }) =>
    messages.every(({ from, to }) => (point === 'receive' || agrees(from, span.sender)) && agrees(to, span.receiver)),
  );
}

function withDomains(draft: Draft): Draft {
  const { event } = draft;
  const { sender, receiver } = event.span;
  const received =
    event.receivedSeq === undefined ? {} : { receivedDomain: receiver.clock, receivedTime: receiver.tickMs };
  return { ...draft, event: { ...event, domain: sender.clock, ...received } };
}

function isEachLifelineOrdered(drafts: readonly Draft[]): boolean {
  const proof = proveOrder(drafts);
  if (proof.kind !== 'order') return false;
  const { order } = proof;
  const ends = new Map<number | null, number[]>();
  drafts.forEach(({ event, messages }, index) => {
    for (const { from, to } of messages) {
      if (event.point !== 'receive') append(ends, from, 2 * index);
      append(ends, to, receiptEnd(index, event));
    }
  });
  return [...ends.values()].every((own) => {
    const sorted = [...new Set(own)].sort((one, other) => order.rankOf(one) - order.rankOf(other));
    return sorted.every((end, index) => index === 0 || order.isBefore(sorted[index - 1] ?? 0, end));
  });
}
