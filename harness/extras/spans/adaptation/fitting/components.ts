/** Gives a tool or an agent a lifeline of its own, if the diagram draws it apart from its process. */
import { EXTERNAL_CALLER } from '../../events/index.ts';
import type { SpanComponent, SpanFacts, TraceEvent } from '../../../../core/trace/index.ts';
import { rewritten, withParent, type FittedEvent, type FittingPass } from './drawing.ts';
import type { Drawing } from '../../../../core/checker/planning/drawing.ts';

/** The participant that sends an event, and the call that it is handling. */
interface Sender {
  readonly name: string;
  readonly parent: string | undefined;
}

/**
 * A component is a tool or an agent inside a process (`SpanFacts.component`). If the diagram draws it, this turns its
 * self-message into a call with a reply, and moves the calls that it makes onto its lifeline.
 */
export const expandComponents: FittingPass = (drawing, events) => {
  if (!events.some(({ event }) => event.span?.component !== undefined)) return events;
  const byId = new Map(events.map((sourced) => [sourced.event.id, sourced]));
  const fitted: FittedEvent[] = [];
  /** By the ID of a component's self-message: the drawn components that are active inside it, the innermost first. */
  const hosts = new Map<string | undefined, readonly Sender[]>();
  const callers = new Map<string | undefined, string>();
  const done = new Set<FittedEvent>();
  const visit = (sourced: FittedEvent | undefined): void => {
    if (sourced === undefined || done.has(sourced)) return;
    done.add(sourced);
    const { event } = sourced;
    const { span } = event;
    // Visit the enclosing component first. With equal timestamps it may be listed after this event.
    if (span?.within !== undefined) visit(byId.get(span.within));
    const enclosing = span?.within === undefined ? [] : (hosts.get(span.within) ?? []);
    const moved = movedEvent(drawing, event, enclosing, callers);
    if (moved !== event && moved.id !== undefined) callers.set(moved.id, moved.from);
    const { host, messages = [moved] } = span?.component === undefined ? {} : expand(drawing, moved, span.component);
    if (span?.component !== undefined) hosts.set(event.id, host === undefined ? enclosing : [host, ...enclosing]);
    fitted.push(...messages.map((one) => (one === event ? sourced : rewritten(sourced, one))));
  };
  events.forEach(visit);
  return fitted;
};

/**
 * Chooses the sender of an event inside a component. A diagram may draw a tool's query as sent by the tool, the agent
 * or the service; the innermost of them that has a matching arrow becomes the sender.
 */
function movedEvent(
  { hasArrow }: Drawing,
  event: TraceEvent,
  enclosing: readonly Sender[],
  callers: ReadonlyMap<string | undefined, string>,
): TraceEvent {
  const caller = callers.get(event.replyTo);
  if (caller !== undefined) return { ...event, to: caller };
  const [innermost] = enclosing;
  if (innermost === undefined) return event;
  const process = { name: event.from, parent: event.parent };
  const sender = [...enclosing, process].find(({ name }) => hasArrow(event, name, null)) ?? innermost;
  if (sender === process) return event;
  return { ...withParent(event, sender.parent), from: sender.name, to: event.kind === 'self' ? sender.name : event.to };
}

/**
 * Replaces a component's self-message by a call and a reply (`messages`). `host` is the sender of the events inside the
 * component.
 */
function expand(
  drawing: Drawing,
  event: TraceEvent,
  component: SpanComponent,
): { host?: Sender; messages?: readonly TraceEvent[] } {
  const { from, span, id } = event;
  const named = drawing.nameOf(component.names);
  const isSeparate = (name: string | undefined): name is string =>
    name !== undefined && name !== from && !drawing.isSameParticipant(name, from);
  const to = drawing.receiverOf(event, from) ?? named;
  if (span === undefined || drawing.hasArrow(event, from, from)) return {};
  // An agent that no request encloses is the entry point of its process.
  const isEntry = event.parent === undefined && span.within === undefined;
  if (isSeparate(to) && (!isEntry || drawing.nameOf([from]) !== undefined))
    return { host: { name: to, parent: id }, messages: callAndReply({ ...event, to, span }, component, 'receiver') };
  if (!isEntry) return {};
  const name = to ?? from;
  if (!drawing.hasArrow(event, null, name)) return isSeparate(name) ? { host: { name, parent: undefined } } : {};
  const entry = { ...event, from: EXTERNAL_CALLER, to: name, span };
  return { host: { name, parent: id }, messages: callAndReply(entry, component, 'sender') };
}

/**
 * Builds a call and its reply from a component's span. That one span supplies all the times, so the `unrecorded` end is
 * marked as having no span of its own (see `SpanEnd.aliases`).
 */
function callAndReply(
  event: TraceEvent & { readonly span: SpanFacts },
  { end, failed }: SpanComponent,
  unrecorded: 'sender' | 'receiver',
): TraceEvent[] {
  const { from, to, id = '', traceId = '', seq, attributes = {}, span } = event;
  const { protocol, convention } = span;
  const ends = {
    sender: end,
    receiver: end,
    [unrecorded === 'sender' ? 'receiver' : 'sender']: { ...end, aliases: [] },
  };
  return [
    { ...event, kind: 'call', span: { ...span, component: undefined, [unrecorded]: { ...span.sender, aliases: [] } } },
    {
      seq,
      from: to,
      to: from,
      kind: 'reply',
      label: failed ? 'error' : 'OK',
      replyTo: id,
      traceId,
      time: end.tickMs,
      attributes,
      span: { protocol, convention, labels: [], ...ends, failed },
    },
  ];
}
