/** Finds the boundaries of JSON documents, so that `JSON.parse` can read a file of any size piece by piece. */
import { PendingBytes, type Frame, type Splitter } from './frames.ts';

const NEWLINE = 0x0a;
const SPACE = 0x20;
const QUOTE = 0x22;
const COMMA = 0x2c;
const OPEN_ARRAY = 0x5b;
const BACKSLASH = 0x5c;
const CLOSE_ARRAY = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;

/** One document per line. */
export function createLineSplitter(bytesMax: number): Splitter {
  const pending = new PendingBytes(bytesMax);
  let line = 1;
  return {
    *push(chunk) {
      let start = 0;
      for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, start)) {
        yield { bytes: pending.take(chunk.subarray(start, end)), line: line++ };
        start = end + 1;
      }
      pending.add(chunk.subarray(start));
    },
    end: () => [{ bytes: pending.take(), line, isOpenEnded: true }],
  };
}

/** The start of a document that is one long list. */
const LIST_OPENING = /^\s*(\{\s*"(?:resourceSpans|resource_spans|batches|data|events|records)"\s*:\s*)?\[$/;
const LIST_OPENING_BYTES_MAX = 200;

/** Documents in any layout. A document that is one list is cut into one document per element: `[a,b]` gives `[a]` and `[b]`. */
export class DocumentSplitter implements Splitter {
  readonly #pending: PendingBytes;
  #line = 1;
  #startLine: number | null = null;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  #list: { readonly depth: number; readonly opening: Buffer; readonly closing: Buffer } | null = null;

  constructor(bytesMax: number) {
    this.#pending = new PendingBytes(bytesMax);
  }

  *push(chunk: Buffer): Iterable<Frame> {
    let start = 0;
    for (let at = this.#nextBoundary(chunk, 0); at >= 0; at = this.#nextBoundary(chunk, start)) {
      const isComma = chunk[at] === COMMA;
      this.#pending.add(chunk.subarray(start, isComma ? at : at + 1));
      start = at + 1;
      if (chunk[at] === OPEN_ARRAY) this.#openList();
      else if (isComma && this.#list !== null) {
        yield this.#take(this.#list.closing);
        this.#pending.add(this.#list.opening);
      } else yield this.#take();
    }
    this.#pending.add(chunk.subarray(start));
  }

  end(): Iterable<Frame> {
    return [{ ...this.#take(), isOpenEnded: true }];
  }

  /** The index of the next bracket that may open a list, comma between its elements, or end of a document; else -1. */
  #nextBoundary(chunk: Buffer, from: number): number {
    for (let at = from; at < chunk.length; at++) {
      if (this.#isInString) at = this.#skipString(chunk, at);
      else if (this.#isBoundary(chunk[at] ?? SPACE)) return at;
    }
    return -1;
  }

  #isBoundary(byte: number): boolean {
    if (byte === NEWLINE) this.#line++;
    if (byte <= SPACE) return false;
    this.#startLine ??= this.#line;
    switch (byte) {
      case QUOTE:
        this.#isInString = true;
        return false;
      case COMMA:
        return this.#depth === this.#list?.depth;
      case OPEN_OBJECT:
      case OPEN_ARRAY:
        return ++this.#depth <= 2 && byte === OPEN_ARRAY && this.#list === null;
      case CLOSE_OBJECT:
      case CLOSE_ARRAY:
        if (this.#depth === this.#list?.depth) this.#list = null;
        this.#depth = Math.max(0, this.#depth - 1);
        return this.#depth === 0;
      default:
        return false;
    }
  }

  /** Returns the index of the closing quote, or the end of the chunk. */
  #skipString(chunk: Buffer, from: number): number {
    let at = this.#isEscaped ? from + 1 : from;
    while (at < chunk.length && chunk[at] !== QUOTE) at += chunk[at] === BACKSLASH ? 2 : 1;
    this.#isEscaped = at > chunk.length;
    this.#isInString = at >= chunk.length;
    return at;
  }

  #openList(): void {
    if (this.#pending.length > LIST_OPENING_BYTES_MAX) return;
    const opening = this.#pending.take();
    this.#pending.add(opening);
    if (!LIST_OPENING.test(opening.toString())) return;
    this.#list = { depth: this.#depth, opening, closing: Buffer.from(this.#depth === 1 ? ']' : ']}') };
    this.#startLine = null;
  }

  #take(last?: Buffer): Frame {
    const line = this.#startLine ?? this.#line;
    this.#startLine = null;
    return { bytes: this.#pending.take(last), line };
  }
}
