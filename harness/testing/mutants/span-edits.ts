/** Plants one fault in recorded spans. An operation is given by its first span, and includes everything that it caused. */
import type { Span } from '../../spans/index.ts';

/** The span, its descendants, and the spans that link to any of them. */
export function subtreeOf(spans: readonly Span[], root: Span): ReadonlySet<Span> {
  const found = new Set([root, ...twinsOf(spans, root)]);
  for (const { spanId } of found)
    for (const span of spans)
      if (span.parentSpanId === spanId || span.links.some((link) => link.spanId === spanId)) found.add(span);
  return found;
}

const isQuery = ({ attributes }: Span): boolean => 'db.system' in attributes || 'db.system.name' in attributes;
const middleOf = ({ startMs, endMs }: Span): number => (startMs + endMs) / 2;
const isDuring = (inner: Span, outer: Span): boolean =>
  outer.startMs <= middleOf(inner) && middleOf(inner) <= outer.endMs;

/** An ORM and its driver may record one query as two siblings. */
const twinsOf = (spans: readonly Span[], query: Span): readonly Span[] =>
  spans.filter(
    (span) =>
      span.parentSpanId === query.parentSpanId &&
      span.scope !== query.scope &&
      [span, query].every(isQuery) &&
      (isDuring(span, query) || isDuring(query, span)),
  );

export function drop(spans: readonly Span[], operation: Span): readonly Span[] {
  const dropped = subtreeOf(spans, operation);
  return spans.filter((span) => !dropped.has(span));
}

type Interval = Pick<Span, 'startMs' | 'endMs'>;

/** Moves and scales a span as its operation moves from one interval to another. */
function moved(span: Span, from: Interval, to: Interval): Span {
  const scale = from.endMs === from.startMs ? 1 : (to.endMs - to.startMs) / (from.endMs - from.startMs);
  const at = (ms: number): number =>
    ms > from.endMs ? to.endMs + ms - from.endMs : to.startMs + (ms - from.startMs) * scale;
  return { ...span, startMs: at(span.startMs), endMs: at(span.endMs) };
}

/** Runs the operation twice in the time that it took. */
export function repeat(spans: readonly Span[], operation: Span): readonly Span[] {
  const subtree = subtreeOf(spans, operation);
  const { startMs, endMs } = operation;
  const part = (endMs - startMs) * 0.45;
  const ids = new Set([...subtree].map(({ spanId }) => spanId));
  const renamed = (id: string): string => (ids.has(id) ? `ffff${id.slice(4)}` : id);
  return spans.flatMap((span) => {
    if (!subtree.has(span)) return [span];
    const copy = {
      ...moved(span, operation, { startMs: endMs - part, endMs }),
      spanId: renamed(span.spanId),
      parentSpanId: span.parentSpanId && renamed(span.parentSpanId),
      links: span.links.map((link) => ({ ...link, spanId: renamed(link.spanId) })),
    };
    return [moved(span, operation, { startMs, endMs: startMs + part }), copy];
  });
}

/** Exchanges the times of two operations. */
export function swap(spans: readonly Span[], first: Span, second: Span): readonly Span[] {
  const [firsts, seconds] = [subtreeOf(spans, first), subtreeOf(spans, second)];
  return spans.map((span) =>
    firsts.has(span) ? moved(span, first, second) : seconds.has(span) ? moved(span, second, first) : span,
  );
}

/** The first span of an operation, and the one that its event is named after. */
export interface Layers {
  readonly span: Span;
  readonly inner: Span;
}

/** The spans that record the operation itself: its layers in the caller, any proxies, and the server span. */
function layersOf(spans: readonly Span[], { span: first, inner }: Layers): ReadonlySet<Span> {
  const between = [...subtreeOf(spans, first)].filter((span) => subtreeOf(spans, span).has(inner));
  const found = new Set([...between, ...twinsOf(spans, first)]);
  for (const { spanId, kind } of found)
    for (const span of kind === 'client' ? spans : []) if (span.parentSpanId === spanId) found.add(span);
  return found;
}

const HTTP_STATUS = /^(?:http\.(?:response\.)?status_code|status)$/u;

/** Makes the operation fail with HTTP 500, gRPC `INTERNAL` or a failed span. Its caller carries on as before. */
export function fail(spans: readonly Span[], operation: Layers): readonly Span[] {
  const layers = layersOf(spans, operation);
  return spans.map((span) => {
    if (!layers.has(span)) return span;
    const attributes = Object.entries(span.attributes).map(([key, value]) => {
      if (key === 'rpc.grpc.status_code') return [key, 13] as const;
      if (/^rpc\.(?:response\.)?status_code$/u.test(key)) return [key, 'INTERNAL'] as const;
      return [key, HTTP_STATUS.test(key) ? (typeof value === 'string' ? '500' : 500) : value] as const;
    });
    return { ...span, status: 'error', attributes: Object.fromEntries(attributes) };
  });
}

/** Gives the operation another value for one ID. */
export function changeId(spans: readonly Span[], operation: Layers, id: string): readonly Span[] {
  const layers = layersOf(spans, operation);
  const changed = (text: string): string => text.replaceAll(id, `${id}9`);
  return spans.map((span) => {
    if (!layers.has(span)) return span;
    const attributes = Object.entries(span.attributes).map(
      ([key, value]) =>
        [
          key,
          typeof value === 'string' && /url|target|path|statement|query/u.test(key) ? changed(value) : value,
        ] as const,
    );
    return { ...span, name: changed(span.name), attributes: Object.fromEntries(attributes) };
  });
}

/** Gives the operation another table, key, path or topic, by replacing one word of it. */
export function changeTarget(spans: readonly Span[], operation: Layers, word: string): readonly Span[] {
  const layers = layersOf(spans, operation);
  // A consumer has the topic of its producer.
  const messages = operation.inner.kind === 'consumer' ? spans.filter(({ kind }) => kind === 'producer') : [];
  const changed = (text: string): string =>
    text.replace(new RegExp(`(?<![A-Za-z_])${word}(?![A-Za-z_])`, 'gu'), 'elsewhere');
  return spans.map((span) => {
    if (!layers.has(span) && !messages.some((one) => one === span && subtreeOf(spans, one).has(operation.inner)))
      return span;
    const attributes = Object.entries(span.attributes).map(
      ([key, value]) =>
        [key, typeof value === 'string' && !/system|address|peer|host/u.test(key) ? changed(value) : value] as const,
    );
    return { ...span, name: changed(span.name), attributes: Object.fromEntries(attributes) };
  });
}
