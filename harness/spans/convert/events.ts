/** Creates the events of one message from its spans. Positions are assigned later. */
import {
  EXTERNAL_CALLER,
  GRPC_STATUS_NAMES,
  grpcStatusOf,
  type SpanEvent,
  type SpanEnd,
  type SpanFacts,
} from '../../trace/index.ts';
import type { Span, SpanAttributes } from '../span.ts';
import { mergeAttributes } from './attributes.ts';
import type { Clocks } from './clocks.ts';
import { labelsOf } from './labels.ts';
import { memoize } from './memoize.ts';
import { peerOf } from './peers.ts';
import { protocolOf } from './roles.ts';
import type { SpanNode } from './span-tree.ts';

/** Where a message stands in its trace. */
export interface Context {
  readonly clocks: Clocks;
  readonly traceId: string;
  readonly parent: SpanEvent | undefined;
  readonly gap: SpanFacts['gap'];
}

type Message = Pick<SpanEvent['event'], 'from' | 'to' | 'kind'> &
  Pick<SpanFacts, 'protocol' | 'labels' | 'sender' | 'receiver'> & { readonly attributes: SpanAttributes };

const NONE: readonly string[] = [];

const observed = ({ clock, tickMs }: SpanEnd, aliases = NONE): SpanEnd => ({ clock, tickMs, aliases });

function eventOf(span: Span, { traceId, parent, gap }: Context, message: Message): SpanEvent {
  const { from, to, kind, attributes, protocol, sender, receiver } = message;
  const label = message.labels[0] ?? span.name;
  const labels = [...message.labels, span.name].filter((one, index, all) => index > 0 && all.indexOf(one) === index);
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
      protocol,
      labels,
      sender,
      receiver,
      gap,
      startsTrace: parent === undefined && span.parentSpanId === undefined,
    },
  };
  if (parent?.event.id !== undefined) event.parent = parent.event.id;
  return { event, source: span.source, line: span.line };
}

/** The call and reply of a client span whose server recorded no span. */
export function outgoingCall({ span }: SpanNode, context: Context): [SpanEvent, SpanEvent] {
  const attributes = mergeAttributes([span.attributes]);
  const protocol = protocolOf(attributes);
  const peer = peerOf(protocol, attributes);
  const [start, end] = [context.clocks.start(span), context.clocks.end(span)];
  const call = eventOf(span, context, {
    from: span.resource.service,
    to: peer.name,
    kind: 'call',
    protocol,
    attributes,
    labels: labelsOf(protocol, attributes, span.name),
    sender: start,
    receiver: observed(start, peer.aliases),
  });
  return [call, replyTo(call, span, observed(end, peer.aliases), end)];
}

/** The call and reply of a server span, paired with its client span if there is one. */
export function incomingCall(node: SpanNode, context: Context): [SpanEvent, SpanEvent] {
  const { span, merged, parent } = node;
  const { clocks } = context;
  const client = node.senders[0]?.span;
  const attributes = mergeAttributes([applicationAttributes(merged), span.attributes, client?.attributes ?? {}]);
  const protocol = protocolOf(attributes);
  const caller = client ?? (parent?.span.resource.service === span.resource.service ? undefined : parent?.span);
  const [start, end] = [clocks.start(span), clocks.end(span)];
  const call = eventOf(span, context, {
    from: caller?.resource.service ?? EXTERNAL_CALLER,
    to: span.resource.service,
    kind: 'call',
    protocol,
    attributes,
    labels: [...labelsOf(protocol, attributes, span.name), span.name, client?.name ?? span.name],
    sender: client === undefined ? observed(start) : clocks.start(client),
    receiver: start,
  });
  if (client === undefined) return [call, replyTo(call, span, end, observed(end))];
  call.event.time = client.startMs;
  if (client.parentSpanId === undefined) call.event.span = { ...call.event.span, startsTrace: true };
  const received = clocks.end(client);
  if (hasGivenUp(client)) {
    const reply = replyTo(
      { ...call, event: { ...call.event, attributes: mergeAttributes([client.attributes]) } },
      client,
      observed(received),
      received,
    );
    return [call, reply];
  }
  const reply = replyTo(call, client.status === 'error' ? client : span, end, received);
  reply.event.time = span.endMs;
  return [call, reply];
}

