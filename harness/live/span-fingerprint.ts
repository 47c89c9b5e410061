import type { Span } from '../spans/index.ts';

/** A 52-bit hash that is the same for a span and for the copy that an exporter sends when it retries. */
export function fingerprintOf(span: Span): number {
  let [low, high] = [0x811c9dc5, 0x9e3779b9];
  const mix = (value: number): void => {
    low = Math.imul(low ^ value, 0x01000193);
    high = Math.imul(high ^ value, 0x5bd1e995) ^ (high >>> 15);
  };
  const mixText = (text: string): void => {
    for (let at = 0; at < text.length; at++) mix(text.charCodeAt(at));
    mix(-1);
  };
  for (const text of [span.traceId, span.spanId, span.parentSpanId ?? '', span.name, span.kind, span.status])
    mixText(text);
  mix(span.startMs * 1000);
  mix(span.endMs * 1000);
  mix(span.links.length);
  for (const key in span.attributes) mixText(String(span.attributes[key]));
  return (high >>> 12) * 2 ** 32 + (low >>> 0);
}
