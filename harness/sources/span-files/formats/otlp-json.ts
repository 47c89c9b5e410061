/**
 * OTLP/JSON. Also accepts what real tools write besides the specification's form: base64 IDs, enum names, snake_case
 * fields, `instrumentationLibrarySpans`, and the wrappers of the Tempo and Jaeger query APIs.
 */
import { memoizeShared, sharedLike } from '../../../core/operations/index.ts';
import type { Attribute } from '../../../core/trace/index.ts';
import { readTrees } from './call-trees.ts';
import { readCallsFacts } from './calls-facts.ts';
import { withException } from './exceptions.ts';
import { isStatementKey, statementSpans, type StatementEvent } from './statement-events.ts';
import { sharedResource } from './shared-resource.ts';
import type { Span, SpanAttributes, SpanKind, SpanLink, SpanOrigin, SpanStatus } from '../span.ts';
import {
  attributeOf,
  idOf,
  invalidField,
  isObject,
  listOf,
  MalformedSpans,
  NONE,
  objectOf,
  objectsOf,
  SPAN_ID_DIGITS,
  textOf,
  TRACE_ID_DIGITS,
  type DecodedSpans,
  type JsonObject,
} from './fields.ts';

/** Span kinds and status codes by their OTLP enum number. */
export const OTLP_KINDS: readonly SpanKind[] = ['internal', 'internal', 'server', 'client', 'producer', 'consumer'];
export const OTLP_STATUSES: readonly SpanStatus[] = ['unset', 'ok', 'error'];
/** How deeply attribute values may be nested. */
const VALUE_DEPTH_MAX = 32;
/**
 * The loss to report if a consumer span dropped links. It concerns all traces, because the traces that the links named
 * are unknown.
 */
const DROPPED_LINKS = 'a consumer span dropped some of its links (raise OTEL_SPAN_LINK_COUNT_LIMIT)';
const LOSS_FIELD = 'asdrawnLoss';

/** What the spans of one instrumentation scope have in common. */
type SpanContext = Pick<Span, 'resource' | 'scope' | 'source' | 'line'>;

/** Decodes one parsed `TracesData` or `ExportTraceServiceRequest`. Throws `MalformedSpans` if it has another structure. */
export function decodeOtlpJson(document: unknown, { source, line }: SpanOrigin): DecodedSpans {
  if (!isObject(document)) throw new MalformedSpans('expected a JSON object with "resourceSpans"');
  const damagedTraceIds: string[] = [];
  let hasDroppedLinks = false;
  const decoded: DecodedSpans = { spans: [], rejected: [], damagedTraceIds };
  for (const group of objectsOf(resourceSpansOf(document), 'resourceSpans')) {
    const resource = sharedResource(attributesOf(objectOf(group['resource'])['attributes']));
    const scopes =
      group['scopeSpans'] ??
      group['scope_spans'] ??
      group['instrumentationLibrarySpans'] ??
      group['instrumentation_library_spans'];
    for (const scoped of objectsOf(scopes, 'scopeSpans')) {
      const scope = textOf(objectOf(scoped['scope'] ?? scoped['instrumentationLibrary'])['name']);
      const context = { resource, scope, source, line };
      for (const fields of objectsOf(scoped['spans'], 'spans')) {
        const head = headOf(fields);
        if (typeof head === 'string') {
          decoded.rejected.push(head);
          const traceId = traceIdOf(fields);
          if (typeof traceId === 'string') damagedTraceIds.push(traceId);
          continue;
        }
        const span = spanOf(head, context);
        decoded.spans.push(span);
        for (const statement of statementSpans(span, statementsOf(head.rest['events']))) decoded.spans.push(statement);
        hasDroppedLinks ||= span.kind === 'consumer' && Number(head.rest['droppedLinksCount']) > 0;
      }
    }
  }
  const recorded = recordedCallsIn(document, { source, line });
  if (recorded !== undefined) return { ...decoded, ...recorded };
  const loss = document['status'] === 'PARTIAL' ? 'Tempo marked a trace as partial' : document[LOSS_FIELD];
  if (typeof loss === 'string') return { ...decoded, loss };
  return hasDroppedLinks ? { ...decoded, loss: DROPPED_LINKS } : decoded;
}

function recordedCallsIn(document: JsonObject, origin: SpanOrigin): Partial<DecodedSpans> | undefined {
  const spans = readTrees(document, origin);
  if (spans !== undefined) return { spans };
  const calls = readCallsFacts(document);
  return calls && { calls };
}

