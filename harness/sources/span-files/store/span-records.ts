/**
 * A compact binary form of spans, about a fifth of their size as JSON. A record starts with its length and its trace
 * number. Resources, shared attributes and repeated strings are indexes into tables that stay in memory.
 */
import type { Attribute } from '../../../core/trace/index.ts';
import { NONE } from '../formats/fields.ts';
import { OTLP_KINDS, OTLP_STATUSES } from '../formats/otlp-json.ts';
import type { Span, SpanAttributes, SpanLink, SpanResource } from '../span.ts';

/** A value starts with a 16-bit tag: an index into the string table, or one of these. */
const TAG_TEXT = 0xfffc;
const TAG_NUMBER = 0xfffd;
const TAG_FALSE = 0xfffe;
const TAG_TRUE = 0xffff;
const SHARED_STRING_CHARS_MAX = 256;
const SHORT_TEXT_CHARS_MAX = 32;
/** Many values are unique. They may fill only part of the table, which leaves room for the names in later files. */
const SHARED_VALUES_MAX = 4096;
/** Shared attributes are stored as an index into a table, up to this many. */
const SHARED_ATTRIBUTES_MAX = 16_384;
/** Attributes start with their count, or with this plus their index. */
const SHARED_ATTRIBUTES = 0x2000_0000;
const NAME = { isName: true };
const VALUE = { isName: false };
const FIXED_BYTES_MAX = 64;

export const recordLength = (records: Buffer, at: number): number => records.readUInt32LE(at);
export const recordTrace = (records: Buffer, at: number): number => records.readUInt32LE(at + 4);

const viewOf = (bytes: Buffer): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** Appends span records to a growing buffer. */
export class RecordWriter {
  readonly strings: string[] = [];
  readonly resources: SpanResource[] = [];
  readonly attributes: SpanAttributes[] = [];
  length = 0;
  readonly #attributesIndexes = new Map<SpanAttributes, number>();
  readonly #stringIndexes = new Map<string, number>();
  readonly #resourceIndexes = new Map<string, number>();
  readonly #knownResources = new WeakMap<SpanResource, number>();
  #bytes = Buffer.allocUnsafe(64 * 1024);
  #view = viewOf(this.#bytes);

  write(span: Span, trace: number): void {
    const start = this.length;
    this.#reserve(0);
    this.#integer(0);
    this.#integer(trace);
    this.#integer(this.#indexOfResource(span.resource));
    this.#integer(OTLP_KINDS.indexOf(span.kind) * 4 + OTLP_STATUSES.indexOf(span.status));
    this.#text(span.spanId);
    this.#text(span.parentSpanId ?? '');
    this.#value(span.name);
    this.#double(span.startMs);
    this.#double(span.endMs);
    this.#attributes(span.attributes);
    this.#integer(span.links.length);
    for (const { traceId, spanId } of span.links) {
      this.#text(traceId);
      this.#text(spanId);
    }
    this.#value(span.scope, NAME);
    this.#value(span.source, NAME);
    this.#integer(span.line);
    this.#view.setUint32(start, this.length - start, true);
  }

  /** Returns the records so far and starts again. They are valid until the next `write`. */
  take(): Buffer {
    const records = this.#bytes.subarray(0, this.length);
    this.length = 0;
    return records;
  }

