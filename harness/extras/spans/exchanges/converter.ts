/** Converts the HTTP exchanges of one recording to spans. */
import { createHash } from 'node:crypto';
import {
  CLOCK,
  createResource,
  type Span,
  type SpanOrigin,
  type SpanResource,
} from '../../../sources/span-files/span.ts';
import { AttributeWriter } from './attribute-writer.ts';
import { Conversation, type Recording } from './conversation.ts';
import { BODY_BYTES_MAX, type Exchange } from './exchange.ts';
import { GraphqlRequests } from './graphql.ts';
import { OpenCalls } from './open-calls.ts';
import { BATCH, REMOTE_PARENT, type Operation } from './operation.ts';
import { transportOf } from './transport.ts';

/** Converts all exchanges of one capture, in any order, and hashes their credentials. They share a clock. */
export function exchangesToSpans(
  exchanges: readonly Exchange[],
  source: string,
  converter = new ExchangeConverter(),
): Span[] {
  const spans = exchanges.flatMap((exchange, index) => converter.add(exchange, { source, line: index + 1 }));
  return [...spans, ...converter.finish()].map((span) => converter.withoutKnownSecrets(span));
}

/** The fields that all spans of an exchange share. */
interface Frame extends SpanOrigin {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId: string | undefined;
  readonly server: SpanResource;
  readonly client: { readonly spanId: string; readonly resource: SpanResource } | undefined;
}

const TRACEPARENT = /^[\da-f]{2}-(?!0{32})([\da-f]{32})-([\da-f]{16})-/u;
const NO_LINKS: Span['links'] = [];

/** Converts exchanges one at a time. Call `add` for each, then `finish`, and then `withoutKnownSecrets` for every span. */
export class ExchangeConverter {
  readonly #bodyBytesMax: number;
  readonly #recording: Recording;
  readonly #pending: (readonly [Conversation, Frame])[] = [];
  readonly #resources = new Map<string, SpanResource>();
  readonly #counts = new Map<string, number>();

  /** `bodyBytesMax` is the part of each body or stream message that is read. Default: 1 MiB. */
  constructor(bodyBytesMax = BODY_BYTES_MAX) {
    this.#bodyBytesMax = bodyBytesMax;
    const writer = new AttributeWriter(bodyBytesMax);
    const graphql = new GraphqlRequests(writer.credentials);
    this.#recording = { writer, graphql, sessionCalls: new OpenCalls(), recordedSessions: new Set(), deferred: [] };
  }

