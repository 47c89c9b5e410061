/** Creates the events of one message from its spans. Positions are assigned later. */
import { mergeAttributes, other, type Convention } from '../../../core/operations/index.ts';
import { messaging } from '../conventions/index.ts';
import { EXTERNAL_CALLER, type SpanEvent } from '../events/index.ts';
import { TOLERANCES, type SpanEnd, type SpanFacts } from '../../../core/trace/index.ts';
import { isMessageEnd, isWithin, type SpanNode } from './operations/span-tree.ts';
import { hostOf, type Span, type SpanAttributes } from '../../../sources/span-files/span.ts';
import type { Clocks } from './clocks.ts';
import { cancellationOf, codeSiteOf, firstCodeSiteOf } from './code-sites.ts';
import {
  clientAttributes,
  clientLabels,
  consumerLabels,
  conventionLabels,
  conventionOfCall,
  destinationLabels,
  distinctLabels,
  hidesTarget,
  internalLabels,
  joinLabels,
  ownLabels,
  peerOfSpan,
  publishLabels,
  serverAttributes,
  statusOf,
  type Labels,
} from './descriptions.ts';
import { isMiss, noResponseOf } from './responses.ts';

/** Where a message stands in its trace. */
export interface Context {
  readonly clocks: Clocks;
  readonly traceId: string;
  readonly parent: SpanEvent | undefined;
  readonly gap: SpanFacts['gap'];
  readonly within: SpanFacts['within'];
}

type Message = Pick<SpanEvent['event'], 'from' | 'to' | 'kind'> &
  Pick<SpanFacts, 'sender' | 'receiver'> & {
    readonly labels: Labels;
    readonly convention: Convention;
    readonly attributes: SpanAttributes;
  };

const NONE: readonly string[] = [];

const observed = ({ clock, host, tickMs }: SpanEnd, aliases = NONE): SpanEnd => ({ clock, host, tickMs, aliases });

function eventOf(node: SpanNode, { traceId, parent, gap, within }: Context, message: Message): SpanEvent {
  const { span, isHousekeeping, batch } = node;
  const { from, to, kind, attributes, convention, sender, receiver } = message;
  const { best: label = span.name, others: labels } = distinctLabels(message.labels);
  const event: SpanEvent['event'] = {
    seq: 0,
    from,
    to,
    kind,
    label,
    id: `${traceId}-${span.spanId}`,
    traceId,
    time: span.startMs,
    attributes,
    span: {
      protocol: convention.protocol,
      convention: convention.name === convention.protocol ? undefined : convention.name,
      labels,
      sender,
      receiver,
      gap,
      startsTrace: parent === undefined && span.parentSpanId === undefined,
      isHousekeeping,
      isTargetHidden: hidesTarget(attributes, span.name, convention) || undefined,
      batch,
      within,
      outer: kind === 'self' ? enclosingStep(node, traceId) : (node.senders[0] ?? node).attemptOf,
      code:
        codeSiteOf(kind === 'call' ? node.senders[0]?.span : undefined) ??
        codeSiteOf(span) ??
        firstCodeSiteOf(node.merged),
      failed: (kind !== 'call' && span.status === 'error') || undefined,
    },
  };
  if (parent?.event.id !== undefined) event.parent = parent.event.id;
  return { event, source: span.source, line: span.line };
}

/** The ID of the self-message whose span is around this one, with no message between them. */
function enclosingStep({ parent, span }: SpanNode, traceId: string): string | undefined {
  let outer = parent;
  while (outer !== undefined && outer.role !== 'internal' && !isMessageEnd(outer)) outer = outer.parent;
  return outer?.role === 'internal' && isWithin(span, outer.span) ? `${traceId}-${outer.span.spanId}` : undefined;
}

/** The call and reply of a client span whose server recorded no span. */
export function outgoingCall(node: SpanNode, context: Context): [SpanEvent, SpanEvent] {
  const { span, convention } = node;
  const attributes = clientAttributes(node);
  const peer = peerOfSpan(attributes, span.name, convention);
  const [start, end] = [context.clocks.start(span), context.clocks.end(span)];
  const call = eventOf(node, context, {
    from: span.resource.service,
    to: peer.name,
    kind: 'call',
    convention,
    attributes,
    labels: clientLabels(node),
    sender: start,
    receiver: observed(start, peer.aliases),
  });
  const reply = replyTo(call, span, observed(end, peer.aliases), end);
  return [call, withoutResponse(reply, span, noResponseOf(node))];
}

/** The call and reply of a server span, paired with its client span if there is one. */
export function incomingCall(node: SpanNode, context: Context): [SpanEvent, SpanEvent] {
  const { span, parent } = node;
  const { clocks } = context;
  const [sender] = node.senders;
  const client = sender?.span;
  const attributes =
    sender === undefined ? serverAttributes(node) : mergeAttributes(serverAttributes(node), clientAttributes(sender));
  const convention = conventionOfCall(attributes, span.name);
  const labels = joinLabels(conventionLabels(attributes, span.name, convention), ownLabels(node));
  const caller = client ?? (parent?.span.resource.service === span.resource.service ? undefined : parent?.span);
  const [start, end] = [clocks.start(span), clocks.end(span)];
  const borrowed = client === undefined && caller !== undefined ? borrowedEnds(span, caller, clocks) : undefined;
  const call = eventOf(node, context, {
    from: caller?.resource.service ?? EXTERNAL_CALLER,
    to: span.resource.service,
    kind: 'call',
    convention,
    attributes,
    labels: sender === undefined ? labels : joinLabels(labels, clientLabels(sender)),
    sender: client === undefined ? (borrowed?.sent ?? observed(start)) : clocks.start(client),
    receiver: start,
  });
  if (borrowed?.mayBeSkewed === true) call.event.span = { ...call.event.span, hasBorrowedTimes: true };
  if (sender === undefined || client === undefined)
    return [call, replyTo(call, span, end, borrowed?.received ?? observed(end))];
  call.event.time = client.startMs;
  if (client.parentSpanId === undefined) call.event.span = { ...call.event.span, startsTrace: true };
  const received = clocks.end(client);
  const noResponse = noResponseOf(sender, span);
  if (noResponse !== undefined) {
    const unanswered = { ...call, event: { ...call.event, attributes: client.attributes } };
    return [call, withoutResponse(replyTo(unanswered, client, observed(received), received), client, noResponse)];
  }
  const reply = replyTo(call, client.status === 'error' ? client : span, end, received);
  reply.event.time = span.endMs;
  return [call, reply];
}

