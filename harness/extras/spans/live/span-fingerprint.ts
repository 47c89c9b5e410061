import type { Span, SpanAttributes } from '../../../sources/span-files/index.ts';

/** The two halves of a hash in progress. */
interface Hash {
  low: number;
  high: number;
}

/** Spans that repeat their attributes share one frozen object. */
const attributeHashes = new WeakMap<SpanAttributes, Hash>();

/** A 52-bit hash that is the same for a span and for the copy that an exporter sends when it retries. */
export function fingerprintOf(span: Span): number {
  const { low, high } = hashOf(span.attributes);
  const hash = { low, high };
  for (const text of [span.traceId, span.spanId, span.parentSpanId ?? '', span.name, span.kind, span.status])
    mixText(hash, text);
  mix(hash, span.startMs * 1000);
  mix(hash, span.endMs * 1000);
  mix(hash, span.links.length);
  return (hash.high >>> 12) * 2 ** 32 + (hash.low >>> 0);
}

function hashOf(attributes: SpanAttributes): Hash {
  const known = attributeHashes.get(attributes);
  if (known !== undefined) return known;
  const hash = { low: 0x811c9dc5 | 0, high: 0x9e3779b9 | 0 };
  for (const key in attributes) mixText(hash, String(attributes[key]));
  if (Object.isFrozen(attributes)) attributeHashes.set(attributes, hash);
  return hash;
}

function mixText(hash: Hash, text: string): void {
  for (let at = 0; at < text.length; at++) mix(hash, text.charCodeAt(at));
  mix(hash, -1);
}

function mix(hash: Hash, value: number): void {
  hash.low = Math.imul(hash.low ^ value, 0x01000193);
  hash.high = Math.imul(hash.high ^ value, 0x5bd1e995) ^ (hash.high >>> 15);
}
