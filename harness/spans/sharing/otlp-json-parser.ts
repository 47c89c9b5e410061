/**
 * Parses OTLP/JSON several times faster than `JSON.parse`, with an equal result. Apart from IDs and times, nearly all of
 * a span's text has occurred before. So each new piece goes to `JSON.parse` once, and is then recognized by its bytes.
 */
import { AttributeLists, type Pair } from './attribute-lists.ts';
import { ByteCache } from './byte-cache.ts';

const SPACE = 0x20;
const QUOTE = 0x22;
const COMMA = 0x2c;
const COLON = 0x3a;
const OPEN_ARRAY = 0x5b;
const BACKSLASH = 0x5c;
const CLOSE_ARRAY = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;
const ASCII_MAX = 0x7f;

/** `cached` covers a whole member with the comma or brace after it. The others end at the first byte of their value. */
type MemberKind = 'cached' | 'text' | 'object' | 'objects' | 'attributes';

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
  ['spans[', 'objects'],
  ['attributes[', 'attributes'],
  ['traceId"', 'text'],
  ['spanId"', 'text'],
  ['parentSpanId"', 'text'],
  ['startTimeUnixNano"', 'text'],
  ['endTimeUnixNano"', 'text'],
]);

const OTLP_START = /^\s*\{\s*"resourceSpans"/u;

/** Repeated values of the documents are the same objects, so they must not be modified. */
export class OtlpJsonParser {
  readonly #members = new ByteCache<Member>();
  readonly #pairs = new ByteCache<Pair>();
  readonly #lists = new AttributeLists();
  #bytes: Buffer = Buffer.alloc(0);
  #at = 0;

  /** Returns undefined if the text is invalid or has another structure. Use `JSON.parse` then. */
  parse(bytes: Buffer): object | undefined {
    if (!OTLP_START.test(bytes.toString('latin1', 0, 64))) return undefined;
    this.#bytes = bytes;
    this.#at = 0;
    this.#members.setInput(bytes);
    this.#pairs.setInput(bytes);
    try {
      this.#expect(OPEN_OBJECT);
      const document = this.#object();
      return this.#peek() === undefined ? document : undefined;
    } catch {
      return undefined;
    }
  }

  /** Starts after the opening brace. */
  #object(): object {
    const object: Record<string, unknown> = {};
    if (this.#skip(CLOSE_OBJECT)) return object;
    do {
      const { key, kind, value } = this.#member();
      if (kind === 'cached') {
        object[key] = value;
        // The member included its delimiter.
        this.#at--;
      } else object[key] = this.#value(kind);
    } while (this.#skip(COMMA));
    this.#expect(CLOSE_OBJECT);
    return object;
  }

  #member(): Member {
    this.#peek();
    const start = this.#at;
    const known = this.#members.find(start);
    if (known !== undefined) {
      this.#at += known.length;
      return known.value;
    }
    this.#expect(QUOTE);
    const key = this.#text();
    if (key === '__proto__') throw new SyntaxError('an assignment cannot create this property');
    this.#expect(COLON);
    const kind = KINDS.get(key + String.fromCharCode(this.#peek() ?? 0)) ?? 'cached';
    const member = { key, kind, value: kind === 'cached' ? this.#parseValue() : undefined };
    this.#members.add(start, ++this.#at - start, member);
    return member;
  }

  #value(kind: Exclude<MemberKind, 'cached'>): unknown {
    switch (kind) {
      case 'text':
        return this.#text();
      case 'object':
        return this.#object();
      case 'objects':
        return this.#objects();
      case 'attributes':
        return this.#attributes();
    }
  }

  #objects(): object[] {
    const objects: object[] = [];
    if (this.#skip(CLOSE_ARRAY)) return objects;
    do {
      this.#expect(OPEN_OBJECT);
      objects.push(this.#object());
    } while (this.#skip(COMMA));
    this.#expect(CLOSE_ARRAY);
    return objects;
  }

  #attributes(): readonly unknown[] {
    const pairs: Pair[] = [];
    if (this.#peek() !== CLOSE_ARRAY)
      do pairs.push(this.#pair());
      while (this.#skip(COMMA));
    this.#expect(CLOSE_ARRAY);
    return this.#lists.listOf(pairs);
  }

  #pair(): Pair {
    if (this.#peek() !== OPEN_OBJECT) throw new SyntaxError('expected an object');
    const start = this.#at;
    const known = this.#pairs.find(start);
    if (known !== undefined) {
      this.#at += known.length;
      return known.value;
    }
    const pair = this.#lists.createPair(this.#parseValue(), this.#at - start);
    this.#pairs.add(start, pair.bytes, pair);
    return pair;
  }

  /** Starts after the opening quote. Accepts only ASCII without escapes. */
  #text(): string {
    const bytes = this.#bytes;
    const start = this.#at;
    let end = start;
    for (let byte = bytes[end] ?? 0; byte !== QUOTE; byte = bytes[++end] ?? 0)
      if (byte < SPACE || byte > ASCII_MAX || byte === BACKSLASH) throw new SyntaxError('expected plain text');
    this.#at = end + 1;
    return bytes.toString('latin1', start, end);
  }

  /** Parses any value, and stops at the comma or bracket after it. */
  #parseValue(): unknown {
    const bytes = this.#bytes;
    const start = this.#at;
    for (let at = start, depth = 0; at < bytes.length; at++) {
      const byte = bytes[at];
      if (byte === QUOTE) {
        for (at++; at < bytes.length && bytes[at] !== QUOTE; at++) if (bytes[at] === BACKSLASH) at++;
      } else if (byte === OPEN_OBJECT || byte === OPEN_ARRAY) depth++;
      else if (byte === CLOSE_OBJECT || byte === CLOSE_ARRAY ? depth-- === 0 : byte === COMMA && depth === 0) {
        this.#at = at;
        return JSON.parse(bytes.toString('utf8', start, at));
      }
    }
    throw new SyntaxError('the document is truncated');
  }

  /** Skips white space, and returns the next byte. */
  #peek(): number | undefined {
    for (const bytes = this.#bytes; this.#at < bytes.length; this.#at++) {
      const byte = bytes[this.#at] ?? 0;
      if (byte > SPACE || (byte !== SPACE && byte !== 0x09 && byte !== 0x0a && byte !== 0x0d)) return byte;
    }
    return undefined;
  }

  #skip(byte: number): boolean {
    if (this.#peek() !== byte) return false;
    this.#at++;
    return true;
  }

  #expect(byte: number): void {
    if (!this.#skip(byte)) throw new SyntaxError(`expected ${String.fromCharCode(byte)}`);
  }
}
