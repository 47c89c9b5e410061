/** Writes spans as OTLP/JSON, and edits spans in documents without touching their other fields. */
import { memoizeShared } from '../../../core/operations/index.ts';
import type { Attribute } from '../../../core/trace/index.ts';
import type { Span, SpanAttributes, SpanResource } from '../span.ts';
import { idOf, isObject, SPAN_ID_DIGITS, textOf, TRACE_ID_DIGITS, type JsonObject } from './fields.ts';
import { OTLP_KINDS, OTLP_STATUSES } from './otlp-json.ts';

export type SpanIds = Pick<Span, 'traceId' | 'spanId'>;

/** Changes to a span. */
export interface SpanEdit {
  readonly traceId: string;
  readonly parentSpanId?: string | undefined;
  /** Added where the span has no attribute of that name. */
  readonly attributes?: SpanAttributes;
  /** The names of the span's attributes that are removed first. */
  readonly replaces?: RegExp;
}

/** One `TracesData` document, which `decodeOtlpJson` reads back to the microsecond. */
export function encodeOtlpJson(spans: readonly Span[]): JsonObject {
  const groups = new Map<string, { resource: SpanResource; scope: string; spans: JsonObject[] }>();
  for (const span of spans) {
    const { resource, scope } = span;
    const key = JSON.stringify([resource.attributes, scope]);
    const group = groups.get(key) ?? { resource, scope, spans: [] };
    group.spans.push(encodeSpan(span));
    groups.set(key, group);
  }
  return {
    resourceSpans: [...groups.values()].map(({ resource, scope, spans }) => ({
      resource: { attributes: encodeAttributes(resource.attributes) },
      scopeSpans: [{ scope: { name: scope }, spans }],
    })),
  };
}

/** Gets a text and the key of its attribute, which is undefined for a name or a status message. */
export type TextEdit = (text: string, attribute: string | undefined) => string;

/** Returns a copy of a document with its names, messages and text values edited, also in events, links and resources. */
export function withEditedTexts(value: unknown, edit: TextEdit, attribute?: string): unknown {
  if (Array.isArray(value)) return value.map((item) => withEditedTexts(item, edit, attribute));
  if (!isObject(value)) return value;
  const key = typeof value['key'] === 'string' ? value['key'] : attribute;
  const copy = { ...value };
  for (const [field, inner] of Object.entries(value))
    if (typeof inner === 'object') copy[field] = withEditedTexts(inner, edit, key);
    else if (typeof inner === 'string' && TEXT_FIELDS.has(field)) copy[field] = edit(inner, key);
  return copy;
}

const TEXT_FIELDS: ReadonlySet<string> = new Set(['name', 'message', 'stringValue', 'string_value']);

/** A `JSON.parse` reviver that edits each span of a document. `editText` gets their names and text values. */
export const otlpJsonEditor =
  (editOf: (span: SpanIds) => SpanEdit, editText: (text: string) => string) =>
  (key: string, value: unknown): unknown => {
    if (typeof value === 'string') return TEXT_FIELDS.has(key) ? editText(value) : value;
    if ((key !== 'spans' && key !== 'links') || !Array.isArray(value)) return value;
    return value.map((fields: unknown) => {
      if (!isObject(fields)) return fields;
      const traceId = idOf(fields['traceId'] ?? fields['trace_id'], TRACE_ID_DIGITS);
      const spanId = idOf(fields['spanId'] ?? fields['span_id'], SPAN_ID_DIGITS);
      if (typeof traceId !== 'string' || typeof spanId !== 'string') return fields;
      const edit = editOf({ traceId, spanId });
      // A link follows the span that it names to its new trace.
      return key === 'links' ? { ...fields, traceId: edit.traceId } : editSpan(fields, edit);
    });
  };

function editSpan(fields: JsonObject, { traceId, parentSpanId, attributes = {}, replaces }: SpanEdit): JsonObject {
  const own = Array.isArray(fields['attributes']) ? fields['attributes'].filter(isObject) : [];
  const kept = own.filter(({ key }) => replaces?.test(textOf(key)) !== true);
  const names = new Set(kept.map(({ key }) => key));
  return {
    ...fields,
    traceId,
    ...(parentSpanId !== undefined && { parentSpanId }),
    attributes: [...kept, ...encodeAttributes(attributes).filter(({ key }) => !names.has(key))],
  };
}

const encodeSpan = (span: Span): JsonObject => ({
  traceId: span.traceId,
  spanId: span.spanId,
  parentSpanId: span.parentSpanId,
  name: span.name,
  kind: OTLP_KINDS.lastIndexOf(span.kind),
  startTimeUnixNano: nanosecondsOf(span.startMs),
  endTimeUnixNano: nanosecondsOf(span.endMs),
  status: { code: OTLP_STATUSES.indexOf(span.status) },
  attributes: encodeAttributes(span.attributes),
  ...(span.links.length > 0 && { links: span.links }),
});

const nanosecondsOf = (timeMs: number): string => `${Math.round(timeMs * 1000)}000`;

const encodeAttributes = memoizeShared((attributes: SpanAttributes): readonly JsonObject[] =>
  Object.entries(attributes).map(([key, value]) => ({ key, value: encodeValue(value) })),
);

function encodeValue(value: Attribute): JsonObject {
  if (typeof value === 'string') return { stringValue: value };
  if (typeof value === 'boolean') return { boolValue: value };
  return Number.isSafeInteger(value) ? { intValue: String(value) } : { doubleValue: value };
}
