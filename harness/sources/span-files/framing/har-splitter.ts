/** Cuts a HAR file into its entries, so that a file of any size is parsed piece by piece. */
import { PendingBytes, type Frame, type Splitter } from './frames.ts';

const [NEWLINE, QUOTE, COMMA, BACKSLASH] = Buffer.from('\n",\\');
const [OPEN_ARRAY, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] = Buffer.from('[]{}');
/** The depth of the list in `{ "log": { "entries": [`. */
const LIST_DEPTH = 3;
/** A shorter string is skipped faster by a loop than by a call into Node. */
const SHORT_STRING_BYTES = 48;

/** Whether a file that starts with this text is a HAR file. */
export const isHarHead = (head: string): boolean =>
  /^\s*\{\s*"log"\s*:\s*\{\s*"(?:version|creator|browser|pages|entries|comment|_\w+)"/u.test(head);

/** A frame is an entry or, last, the rest of the archive with an empty list. Entries are marked with `isElement`. */
export class HarSplitter implements Splitter {
  readonly #entry: PendingBytes;
  readonly #rest: PendingBytes;
  #line = 1;
  #entryLine: number | null = null;
  #depth = 0;
  #isInList = false;
  #isInString = false;
  #isEscaped = false;

  constructor(bytesMax: number) {
    this.#entry = new PendingBytes(bytesMax);
    this.#rest = new PendingBytes(bytesMax);
  }

  *push(chunk: Buffer): Iterable<Frame> {
    let start = 0;
    for (let at = this.#nextBoundary(chunk, 0); at >= 0; at = this.#nextBoundary(chunk, at + 1)) {
      if (this.#isInList) {
        yield this.#takeEntry(chunk.subarray(start, at));
        this.#isInList = chunk[at] === COMMA;
        start = this.#isInList ? at + 1 : at;
        continue;
      }
      const rest = this.#rest.take(chunk.subarray(start, at + 1));
      start = at + 1;
      if (this.#depth === 0) yield { bytes: rest, line: this.#line };
      else this.#rest.add(rest);
      this.#isInList =
        this.#depth > 0 && /"entries"\s*:\s*\[$/u.test(rest.toString('latin1', Math.max(0, rest.length - 100)));
    }
    (this.#isInList ? this.#entry : this.#rest).add(chunk.subarray(start));
  }

  end(): Iterable<Frame> {
    const rest = { bytes: this.#rest.take(), line: this.#entryLine ?? this.#line, isOpenEnded: true };
    return [rest];
  }

  #takeEntry(last: Buffer): Frame {
    const line = this.#entryLine ?? this.#line;
    this.#entryLine = null;
    return { bytes: this.#entry.take(last), line, isElement: true };
  }

  /** The index of the next end of an entry, start of a list in `log`, or end of the archive; else -1. */
  #nextBoundary(chunk: Buffer, from: number): number {
    for (let at = this.#isInString ? this.#skipString(chunk, from) + 1 : from; at < chunk.length; at++) {
      const byte = chunk[at];
      if (byte === QUOTE) at = this.#skipString(chunk, at + 1);
      else if (byte === NEWLINE) this.#line++;
      else if (byte === OPEN_OBJECT || byte === OPEN_ARRAY) {
        if (this.#isInList) this.#entryLine ??= this.#line;
        if (++this.#depth === LIST_DEPTH && byte === OPEN_ARRAY) return at;
      } else if (byte === CLOSE_OBJECT || byte === CLOSE_ARRAY) {
        this.#depth = Math.max(0, this.#depth - 1);
        if (this.#depth === (this.#isInList ? LIST_DEPTH - 1 : 0)) return at;
      } else if (byte === COMMA && this.#isInList && this.#depth === LIST_DEPTH) return at;
    }
    return -1;
  }

  /** Returns the index of the closing quote, or the end of the chunk. */
  #skipString(chunk: Buffer, from: number): number {
    const { length } = chunk;
    let at = this.#isEscaped ? from + 1 : from;
    for (;;) {
      const limit = Math.min(length, at + SHORT_STRING_BYTES);
      while (at < limit && chunk[at] !== QUOTE) at += chunk[at] === BACKSLASH ? 2 : 1;
      if (at < limit || at >= length) break;
      const [searched, quote] = [at, chunk.indexOf(QUOTE ?? 0, at)];
      // The backslashes before the quote decide whether it is escaped.
      for (at = quote < 0 ? length : quote; at > searched && chunk[at - 1] === BACKSLASH;) at--;
      while (at < length && chunk[at] === BACKSLASH) at += 2;
    }
    this.#isEscaped = at > length;
    this.#isInString = at >= length;
    return at;
  }
}
