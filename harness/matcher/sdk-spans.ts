/** Encodes spans of the OpenTelemetry JavaScript SDK, versions 1 to 3, as OTLP/JSON. */

type HrTime = readonly [seconds: number, nanoseconds: number];
type Attributes = Readonly<Record<string, unknown>>;

interface SpanContext {
  readonly traceId: string;
  readonly spanId: string;
}

/** The fields of the SDK's `ReadableSpan` that are read. Declared here so that the SDK is not a dependency. */
export interface SdkSpan {
  readonly name: string;
  readonly kind: number;
  readonly spanContext: () => SpanContext;
  readonly startTime: HrTime;
  readonly endTime: HrTime;
  readonly status: { readonly code: number };
  readonly attributes: Attributes;
  readonly links: readonly { readonly context: SpanContext }[];
  readonly resource: { readonly attributes: Attributes };
  readonly ended?: boolean;
  readonly parentSpanContext?: SpanContext;
  readonly instrumentationScope?: { readonly name: string };
  /** Version 1 has these two instead of the two above. */
  readonly parentSpanId?: string;
  readonly instrumentationLibrary?: { readonly name: string };
}

export const isSdkSpan = (value: object): value is SdkSpan =>
  'spanContext' in value && typeof value.spanContext === 'function' && 'endTime' in value;

/** An OTLP export request that holds this span. */
export function toOtlp(span: SdkSpan): object {
  if (span.ended === false) throw new TypeError('toConformTo: a span has not ended. Pass exporter.getFinishedSpans().');
  const encoded = {
    ...idsOf(span.spanContext()),
    parentSpanId: span.parentSpanContext?.spanId ?? span.parentSpanId,
    name: span.name,
    // OTLP reserves 0 for "unspecified"; the API starts with "internal".
    kind: span.kind + 1,
    startTimeUnixNano: nanoseconds(span.startTime),
    endTimeUnixNano: nanoseconds(span.endTime),
    status: { code: span.status.code },
    attributes: keyValues(span.attributes),
    links: span.links.map(({ context }) => idsOf(context)),
  };
  const scope = { name: (span.instrumentationScope ?? span.instrumentationLibrary)?.name };
  const resource = { attributes: keyValues(span.resource.attributes) };
  return { resourceSpans: [{ resource, scopeSpans: [{ scope, spans: [encoded] }] }] };
}

const idsOf = ({ traceId, spanId }: SpanContext): SpanContext => ({ traceId, spanId });

const nanoseconds = ([seconds, nanos]: HrTime): string =>
  String(BigInt(seconds) * 1_000_000_000n + BigInt(Math.round(nanos)));

const keyValues = (attributes: Attributes): readonly object[] =>
  Object.entries(attributes).map(([key, value]) => ({ key, value: anyValue(value) }));

function anyValue(value: unknown): object {
  if (typeof value === 'string') return { stringValue: value };
  if (typeof value === 'boolean') return { boolValue: value };
  if (typeof value === 'number') return Number.isSafeInteger(value) ? { intValue: value } : { doubleValue: value };
  return Array.isArray(value) ? { arrayValue: { values: value.map(anyValue) } } : {};
}
