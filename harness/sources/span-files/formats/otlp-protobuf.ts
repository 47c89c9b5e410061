/** OTLP protobuf messages, translated to and from their OTLP/JSON form. Import this file lazily: it loads protobufjs. */
import protobuf from 'protobufjs/light.js';
import { AttributeLists, type Pair } from '../sharing/attribute-lists.ts';
import { ByteCache } from '../sharing/byte-cache.ts';
import { MalformedSpans, type JsonObject } from './fields.ts';

const one = (id: number, type: string): protobuf.IField => ({ id, type });
const many = (id: number, type: string): protobuf.IField => ({ id, type, rule: 'repeated' });

const KEY_VALUE = { key: one(1, 'string'), value: one(2, 'AnyValue') };
const ANY_VALUE = {
  stringValue: one(1, 'string'),
  boolValue: one(2, 'bool'),
  intValue: one(3, 'int64'),
  doubleValue: one(4, 'double'),
  arrayValue: one(5, 'ArrayValue'),
  kvlistValue: one(6, 'KeyValueList'),
  bytesValue: one(7, 'bytes'),
};

/** Field numbers of opentelemetry-proto v1 (trace, common, resource, collector) and of google.rpc. */
const SCHEMA: protobuf.INamespace = {
  nested: {
    Request: { fields: { resourceSpans: many(1, 'ResourceSpans') } },
    ResourceSpans: { fields: { resource: one(1, 'Resource'), scopeSpans: many(2, 'ScopeSpans') } },
    Resource: { fields: { attributes: many(1, 'Attribute') } },
    ScopeSpans: { fields: { scope: one(1, 'Scope'), spans: many(2, 'Span') } },
    Scope: { fields: { name: one(1, 'string'), version: one(2, 'string') } },
    Span: {
      fields: {
        traceId: one(1, 'bytes'),
        spanId: one(2, 'bytes'),
        parentSpanId: one(4, 'bytes'),
        name: one(5, 'string'),
        kind: one(6, 'int32'),
        startTimeUnixNano: one(7, 'fixed64'),
        endTimeUnixNano: one(8, 'fixed64'),
        attributes: many(9, 'Attribute'),
        events: many(11, 'Event'),
        links: many(13, 'Link'),
        droppedLinksCount: one(14, 'uint32'),
        status: one(15, 'SpanStatus'),
        flags: one(16, 'fixed32'),
      },
    },
    Event: { fields: { timeUnixNano: one(1, 'fixed64'), name: one(2, 'string'), attributes: many(3, 'Attribute') } },
    Link: { fields: { traceId: one(1, 'bytes'), spanId: one(2, 'bytes'), attributes: many(4, 'Attribute') } },
    SpanStatus: { fields: { message: one(2, 'string'), code: one(3, 'int32') } },
    // The protocol has one type for these two. `createSharingParser` replaces the decoder of the first.
    Attribute: { fields: KEY_VALUE },
    KeyValue: { fields: KEY_VALUE },
    AnyValue: { oneofs: { value: { oneof: Object.keys(ANY_VALUE) } }, fields: ANY_VALUE },
    ArrayValue: { fields: { values: many(1, 'AnyValue') } },
    KeyValueList: { fields: { values: many(1, 'KeyValue') } },
    Response: { fields: { partialSuccess: one(1, 'PartialSuccess') } },
    PartialSuccess: { fields: { rejectedSpans: one(1, 'int64'), errorMessage: one(2, 'string') } },
    Status: { fields: { code: one(1, 'int32'), message: one(2, 'string') } },
  },
};

const root = protobuf.Root.fromJSON(SCHEMA);
root.resolveAll();

/** @internal `ExportTraceServiceRequest`, `ExportTraceServiceResponse` and `google.rpc.Status`. */
export const otlpMessages = {
  request: root.lookupType('Request'),
  response: root.lookupType('Response'),
  status: root.lookupType('Status'),
};

/** Encodes a message from a plain object. */
export function encodeProtobuf(message: 'request' | 'response' | 'status', value: object): Buffer {
  const type = otlpMessages[message];
  return Buffer.from(type.encode(type.fromObject(value)).finish());
}

