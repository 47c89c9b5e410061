/** Finds the spans in which a command's own instrumentation recorded the same requests as we did. */
import { percentDecoded, type Exchange } from '../../exchanges/index.ts';
import type { Span } from '../../../../sources/span-files/index.ts';
import type { Captured } from '../assemble/assemble.ts';

/** How far an SDK's clock may be from ours. Both are on one machine, but SDKs round and drift. */
const SKEW_MS = 100;

/** What is kept of a client or server span of an HTTP request. */
export interface HttpSpan extends Pick<Span, 'traceId' | 'spanId' | 'parentSpanId' | 'kind' | 'startMs'> {
  readonly service: string;
  readonly pid: number;
  readonly method: string;
  /** Undefined if the span has only a route. */
  readonly path: string | undefined;
  readonly peerPort: number;
  readonly status: number;
}

/** The client and server spans in which the command's own instrumentation recorded one exchange. */
export interface Twins {
  client?: HttpSpan | undefined;
  server?: HttpSpan | undefined;
}

export function httpSpanOf({
  traceId,
  spanId,
  parentSpanId,
  kind,
  startMs,
  resource,
  attributes,
}: Span): HttpSpan | undefined {
  const first = (...names: string[]): unknown =>
    names.map((name) => attributes[name]).find((value) => value !== undefined);
  const method = first('http.request.method_original', 'http.request.method', 'http.method', 'method');
  if (typeof method !== 'string' || (kind !== 'client' && kind !== 'server')) return undefined;
  const url = first('url.path', 'http.target', 'url.full', 'http.url');
  return {
    ...{ traceId, spanId, parentSpanId, kind, startMs, method },
    service: resource.service,
    pid: Number(resource.attributes['process.pid']),
    path: typeof url === 'string' ? pathOf(url) : undefined,
    status: Number(first('http.response.status_code', 'http.status_code')),
    peerPort: Number(first('network.peer.port', 'net.sock.peer.port', 'net.peer.port', 'client.port')),
  };
}

/** The trace and the parent span that a request's `traceparent` header names. */
export function traceparentOf({ request }: Exchange): Pick<Span, 'traceId' | 'spanId'> | undefined {
  const header = request.headers.find(([name]) => name.toLowerCase() === 'traceparent')?.[1] ?? '';
  const [, traceId, spanId] = /^[\da-f]{2}-(?!0{32})([\da-f]{32})-([\da-f]{16})-/.exec(header) ?? [];
  return traceId === undefined || spanId === undefined ? undefined : { traceId, spanId };
}

/**
 * Matches the command's own spans to the exchanges, each span to at most one. Weaker evidence is tried after the
 * `traceparent` header: a test's request has no such header, but must still not be counted twice.
 */
export function findTwins(captured: readonly Captured[], spans: readonly HttpSpan[]): ReadonlyMap<Captured, Twins> {
  const twins = new Map<Captured, Twins>(captured.map((one) => [one, {}]));
  const unclaimed = new Set(spans);
  const byTime = spans.toSorted((a, b) => a.startMs - b.startMs);
  const byContext = Map.groupBy(byTime, ({ traceId, spanId, parentSpanId, kind }) =>
    [kind, traceId, kind === 'client' ? spanId : parentSpanId].join(),
  );
  const byRequest = Map.groupBy(byTime, ({ kind, method, path }) => [kind, method, path].join());
  const claim = (kind: keyof Twins, candidatesOf: (one: Captured) => readonly HttpSpan[]): void => {
    for (const [one, found] of twins) {
      if (found[kind] !== undefined) continue;
      const { startMs } = kind === 'client' ? one.exchange : one.served;
      const candidates = candidatesOf(one).filter((span) => unclaimed.has(span));
      [found[kind]] = candidates.sort((a, b) => Math.abs(a.startMs - startMs) - Math.abs(b.startMs - startMs));
      if (found[kind] !== undefined) unclaimed.delete(found[kind]);
    }
  };
  const named = (kind: keyof Twins, { exchange }: Captured): readonly HttpSpan[] => {
    const context = traceparentOf(exchange);
    // A service without instrumentation may pass one header on to several calls.
    return (byContext.get([kind, context?.traceId, context?.spanId].join()) ?? []).filter(
      ({ method, path }) =>
        method === exchange.request.method && (path ?? pathOf(exchange.request.url)) === pathOf(exchange.request.url),
    );
  };
  const concurrent = (kind: keyof Twins, { exchange }: Captured): readonly HttpSpan[] => {
    const { request, startMs, endMs } = exchange;
    if (traceparentOf(exchange) !== undefined) return [];
    const same = byRequest.get([kind, request.method, pathOf(request.url)].join()) ?? [];
    return same.slice(firstAfter(same, startMs - SKEW_MS), firstAfter(same, endMs + SKEW_MS));
  };
  claim('client', (one) => named('client', one));
  claim('server', (one) => named('server', one));
  claim('client', (one) => concurrent('client', one).filter(({ pid }) => pid === one.callerPid));
  claim('server', (one) => concurrent('server', one).filter(({ peerPort }) => peerPort === one.clientPort));
  claim('server', (one) => concurrent('server', one).filter(({ parentSpanId }) => parentSpanId === undefined));
  return twins;
}

/** Some SDKs record the path with its escapes decoded. */
const pathOf = (url: string): string => percentDecoded(url.replace(/^\w+:\/\/[^/]*|[?#].*/gs, '') || '/');

function firstAfter(spans: readonly HttpSpan[], timeMs: number): number {
  let [low, high] = [0, spans.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((spans[middle]?.startMs ?? Infinity) < timeMs) low = middle + 1;
    else high = middle;
  }
  return low;
}
