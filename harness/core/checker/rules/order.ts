/** The order between the ends of events that a trace proves: by one writer's log, by the messages between logs, or by times. */
import { hasSeveralLogs, proveOrder, receiptEnd, type SourcedEvent, type Stamp } from '../../trace/index.ts';
import { isReceived, type Clocks, type End, type RuleTrace } from './clocks.ts';

/** The send or the receipt of an event. */
export interface Point {
  /** Its place in one order that the trace allows. */
  readonly rank: number;
  /** Its number in the proof. */
  readonly end: number;
  readonly stamp: Stamp;
}

export interface Order {
  readonly isTotal: boolean;
  /** If that end was not recorded, the other stands for it. */
  readonly pointOf: (at: number, sourced: SourcedEvent, end: End) => Point;
  readonly isBefore: (earlier: Point, later: Point) => boolean;
}

/** A text says why there is none. */
export function orderOf(trace: RuleTrace, clocks: Clocks): Order | string {
  const { merge, hasDomains, size } = trace;
  const byTimes = orderOfTimes(clocks);
  // The positions of span events say nothing about two traces.
  if (size === 0 || trace.eventAt(0).event.span !== undefined) return byTimes;
  if (!hasDomains && !clocks.areJoined && !hasSeveralLogs(merge)) return totalOrder(clocks);
  const proof = proveOrder(Array.from({ length: size }, (_, at) => withDomains(trace.eventAt(at), clocks)));
  if (proof.kind !== 'order') return 'the order between the logs could not be worked out';
  const { order } = proof;
  return {
    isTotal: false,
    pointOf(at, sourced, wanted) {
      const { event } = sourced;
      const end = isReceived(event, wanted) || event.point === 'receive' ? receiptEnd(at, event) : 2 * at;
      return { rank: order.rankOf(end), end, stamp: clocks.stampOf(sourced, wanted) };
    },
    isBefore: (earlier, later) =>
      order.isBefore(earlier.end, later.end) ||
      (!order.isBefore(later.end, earlier.end) && byTimes.isBefore(earlier, later)),
  };
}

/** It needs no pass over the trace, so it also serves where no rule asks for an order. */
export const orderOfTimes = (clocks: Clocks): Order => ({
  isTotal: false,
  pointOf(at, sourced, end) {
    const stamp = clocks.stampOf(sourced, end);
    return { rank: stamp.timeMs, end: at, stamp };
  },
  isBefore: (earlier, later) => clocks.elapsed(earlier.stamp, later.stamp).minMs > 0,
});

const totalOrder = (clocks: Clocks): Order => ({
  isTotal: true,
  pointOf: (at, sourced, end) => ({
    // A receipt precedes a send at the same position.
    rank: isReceived(sourced.event, end) ? Number(sourced.event.receivedSeq) - 0.5 : sourced.event.seq,
    end: at,
    stamp: clocks.stampOf(sourced, end),
  }),
  isBefore: (earlier, later) => earlier.rank < later.rank,
});

const withDomains = (sourced: SourcedEvent, clocks: Clocks): SourcedEvent => ({
  ...sourced,
  event: { ...sourced.event, ...clocks.domainsOf(sourced) },
});
