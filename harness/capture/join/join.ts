/** Makes one trace of the captured exchanges and the command's own spans, in which each request appears once. */
import { exchangesToSpans, type Exchange } from '../../exchanges/index.ts';
import type { Span, SpanEdit, SpanIds } from '../../spans/index.ts';
import type { Captured } from '../assemble/assemble.ts';
import { newId } from '../record/recording.ts';
import { findTwins, httpSpanOf, traceparentOf, type HttpSpan, type Twins } from './twins.ts';

/** The source name of spans that were made from exchanges. */
export const CAPTURE_SOURCE = '<capture>';
/** The exchange's values replace these, because only it has its credentials hashed. */
const REPLACED = /^(?:url\.(?:full|path|query)|http\.(?:url|target)|http\.(?:request|response)\.header\..*)$/;

/** What the join needs to know of the command's own spans. */
export class OwnSpans {
  readonly http: HttpSpan[] = [];
  readonly traceIds = new Set<string>();

  add(spans: readonly Span[]): void {
    for (const span of spans) {
      const http = httpSpanOf(span);
      if (http !== undefined) this.http.push(http);
      this.traceIds.add(span.traceId);
    }
  }
}

export interface Joined {
  /** The spans of the requests that the command's instrumentation did not record. */
  readonly spans: readonly Span[];
  /** The changes to one of the command's spans: it gains headers and bodies, and may move into its caller's trace. */
  readonly editOf: (span: SpanIds) => SpanEdit;
}

/** An exchange with the IDs that it has in the joined trace. */
interface Placed extends Twins, Pick<Captured, 'served' | 'clientSpanId'> {
  readonly exchange: Exchange & { readonly traceId: string; readonly spanId: string };
}

export function joinSpans(captured: readonly Captured[], own: OwnSpans): Joined {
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
  const made = spansOf(placed);
  const copies = new Map(made.filter(({ spanId }) => twins.has(spanId)).map((span) => [span.spanId, span]));
  return {
    spans: made
      .filter(({ spanId }) => !twins.has(spanId))
      .map((span) => ({ ...span, traceId: finalTrace(span.traceId) })),
    editOf({ traceId, spanId }) {
      const copy = twins.get(spanId)?.traceId === traceId ? copies.get(spanId) : undefined;
      const edit = { traceId: finalTrace(traceId) };
      return copy === undefined
        ? edit
        : { ...edit, parentSpanId: copy.parentSpanId, attributes: copy.attributes, replaces: REPLACED };
    },
  };
}

/** The command's own links and names are kept, and ours fill their gaps. */
function place(twins: ReadonlyMap<Captured, Twins>, { traceIds }: OwnSpans): readonly Placed[] {
  const ownNames = new Map<string | undefined, string>();
  for (const [{ exchange }, { client, server }] of twins) {
    if (client !== undefined && exchange.caller !== undefined) ownNames.set(exchange.caller, client.service);
    if (server !== undefined && exchange.callee !== undefined) ownNames.set(exchange.callee, server.service);
  }
  const placed = new Map<string | undefined, Placed>();
  for (const [{ exchange, served, clientSpanId }, { client, server }] of twins) {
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
      ...{ client, server, served },
      clientSpanId: client?.spanId ?? clientSpanId,
      exchange: {
        ...exchange,
        caller: client?.service ?? ownNames.get(exchange.caller) ?? exchange.caller,
        callee: server?.service ?? ownNames.get(exchange.callee) ?? exchange.callee,
        traceId: (parent ?? first ?? header)?.traceId ?? newId() + newId(),
        spanId: server?.spanId ?? exchange.spanId,
        parentSpanId: parent?.spanId,
      },
    });
  }
  return [...placed.values()];
}

/** The conversion knows one pair of times and one ID for an exchange. A capture has these for both of its ends. */
function spansOf(placed: readonly Placed[]): readonly Span[] {
  const spans = exchangesToSpans(
    placed.map(({ exchange }) => exchange),
    CAPTURE_SOURCE,
  );
  const byServerId = new Map(placed.map((one) => [one.exchange.spanId, one]));
  const clientIds = new Map<string | undefined, string>();
  for (const { spanId, parentSpanId } of spans) {
    const one = byServerId.get(spanId);
    if (one?.exchange.caller !== undefined) clientIds.set(parentSpanId, one.clientSpanId);
  }
  return spans.map((span) => ({
    ...span,
    ...byServerId.get(span.spanId)?.served,
    spanId: clientIds.get(span.spanId) ?? span.spanId,
    parentSpanId: clientIds.get(span.parentSpanId) ?? span.parentSpanId,
  }));
}
