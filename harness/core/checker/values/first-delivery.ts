/** Of several sends of one message, the first send and the first receipt count. */
import { isSentBeforeReceipt, type SourcedEvent, type TraceEvent } from '../../trace/index.ts';
import type { EventList } from './event-values.ts';

/** Two events of a trace, by number. They are the same unless the first was lost or overtaken. */
export interface Delivery {
  readonly sent: number;
  received: number;
}

const arrivalOf = ({ kind, receivedSeq, seq }: TraceEvent): number =>
  kind === 'lost' ? Infinity : (receivedSeq ?? seq);

/** Adds a later send. Returns whether a still later one could arrive first. */
export function offer(events: EventList, delivery: Delivery, at: number): boolean {
  const [earlier, later] = [events.eventAt(delivery.received).event, events.eventAt(at).event];
  const isFirst = arrivalOf(later) < arrivalOf(earlier);
  if (isFirst) delivery.received = at;
  return isFirst || earlier.kind === 'lost' || isSentBeforeReceipt(later, earlier);
}

/** One event with both ends. */
export function deliveredEvent(events: EventList, { sent, received }: Delivery): SourcedEvent {
  const first = events.eventAt(sent);
  if (sent === received) return first;
  const { seq, time } = first.event;
  const { event } = events.eventAt(received);
  const ends = { seq, receivedSeq: event.receivedSeq ?? event.seq, ...(time !== undefined && { time }) };
  return { ...first, event: { ...event, ...ends } };
}
