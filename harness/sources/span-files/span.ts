/** The span model that every span format is read into. It follows OpenTelemetry's data model. */
import type { Attribute } from '../../core/trace/index.ts';

/** A span's role. An unspecified kind is read as `internal`. */
export type SpanKind = 'internal' | 'server' | 'client' | 'producer' | 'consumer';

/** A span's status code. */
export type SpanStatus = 'unset' | 'ok' | 'error';

/** Attributes under their recorded names. A one-element array becomes that element; other arrays and maps become JSON text. */
export type SpanAttributes = Readonly<Record<string, Attribute>>;

/** The process that recorded a span. */
export interface SpanResource {
  /** `service.name`, or `unknown_service`. */
  readonly service: string;
  /** Identifies the process, and so its clock: the service name plus any instance, host, container and process IDs. */
  readonly process: string;
  readonly attributes: SpanAttributes;
}

/** A reference to another span, possibly in another trace. */
export interface SpanLink {
  readonly traceId: string;
  readonly spanId: string;
}

/** One timed operation. IDs are lowercase hexadecimal: 32 digits for a trace and 16 for a span. */
export interface Span {
  readonly traceId: string;
  readonly spanId: string;
  /** Undefined for a root span. */
  readonly parentSpanId?: string | undefined;
  readonly name: string;
  readonly kind: SpanKind;
  /** Milliseconds since the epoch, with fractions, on the clock of `resource.process`. */
  readonly startMs: number;
  /** Never less than `startMs`. */
  readonly endMs: number;
  /** Set during conversion if the span may really have ended after `endMs`: the latest possible time. */
  readonly latestEndMs?: number;
  readonly status: SpanStatus;
  readonly attributes: SpanAttributes;
  readonly links: readonly SpanLink[];
  readonly resource: SpanResource;
  /** Name of the instrumentation library, or the empty string. */
  readonly scope: string;
  /** The file the span was read from. */
  readonly source: string;
  /** The 1-based line where its JSON document starts, or the number of its protobuf message. */
  readonly line: number;
}

/** Where a document of spans was read. */
export type SpanOrigin = Pick<Span, 'source' | 'line'>;

/** On the resource of recorded HTTP exchanges: the name of the clock that they share, whatever their service. */
export const CLOCK = 'asdrawn.clock';

/** Whether a span was made from a recorded HTTP exchange. */
export const isExchange = ({ resource }: Span): boolean => resource.attributes[CLOCK] !== undefined;

/** The machine or container of a process, if its resource names one. */
export function hostOf({ attributes }: SpanResource): string | undefined {
  const host = attributes['host.name'] ?? attributes['host.id'] ?? attributes['hostname'];
  return host === undefined || host === 'localhost' ? undefined : String(host);
}

/** Whether the JavaScript SDK recorded the spans of a process. */
export const isJavaScript = ({ attributes: { 'telemetry.sdk.language': language } }: SpanResource): boolean =>
  language === 'nodejs' || language === 'webjs';

const PROCESS_KEYS = [
  'service.namespace',
  'service.instance.id',
  'k8s.pod.uid',
  'k8s.pod.name',
  'container.id',
  'host.id',
  'host.name',
  'process.pid',
  // Jaeger clients and Zipkin endpoints
  'client-uuid',
  'hostname',
  'ip',
];

/** Builds a resource from its attributes. */
export function createResource(attributes: SpanAttributes): SpanResource {
  const name = String(attributes['service.name'] ?? '');
  const service = name === '' ? 'unknown_service' : name;
  if (attributes[CLOCK] !== undefined) return { service, process: String(attributes[CLOCK]), attributes };
  const ids = PROCESS_KEYS.flatMap((key) => attributes[key] ?? []);
  return { service, process: [service, ...ids].join('/'), attributes };
}

/** The scope of a span that was made from a span event with a database statement. */
export const STATEMENT_EVENT = 'asdrawn.span-event';
