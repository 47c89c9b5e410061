/** With `duplicates: allow`, a message with the same ends and drawn values as an earlier one is a resend. */
import { callsOfReply, type Contract } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import type { EventList, EventValues, ValueReader } from './event-values.ts';
import { deliveredEvent, offer, type Delivery } from './first-delivery.ts';

/** The trace in which each message is sent once. */
export function withoutResends(contract: Contract, reader: ValueReader, events: EventList): EventList {
  const kept: Delivery[] = [];
  const byIdentity = new Map<string, Delivery>();
  const open = new OpenCalls(contract);
  for (let at = 0; at < events.size; at++) {
    const { event } = events.eventAt(at);
    const read = reader.read(event);
    const identity = identityOf(event, read);
    const first = byIdentity.get(identity ?? '');
    const delivery = { sent: at, received: at };
    if (first !== undefined) offer(events, first, at);
    else if (open.expects(event, read.messages) || identity !== undefined) kept.push(delivery);
    if (first === undefined && identity !== undefined) byIdentity.set(identity, delivery);
  }
  return { size: kept.length, eventAt: (at) => deliveredEvent(events, kept[at] ?? { sent: at, received: at }) };
}

/** Undefined for an event without values, which nothing tells from the same message of another run. */
function identityOf({ from, to, traceId }: TraceEvent, { messages, values }: EventValues): string | undefined {
  const isKnown = messages.length > 0 && (traceId !== undefined || values.some((value) => value !== undefined));
  return isKnown ? JSON.stringify([from, to, traceId, messages, values]) : undefined;
}

/** A resent call may be answered again. If the reply has no values, only the number of calls shows that. */
class OpenCalls {
  readonly #contract: Contract;
  readonly #counts = new Map<string, number>();

  constructor(contract: Contract) {
    this.#contract = contract;
  }

  /** False for a reply whose calls were all answered. */
  expects({ from, to, kind }: TraceEvent, messages: readonly number[]): boolean {
    const drawn = messages.flatMap((message) => this.#contract.messages[message] ?? []);
    for (const { index } of drawn.filter((one) => one.kind === 'call')) this.#add(`${from}\n${to}\n${index}`, 1);
    const calls = drawn.flatMap(callsOfReply).map((call) => `${to}\n${from}\n${call}`);
    const open = calls.find((call) => (this.#counts.get(call) ?? 0) > 0);
    if (open !== undefined && kind !== 'lost') this.#add(open, -1);
    return open !== undefined || !calls.some((call) => this.#counts.has(call));
  }

  #add(call: string, change: number): void {
    this.#counts.set(call, (this.#counts.get(call) ?? 0) + change);
  }
}