/** True for OTLP spans, and for logs, metrics and profiles, which the Collector may write to the same file. */
export const isOtlpJson = (document: unknown): boolean =>
  isObject(document) &&
  Array.isArray(
    resourceSpansOf(document) ??
      document['resourceLogs'] ??
      document['resourceMetrics'] ??
      document['resourceProfiles'],
  );

/** A document that records lost spans in a saved trace. Other OTLP readers ignore the extra field. */
export const lossDocument = (loss: string): JsonObject => ({ resourceSpans: [], [LOSS_FIELD]: loss });

/** The document's list of resource spans, under any of its names. */
function resourceSpansOf(document: JsonObject): unknown {
  const inner = objectOf(document['result'] ?? document['trace'] ?? document);
  return document['resourceSpans'] ?? inner['resourceSpans'] ?? inner['resource_spans'] ?? inner['batches'];
}

const traceIdOf = (fields: JsonObject): string | undefined | null =>
  idOf(fields['traceId'] ?? fields['trace_id'], TRACE_ID_DIGITS);

const NO_FIELDS: JsonObject = Object.freeze({});

/** The fields that identify a span, with valid IDs and times. A parser may put it into a document in place of the span. */
export class SpanHead {
  traceId = '';
  spanId = '';
  parentSpanId: string | undefined = undefined;
  name: unknown = undefined;
  kind: unknown = undefined;
  startMs = NaN;
  endMs = NaN;
  /** The other fields. Many spans may share one frozen object. */
  rest = NO_FIELDS;

  isComplete(): boolean {
    return this.traceId !== '' && this.spanId !== '' && !Number.isNaN(this.startMs + this.endMs);
  }
}

const HEAD_FIELDS = new Set([
  ...['traceId', 'spanId', 'parentSpanId', 'name', 'kind', 'startTimeUnixNano', 'endTimeUnixNano'],
  ...['trace_id', 'span_id', 'parent_span_id', 'start_time_unix_nano', 'end_time_unix_nano'],
]);

/** Whether a `SpanHead` is read from this field. */
export const isHeadField = (key: string): boolean => HEAD_FIELDS.has(key);

/** Returns the reason if the span is invalid. */
function headOf(span: JsonObject): SpanHead | string {
  if (span instanceof SpanHead) return span;
  const name = textOf(span['name']);
  const traceId = traceIdOf(span);
  if (typeof traceId !== 'string') return invalidField(name, 'traceId');
  const spanId = idOf(span['spanId'] ?? span['span_id'], SPAN_ID_DIGITS);
  if (typeof spanId !== 'string') return invalidField(name, 'spanId');
  const parentSpanId = idOf(span['parentSpanId'] ?? span['parent_span_id'], SPAN_ID_DIGITS);
  if (parentSpanId === null) return invalidField(name, 'parentSpanId');
  const head = new SpanHead();
  head.startMs = millisecondsOf(span['startTimeUnixNano'] ?? span['start_time_unix_nano']);
  if (!Number.isFinite(head.startMs)) return invalidField(name, 'startTimeUnixNano');
  head.endMs = millisecondsOf(span['endTimeUnixNano'] ?? span['end_time_unix_nano']);
  if (!Number.isFinite(head.endMs)) return invalidField(name, 'endTimeUnixNano');
  head.traceId = traceId;
  head.spanId = spanId;
  head.parentSpanId = parentSpanId;
  head.name = name;
  head.kind = span['kind'];
  head.rest = span;
  return head;
}

function spanOf(head: SpanHead, context: SpanContext): Span {
  const { status, attributes, links } = detailsOf(head.rest);
  return {
    traceId: head.traceId,
    spanId: head.spanId,
    parentSpanId: head.parentSpanId,
    name: textOf(head.name),
    kind: enumOf(head.kind, OTLP_KINDS) ?? 'internal',
    startMs: head.startMs,
    endMs: Math.max(head.startMs, head.endMs),
    status,
    attributes,
    links,
    resource: context.resource,
    scope: context.scope,
    source: context.source,
    line: context.line,
  };
}

const detailsOf = memoizeShared((span: JsonObject): Pick<Span, 'status' | 'attributes' | 'links'> => {
  const { code, message } = objectOf(span['status']);
  const status = enumOf(code, OTLP_STATUSES) ?? 'unset';
  const recorded = attributesOf(span['attributes']);
  const attributes =
    status === 'error' ? withException(recorded, exceptionOf(span['events']), textOf(message)) : recorded;
  return { status, attributes: sharedLike(span, attributes), links: linksOf(span['links']) };
});

const NO_STATEMENTS: readonly StatementEvent[] = [];