  /** Returns the spans of an exchange, or none if they depend on later exchanges. `onId` gets its span ID in either case. */
  add(exchange: Exchange, origin: SpanOrigin, onId?: (spanId: string) => void): Span[] {
    const { writer, recordedSessions } = this.#recording;
    writer.credentials.table.salt ||= String(exchange.startMs);
    // A server may receive a target that is no valid URL.
    const url = URL.parse(exchange.request.url) ?? new URL('http://invalid/');
    const transport = transportOf(exchange, url, writer, this.#bodyBytesMax);
    if (transport.stream === 'events' && transport.response.loss === undefined) recordedSessions.add(transport.session);
    const frame = this.#frameOf(exchange, transport.http, url, origin);
    onId?.(frame.spanId);
    const conversation = new Conversation(this.#recording, transport);
    if (!conversation.isPending) return spansOf(conversation, frame);
    this.#pending.push([conversation, frame]);
    return [];
  }

  /** Returns the spans that `add` held back. */
  finish(): Span[] {
    this.#recording.sessionCalls.settle();
    for (const work of this.#recording.deferred.splice(0)) work();
    return this.#pending.splice(0).flatMap(([conversation, frame]) => spansOf(conversation, frame));
  }

  /**
   * Replaces known credentials that occur without a revealing name, such as a token in a path that a later header
   * identifies as a credential.
   */
  withoutKnownSecrets(span: Span): Span {
    const { table } = this.#recording.writer.credentials;
    let attributes: Operation['attributes'] | undefined;
    for (const name in span.attributes) {
      const value = span.attributes[name] ?? '';
      const safe = typeof value === 'string' ? table.replaceKnown(value) : value;
      const safeName = name.includes('.body.') || name.includes('.cookie.') ? table.replaceKnown(name) : name;
      if (safe === value && safeName === name) continue;
      attributes ??= { ...span.attributes };
      if (safeName !== name) Reflect.deleteProperty(attributes, name);
      attributes[safeName] = safe;
    }
    const name = table.replaceKnown(span.name);
    return attributes === undefined && name === span.name
      ? span
      : { ...span, name, attributes: attributes ?? span.attributes };
  }

  /**
   * Replaces the credentials in a string from a span that an SDK recorded. They get the same hashes as in exchanges.
   */
  withoutSecrets(text: string, attribute: string | undefined): string {
    const { writer } = this.#recording;
    writer.credentials.table.salt ||= String(Date.now());
    return writer.inSpan(text, attribute);
  }

  /** Replaces the same credentials in any text. */
  replaceKnownSecrets(text: string): string {
    return this.#recording.writer.credentials.table.replaceKnown(text);
  }

  /**
   * Assigns the trace and span IDs. They come from the exchange's time and position, because a hash of its content
   * would let a credential be guessed.
   */
  #frameOf(exchange: Exchange, { attributes }: Operation, url: URL, { source, line }: SpanOrigin): Frame {
    const { startMs, endMs, caller, callee, parentSpanId } = exchange;
    const count = (this.#counts.get(source) ?? 0) + 1;
    this.#counts.set(source, count);
    const digest = createHash('sha256').update(`${count} ${startMs} ${endMs} ${url.host}`).digest('hex');
    const [, remoteTrace, remoteParent] = TRACEPARENT.exec(String(attributes['http.request.header.traceparent'])) ?? [];
    if (exchange.traceId === undefined && remoteParent !== undefined) attributes[REMOTE_PARENT] = remoteParent;
    return {
      traceId: exchange.traceId ?? remoteTrace ?? digest.slice(0, 32),
      spanId: exchange.spanId ?? digest.slice(32, 48),
      parentSpanId,
      server: this.#resourceOf(callee ?? url.host, source),
      client:
        caller === undefined
          ? undefined
          : { spanId: exchange.clientSpanId ?? digest.slice(48), resource: this.#resourceOf(caller, source) },
      source,
      line,
    };
  }

  #resourceOf(service: string, source: string): SpanResource {
    const key = `${service} ${source}`;
    const resource = this.#resources.get(key) ?? createResource({ 'service.name': service, [CLOCK]: source });
    this.#resources.set(key, resource);
    return resource;
  }
}

/**
 * Converts each request to a server span, which is the child of a client span if the caller is known. Stream messages
 * become children of the first request's span.
 */
function spansOf({ requests, messages }: Conversation, frame: Frame): Span[] {
  const { traceId, client, server, source, line } = frame;
  const spanOf = (
    operation: Operation,
    kind: Span['kind'],
    spanId: string,
    parentSpanId: string | undefined,
  ): Span => ({
    traceId,
    spanId,
    parentSpanId,
    name: operation.name,
    kind,
    startMs: operation.startMs,
    endMs: operation.endMs,
    status: operation.isFailed ? 'error' : 'unset',
    attributes: operation.attributes,
    links: NO_LINKS,
    resource: kind === 'client' && client !== undefined ? client.resource : server,
    scope: '',
    source,
    line,
  });
  const spans = requests.flatMap((request, index) => {
    if (requests.length > 1) request.attributes[BATCH] = frame.spanId;
    const spanId = nthId(frame.spanId, index);
    if (client === undefined) return [spanOf(request, 'server', spanId, frame.parentSpanId)];
    const clientId = nthId(client.spanId, index);
    return [spanOf(request, 'client', clientId, frame.parentSpanId), spanOf(request, 'server', spanId, clientId)];
  });
  // The IDs increase, which keeps the order of messages that have the same time.
  const first = nthId(frame.spanId, requests.length).slice(0, 8);
  for (const [index, message] of messages.entries())
    spans.push(spanOf(message, 'internal', first + (index + 1).toString(16).padStart(8, '0'), frame.spanId));
  return spans;
}

const nthId = (spanId: string, index: number): string =>
  index === 0 ? spanId : createHash('sha256').update(`${spanId} ${index}`).digest('hex').slice(0, 16);