/** Even an empty span is decoded into several objects and arrays. */
const FIELDS_PER_SPAN = 8;
/** Deeper messages are refused by the decoder. */
const DEPTH_MAX = 200;
const LENGTH_DELIMITED = 2;
const WIRE_TYPES: Readonly<Record<string, number>> = protobuf.types.basic;

/** Whether a request has more than `fieldsMax` fields. It allocates nothing. Throws `MalformedSpans` for other bytes. */
export function exceedsProtobufFields(bytes: Buffer, fieldsMax: number): boolean {
  if (bytes.length * FIELDS_PER_SPAN <= fieldsMax) return false;
  const reader = protobuf.Reader.create(bytes);
  let fields = 0;
  const count = (type: protobuf.Type, end: number, depth: number): void => {
    if (depth > DEPTH_MAX) throw new Error('messages are nested too deeply');
    fields += type.name === 'Span' ? FIELDS_PER_SPAN : 0;
    while (reader.pos < end && ++fields <= fieldsMax) {
      const tag = reader.uint32();
      const field = type.fieldsById[tag >>> 3];
      // The decoder reads a known field by its declared type, so another wire type could hide fields from this count.
      if (field !== undefined && (tag & 7) !== (WIRE_TYPES[field.type] ?? LENGTH_DELIMITED))
        throw new Error(`field ${field.name} has the wrong wire type`);
      if (field?.resolvedType instanceof protobuf.Type)
        count(field.resolvedType, reader.uint32() + reader.pos, depth + 1);
      else reader.skipType(tag & 7);
    }
  };
  try {
    count(otlpMessages.request, bytes.length, 0);
  } catch (error) {
    throw invalidProtobuf(error);
  }
  return fields > fieldsMax;
}

const invalidProtobuf = (error: unknown): MalformedSpans =>
  new MalformedSpans(`invalid OTLP protobuf (${String(error)})`);

/** Translates an `ExportTraceServiceRequest` or `TracesData` to OTLP/JSON. Throws `MalformedSpans` for other bytes. */
export const otlpJsonOfProtobuf = (bytes: Buffer): JsonObject =>
  translate<WirePair>(otlpMessages.request, bytes, (pairs) => pairs.map(pairOf));

/** Like `otlpJsonOfProtobuf`, but decodes each distinct attribute once. Its documents share values, so do not modify them. */
export function createSharingParser(): (bytes: Buffer) => JsonObject {
  const [cache, lists] = [new ByteCache<Pair>(), new AttributeLists()];
  const types = protobuf.Root.fromJSON(SCHEMA);
  // The generated decoders call this for each attribute, after they have read its length.
  types.lookupType('Attribute').decode = (reader, length = 0) => {
    if (!(reader instanceof protobuf.Reader)) throw new Error('an attribute is never decoded by itself');
    const start = reader.pos;
    const known = cache.find(start);
    if (known?.length === length && start + length <= reader.len) {
      reader.pos += length;
      return known.value as unknown as protobuf.Message;
    }
    const pair = lists.createPair(pairOf(keyValue.decode(reader, length) as unknown as WirePair), length);
    cache.add(start, length, pair);
    return pair as unknown as protobuf.Message;
  };
  const request = types.lookupType('Request');
  return (bytes) => {
    cache.setInput(bytes);
    return translate<Pair>(request, bytes, (pairs) => lists.listOf(pairs));
  };
}

const keyValue = root.lookupType('KeyValue');

/** Translates the attributes of a resource, span, event or link. */
type ListOf<Attribute> = (attributes: readonly Attribute[]) => readonly unknown[];

function translate<Attribute>(request: protobuf.Type, bytes: Buffer, listOf: ListOf<Attribute>): JsonObject {
  try {
    // The decoder guarantees the types of the schema above.
    const { resourceSpans } = request.decode(bytes) as unknown as WireRequest<Attribute>;
    return {
      resourceSpans: resourceSpans.map(({ resource, scopeSpans }) => ({
        resource: { attributes: resource === null ? undefined : listOf(resource.attributes) },
        scopeSpans: scopeSpans.map(({ scope, spans }) => ({
          scope: scope ?? undefined,
          spans: spans.map((span) => spanOf(span, listOf)),
        })),
      })),
    };
  } catch (error) {
    throw invalidProtobuf(error);
  }
}

