/** Converts HTTP exchanges to spans. */
import { createHash } from 'node:crypto';
import { createResource, type Span, type SpanOrigin } from '../spans/span.ts';
import type { Exchange } from './exchange.ts';

/** Converts all exchanges of one capture, in any order, and hashes their credentials. They share a clock. */
export function exchangesToSpans(exchanges: readonly Exchange[], source: string): Span[] {
  return exchanges.flatMap((exchange, index) => exchangeToSpans(exchange, { source, line: index + 1 }));
}

/** Converts one exchange. Prefer `exchangesToSpans`, which also finds credentials and replies in other exchanges. */
export function exchangeToSpans(exchange: Exchange, origin: SpanOrigin): Span[] {
  const { request, response, startMs, endMs, caller, callee, parentSpanId } = exchange;
  const url = new URL(request.url);
  const digest = createHash('sha256').update(`${origin.source}:${origin.line}:${startMs}`).digest('hex');
  const resourceOf = (name: string): Span['resource'] => ({
    ...createResource({ 'service.name': name }),
    process: 'exchanges',
  });
  const server: Span = {
    traceId: exchange.traceId ?? digest.slice(0, 32),
    spanId: exchange.spanId ?? digest.slice(32, 48),
    parentSpanId,
    name: request.method,
    kind: 'server',
    startMs,
    endMs,
    status: response === undefined || response.status >= 500 ? 'error' : 'unset',
    attributes: {
      'http.request.method': request.method,
      'url.path': url.pathname,
      ...(response && { 'http.response.status_code': response.status }),
    },
    links: [],
    resource: resourceOf(callee ?? url.host),
    scope: '',
    ...origin,
  };
  if (caller === undefined) return [server];
  const client: Span = { ...server, kind: 'client', spanId: digest.slice(48), resource: resourceOf(caller) };
  return [client, { ...server, parentSpanId: client.spanId }];
}
