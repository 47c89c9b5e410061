/** Makes one trace of the captured exchanges and the command's own spans, in which each request appears once. */
import { CAPTURE_SOURCE } from '../../../../core/trace/index.ts';
import { ExchangeConverter, exchangesToSpans, UNRECORDED_SERVER, type Exchange } from '../../exchanges/index.ts';
import type { Span, SpanEdit, SpanIds } from '../../../../sources/span-files/index.ts';
import type { Captured } from '../assemble/assemble.ts';
import { newId } from '../record/recording.ts';
import { findTwins, httpSpanOf, traceparentOf, type HttpSpan, type Twins } from './twins.ts';

/** The exchange's values replace these, because an SDK may have redacted or shortened them. */
const REPLACED = /^(?:url\.(?:full|path|query)|http\.(?:url|target)|http\.(?:request|response)\.header\..*)$/;

/** What the join needs to know of the command's own spans. */
export class OwnSpans {
  readonly http: HttpSpan[] = [];
  readonly traceIds = new Set<string>();
  readonly services = new Set<string>();

  add(spans: readonly Span[]): void {
    for (const span of spans) {
      const http = httpSpanOf(span);
      if (http !== undefined) this.http.push(http);
      this.traceIds.add(span.traceId);
      this.services.add(span.resource.service);
    }
  }
}

export interface JoinOptions {
  /** It already knows the credentials of the command's own spans. */
  readonly converter?: ExchangeConverter;
  /** A proxy got no request. A drawn call that is absent may have been meant for it, so that call must count as missing. */
  readonly hasIdleProxy?: boolean;
}

export interface Joined {
  /** The spans of the requests that the command's instrumentation did not record. */
  readonly spans: readonly Span[];
  /** The changes to one of the command's spans: it gains headers and bodies, and may move into its caller's trace. */
  readonly editOf: (span: SpanIds) => SpanEdit;
  /** Replaces the credentials of the exchanges, which the command's spans may repeat. */
  readonly replaceSecrets: (text: string) => string;
}

/** An exchange with the IDs that it has in the joined trace. */
interface Placed extends Twins, Pick<Captured, 'served' | 'isServerRecorded'> {
  readonly exchange: Exchange & { readonly traceId: string; readonly spanId: string };
}

export function joinSpans(captured: readonly Captured[], own: OwnSpans, options: JoinOptions = {}): Joined {
  const movedTraces = new Map<string, string>();
  const finalTrace = (traceId: string): string => {
    const moved = movedTraces.get(traceId);
    return moved === undefined ? traceId : finalTrace(moved);
  };
  const placed = place(findTwins(captured, own.http), own);
  for (const { exchange, client, server } of placed)
    for (const twin of [client, server])
      if (twin !== undefined && finalTrace(twin.traceId) !== finalTrace(exchange.traceId))
        movedTraces.set(finalTrace(twin.traceId), finalTrace(exchange.traceId));
  const twins = new Map(
    placed.flatMap(({ client, server }) => [client ?? [], server ?? []].flat()).map((twin) => [twin.spanId, twin]),
  );
  const { converter = new ExchangeConverter() } = options;
  const converted = spansOf(placed, converter);
  const made = options.hasIdleProxy === true ? converted : markUnrecordedServers(converted, placed, own);
  const copies = new Map(made.filter(({ spanId }) => twins.has(spanId)).map((span) => [span.spanId, span]));
  return {
    spans: made
      .filter(({ spanId }) => !twins.has(spanId))
      .map((span) => ({ ...span, traceId: finalTrace(span.traceId) })),
    replaceSecrets: (text) => converter.replaceKnownSecrets(text),
    editOf({ traceId, spanId }) {
      const copy = twins.get(spanId)?.traceId === traceId ? copies.get(spanId) : undefined;
      const edit = { traceId: finalTrace(traceId) };
      if (copy === undefined) return edit;
      // A span that covers several attempts has the status of the last, and its exchange may be the first.
      const status = twins.get(spanId)?.status;
      const attributes = status ? { ...copy.attributes, 'http.response.status_code': status } : copy.attributes;
      return { ...edit, parentSpanId: copy.parentSpanId, attributes, replaces: REPLACED };
    },
  };
}