interface WireRequest<Attribute> {
  readonly resourceSpans: readonly {
    readonly resource: WireAttributes<Attribute> | null;
    readonly scopeSpans: readonly { readonly scope: object | null; readonly spans: readonly WireSpan<Attribute>[] }[];
  }[];
}

interface WireAttributes<Attribute> {
  readonly attributes: readonly Attribute[];
}

interface WireLink<Attribute> extends WireAttributes<Attribute> {
  readonly traceId: Buffer;
  readonly spanId: Buffer;
}

interface WireSpan<Attribute> extends WireLink<Attribute> {
  readonly parentSpanId: Buffer;
  readonly name: string;
  readonly kind: number;
  readonly startTimeUnixNano: protobuf.Long;
  readonly endTimeUnixNano: protobuf.Long;
  readonly events: readonly (WireAttributes<Attribute> & {
    readonly timeUnixNano: protobuf.Long;
    readonly name: string;
  })[];
  readonly links: readonly WireLink<Attribute>[];
  readonly status: object | null;
  readonly droppedLinksCount: number;
  readonly flags: number;
}

interface WirePair {
  readonly key: string;
  readonly value: WireValue | null;
}

/** Only the field that was sent is an own property. The others are defaults on the prototype. */
interface WireValue {
  readonly stringValue: string;
  readonly boolValue: boolean;
  readonly intValue: protobuf.Long;
  readonly doubleValue: number;
  readonly bytesValue: Buffer;
  readonly arrayValue: { readonly values: readonly WireValue[] } | null;
  readonly kvlistValue: { readonly values: readonly WirePair[] } | null;
}

function spanOf<Attribute>(span: WireSpan<Attribute>, listOf: ListOf<Attribute>): JsonObject {
  return {
    traceId: span.traceId.toString('hex'),
    spanId: span.spanId.toString('hex'),
    parentSpanId: span.parentSpanId.toString('hex'),
    name: span.name,
    kind: span.kind,
    startTimeUnixNano: decimalOf(span.startTimeUnixNano),
    endTimeUnixNano: decimalOf(span.endTimeUnixNano),
    attributes: listOf(span.attributes),
    events: span.events.map(({ timeUnixNano, name, attributes }) => ({
      timeUnixNano: decimalOf(timeUnixNano),
      name,
      attributes: listOf(attributes),
    })),
    links: span.links.map(({ traceId, spanId, attributes }) => ({
      traceId: traceId.toString('hex'),
      spanId: spanId.toString('hex'),
      attributes: listOf(attributes),
    })),
    droppedLinksCount: span.droppedLinksCount || undefined,
    status: span.status ?? undefined,
    flags: span.flags,
  };
}

/** BigInt formats several times faster than `Long.toString`. */
const decimalOf = ({ low, high }: protobuf.Long): string =>
  String(high === 0 ? low >>> 0 : (BigInt(high) << 32n) + BigInt(low >>> 0));

const pairOf = ({ key, value }: WirePair): JsonObject => ({ key, value: value === null ? {} : valueOf(value) });

function valueOf(value: WireValue): JsonObject {
  if (Object.hasOwn(value, 'stringValue')) return { stringValue: value.stringValue };
  if (Object.hasOwn(value, 'intValue')) return { intValue: decimalOf(value.intValue) };
  if (Object.hasOwn(value, 'boolValue')) return { boolValue: value.boolValue };
  if (Object.hasOwn(value, 'doubleValue')) return { doubleValue: value.doubleValue };
  if (Object.hasOwn(value, 'bytesValue')) return { bytesValue: value.bytesValue.toString('base64') };
  if (value.arrayValue !== null) return { arrayValue: { values: value.arrayValue.values.map(valueOf) } };
  return value.kvlistValue === null ? {} : { kvlistValue: { values: value.kvlistValue.values.map(pairOf) } };
}
