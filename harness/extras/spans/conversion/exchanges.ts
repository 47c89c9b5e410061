/** Creates the events of stream messages, and adds what only recorded HTTP exchanges know to an event. */
import { labelsOf } from '../conventions/index.ts';
import {
  BATCH,
  gapsOf,
  gapsOfEarlierProxy,
  GUESSED_NAMES,
  MESSAGE_CALL,
  MESSAGE_SENDER,
  OMITTED,
  REMOTE_PARENT,
  UNRECORDED_SERVER,
} from '../exchanges/index.ts';
import type { Omission, SpanEnd, SpanFacts } from '../../../core/trace/index.ts';
import type { SpanEvent } from '../events/index.ts';
import type { SpanNode } from './operations/span-tree.ts';
import { isExchange, type Span } from '../../../sources/span-files/span.ts';
import type { Context } from './events.ts';

/** Adds the server's other names, the omissions and the stated gaps to the call and the reply of an exchange. */
export function withExchangeFacts(events: readonly SpanEvent[], node: SpanNode): readonly SpanEvent[] {
  const [call, reply] = events;
  const { span, convention, children } = node;
  if (call === undefined || reply === undefined) return events;
  const unseen = gapsOf(span.attributes) ?? (isExchange(span) ? gapsOfEarlierProxy(span.attributes) : undefined);
  if (unseen !== undefined) Object.assign(call.event.span, { unseen });
  if (!(isExchange(span) || REMOTE_PARENT in span.attributes)) return events;
  const { [BATCH]: batch, [OMITTED]: omitted, 'http.response.status_code': status } = span.attributes;
  const facts = { isExchange: true, serverNames: serverNamesOf(span), omitted: omissionsOf(omitted) };
  // The response to an MCP request is its reply, even if other messages come before it in the stream.
  const isOpening = convention.name !== 'mcp' && children.some(({ role }) => role === 'stream');
  Object.assign(call.event.span, facts, typeof batch === 'string' && { batch }, isOpening && { stream: 'opening' });
  if (span.attributes[UNRECORDED_SERVER] === true) Object.assign(call.event.span, { isServerUnrecorded: true });
  const guessed = String(span.attributes[GUESSED_NAMES] ?? '');
  const ends = [guessed.includes('caller') ? call.event.from : [], guessed.includes('callee') ? call.event.to : []];
  if (guessed !== '') Object.assign(call.event.span, { guessedNames: ends.flat() });
  Object.assign(reply.event.span, facts, status === undefined && { noResponse: 'certain' });
  return events;
}

/** The recorded name, the host with and without its port, and the first part of the host. */
function serverNamesOf({ resource, attributes }: Span): readonly string[] {
  const host = String(attributes['server.address'] ?? resource.service);
  const first = /^[a-z][^.]*(?=\.)/iu.exec(host) ?? [];
  return [...new Set([resource.service, `${host}:${String(attributes['server.port'])}`, host, ...first])];
}

const OMISSION = /^(request-body|response-body|messages|cookies|label|outcome):(cut|removed)$/u;
const isOmission = (text: string): text is Omission => OMISSION.test(text);
const omissionsOf = (attribute: unknown): readonly Omission[] | undefined =>
  typeof attribute === 'string' ? attribute.split(',').filter(isOmission) : undefined;

/** A one-way message on a stream, or a call with its reply. The context's parent is the request that opened the stream. */
export function streamMessage(node: SpanNode, { parent, clocks, traceId }: Context): SpanEvent[] {
  if (parent === undefined) return [];
  const { span, convention, isHousekeeping } = node;
  const { attributes, source, line } = span;
  const opening = parent.event;
  const isFromClient = attributes[MESSAGE_SENDER] === 'client';
  const at = (end: SpanEnd, timeMs: number): SpanEnd => ({ ...end, tickMs: clocks.at(span, timeMs).tickMs });
  const { sender: client, receiver: server } = opening.span;
  const [sender, receiver] = isFromClient ? [client, server] : [server, client];
  const [from, to] = isFromClient ? [opening.from, opening.to] : [opening.to, opening.from];
  const [label = span.name, ...others] = new Set([...labelsOf(convention, attributes, span.name), span.name]);
  const facts: Omit<SpanFacts, 'labels' | 'sender' | 'receiver'> = {
    protocol: convention.protocol,
    convention: convention.name === convention.protocol ? undefined : convention.name,
    isHousekeeping,
    isExchange: true,
    stream: 'message',
    latestMs: attributes[MESSAGE_CALL] === undefined && span.endMs > span.startMs ? span.endMs : undefined,
    serverNames: opening.span.serverNames,
    omitted: omissionsOf(attributes[OMITTED]),
  };
  const id = `${traceId}-${span.spanId}`;
  const message: SpanEvent['event'] = {
    seq: 0,
    from,
    to,
    kind: attributes[MESSAGE_CALL] === undefined ? 'async' : 'call',
    label,
    id,
    traceId,
    time: span.startMs,
    attributes,
    span: {
      ...facts,
      labels: others,
      sender: at(sender, span.startMs),
      receiver: at(receiver, span.startMs),
      startsTrace: false,
    },
  };
  // A `GET` only opens a channel. Its messages may be caused by any request, so they get no parent.
  if (!isFromClient && opening.attributes?.['http.request.method'] !== 'GET' && opening.id !== undefined)
    message.parent = opening.id;
  if (attributes[MESSAGE_CALL] !== 'answered') return [{ event: message, source, line }];
  const failed = span.status === 'error';
  const reply: SpanEvent['event'] = {
    seq: 0,
    from: to,
    to: from,
    kind: 'reply',
    label: failed ? 'error' : 'OK',
    replyTo: id,
    traceId,
    time: span.endMs,
    attributes,
    span: { ...facts, labels: [], sender: at(receiver, span.endMs), receiver: at(sender, span.endMs), failed },
  };
  return [message, reply].map((event) => ({ event, source, line }));
}
