/** The calls of a run as a tree, each with its reply and its arrow in one diagram. */
import { markUndone, RecordedCalls, type RecordedCall } from '../../../core/checker/index.ts';
import { matchEvents } from '../../../checking/driver/index.ts';
import { foldName, type Contract } from '../../../core/contract/index.ts';
import type { ObservedCall } from '../inject/index.ts';
import type { Trace } from '../../../core/trace/index.ts';

export {
  isFailedCall as hasFailed,
  isUnsuccessfulCall as isUnsuccessful,
  subtreeOf,
} from '../../../core/checker/index.ts';

/** A call or a one-way message. The likeliest of its `messages` is the first. */
export type Call = RecordedCall<ObservedCall>;

export class CallTree extends RecordedCalls<ObservedCall> {
  constructor(contract: Contract, trace: Trace, observed: readonly ObservedCall[]) {
    const matches = matchEvents(contract, trace);
    const messagesAt = (index: number): Call['messages'] =>
      (matches[index]?.messages ?? []).flatMap(
        (one) => contract.messages[contract.messages[one]?.entry?.of ?? one] ?? [],
      );
    super(trace.events.map(({ event }, index) => ({ event, messages: messagesAt(index) })));
    for (const call of this.calls) if (call.messages.length > 1) preferUnused(call);
    for (const call of this.calls) adoptForwarded(call, contract);
    markUndone(this.calls);
    for (const one of observed) {
      const call = this.locate(one);
      if (call !== undefined) call.observed ??= one;
    }
  }

  locate({ traceId = '', spanIds }: ObservedCall): Call | undefined {
    return spanIds.map((spanId) => this.find({ id: `${traceId}-${spanId}` })).find((call) => call !== undefined);
  }
}

/** If two arrows have the same label, prefers the one that no earlier call has used. */
function preferUnused(call: Call): void {
  const earlier = call.siblings.slice(0, call.siblings.indexOf(call));
  const unused = call.messages.filter((one) => !earlier.some(({ messages }) => messages[0] === one));
  call.messages = [...new Set([...unused, ...call.messages.toReversed()])];
}

/**
 * One arrow may stand for two hops through a proxy or broker. The first hop then takes over the arrow, because it is
 * the call that the arrow's sender made.
 */
function adoptForwarded(call: Call, { lifelines }: Contract): void {
  const sender = call.parent?.messages[0]?.to;
  const isOwn = lifelines[sender ?? -1]?.traced.some(({ name }) => foldName(name) === foldName(call.event.from));
  if (call.messages.length > 0 || isOwn !== true) return;
  const last = call.children.find(
    ({ messages, event }) => messages[0]?.from === sender && event.from !== call.event.from,
  );
  if (last === undefined) return;
  Object.assign(call, { messages: last.messages, replyMessages: last.replyMessages });
  last.messages = [];
}

/** Makes siblings of the requests that one client sent in one run through a flow, although each has its own trace. */
export function joinRequests(calls: ReadonlySet<Call>): void {
  const roots = [...calls].filter(({ parent }) => parent === undefined);
  for (const call of roots) call.siblings = roots.filter(({ event }) => event.from === call.event.from);
}

export const isDrawn = ({ messages }: Call): boolean => messages.length > 0;

/** The calls around this one, innermost first. */
export const ancestorsOf = ({ parent }: Call): Call[] => (parent === undefined ? [] : [parent, ...ancestorsOf(parent)]);

export const laterSiblings = (call: Call): readonly Call[] => call.siblings.slice(call.siblings.indexOf(call) + 1);

/** When the caller received the reply, on the caller's clock. */
export const returnedMs = ({ reply, event }: Call): number =>
  reply?.span?.receiver.tickMs ?? reply?.time ?? event.time ?? 0;