  #indexOfAttributes(attributes: SpanAttributes): number | undefined {
    const known = this.#attributesIndexes.get(attributes);
    if (known !== undefined || this.attributes.length === SHARED_ATTRIBUTES_MAX || !Object.isFrozen(attributes))
      return known;
    this.#attributesIndexes.set(attributes, this.attributes.length);
    return this.attributes.push(attributes) - 1;
  }

  #attributes(attributes: SpanAttributes): void {
    const index = this.#indexOfAttributes(attributes);
    if (index !== undefined) {
      this.#integer(SHARED_ATTRIBUTES + index);
      return;
    }
    const start = this.length;
    let count = 0;
    this.#integer(0);
    for (const key in attributes) {
      this.#value(key, NAME);
      this.#value(attributes[key] ?? '');
      count++;
    }
    this.#view.setUint32(start, count, true);
  }

  #value(value: Attribute, { isName } = VALUE): void {
    this.#reserve(0);
    const tag = this.#tagOf(value, isName);
    this.#view.setUint16(this.length, tag, true);
    this.length += 2;
    if (typeof value === 'number') this.#double(value);
    else if (tag === TAG_TEXT) this.#text(String(value));
  }

  #tagOf(value: Attribute, isName: boolean): number {
    if (typeof value === 'number') return TAG_NUMBER;
    if (typeof value === 'boolean') return value ? TAG_TRUE : TAG_FALSE;
    if (value.length > SHARED_STRING_CHARS_MAX) return TAG_TEXT;
    const known = this.#stringIndexes.get(value);
    if (known !== undefined) return known;
    if (this.strings.length >= (isName ? TAG_TEXT : SHARED_VALUES_MAX)) return TAG_TEXT;
    this.#stringIndexes.set(value, this.strings.length);
    return this.strings.push(value) - 1;
  }

  #text(text: string): void {
    this.#reserve(text.length * 3);
    const bytes = this.#bytes;
    const start = this.length + 4;
    let length = 0;
    // For short ASCII text, such as an ID, a loop is faster than a call into Node.
    if (text.length <= SHORT_TEXT_CHARS_MAX)
      for (; length < text.length; length++) {
        const code = text.charCodeAt(length);
        if (code >= 0x80) break;
        bytes[start + length] = code;
      }
    if (length < text.length) length = bytes.write(text, start);
    this.#integer(length);
    this.length += length;
  }

  #integer(value: number): void {
    this.#view.setUint32(this.length, value, true);
    this.length += 4;
  }

  #double(value: number): void {
    this.#view.setFloat64(this.length, value, true);
    this.length += 8;
  }

  /** Also leaves room for the fixed-size fields that follow. */
  #reserve(bytes: number): void {
    const needed = this.length + bytes + FIXED_BYTES_MAX;
    if (needed <= this.#bytes.length) return;
    const larger = Buffer.allocUnsafe(needed * 2);
    this.#bytes.copy(larger, 0, 0, this.length);
    this.#bytes = larger;
    this.#view = viewOf(larger);
  }

  #indexOfResource(resource: SpanResource): number {
    const known = this.#knownResources.get(resource);
    if (known !== undefined) return known;
    const key = JSON.stringify(resource);
    const index = this.#resourceIndexes.get(key) ?? this.resources.push(resource) - 1;
    this.#resourceIndexes.set(key, index);
    this.#knownResources.set(resource, index);
    return index;
  }
}

/** Reads the records of a `RecordWriter`, using its tables. */
export class RecordReader {
  readonly #bytes: Buffer;
  readonly #view: DataView;
  readonly #tables: RecordWriter;
  readonly #traceIds: readonly string[];
  #at = 0;

  constructor(records: Buffer, tables: RecordWriter, traceIds: readonly string[]) {
    this.#traceIds = traceIds;
    this.#bytes = records;
    this.#view = viewOf(records);
    this.#tables = tables;
  }

  read(at: number): Span {
    this.#at = at + 4;
    const traceId = this.#traceIds[this.#integer()] ?? '';
    const resource = this.#tables.resources[this.#integer()];
    if (resource === undefined) throw new Error('a span record refers to a resource that was never stored');
    const codes = this.#integer();
    return {
      traceId,
      spanId: this.#text(),
      parentSpanId: this.#text() || undefined,
      name: String(this.#value()),
      kind: OTLP_KINDS[codes >> 2] ?? 'internal',
      startMs: this.#double(),
      endMs: this.#double(),
      status: OTLP_STATUSES[codes & 3] ?? 'unset',
      attributes: this.#attributes(),
      links: this.#links(),
      resource,
      scope: String(this.#value()),
      source: String(this.#value()),
      line: this.#integer(),
    };
  }

  #attributes(): SpanAttributes {
    let count = this.#integer();
    if (count >= SHARED_ATTRIBUTES) return this.#tables.attributes[count - SHARED_ATTRIBUTES] ?? {};
    const attributes: Record<string, Attribute> = {};
    for (; count > 0; count--) attributes[String(this.#value())] = this.#value();
    return attributes;
  }

  #links(): readonly SpanLink[] {
    const length = this.#integer();
    return length === 0 ? NONE : Array.from({ length }, () => ({ traceId: this.#text(), spanId: this.#text() }));
  }

  #value(): Attribute {
    const tag = this.#view.getUint16(this.#at, true);
    this.#at += 2;
    if (tag < TAG_TEXT) return this.#tables.strings[tag] ?? '';
    if (tag === TAG_TEXT) return this.#text();
    return tag === TAG_NUMBER ? this.#double() : tag === TAG_TRUE;
  }

  #text(): string {
    const bytes = this.#integer();
    if (bytes === 0) return '';
    this.#at += bytes;
    return this.#bytes.toString(undefined, this.#at - bytes, this.#at);
  }

  #integer(): number {
    this.#at += 4;
    return this.#view.getUint32(this.#at - 4, true);
  }

  #double(): number {
    this.#at += 8;
    return this.#view.getFloat64(this.#at - 8, true);
  }
}
