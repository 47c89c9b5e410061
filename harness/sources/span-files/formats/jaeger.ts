/** Jaeger JSON, from the query API (`/api/traces`) or the UI's download button. */
import type { Attribute } from '../../../core/trace/index.ts';
import { createResource, type Span, type SpanLink, type SpanOrigin, type SpanResource } from '../span.ts';
import { statusMessageOfTags, withException } from './exceptions.ts';
import {
  addSpan,
  attributeOf,
  invalidField,
  isObject,
  kindOfName,
  lenientIdOf,
  listOf,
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
import { isStatementKey, statementSpans, type StatementEvent } from './statement-events.ts';

export function isJaegerJson(document: unknown): boolean {
  const [first] = tracesOf(document);
  if (first === undefined) return isObject(document) && !('kind' in document);
  return isObject(first) && Array.isArray(first['spans']) && ('traceID' in first || 'processes' in first);
}

export function decodeJaegerJson(document: unknown, origin: SpanOrigin): DecodedSpans {
  const decoded: DecodedSpans = { spans: [], rejected: [] };
  for (const trace of objectsOf(tracesOf(document), 'data')) {
    const processes = new Map(
      Object.entries(objectOf(trace['processes'])).map(([id, process]) => [id, resourceOf(process)]),
    );
    for (const span of objectsOf(trace['spans'], 'spans')) {
      const resource = processes.get(textOf(span['processID'])) ?? resourceOf(span['process']);
      const read = spanOf(span, resource, origin);
      addSpan(decoded, read);
      if (typeof read !== 'string')
        for (const one of statementSpans(read, statementsOf(span['logs']))) addSpan(decoded, one);
    }
  }
  const [error] = objectsOf(objectOf(document)['errors'], 'errors');
  return error === undefined ? decoded : { ...decoded, loss: `Jaeger reported an error: ${textOf(error['msg'])}` };
}

function tracesOf(document: unknown): readonly unknown[] {
  const data = isObject(document) && 'data' in document ? (document['data'] ?? []) : document;
  return Array.isArray(data) ? data : [data];
}

function resourceOf(process: unknown): SpanResource {
  const { serviceName, tags } = objectOf(process);
  return createResource({ ...tagsOf(tags), 'service.name': textOf(serviceName) });
}

function spanOf(span: JsonObject, resource: SpanResource, origin: SpanOrigin): Span | string {
  const name = textOf(span['operationName']);
  const ids = linkOf(span);
  if (ids === undefined) return invalidField(name, 'traceID" or "spanID');
  const start = Number(span['startTime'] ?? NaN);
  const end = start + Math.max(0, Number(span['duration'] ?? 0));
  if (!Number.isFinite(end)) return invalidField(name, 'startTime" or "duration');
  const references = objectsOf(span['references'], 'references');
  const local = references.filter((reference) => linkOf(reference)?.traceId === ids.traceId);
  // As in Jaeger itself, FOLLOWS_FROM names the parent only when there is no CHILD_OF.
  const parent = local.find(({ refType }) => refType === 'CHILD_OF') ?? local[0];
  const attributes = tagsOf(span['tags']);
  const status = statusOfTags(attributes);
  return {
    ...ids,
    parentSpanId: lenientIdOf(parent?.['spanID'] ?? span['parentSpanID'], SPAN_ID_DIGITS),
    name,
    kind: kindOfName(attributes['span.kind']),
    startMs: start / 1000,
    endMs: end / 1000,
    status,
    attributes:
      status === 'error'
        ? withException(attributes, exceptionOf(span['logs']), statusMessageOfTags(attributes))
        : attributes,
    links: references.flatMap((reference) => (reference === parent ? [] : (linkOf(reference) ?? []))),
    resource,
    scope: scopeOfTags(attributes),
    ...origin,
  };
}

/** The fields of the last log of an error. OpenTelemetry calls the event `exception`, and OpenTracing `error`. */
const exceptionOf = (logs: unknown): JsonObject | undefined =>
  listOf(logs)
    .map(({ fields }) => tagsOf(listOf(fields)))
    .findLast((log) => log['event'] === 'exception' || log['event'] === 'error' || 'exception.type' in log);

const statementsOf = (logs: unknown): StatementEvent[] =>
  listOf(logs)
    .map(({ timestamp, fields }) => ({ timeMs: Number(timestamp) / 1000, attributes: tagsOf(listOf(fields)) }))
    .filter(({ attributes }) => Object.keys(attributes).some(isStatementKey));

function linkOf({ traceID, spanID }: JsonObject): SpanLink | undefined {
  const traceId = lenientIdOf(traceID, TRACE_ID_DIGITS);
  const spanId = lenientIdOf(spanID, SPAN_ID_DIGITS);
  return traceId === undefined || spanId === undefined ? undefined : { traceId, spanId };
}

function tagsOf(list: unknown): Record<string, Attribute> {
  const tags: Record<string, Attribute> = {};
  for (const { key, value } of objectsOf(list, 'tags')) {
    const attribute = attributeOf(value);
    if (typeof key === 'string' && attribute !== undefined) tags[key] = attribute;
  }
  return tags;
}
