/** Span recordings and writers of the span formats, for tests and benchmarks. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { decodeOtlpJson, loadProtobuf, type Span, type SpanAttributes } from '../../../sources/span-files/index.ts';
import type { Attribute } from '../../../core/trace/index.ts';

/** The path of a file in harness/extras/spans/testdata, such as `shop/technical.mmd`. */
export const recordingPath = (name: string): string => fileURLToPath(new URL(`../testdata/${name}`, import.meta.url));

/** The OTLP/JSON requests of a recording, such as `shop/good`. */
export const recordedRequests = (name: string): string[] =>
  gunzipSync(readFileSync(recordingPath(`${name}.jsonl.gz`)))
    .toString()
    .trim()
    .split('\n');

export const recordedSpans = (name: string): Span[] =>
  recordedRequests(name).flatMap((text, at) => decodeOtlpJson(JSON.parse(text), { source: name, line: at + 1 }).spans);

const micros = (ms: number): number => Math.round(ms * 1000);

function anyValue(value: Attribute): object {
  if (typeof value === 'number') return Number.isInteger(value) ? { intValue: String(value) } : { doubleValue: value };
  return typeof value === 'string' ? { stringValue: value } : { boolValue: value };
}

const keyValues = (attributes: SpanAttributes): object[] =>
  Object.entries(attributes).map(([key, value]) => ({ key, value: anyValue(value) }));

export function toOtlpJson(spans: readonly Span[]): string {
  const spanOf = (span: Span): object => ({
    traceId: span.traceId,
    spanId: span.spanId,
    parentSpanId: span.parentSpanId,
    name: span.name,
    kind: ['', 'internal', 'server', 'client', 'producer', 'consumer'].indexOf(span.kind),
    startTimeUnixNano: `${micros(span.startMs)}000`,
    endTimeUnixNano: `${micros(span.endMs)}000`,
    attributes: keyValues(span.attributes),
    links: span.links,
    status: { code: ['unset', 'ok', 'error'].indexOf(span.status) },
  });
  const resourceSpans = spans.map((span) => ({
    resource: { attributes: keyValues(span.resource.attributes) },
    scopeSpans: [{ scope: { name: span.scope }, spans: [spanOf(span)] }],
  }));
  return JSON.stringify({ resourceSpans });
}

/** Translates an OTLP/JSON request. */
export async function toOtlpProtobuf(json: string): Promise<Buffer> {
  const request = JSON.parse(json, (key, value: unknown) =>
    key.endsWith('Id') ? Buffer.from(String(value), 'hex') : value,
  ) as object;
  return (await loadProtobuf()).encodeProtobuf('request', request);
}

const tagsOf = ({ attributes, scope, status }: Span): SpanAttributes => ({
  ...attributes,
  'otel.scope.name': scope,
  ...(status === 'error' && { error: true }),
});

export function toJaegerJson(spans: readonly Span[]): string {
  const tags = (attributes: SpanAttributes): object[] =>
    Object.entries(attributes).map(([key, value]) => ({ key, value }));
  const spanOf = (span: Span): object => ({
    traceID: span.traceId,
    spanID: span.spanId,
    operationName: span.name,
    references:
      span.parentSpanId === undefined
        ? []
        : [{ refType: 'CHILD_OF', traceID: span.traceId, spanID: span.parentSpanId }],
    startTime: micros(span.startMs),
    duration: micros(span.endMs) - micros(span.startMs),
    tags: tags({ ...tagsOf(span), 'span.kind': span.kind }),
    processID: span.resource.process,
  });
  const data = [...new Set(spans.map(({ traceId }) => traceId))].map((traceID) => {
    const own = spans.filter(({ traceId }) => traceId === traceID);
    const processes = own.map(
      ({ resource }) => [resource.process, { serviceName: resource.service, tags: tags(resource.attributes) }] as const,
    );
    return { traceID, spans: own.map(spanOf), processes: Object.fromEntries(processes) };
  });
  return JSON.stringify({ data, errors: null }, null, 1);
}

/** Server spans share the ID of their client, as with B3 propagation. */
export function toZipkinJson(spans: readonly Span[]): string {
  const byId = new Map(spans.map((span) => [span.spanId, span]));
  const owner = (span?: Span): Span | undefined =>
    span?.kind === 'server' ? (byId.get(span.parentSpanId ?? '') ?? span) : span;
  return JSON.stringify(
    spans.map((span) => ({
      traceId: span.traceId,
      id: owner(span)?.spanId,
      parentId: owner(byId.get(owner(span)?.parentSpanId ?? ''))?.spanId,
      shared: owner(span) !== span,
      name: span.name,
      kind: span.kind === 'internal' ? undefined : span.kind.toUpperCase(),
      timestamp: micros(span.startMs),
      duration: micros(span.endMs) - micros(span.startMs),
      localEndpoint: { serviceName: span.resource.service },
      tags: Object.fromEntries(Object.entries(tagsOf(span)).map(([key, value]) => [key, String(value)])),
    })),
  );
}
