/**
 * Parses OTLP/JSON for `decodeOtlpJson`, several times faster than `JSON.parse`. Apart from IDs and times, nearly all of a
 * span's text has occurred before. So each new piece goes to `JSON.parse` once, and is then recognized by its bytes.
 */
import { SPAN_ID_DIGITS, TRACE_ID_DIGITS, type JsonObject } from '../formats/fields.ts';
import { isHeadField, SpanHead } from '../formats/otlp-json.ts';
import { AttributeLists, type Pair } from './attribute-lists.ts';
import { ByteCache } from './byte-cache.ts';
import { CLOSE_ARRAY, CLOSE_OBJECT, COLON, COMMA, JsonCursor, OPEN_OBJECT, QUOTE } from './json-cursor.ts';

/** A `cached` member includes its value and the comma or brace after it. The others end at the first byte of their value. */
type MemberKind = 'cached' | 'text' | 'object' | 'objects' | 'spans' | 'attributes';

interface Member {
  readonly key: string;
  readonly kind: MemberKind;
  readonly value: unknown;
}

/** The members that are not cached whole, by their key and the first byte of their value. */
const KINDS = new Map<string, MemberKind>([
  ['resourceSpans[', 'objects'],
  ['resource{', 'object'],
  ['scopeSpans[', 'objects'],
  ['spans[', 'spans'],
  ['attributes[', 'attributes'],
  ['traceId"', 'text'],
  ['spanId"', 'text'],
  ['parentSpanId"', 'text'],
  ['startTimeUnixNano"', 'text'],
  ['endTimeUnixNano"', 'text'],
]);