const FRAMEWORK_ATTRIBUTE = /^(?:express|router|koa|fastify|hapi|connect|restify|asgi|http)\./u;
const isFrameworkAttribute = memoize((name) => FRAMEWORK_ATTRIBUTE.test(name));

/** Application code often sets its attributes on the active span, which is the framework's handler span. */
function applicationAttributes(spans: readonly Span[]): SpanAttributes {
  const own: Record<string, SpanAttributes[string]> = {};
  for (const { kind, attributes } of spans)
    for (const name in attributes)
      if (kind === 'server' || !isFrameworkAttribute(name)) own[name] = attributes[name] ?? '';
  return own;
}

/** Whether the client timed out or lost the connection, so that the server's reply never reached it. */
function hasGivenUp({ status, attributes }: Span): boolean {
  if (status !== 'error') return false;
  const grpc = GRPC_STATUS_NAMES[grpcStatusOf(attributes) ?? -1];
  if (grpc !== undefined) return grpc === 'CANCELLED' || grpc === 'DEADLINE_EXCEEDED';
  return (
    protocolOf(attributes) === 'http' &&
    (attributes['http.response.status_code'] ?? attributes['http.status_code']) === undefined
  );
}

function replyTo({ event: call }: SpanEvent, span: Span, sender: SpanEnd, receiver: SpanEnd): SpanEvent {
  const { id = '', traceId = '', attributes = {} } = call;
  const grpc = grpcStatusOf(attributes);
  const http = attributes['http.response.status_code'];
  const status = grpc ?? (typeof http === 'number' && http > 0 ? http : undefined);
  const failed = span.status === 'error' || http === 0;
  const label = GRPC_STATUS_NAMES[grpc ?? -1] ?? String(status ?? (failed ? 'error' : 'OK'));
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
    span: { protocol: call.span.protocol, labels: NONE, sender, receiver, failed },
  };
  if (status !== undefined) event.status = status;
  return { event, source: span.source, line: span.line };
}

/** The message from a producer to its broker. A failed publish that no consumer received is a lost message. */
export function publish({ span, receivers }: SpanNode, context: Context): SpanEvent {
  const attributes = mergeAttributes([span.attributes]);
  const broker = peerOf('messaging', attributes);
  const sender = context.clocks.start(span);
  return eventOf(span, context, {
    from: span.resource.service,
    to: broker.name,
    kind: span.status === 'error' && receivers.length === 0 ? 'lost' : 'async',
    protocol: 'messaging',
    attributes,
    labels: labelsOf('messaging', attributes, span.name),
    sender,
    receiver: observed(sender, broker.aliases),
  });
}

/** The message from a broker to a consumer. No span records when the broker sent it. */
export function delivery({ span, role, children }: SpanNode, producer: Span | undefined, context: Context): SpanEvent {
  const attributes = mergeAttributes([producer?.attributes ?? {}, span.attributes]);
  const published = producer === undefined ? attributes : mergeAttributes([producer.attributes]);
  const broker = peerOf('messaging', published);
  // A poll may start long before the message exists.
  const isPoll = role === 'receive' && children.length === 0;
  const receiver = isPoll ? context.clocks.end(span) : context.clocks.start(span);
  const queue = span.name.replace(/^(?:process|receive) | (?:process|receive)$/u, '');
  const sourced = eventOf(span, context, {
    from: broker.name,
    to: span.resource.service,
    kind: 'async',
    protocol: 'messaging',
    attributes,
    labels: [...labelsOf('messaging', published, span.name), ...labelsOf('messaging', attributes, span.name), queue],
    sender: observed(receiver, broker.aliases),
    receiver,
  });
  sourced.event.point = 'receive';
  if (isPoll) sourced.event.time = span.endMs;
  if (producer !== undefined) sourced.event.id = `${context.traceId}-${span.spanId}-${producer.spanId}`;
  return sourced;
}

/** The self-message of an internal span. */
export function selfMessage({ span }: SpanNode, context: Context): SpanEvent {
  const { service } = span.resource;
  const at = context.clocks.start(span);
  const method = /^[\w.]+\.(\w+)$/u.exec(span.name)?.[1] ?? span.name;
  return eventOf(span, context, {
    from: service,
    to: service,
    kind: 'self',
    protocol: 'other',
    attributes: span.attributes,
    labels: [span.name, method],
    sender: at,
    receiver: at,
  });
}