function statementsOf(events: unknown): readonly StatementEvent[] {
  if (!Array.isArray(events) || events.length === 0) return NO_STATEMENTS;
  return listOf(events)
    .filter(({ attributes }) => listOf(attributes).some(({ key }) => isStatementKey(key)))
    .map((event) => ({
      timeMs: millisecondsOf(event['timeUnixNano'] ?? event['time_unix_nano']),
      attributes: attributesOf(listOf(event['attributes'])),
    }));
}

/** The text fields of the last exception event. Malformed events are skipped. */
function exceptionOf(events: unknown): JsonObject {
  const event = listOf(events).findLast(({ name }) => name === 'exception');
  return Object.fromEntries(
    listOf(event?.['attributes']).map(({ key, value }) => [
      textOf(key),
      objectOf(value)['stringValue'] ?? objectOf(value)['string_value'],
    ]),
  );
}

/** Truncates to microseconds, which a double holds exactly, so that no time is rounded into the next millisecond. */
function millisecondsOf(nanoseconds: unknown): number {
  if (typeof nanoseconds === 'string') return microsecondsOf(nanoseconds) / 1000;
  // JSON.parse has already rounded a number by up to 128 ns in either direction.
  if (typeof nanoseconds === 'number') return Math.round(nanoseconds / 1000) / 1000;
  return nanoseconds === undefined || nanoseconds === null ? 0 : NaN;
}

/** Faster than `Number()`, which takes a slow path for more than 15 digits. */
function microsecondsOf(nanoseconds: string): number {
  let value = 0;
  for (let at = 0; at < nanoseconds.length; at++) {
    const digit = nanoseconds.charCodeAt(at) - 0x30;
    if (digit < 0 || digit > 9) return Math.round(Number(nanoseconds) / 1000);
    if (at < nanoseconds.length - 3) value = value * 10 + digit;
  }
  return value;
}

function enumOf<T extends string>(value: unknown, names: readonly T[]): T | undefined {
  if (typeof value === 'number') return names[value];
  if (typeof value !== 'string') return undefined;
  return names.find((name) => value.toLowerCase().endsWith(name)) ?? names[Number(value)];
}

function linksOf(value: unknown): readonly SpanLink[] {
  const links = objectsOf(value, 'links');
  if (links.length === 0) return NONE;
  return links.flatMap((link) => {
    const traceId = traceIdOf(link);
    const spanId = idOf(link['spanId'] ?? link['span_id'], SPAN_ID_DIGITS);
    return typeof traceId === 'string' && typeof spanId === 'string' ? [{ traceId, spanId }] : [];
  });
}

const attributesOf = (list: unknown): SpanAttributes =>
  Array.isArray(list) ? attributesOfList(list) : decodeAttributes(list);

const attributesOfList = memoizeShared((list: readonly unknown[]) => sharedLike(list, decodeAttributes(list)));

function decodeAttributes(list: unknown): SpanAttributes {
  const attributes: Record<string, Attribute> = {};
  for (const { key, value } of objectsOf(list, 'attributes')) {
    const attribute = attributeOf(anyValueOf(value, 0));
    if (typeof key === 'string' && attribute !== undefined) attributes[key] = attribute;
  }
  return attributes;
}

function anyValueOf(value: unknown, depth: number): unknown {
  if (!isObject(value)) return undefined;
  const text = value['stringValue'] ?? value['string_value'];
  if (typeof text === 'string') return text;
  const integer = value['intValue'] ?? value['int_value'];
  if (typeof integer === 'string') return Number.isSafeInteger(Number(integer)) ? Number(integer) : integer;
  const scalar =
    integer ??
    value['boolValue'] ??
    value['doubleValue'] ??
    value['bytesValue'] ??
    value['bool_value'] ??
    value['double_value'] ??
    value['bytes_value'];
  return scalar === undefined || typeof scalar === 'object' ? nestedValueOf(value, depth + 1) : scalar;
}

function nestedValueOf(value: JsonObject, depth: number): unknown {
  if (depth > VALUE_DEPTH_MAX)
    throw new MalformedSpans(`an attribute is nested more than ${VALUE_DEPTH_MAX} levels deep`);
  const array = value['arrayValue'] ?? value['array_value'];
  if (isObject(array)) return objectsOf(array['values'], 'values').map((item) => anyValueOf(item, depth));
  const map = value['kvlistValue'] ?? value['kvlist_value'];
  if (!isObject(map)) return undefined;
  return Object.fromEntries(
    objectsOf(map['values'], 'values').map((pair) => [textOf(pair['key']), anyValueOf(pair['value'], depth)]),
  );
}
