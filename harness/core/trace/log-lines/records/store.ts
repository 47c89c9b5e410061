/** Keeps the records of a log as bytes, outside the JavaScript heap. */
import { newlinesIn } from '../../records.ts';
import { cell, NumberList } from '../../plain/merge/number-list.ts';
import type { LogRecord, Records, Stream } from '../types.ts';
import { visibleText, type ShapedLine } from './shaped-lines.ts';

/** A block is encoded and decoded whole, which is far cheaper than a call for each record. */
const BLOCK_CHARS = 16_384;

const ENCODER = new TextEncoder();
const DECODER = new TextDecoder('utf-8', { ignoreBOM: true });

/** The records are numbered from 0, in the order in which they were added. */
export class RecordStore implements Records {
  size = 0;
  readonly streams: Stream[] = [];
  readonly #blocks: Uint8Array[] = [];
  /** The texts of the block that is being filled. */
  #open: string[] = [];
  #openChars = 0;
  /** The block that was read last. Most readers go through the records in order. */
  #decoded = { number: -1, text: '' };
  readonly #blockNumbers = new NumberList(Uint32Array);
  /** Four for each record: where its line, its envelope and its time start in its block, and where that ends. */
  readonly #offsets = new NumberList(Uint32Array);
  readonly #lines = new NumberList(Uint32Array);
  readonly #lineCounts = new NumberList(Uint32Array);
  readonly #streamNumbers = new NumberList(Uint32Array);
  readonly #shapes = new NumberList(Uint32Array);

  /** Returns the number of the record. `stream` is an index into `streams`. */
  add({ raw, around, line, shape }: ShapedLine, stamp: string | undefined, stream: number): number {
    if (this.#openChars >= BLOCK_CHARS) this.#closeBlock();
    this.#blockNumbers.push(this.#blocks.length);
    this.#offsets.push(this.#openChars);
    this.#append(raw);
    this.#append(around);
    this.#append(stamp ?? '');
    this.#lines.push(line.line);
    this.#lineCounts.push(1 + newlinesIn(raw));
    this.#streamNumbers.push(stream);
    this.#shapes.push(shape);
    return this.size++;
  }

  at(number: number): LogRecord {
    const [block, offsets, first] = [this.#textOf(this.#blockNumbers.at(number)), this.#offsets, 4 * number];
    const raw = block.slice(offsets.at(first), offsets.at(first + 1));
    const around = block.slice(offsets.at(first + 1), offsets.at(first + 2));
    const stamp = block.slice(offsets.at(first + 2), offsets.at(first + 3));
    const { source, writer } = cell(this.streams, this.streamNumberAt(number));
    return { text: visibleText(raw), raw, source, line: this.#lines.at(number), stamp, around, writer };
  }

  hasLineAmong(number: number, lines: ReadonlySet<number>): boolean {
    const first = this.#lines.at(number);
    for (let line = first; line < first + this.#lineCounts.at(number); line++) if (lines.has(line)) return true;
    return false;
  }

  streamNumberAt(number: number): number {
    return this.#streamNumbers.at(number);
  }

  shapeAt(number: number): number {
    return this.#shapes.at(number);
  }

  #append(text: string): void {
    if (text !== '') this.#open.push(text);
    this.#offsets.push((this.#openChars += text.length));
  }

  #closeBlock(): void {
    this.#blocks.push(ENCODER.encode(this.#open.join('')));
    [this.#open, this.#openChars] = [[], 0];
  }

  #textOf(number: number): string {
    if (number === this.#blocks.length) this.#closeBlock();
    if (number !== this.#decoded.number) this.#decoded = { number, text: DECODER.decode(cell(this.#blocks, number)) };
    return this.#decoded.text;
  }
}