/** Places a call on the clock of a caller that recorded no client span, if the two clocks seem to agree. */
function borrowedEnds(
  { startMs, endMs, resource }: Span,
  caller: Span,
  clocks: Clocks,
): { sent: SpanEnd; received: SpanEnd; mayBeSkewed: boolean } | undefined {
  if (caller.kind === 'producer' || startMs < caller.startMs - TOLERANCES.tickMs || startMs > caller.endMs)
    return undefined;
  const sentMs = Math.max(startMs, caller.startMs);
  const receivedMs =
    endMs > caller.endMs + TOLERANCES.lateEndMs ? endMs : Math.max(sentMs, Math.min(endMs, caller.endMs));
  const host = hostOf(resource);
  return {
    sent: clocks.at(caller, sentMs),
    received: clocks.at(caller, receivedMs),
    mayBeSkewed: host === undefined || host !== hostOf(caller.resource),
  };
}

/** Marks a reply that only stands for the end of the caller's wait. */
function withoutResponse(reply: SpanEvent, client: Span, noResponse: SpanFacts['noResponse']): SpanEvent {
  if (noResponse === undefined) return reply;
  const { event } = reply;
  if (noResponse === 'certain' && event.status === undefined) event.label = 'error';
  event.span = { ...event.span, noResponse, failed: noResponse === 'certain' };
  if (noResponse === 'certain' && client.status !== 'error')
    event.span = { ...event.span, failures: [cancellationOf(client)] };
  return reply;
}

function replyTo({ event: call }: SpanEvent, span: Span, sender: SpanEnd, receiver: SpanEnd): SpanEvent {
  const { id = '', traceId = '', attributes = {} } = call;
  const { protocol, convention, isHousekeeping } = call.span;
  const status = statusOf(attributes);
  const failed = span.status === 'error' || attributes['http.response.status_code'] === 0;
  const code = codeSiteOf(span) ?? call.span.code;
  const label = status?.label ?? (failed ? 'error' : 'OK');
  const event: SpanEvent['event'] = {
    seq: 0,
    from: call.to,
    to: call.from,
    kind: 'reply',
    label,
    replyTo: id,
    traceId,
    time: span.endMs,
    attributes,
    span: { protocol, convention, labels: NONE, sender, receiver, failed, isHousekeeping, code },
  };
  if (status !== undefined) event.status = status.code;
  if (isMiss(span, protocol)) event.span = { ...event.span, isMiss: true };
  return { event, source: span.source, line: span.line };
}

/** The message from a producer to its broker. A failed publish that no consumer received is a lost message. */
export function publish(node: SpanNode, context: Context): SpanEvent {
  const { span, receivers } = node;
  const { attributes } = span;
  const broker = peerOfSpan(attributes, span.name, messaging);
  const sender = context.clocks.start(span);
  return eventOf(node, context, {
    from: span.resource.service,
    to: broker.name,
    kind: span.status === 'error' && receivers.length === 0 ? 'lost' : 'async',
    convention: messaging,
    attributes,
    labels: publishLabels(attributes, span.name),
    sender,
    receiver: observed(sender, broker.aliases),
  });
}

/** The message from a broker to a consumer. No span records when the broker sent it. */
export function delivery(node: SpanNode, producer: Span | undefined, context: Context): SpanEvent {
  const { span, role, children } = node;
  const attributes = producer === undefined ? span.attributes : mergeAttributes(producer.attributes, span.attributes);
  const published = producer?.attributes ?? attributes;
  const broker = peerOfSpan(published, span.name, messaging);
  // A poll may start long before the message exists.
  const isPoll = role === 'receive' && children.length === 0;
  const receiver = isPoll ? context.clocks.end(span) : context.clocks.start(span);
  const sourced = eventOf(node, context, {
    from: broker.name,
    to: span.resource.service,
    kind: 'async',
    convention: messaging,
    attributes,
    labels: joinLabels(destinationLabels(published, span.name), consumerLabels(attributes, span.name)),
    sender: observed(receiver, broker.aliases),
    receiver,
  });
  sourced.event.point = 'receive';
  if (isPoll) sourced.event.time = span.endMs;
  if (producer !== undefined) sourced.event.id = `${context.traceId}-${span.spanId}-${producer.spanId}`;
  return sourced;
}

/** The self-message of an internal span. */
export function selfMessage(node: SpanNode, context: Context): SpanEvent {
  const { span, componentNames: names } = node;
  const { service } = span.resource;
  const at = context.clocks.start(span);
  const sourced = eventOf(node, context, {
    from: service,
    to: service,
    kind: 'self',
    convention: names === undefined ? other : node.convention,
    attributes: span.attributes,
    labels: names === undefined ? internalLabels(span.attributes, span.name) : ownLabels(node),
    sender: at,
    receiver: at,
  });
  if (names === undefined) return sourced;
  const component = { names, end: context.clocks.end(span), failed: span.status === 'error' };
  sourced.event.span = { ...sourced.event.span, component };
  return sourced;
}
