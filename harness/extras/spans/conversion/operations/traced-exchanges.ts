/** Joins the entries of a HAR file with the spans of the same requests, by their `traceparent` headers. */
import { REMOTE_PARENT } from '../../exchanges/index.ts';
import { isExchange, type Span } from '../../../../sources/span-files/span.ts';

const isTraced = (span: Span): boolean => span.kind === 'server' && span.attributes[REMOTE_PARENT] !== undefined;
const byStart = (one: Span, other: Span): number => one.startMs - other.startMs;

/**
 * Merges each exchange into the server's own span of the same request, which gains its attributes and stream messages.
 * Without such a span, the exchange becomes a child of the client span.
 */
export function joinTracedExchanges(spans: readonly Span[]): readonly Span[] {
  if (!spans.some(isTraced) || spans.every(isExchange)) return spans;
  const sorted = spans.toSorted(byStart);
  const own = sorted.filter((span) => !isExchange(span));
  const ids = new Set(own.map(({ spanId }) => spanId));
  const servers = new Map<unknown, Span[]>();
  for (const span of own.filter(({ kind }) => kind === 'server'))
    if (servers.get(span.parentSpanId)?.push(span) === undefined) servers.set(span.parentSpanId, [span]);
  const replaced = new Map<Span, Span | undefined>();
  const newParents = new Map<string | undefined, string>();
  for (const exchange of sorted.filter((span) => isExchange(span) && isTraced(span))) {
    const parentSpanId = String(exchange.attributes[REMOTE_PARENT]);
    // A retry or a redirect repeats the header, so both sides are paired in order.
    const server = servers.get(parentSpanId)?.shift();
    if (server === undefined) {
      if (ids.has(parentSpanId)) replaced.set(exchange, { ...exchange, parentSpanId });
      continue;
    }
    const status = exchange.status === 'error' ? 'error' : server.status;
    replaced.set(server, { ...server, status, attributes: { ...server.attributes, ...exchange.attributes } });
    replaced.set(exchange, undefined);
    newParents.set(exchange.spanId, server.spanId);
  }
  return spans.flatMap((span) => {
    const parentSpanId = newParents.get(span.parentSpanId);
    if (parentSpanId !== undefined) return { ...span, parentSpanId };
    return replaced.has(span) ? (replaced.get(span) ?? []) : span;
  });
}
