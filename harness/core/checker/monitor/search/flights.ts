/**
 * The reader pairs the sends and receipts of equal plain messages in order. If two were on their way at once, the second
 * may have arrived first. Such messages are one flight, in which any receipt may belong to any send.
 */
import { groupsOf } from '../../../base/collections/index.ts';
import { isInferredId, isSentBeforeReceipt, type TraceEvent } from '../../../trace/index.ts';
import type { MatchedEvent } from '../../matching/matcher.ts';

/** The events of a flight, in the order of their sends. */
export type Flight = [MatchedEvent, ...MatchedEvent[]];

/** Whether the reader may have guessed which receipt is this event's. */
export const isPairedInOrder = ({ isKindInferred, receivedSeq }: TraceEvent): boolean =>
  isKindInferred === true && receivedSeq !== undefined;

/** The flight of each event whose receipt is a guess. `startOf` gives the event from whose send on it may be on its way. */
export function flightsOf(
  events: readonly MatchedEvent[],
  startOf = ({ sourced }: MatchedEvent): TraceEvent => sourced.event,
): ReadonlyMap<MatchedEvent, Flight> {
  const flights = new Map<MatchedEvent, Flight>();
  const guessed = events.filter(({ sourced }) => isPairedInOrder(sourced.event));
  for (const [first, ...others] of groupsOf(guessed, ({ sourced }) => contentOf(sourced.event))) {
    let previous = first;
    let flight: Flight = [first];
    flights.set(first, flight);
    for (const event of others) {
      if (isSentBeforeReceipt(startOf(event), previous.sourced.event)) flight.push(event);
      else flight = [event];
      flights.set(event, flight);
      previous = event;
    }
  }
  return flights;
}

/** Equal for messages that nothing in the trace tells apart. */
export const contentOf = ({ from, to, label, status, traceId, id, replyTo, parent, attributes }: TraceEvent): string =>
  JSON.stringify([from, to, label, status, traceId, isInferredId(id) ? undefined : id, replyTo, parent, attributes]);
