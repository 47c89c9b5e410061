/** Takes back the order that a merge has chosen between logs. */
import type { MergeFacts, Trace, TraceEvent } from '../../types.ts';
import { isInFlight } from '../receipts.ts';

/** The clock domains of an event's two ends: the logs that recorded them. */
export function domainsOf(event: TraceEvent, { logs }: MergeFacts): Pick<TraceEvent, 'domain' | 'receivedDomain'> {
  const domain = logs.get(event.point === 'receive' ? event.to : event.from) ?? '';
  const hasReceipt = event.receivedSeq !== undefined && !isInFlight(event);
  return hasReceipt ? { domain, receivedDomain: logs.get(event.to) ?? '' } : { domain };
}

/** Whether the merge chose an order between logs with different clocks. */
export const hasSeveralLogs = (merge: MergeFacts | undefined): merge is MergeFacts =>
  new Set(merge?.logs.values()).size > 1;

/** The trace with a clock domain for each log, so that only its messages order the events of different logs. */
export function withLogDomains(trace: Trace): Trace {
  const { merge, events } = trace;
  if (!hasSeveralLogs(merge)) return trace;
  return {
    ...trace,
    events: events.map((one) => ({ ...one, event: { ...one.event, ...domainsOf(one.event, merge) } })),
  };
}