/** Assigns each exchange its IDs and service names. Those from the command's own spans take priority. */
function place(twins: ReadonlyMap<Captured, Twins>, { traceIds }: OwnSpans): readonly Placed[] {
  const ownNames = new Map<string | undefined, string>();
  for (const [{ exchange }, { client, server }] of twins) {
    if (client !== undefined && exchange.caller !== undefined) ownNames.set(exchange.caller, client.service);
    if (server !== undefined && exchange.callee !== undefined) ownNames.set(exchange.callee, server.service);
  }
  const placed = new Map<string | undefined, Placed>();
  for (const [{ exchange, served, isServerRecorded }, { client, server }] of twins) {
    const cause = placed.get(exchange.parentSpanId)?.exchange;
    const header = traceparentOf(exchange);
    const first = client ?? server;
    const ownParent =
      first?.parentSpanId === undefined ? undefined : { traceId: first.traceId, spanId: first.parentSpanId };
    const parent =
      (client && ownParent) ??
      cause ??
      ownParent ??
      (!first && header && traceIds.has(header.traceId) ? header : undefined);
    placed.set(exchange.spanId, {
      ...{ client, server, served, isServerRecorded },
      exchange: {
        ...exchange,
        caller: client?.service ?? ownNames.get(exchange.caller) ?? exchange.caller,
        callee: server?.service ?? ownNames.get(exchange.callee) ?? exchange.callee,
        // A service's own spans give its name, the causes of its calls, and the calls that are not HTTP.
        guessedNames: exchange.guessedNames?.filter((end) => !ownNames.has(exchange[end])),
        gaps: exchange.gaps?.filter(({ hides }) => (hides === 'calls' ? server : client) === undefined),
        traceId: (parent ?? first ?? header)?.traceId ?? newId() + newId(),
        spanId: server?.spanId ?? exchange.spanId,
        clientSpanId: client?.spanId ?? exchange.clientSpanId,
        parentSpanId: parent?.spanId,
      },
    });
  }
  return [...placed.values()];
}

/**
 * Converts the exchanges to spans. The converter gives both ends the caller's times, so the server's own times are
 * restored here: they show what it did after replying.
 */
function spansOf(placed: readonly Placed[], converter: ExchangeConverter): readonly Span[] {
  const byServerId = new Map(placed.map((one) => [one.exchange.spanId, one]));
  const exchanges = placed.map(({ exchange }) => exchange);
  return exchangesToSpans(exchanges, CAPTURE_SOURCE, converter).map((span) => {
    const one = byServerId.get(span.spanId);
    if (one === undefined) return span;
    // Keep an end time that the converter changed, as it does for a stream and for a call whose reply came in a stream.
    const endMs = span.endMs === one.exchange.endMs ? one.served.endMs : span.endMs;
    return { ...span, startMs: one.served.startMs, endMs };
  });
}

/**
 * Marks the servers that have neither the preload nor spans of their own. Their calls could not be seen, and must not
 * be reported as missing.
 */
function markUnrecordedServers(spans: readonly Span[], placed: readonly Placed[], own: OwnSpans): readonly Span[] {
  const recorded = new Set<string | undefined>(own.services);
  for (const { exchange, isServerRecorded } of placed) {
    recorded.add(exchange.caller);
    if (isServerRecorded) recorded.add(exchange.callee);
  }
  const isUnrecorded = ({ kind, resource }: Span): boolean => kind === 'server' && !recorded.has(resource.service);
  const clients = new Set(spans.filter(isUnrecorded).map(({ parentSpanId }) => parentSpanId));
  return spans.map((span) =>
    isUnrecorded(span) || (span.kind === 'client' && clients.has(span.spanId))
      ? { ...span, attributes: { ...span.attributes, [UNRECORDED_SERVER]: true } }
      : span,
  );
}
