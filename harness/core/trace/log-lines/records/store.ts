/** Keeps the records of a log as bytes, outside the JavaScript heap. */
import { newlinesIn } from '../../records.ts';
import { cell, NumberList } from '../../plain/merge/number-list.ts';
import type { LogRecord, Records, Stream } from '../types.ts';
import type { Line } from './unwrap.ts';

/** Outside quotes, a backslash is itself, as in `C:\new`. The last string of a line may be cut off. */
const QUOTED = /"[^"\\]*(?:\\.[^"\\]*)*"?/g;
const ESCAPE = /\\(?:u[\da-fA-F]{4}|["\\/nrt])/g;
const [FIRST_BLOCK_BYTES, BLOCK_BYTES_MAX] = [65_536, 16 * 1024 * 1024];
const BYTES_PER_CHAR_MAX = 3;
/** Neither a time nor JSON has this character. */
const SEPARATOR = '\0';

const ENCODER = new TextEncoder();
const DECODER = new TextDecoder('utf-8', { ignoreBOM: true });

/** The text that a person sees. */
export function visibleText(raw: string): string {
  return raw.includes('\\') ? raw.replace(QUOTED, unescaped).trimEnd() : raw;
}

const unescaped = (quoted: string): string => quoted.replace(ESCAPE, (escape) => String(JSON.parse(`"${escape}"`)));

/** The records are numbered from 0, in the order in which they were added. */
export class RecordStore implements Records {
  size = 0;
  readonly streams: Stream[] = [];
  readonly #blocks = [new Uint8Array(FIRST_BLOCK_BYTES)];
  #used = 0;
  readonly #blockNumbers = new NumberList(Uint32Array);
  readonly #starts = new NumberList(Uint32Array);
  readonly #ends = new NumberList(Uint32Array);
  readonly #lines = new NumberList(Uint32Array);
  readonly #lineCounts = new NumberList(Uint32Array);
  readonly #streamNumbers = new NumberList(Uint32Array);

  /** Returns the number of the record. `stream` is an index into `streams`. */
  add({ prefix = '', body, line, around }: Line, stamp: string | undefined, stream: number): number {
    const text = [stamp ?? '', around === undefined ? '' : JSON.stringify(around), prefix + body].join(SEPARATOR);
    const block = this.#blockFor(text.length * BYTES_PER_CHAR_MAX);
    this.#blockNumbers.push(this.#blocks.length - 1);
    this.#starts.push(this.#used);
    this.#used += ENCODER.encodeInto(text, block.subarray(this.#used)).written;
    this.#ends.push(this.#used);
    this.#lines.push(line);
    this.#lineCounts.push(1 + newlinesIn(body));
    this.#streamNumbers.push(stream);
    return this.size++;
  }

  at(number: number): LogRecord {
    const block = cell(this.#blocks, this.#blockNumbers.at(number));
    const all = DECODER.decode(block.subarray(this.#starts.at(number), this.#ends.at(number)));
    const stampEnd = all.indexOf(SEPARATOR);
    const aroundEnd = all.indexOf(SEPARATOR, stampEnd + 1);
    const raw = all.slice(aroundEnd + 1);
    const { source, writer } = cell(this.streams, this.streamNumberAt(number));
    const [stamp, around] = [all.slice(0, stampEnd), all.slice(stampEnd + 1, aroundEnd)];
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

  #blockFor(bytes: number): Uint8Array {
    const last = cell(this.#blocks, this.#blocks.length - 1);
    if (this.#used + bytes <= last.length) return last;
    const block = new Uint8Array(Math.max(bytes, Math.min(BLOCK_BYTES_MAX, 4 * last.length)));
    this.#blocks.push(block);
    this.#used = 0;
    return block;
  }
}
