/** The order between the ends of events that a trace proves: by one writer's log, or by the messages between logs. */
import {
  domainsOf,
  hasSeveralLogs,
  proveOrder,
  receiptEnd,
  rotatedFileOf,
  type MergeFacts,
  type SourcedEvent,
  type TraceEvent,
} from '../../trace/index.ts';

/** The events of a trace, in memory or in an index. */
export interface RuleTrace {
  readonly size: number;
  readonly eventAt: (at: number) => SourcedEvent;
  readonly merge?: MergeFacts | undefined;
  /** Its events have several clock domains of their own. */
  readonly hasDomains: boolean;
}

/** The send or the receipt of an event. */
export interface Point {
  /** Its place in one order that the trace allows. */
  readonly rank: number;
  /** The log that recorded it. */
  readonly clock: number;
  readonly timeMs: number | undefined;
  /** Its number in the proof. */
  readonly end: number;
}

export type End = 'send' | 'receipt';

export interface Order {
  readonly isTotal: boolean;
  /** If that end was not recorded, the other stands for it. */
  readonly pointOf: (at: number, event: TraceEvent, end: End) => Point;
  readonly isBefore: (earlier: Point, later: Point) => boolean;
}

const isReceived = ({ receivedSeq }: TraceEvent, end: End): boolean => end === 'receipt' && receivedSeq !== undefined;

/** A text says why there is none. */
export function orderOf(trace: RuleTrace): Order | string {
  const { merge, hasDomains, size } = trace;
  const timeOf = (event: TraceEvent, end: End): number | undefined =>
    isReceived(event, end) ? (event.receivedTime ?? merge?.timeAt?.(Number(event.receivedSeq))) : event.time;
  const isJoinedByTime = (merge?.orderedByTime.length ?? 0) > 0;
  if (!hasDomains && !isJoinedByTime && !hasSeveralLogs(merge)) return totalOrder(timeOf);
  const proof = proveOrder(Array.from({ length: size }, (_, at) => withDomains(trace.eventAt(at), trace)));
  if (proof.kind !== 'order') return 'the order between the logs could not be worked out';
  const { order } = proof;
  return {
    isTotal: false,
    pointOf(at, event, wanted) {
      const end = isReceived(event, wanted) || event.point === 'receive' ? receiptEnd(at, event) : 2 * at;
      return { rank: order.rankOf(end), clock: order.domainOf(end), timeMs: timeOf(event, wanted), end };
    },
    isBefore: (earlier, later) => order.isBefore(earlier.end, later.end),
  };
}

const totalOrder = (timeOf: (event: TraceEvent, end: End) => number | undefined): Order => ({
  isTotal: true,
  pointOf: (at, event, end) => ({
    // A receipt precedes a send at the same position.
    rank: isReceived(event, end) ? Number(event.receivedSeq) - 0.5 : event.seq,
    clock: 0,
    timeMs: timeOf(event, end),
    end: at,
  }),
  isBefore: (earlier, later) => earlier.rank < later.rank,
});

/** Files that only their times have joined are still several logs. */
function withDomains(sourced: SourcedEvent, { merge, hasDomains }: RuleTrace): SourcedEvent {
  if (hasDomains) return sourced;
  const { event, source } = sourced;
  const domains = hasSeveralLogs(merge) ? domainsOf(event, merge) : { domain: rotatedFileOf(source).log };
  return { ...sourced, event: { ...event, ...domains } };
}
