import type { Attribute } from '../../core/trace/index.ts';
import type { Span } from './span.ts';

/**
 * At most this many different spans may share one ID. Any further spans keep their own parent, because comparing them
 * all takes quadratic time.
 */
const PARTS_MAX = 256;

/** The attributes of the spans that were merged from copies, which may be changed in place. */
type MergedAttributes = Map<Span, Record<string, Attribute>>;

/**
 * Makes span IDs unique within a group of traces. Copies of a span, as exporter retries produce, are merged. A server span
 * that shares its client's ID (Zipkin's B3 model) gets its own ID and becomes the client's child.
 */
export function resolveDuplicates(spans: readonly Span[]): readonly Span[] {
  const ids = new Set<string>();
  for (const { spanId } of spans) ids.add(spanId);
  if (ids.size === spans.length) return spans;
  const byId = new Map<string, Span[]>();
  const merged: MergedAttributes = new Map();
  // Timed spans come first, so that fragments without a timestamp are merged into them whatever the input order.
  for (const span of [...spans].sort((a, b) => b.endMs - a.endMs)) {
    const parts = partsOf(byId, span);
    if (mergeCopy(parts, span, merged)) continue;
    if (parts.length < PARTS_MAX) parts.push(span);
    else {
      const renamed = { ...span, spanId: [span.spanId, span.resource.service, span.kind, span.startMs].join('-') };
      const own = partsOf(byId, renamed);
      if (!mergeCopy(own, renamed, merged)) own.push(renamed);
    }
  }
  for (const [key, parts] of byId) byId.set(key, withOwnIds(parts));
  return [...byId.values()].flat().map((span) => withLocalParent(span, byId));
}

function partsOf(byId: Map<string, Span[]>, { traceId, spanId }: Span): Span[] {
  const key = keyOf(traceId, spanId);
  const parts = byId.get(key) ?? [];
  byId.set(key, parts);
  return parts;
}

/**
 * `parts` are the different spans that share one ID. If `span` is a copy of one of them, adds the attributes that it
 * lacks and returns true.
 */
function mergeCopy(parts: Span[], span: Span, merged: MergedAttributes): boolean {
  const index = parts.findIndex((part) => isSameSpan(part, span));
  const part = parts[index];
  if (part === undefined) return false;
  const attributes = merged.get(part) ?? { ...part.attributes };
  for (const [key, value] of Object.entries(span.attributes)) attributes[key] ??= value;
  if (!merged.has(part)) merged.set((parts[index] = { ...part, attributes }), attributes);
  return true;
}

const keyOf = (traceId: string, spanId = ''): string => `${traceId}/${spanId}`;

const isReceiving = ({ kind }: Span): boolean => kind === 'server' || kind === 'consumer';

/** Spans with one ID but different start times are different operations: a proxy that retries reuses a shared ID. */
function isSameSpan(first: Span, second: Span): boolean {
  if (first.resource.service !== second.resource.service) return false;
  if (second.startMs === 0) return second.kind === first.kind || second.kind === 'internal';
  return second.kind === first.kind && Math.abs(second.startMs - first.startMs) < 0.002;
}

/** Gives new IDs to the spans that share one. The span of the sending side keeps the original ID. */
function withOwnIds(parts: Span[]): Span[] {
  parts.sort((a, b) => Number(isReceiving(a)) - Number(isReceiving(b)) || a.startMs - b.startMs);
  const hasSender = !parts.every(isReceiving);
  return parts.map((span, index) => {
    if (index === 0) return span;
    const parentSpanId = hasSender && isReceiving(span) ? span.spanId : span.parentSpanId;
    return { ...span, spanId: `${span.spanId}-${index}`, parentSpanId };
  });
}

/**
 * If a span's parent ID is shared by several spans, its parent is whichever of them ran most recently in the span's own
 * process.
 */
function withLocalParent(span: Span, byId: ReadonlyMap<string, readonly Span[]>): Span {
  const parts = byId.get(keyOf(span.traceId, span.parentSpanId)) ?? [];
  if (parts.length < 2 || parts.includes(span)) return span;
  const local = parts.filter(({ resource }) => resource.process === span.resource.process);
  const parent = local.findLast(({ startMs }) => startMs <= span.startMs) ?? local[0] ?? parts.at(-1);
  return { ...span, parentSpanId: parent?.spanId };
}
