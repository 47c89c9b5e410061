/** Zipkin v2 JSON: a list of spans, a list of such lists (`/api/v2/traces`), or one span per line. */
import type { Attribute } from '../../../core/trace/index.ts';
import { createResource, type Span, type SpanOrigin, type SpanResource } from '../span.ts';
import { statusMessageOfTags, withException } from './exceptions.ts';
import {
  addSpan,
  attributeOf,
  invalidField,
  isObject,
  kindOfName,
  lenientIdOf,
  listOf,
  MalformedSpans,
  NONE,
  objectOf,
  objectsOf,
  scopeOfTags,
  SPAN_ID_DIGITS,
  statusOfTags,
  textOf,
  TRACE_ID_DIGITS,
  type DecodedSpans,
  type JsonObject,
} from './fields.ts';

/** Zipkin tags are always text. These are numbers in every other format. */
const NUMERIC_TAG = /[._](?:status_code|port|count|pid)$/;

export function isZipkinJson(document: unknown): boolean {
  const [first] = [document].flat(2);
  // A native event may also have `traceId` and `id`.
  return (
    isObject(first) && 'traceId' in first && 'id' in first && !('from' in first || 'label' in first || 'seq' in first)
  );
}

export function decodeZipkinJson(document: unknown, origin: SpanOrigin): DecodedSpans {
  const decoded: DecodedSpans = { spans: [], rejected: [] };
  for (const span of objectsOf([document].flat(2), 'spans')) addSpan(decoded, spanOf(span, origin));
  return decoded;
}

function spanOf(span: JsonObject, origin: SpanOrigin): Span | string {
  if ('binaryAnnotations' in span) throw new MalformedSpans('this is Zipkin v1, and only v2 is supported');
  const name = textOf(span['name']);
  const traceId = lenientIdOf(span['traceId'], TRACE_ID_DIGITS);
  const spanId = lenientIdOf(span['id'], SPAN_ID_DIGITS);
  if (traceId === undefined || spanId === undefined) return invalidField(name, 'traceId" or "id');
  const start = Number(span['timestamp'] ?? 0);
  const end = start + Math.max(0, Number(span['duration'] ?? 0));
  if (!Number.isFinite(end)) return invalidField(name, 'timestamp" or "duration');
  const attributes = attributesOf(span);
  const status = statusOfTags(attributes);
  return {
    traceId,
    spanId,
    parentSpanId: lenientIdOf(span['parentId'], SPAN_ID_DIGITS),
    name,
    kind: kindOfName(span['kind']),
    startMs: start / 1000,
    endMs: end / 1000,
    status,
    attributes:
      status === 'error'
        ? withException(attributes, exceptionOf(span['annotations']), statusMessageOfTags(attributes))
        : attributes,
    links: NONE,
    resource: resourceOf(objectOf(span['localEndpoint']), attributes),
    scope: scopeOfTags(attributes),
    ...origin,
  };
}

/** OpenTelemetry's exporters write an event as its name and a JSON object, each with its own punctuation. */
function exceptionOf(annotations: unknown): JsonObject {
  const text = textOf(
    listOf(annotations).findLast(({ value }) => /^\W{0,3}exception\b/.test(textOf(value)))?.['value'],
  );
  try {
    const fields = objectOf(JSON.parse(text.slice(text.indexOf('{'), text.lastIndexOf('}') + 1)));
    return objectOf(fields['exception'] ?? fields);
  } catch {
    return {};
  }
}

function attributesOf(span: JsonObject): Record<string, Attribute> {
  const remote = objectOf(span['remoteEndpoint']);
  const tags = objectOf(span['tags']);
  const all = {
    'peer.service': remote['serviceName'],
    'network.peer.address': remote['ipv4'] ?? remote['ipv6'],
    'network.peer.port': remote['port'],
    // Brave's tags, under their OpenTelemetry names.
    'url.path': tags['http.path'],
    'db.query.text': tags['sql.query'],
    'messaging.destination.name':
      tags['kafka.topic'] ?? tags['jms.queue'] ?? tags['jms.topic'] ?? tags['rabbit.exchange'],
    'messaging.rabbitmq.destination.routing_key': tags['rabbit.routing_key'],
    ...tags,
  };
  const attributes: Record<string, Attribute> = {};
  for (const [key, value] of Object.entries(all)) {
    const attribute = NUMERIC_TAG.test(key) && /^\d{1,9}$/.test(textOf(value)) ? Number(value) : attributeOf(value);
    if (attribute !== undefined) attributes[key] = attribute;
  }
  return attributes;
}

/** OpenTelemetry's Zipkin exporters write resource attributes as tags. */
function resourceOf(endpoint: JsonObject, tags: Readonly<Record<string, Attribute>>): SpanResource {
  const ip = textOf(endpoint['ipv4'] ?? endpoint['ipv6']);
  const own = Object.entries(tags).filter(([key]) =>
    /^(?:service\.(?:instance|namespace)|host\.|process\.pid|container\.id|telemetry\.)/.test(key),
  );
  return createResource({
    ...Object.fromEntries(own),
    ...(ip === '' ? {} : { ip }),
    'service.name': textOf(endpoint['serviceName']) || ip,
  });
}