const OTLP_START = /^\s*\{\s*"resourceSpans"/u;

/** Its documents share repeated values, which must not be modified, and have a `SpanHead` for most spans. */
export class OtlpJsonParser {
  readonly #json = new JsonCursor();
  readonly #members = new ByteCache<Member>();
  readonly #pairs = new ByteCache<Pair>();
  readonly #rests = new ByteCache<JsonObject>();
  readonly #lists = new AttributeLists();

  /** Returns undefined if the text is invalid or has another structure. Use `JSON.parse` then. */
  parse(bytes: Buffer): object | undefined {
    if (!OTLP_START.test(bytes.toString('latin1', 0, 64))) return undefined;
    const json = this.#json;
    json.bytes = bytes;
    json.at = 0;
    for (const cache of [this.#members, this.#pairs, this.#rests]) cache.setInput(bytes);
    try {
      json.expect(OPEN_OBJECT);
      const document = this.#object();
      return json.peek() === undefined ? document : undefined;
    } catch {
      return undefined;
    }
  }

  /** Like the other methods for a kind of value, it starts after the value's first byte. */
  #object(): JsonObject {
    return this.#json.skip(CLOSE_OBJECT) ? {} : this.#remainingMembers();
  }

  #remainingMembers(): JsonObject {
    const object: Record<string, unknown> = {};
    do {
      const member = this.#member();
      object[member.key] = this.#value(member);
    } while (this.#json.skip(COMMA));
    this.#json.expect(CLOSE_OBJECT);
    return object;
  }

  /** Stops after a cached value, or else after the value's first byte. */
  #member(): Member {
    const json = this.#json;
    json.peek();
    const start = json.at;
    const known = this.#members.find(start);
    if (known === undefined) return this.#newMember(start);
    json.at += known.value.kind === 'cached' ? known.length - 1 : known.length;
    return known.value;
  }

  #newMember(start: number): Member {
    const json = this.#json;
    json.expect(QUOTE);
    // A property name is interned, which makes it faster to compare.
    const [key = ''] = Object.keys({ [json.text()]: 0 });
    if (key === '__proto__') throw new SyntaxError('an assignment cannot create this property');
    json.expect(COLON);
    const kind = KINDS.get(key + String.fromCharCode(json.peek() ?? 0)) ?? 'cached';
    const member = { key, kind, value: kind === 'cached' ? json.value() : undefined };
    this.#members.add(start, json.at + 1 - start, member);
    if (kind !== 'cached') json.at++;
    return member;
  }

  #value({ kind, value }: Member): unknown {
    switch (kind) {
      case 'cached':
        return value;
      case 'text':
        return this.#json.text();
      case 'object':
        return this.#object();
      case 'objects':
      case 'spans':
        return this.#objects(kind);
      case 'attributes':
        return this.#attributes();
    }
  }

  #objects(kind: 'objects' | 'spans'): object[] {
    const json = this.#json;
    const objects: object[] = [];
    if (json.skip(CLOSE_ARRAY)) return objects;
    do {
      json.expect(OPEN_OBJECT);
      const start = json.at;
      const span = kind === 'spans' && json.peek() === QUOTE ? this.#span() : undefined;
      if (span === undefined) json.at = start;
      objects.push(span ?? this.#object());
    } while (json.skip(COMMA));
    json.expect(CLOSE_ARRAY);
    return objects;
  }

  /** Returns undefined unless the span starts with its IDs, name, kind and times, in their normal form. */
  #span(): SpanHead | undefined {
    const json = this.#json;
    const span = new SpanHead();
    let start: number;
    do {
      start = json.at;
      const member = this.#member();
      if (this.#readHead(member, span)) continue;
      if (isHeadField(member.key) || !span.isComplete()) return undefined;
      json.at = start;
      const rest = this.#rest();
      if (rest === undefined) return undefined;
      span.rest = rest;
      return span;
    } while (json.skip(COMMA));
    return span.isComplete() && json.skip(CLOSE_OBJECT) ? span : undefined;
  }

  #readHead({ key, kind, value }: Member, span: SpanHead): boolean {
    const json = this.#json;
    if (kind === 'cached') {
      if (key === 'name') span.name = value;
      if (key === 'kind') span.kind = value;
      return key === 'name' || key === 'kind' || key === 'flags' || key === 'traceState';
    }
    switch (key) {
      case 'traceId':
        return (span.traceId = json.id(TRACE_ID_DIGITS) ?? '') !== '';
      case 'spanId':
        return (span.spanId = json.id(SPAN_ID_DIGITS) ?? '') !== '';
      case 'parentSpanId': {
        const id = json.id(SPAN_ID_DIGITS);
        span.parentSpanId = id === '' ? undefined : id;
        return id !== undefined;
      }
      case 'startTimeUnixNano':
        return !Number.isNaN((span.startMs = json.milliseconds()));
      case 'endTimeUnixNano':
        return !Number.isNaN((span.endMs = json.milliseconds()));
      default:
        return false;
    }
  }

  /** The remaining members of a span, frozen if they are likely to repeat. */
  #rest(): JsonObject | undefined {
    const start = this.#json.at;
    const known = this.#rests.find(start);
    if (known !== undefined) {
      this.#json.at += known.length;
      return known.value;
    }
    const rest = this.#remainingMembers();
    if (Object.keys(rest).some(isHeadField)) return undefined;
    if (!Object.isFrozen(rest['attributes']) || hasElements(rest['events']) || hasElements(rest['links'])) return rest;
    this.#rests.add(start, this.#json.at - start, rest);
    return Object.freeze(rest);
  }

  #attributes(): readonly unknown[] {
    const json = this.#json;
    const pairs: Pair[] = [];
    if (json.peek() !== CLOSE_ARRAY)
      do pairs.push(this.#pair());
      while (json.skip(COMMA));
    json.expect(CLOSE_ARRAY);
    return this.#lists.listOf(pairs);
  }

  #pair(): Pair {
    const json = this.#json;
    // A cached number would match the start of a longer one.
    if (json.peek() !== OPEN_OBJECT) throw new SyntaxError('expected an object');
    const start = json.at;
    const known = this.#pairs.find(start);
    if (known !== undefined) {
      json.at += known.length;
      return known.value;
    }
    const pair = this.#lists.createPair(json.value(), json.at - start);
    this.#pairs.add(start, pair.bytes, pair);
    return pair;
  }
}

const hasElements = (list: unknown): boolean => Array.isArray(list) && list.length > 0;
