/** Decides whether a client span received a response. */
import { http, recognize, rpc } from '../conventions/index.ts';
import { TOLERANCES, type SpanFacts } from '../../../core/trace/index.ts';
import type { SpanNode } from './operations/span-tree.ts';
import type { Span } from '../../../sources/span-files/span.ts';

/** These libraries always record the status that they receive. Node's `http` records none for a WebSocket upgrade. */
const RECORDS_STATUS =
  /^(?!@opentelemetry\/instrumentation-http$)(?:.*(?:opentelemetry[./]|contrib\/)instrumentation|io\.opentelemetry\.|System\.Net\.Http$)/u;

/** Some Go libraries mark a span as failed if it finds no row or key. */
const MISS =
  /^(?:redis: nil|(?:sql: )?no rows in result set|record not found|memcache: cache miss|mongo: no documents in result)$/u;

/** Whether the error of a span is only an empty result, or asks a GraphQL client to send the text of its query. */
export function isMiss({ status, attributes }: Span, protocol: string | undefined): boolean {
  if (status !== 'error') return false;
  return protocol === 'database'
    ? MISS.test(String(attributes['exception.message']))
    : attributes['error.type'] === 'PERSISTED_QUERY_NOT_FOUND';
}

/**
 * Whether the caller timed out, lost the connection or cancelled the call. A cancelled HTTP call has neither a status code
 * nor an error, but so has a hand-written span that leaves the status out.
 */
export function noResponseOf({ span, convention, layers }: SpanNode, server?: Span): SpanFacts['noResponse'] {
  const { status, attributes, name, kind, scope } = span;
  const hasCode = (one: Span): boolean => one.attributes['http.response.status_code'] !== undefined;
  if (status === 'error') {
    const byProtocol = rpc.hasNoReply?.(attributes) ?? recognize(attributes, name).hasNoReply?.(attributes);
    return byProtocol === true ? 'certain' : undefined;
  }
  if (convention !== http || hasCode(span) || kind !== 'client' || status === 'ok') return undefined;
  if (layers.some((layer) => hasCode(layer.span) || layer.convention !== http)) return undefined;
  if (RECORDS_STATUS.test(scope)) return 'certain';
  // Durations do not depend on clock skew. Without a server span, only the current conventions promise a status.
  const isSuspect =
    server === undefined
      ? (attributes['http.method'] ?? attributes['method']) === undefined && !scope.startsWith('@opentelemetry/')
      : server.endMs - server.startMs > span.endMs - span.startMs + TOLERANCES.replyLagMs;
  return isSuspect ? 'presumed' : undefined;
}
