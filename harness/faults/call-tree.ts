/** The calls of a run as a tree, each with its reply and its arrow in one diagram. */
import { matchEvents, outcomeOf } from '../checker/index.ts';
import { foldName, type Contract, type ContractMessage } from '../contract/index.ts';
import type { FaultKind, ObservedCall } from '../inject/index.ts';
import type { Trace, TraceEvent } from '../trace/index.ts';

/** A call or a one-way message. */
export interface Call {
  readonly event: TraceEvent;
  readonly parent: Call | undefined;
  /**
   * The parent's children, including this call. For a call without a parent: its sender's other such calls in the same
   * trace or flow.
   */
  siblings: readonly Call[];
  readonly children: Call[];
  /** The messages that it matches, the likeliest first. Empty if it is not drawn. */
  messages: readonly ContractMessage[];
  reply?: TraceEvent;
  /** The messages that its reply matches, with its status. */
  replyMessages: readonly ContractMessage[];
  observed?: ObservedCall;
  /** The fault that the caller saw. */
  fault?: FaultKind;
}

export class CallTree {
  /** In trace order. */
  readonly calls: Call[] = [];
  readonly #byId = new Map<string | undefined, Call>();

  constructor(contract: Contract, trace: Trace, observed: readonly ObservedCall[]) {
    const matches = matchEvents(contract, trace);
    const roots = new Map<string, Call[]>();
    for (const [index, { event }] of trace.events.entries()) {
      const messages = (matches[index]?.messages ?? []).flatMap((one) => {
        return contract.messages[contract.messages[one]?.entry?.of ?? one] ?? [];
      });
      const answered = event.kind === 'reply' ? this.find(event) : undefined;
      if (answered !== undefined) Object.assign(answered, { reply: event, replyMessages: messages });
      else if (event.kind !== 'reply' && event.kind !== 'self') this.#add(event, [...new Set(messages)], roots);
    }
    for (const call of this.calls) adoptForwarded(call, contract);
    for (const one of observed) {
      const call = this.locate(one);
      if (call !== undefined) call.observed ??= one;
    }
  }

  /** The call that an event starts or answers. */
  find({ id, replyTo }: { readonly id?: string; readonly replyTo?: string }): Call | undefined {
    return this.#byId.get(replyTo ?? id);
  }

  locate({ traceId = '', spanIds }: ObservedCall): Call | undefined {
    return spanIds.map((spanId) => this.#byId.get(`${traceId}-${spanId}`)).find((call) => call !== undefined);
  }

  #add(event: TraceEvent, messages: readonly ContractMessage[], roots: Map<string, Call[]>): void {
    const parent = event.parent === undefined ? undefined : this.#byId.get(event.parent);
    const key = `${event.traceId ?? ''} ${event.from}`;
    const siblings = parent?.children ?? roots.get(key) ?? [];
    if (parent === undefined) roots.set(key, siblings);
    // If two arrows have the same label, prefer the one that no earlier call has used.
    const unused = messages.filter((one) => !siblings.some((sibling) => sibling.messages[0] === one));
    const likeliest = [...new Set([...unused, ...messages.toReversed()])];
    const call: Call = { event, parent, siblings, children: [], messages: likeliest, replyMessages: [] };
    siblings.push(call);
    this.calls.push(call);
    if (event.id !== undefined) this.#byId.set(event.id, call);
  }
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

/** The call and everything nested in it. */
export const subtreeOf = (call: Call): Call[] => [call, ...call.children.flatMap(subtreeOf)];

export const laterSiblings = (call: Call): readonly Call[] => call.siblings.slice(call.siblings.indexOf(call) + 1);

/** Whether the caller saw anything but a success. */
export function isUnsuccessful(call: Call): boolean {
  if (call.fault !== undefined && call.fault !== 'delay') return true;
  return (outcomeOf(call.reply ?? call.event) ?? 'success') !== 'success';
}

/** Whether the call failed, as opposed to being declined with a 4xx. A timeout may be reported as 408. */
export const hasFailed = (call: Call): boolean =>
  isUnsuccessful(call) &&
  ((call.fault ?? 'delay') !== 'delay' ||
    outcomeOf(call.reply ?? call.event) !== 'refusal' ||
    call.reply?.status === 408);

/** When the caller received the reply, on the caller's clock. */
export const returnedMs = ({ reply, event }: Call): number =>
  reply?.span?.receiver.tickMs ?? reply?.time ?? event.time ?? 0;
