/** A reader takes a send without a receipt for a lost message, unless its `partial` option is set. */
import type { Trace, TraceEvent } from '../types.ts';
import { IN_FLIGHT } from './receipts.ts';

/** By the attributes of such a message, which all copies of its event share: its kind as it was read. */
const kinds = new WeakMap<object, Pick<TraceEvent, 'kind' | 'isKindInferred'>>();

/** The event of a send that has no receipt. */
export function undelivered({ isKindInferred, ...event }: TraceEvent): TraceEvent {
  const attributes = { ...event.attributes };
  kinds.set(attributes, { kind: event.kind, ...(isKindInferred && { isKindInferred }) });
  return { ...event, kind: 'lost', attributes };
}

/** The trace in which those messages are still on their way. */
export function withMessagesInFlight(trace: Trace): Trace {
  if (!trace.events.some(({ event }) => event.kind === 'lost')) return trace;
  const events = trace.events.map((sourced) => {
    const { event } = sourced;
    const read = event.attributes && kinds.get(event.attributes);
    return read === undefined ? sourced : { ...sourced, event: { ...event, ...read, ...IN_FLIGHT } };
  });
  return { ...trace, events };
}
