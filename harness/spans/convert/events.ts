/** Creates the events of one message from its spans. Positions are assigned later. */
import {
  http,
  memoize,
  mergeAttributes,
  messaging,
  other,
  peerOf,
  recognize,
  rpc,
  type Convention,
} from '../../conventions/index.ts';
import { EXTERNAL_CALLER, type SpanEvent, type SpanEnd, type SpanFacts } from '../../trace/index.ts';
import type { Span, SpanAttributes } from '../span.ts';
import type { Clocks } from './clocks.ts';
import type { SpanNode } from './span-tree.ts';

/** Where a message stands in its trace. */
export interface Context {
  readonly clocks: Clocks;
  readonly traceId: string;
  readonly parent: SpanEvent | undefined;
  readonly gap: SpanFacts['gap'];
}

type Message = Pick<SpanEvent['event'], 'from' | 'to' | 'kind'> &
  Pick<SpanFacts, 'labels' | 'sender' | 'receiver'> & {
    readonly convention: Convention;
    readonly attributes: SpanAttributes;
  };

const NONE: readonly string[] = [];

const observed = ({ clock, tickMs }: SpanEnd, aliases = NONE): SpanEnd => ({ clock, tickMs, aliases });

function eventOf(span: Span, { traceId, parent, gap }: Context, message: Message): SpanEvent {
  const { from, to, kind, attributes, convention, sender, receiver } = message;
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
      protocol: convention.protocol,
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
  const convention = recognize(attributes, span.name);
  const peer = peerOf(convention, attributes, span.name);
  const [start, end] = [context.clocks.start(span), context.clocks.end(span)];
  const call = eventOf(span, context, {
    from: span.resource.service,
    to: peer.name,
    kind: 'call',
    convention,
    attributes,
    labels: convention.labels(attributes, span.name),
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
  const convention = recognize(attributes, span.name);
  const caller = client ?? (parent?.span.resource.service === span.resource.service ? undefined : parent?.span);
  const [start, end] = [clocks.start(span), clocks.end(span)];
  const call = eventOf(span, context, {
    from: caller?.resource.service ?? EXTERNAL_CALLER,
    to: span.resource.service,
    kind: 'call',
    convention,
    attributes,
    labels: [...convention.labels(attributes, span.name), span.name, client?.name ?? span.name],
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
const hasGivenUp = ({ status, attributes, name }: Span): boolean =>
  status === 'error' && (rpc.hasNoReply?.(attributes) ?? recognize(attributes, name).hasNoReply?.(attributes)) === true;

function replyTo({ event: call }: SpanEvent, span: Span, sender: SpanEnd, receiver: SpanEnd): SpanEvent {
  const { id = '', traceId = '', attributes = {} } = call;
  const status = rpc.status?.(attributes) ?? http.status?.(attributes);
  const failed = span.status === 'error' || attributes['http.response.status_code'] === 0;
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
    span: { protocol: call.span.protocol, labels: NONE, sender, receiver, failed },
  };
  if (status !== undefined) event.status = status.code;
  return { event, source: span.source, line: span.line };
}

/** The message from a producer to its broker. A failed publish that no consumer received is a lost message. */
export function publish({ span, receivers }: SpanNode, context: Context): SpanEvent {
  const attributes = mergeAttributes([span.attributes]);
  const broker = peerOf(messaging, attributes, span.name);
  const sender = context.clocks.start(span);
  return eventOf(span, context, {
    from: span.resource.service,
    to: broker.name,
    kind: span.status === 'error' && receivers.length === 0 ? 'lost' : 'async',
    convention: messaging,
    attributes,
    labels: messaging.labels(attributes, span.name),
    sender,
    receiver: observed(sender, broker.aliases),
  });
}

/** The message from a broker to a consumer. No span records when the broker sent it. */
export function delivery({ span, role, children }: SpanNode, producer: Span | undefined, context: Context): SpanEvent {
  const attributes = mergeAttributes([producer?.attributes ?? {}, span.attributes]);
  const published = producer === undefined ? attributes : mergeAttributes([producer.attributes]);
  const broker = peerOf(messaging, published, span.name);
  // A poll may start long before the message exists.
  const isPoll = role === 'receive' && children.length === 0;
  const receiver = isPoll ? context.clocks.end(span) : context.clocks.start(span);
  const queue = span.name.replace(/^(?:process|receive) | (?:process|receive)$/u, '');
  const sourced = eventOf(span, context, {
    from: broker.name,
    to: span.resource.service,
    kind: 'async',
    convention: messaging,
    attributes,
    labels: [...messaging.labels(published, span.name), ...messaging.labels(attributes, span.name), queue],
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
    convention: other,
    attributes: span.attributes,
    labels: [span.name, method],
    sender: at,
    receiver: at,
  });
}
