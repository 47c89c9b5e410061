import { textOf } from '../../sources/files/index.ts';
import { parseRecord } from '../../core/trace/parse-record.ts';
import { opensMultilineRecord } from '../../core/trace/records.ts';
import type { RecordTaker } from '../../core/trace/take-records.ts';
import type { IndexWriter } from './index-writer.ts';
import { NEWLINE } from './json-bytes.ts';
import { LineScanner, SLACK_BYTES } from './line-scanner.ts';
import { Segments } from './segments.ts';

const CHUNK_BYTES = 1 << 16;

/**
 * Indexes a trace with one event per line, from its bytes. Simple lines are scanned without building strings. All other
 * lines go through `RecordTaker`, as in `readTraceText`, which also reports every error.
 */
export class LineReader {
  /** True if the input is not one UTF-8 record per line. The caller must then start again with the general reader. */
  isUnsupported = false;
  readonly #writer: IndexWriter;
  readonly #taker: RecordTaker;
  readonly #scanner: LineScanner;
  readonly #lineCharsMax: number;
  #bytes = new Uint8Array(2 * CHUNK_BYTES);
  #view = new DataView(this.#bytes.buffer);
  #length = 0;
  #line = 1;
  #isAtEnd = false;

  constructor(writer: IndexWriter, taker: RecordTaker, lineCharsMax: number) {
    this.#writer = writer;
    this.#taker = taker;
    this.#lineCharsMax = lineCharsMax;
    this.#scanner = new LineScanner(
      new Segments(writer.attributeNumber, (name) => taker.needsField(name), writer.index.projection.readersOf),
    );
  }

  push(chunk: Uint8Array): void {
    for (let from = 0; from < chunk.length && !this.isUnsupported; from += CHUNK_BYTES) {
      this.#append(chunk.subarray(from, from + CHUNK_BYTES));
      this.#readLines(this.#bytes.lastIndexOf(NEWLINE, this.#length - 1) + 1);
      if (this.#length > this.#lineCharsMax) this.isUnsupported = true;
    }
  }

  end(): void {
    this.#isAtEnd = true;
    if (this.#length > 0) this.push(Uint8Array.of(NEWLINE));
  }

  #append(chunk: Uint8Array): void {
    const needed = this.#length + chunk.length + SLACK_BYTES;
    if (needed > this.#bytes.length) {
      const bytes = new Uint8Array(2 * needed);
      bytes.set(this.#bytes);
      this.#bytes = bytes;
      this.#view = new DataView(bytes.buffer);
    }
    this.#bytes.set(chunk, this.#length);
    this.#length += chunk.length;
  }

  #readLines(end: number): void {
    const scanner = this.#scanner;
    for (let start = 0; start < end && !this.isUnsupported; this.#line++) {
      let next = scanner.scan(this.#bytes, this.#view, start);
      if (next < 0 || next - start > this.#lineCharsMax || this.#taker.mustParse(scanner.time, scanner.receivedTime)) {
        next = this.#bytes.indexOf(NEWLINE, start) + 1;
        this.#parseLine(start, next - 1);
      } else if (this.#taker.count(this.#line) && this.#writer.addLine(scanner, this.#view, this.#line))
        this.#addSample(start, next);
      start = next;
    }
    this.#bytes.copyWithin(0, end, this.#length);
    this.#length -= end;
  }

  #addSample(start: number, end: number): void {
    const { samples, name } = this.#writer.index;
    const parsed = parseRecord({ text: this.#decode(start, end), line: this.#line, column: 1 });
    if (parsed.kind === 'event') samples.push({ event: parsed.event, source: name, line: this.#line });
  }

  #parseLine(start: number, end: number): void {
    const text = this.#decode(start, end);
    // RFC 7464 puts a record separator before each JSON text.
    const first = text.search(/[^\s\u001e]/);
    if (first < 0) return;
    const record = { text: text.slice(first), line: this.#line, column: first + 1 };
    const isArray = text[first] === '[' && this.#taker.events === 0;
    if (isArray || text.length > this.#lineCharsMax || opensMultilineRecord(record.text)) this.isUnsupported = true;
    else if (this.#isAtEnd) this.#taker.takeLast(record);
    else this.#taker.take(record);
  }

  #decode(start: number, end: number): string {
    return textOf(this.#bytes.subarray(start, end));
  }
}
