/** Splits the pages of a log or a table into lines. The lines stay as they are, and the file reader gives them their meaning. */
import type { Finding } from '../../core/trace/findings.ts';
import { HEAD_CHARS } from '../../core/trace/plain/detect.ts';
import { eventTest, objectOf } from '../../core/trace/plain/event-signs.ts';
import { Unwrapper } from '../../core/trace/plain/lines/unwrap.ts';
import type { TraceReadOptions } from '../../core/trace/read-trace.ts';
import { hasMarkerKind } from '../../core/trace/validate-record.ts';
import { findHeader, UnreadableTrace, withTableAsEvents } from '../event-files/index.ts';
import { textOf, headOf } from '../files/index.ts';
import { inputOf } from './body.ts';

/** An `event` has a sender and a receiver. Any `other` line may be a banner, a damaged event, or free text. */
type Kind = 'event' | 'marker' | 'other' | 'blank';

/** What is known about the lines with one text. */
interface Known {
  readonly kind: Kind;
  /** How many have been passed on. */
  kept: number;
  /** The latest response that had the text, and how often. */
  response: number;
  count: number;
}

/** A line of a page. An event or a marker is always listed, and another line only if it is new. */
export interface Line {
  readonly kind: Kind;
  readonly text: string;
}

export class TextPages {
  /** The number of lines of the kind `other`: in all, and in the current response. */
  others = 0;
  othersOnPage = 0;
  readonly #source: string;
  readonly #options: TraceReadOptions;
  readonly #isEventLike: (value: unknown) => boolean;
  readonly #known = new Map<string, Known>();
  #unwrapper: Unwrapper | undefined;
  #response = 0;
  /** The line with the names of a table's columns, which a later page may lack. */
  #header: Buffer = Buffer.alloc(0);

  constructor(source: string, options: TraceReadOptions) {
    this.#source = source;
    this.#options = options;
    this.#isEventLike = eventTest(options.fields ?? {});
  }

  /** Begins a response. The pages that its links lead to continue it. */
  start(): void {
    this.#response++;
    this.othersOnPage = 0;
  }

  /** The lines of the response's next page, or why it cannot be read. */
  async read(content: Buffer): Promise<readonly Line[] | Finding> {
    const text = await this.#textOf(content);
    if (typeof text !== 'string') return text;
    this.#unwrapper ??= new Unwrapper(text.slice(0, HEAD_CHARS), this.#options);
    return text
      .replace(/\r?\n$/, '')
      .split(/\r?\n/)
      .flatMap((line) => this.#take(line));
  }

  /** The record in a line as JSON, or else the line. */
  jsonOf(line: string): string {
    const piece = this.#unwrapper?.unwrap({ kind: 'record', record: { text: line.trim(), line: 1, column: 1 } });
    return piece?.kind === 'record' ? piece.record.text : line;
  }

  async #textOf(content: Buffer): Promise<string | Finding> {
    const page = content.includes(this.#header) ? content : Buffer.concat([this.#header, Buffer.from('\n'), content]);
    const input = inputOf(this.#source, page);
    try {
      const events = await withTableAsEvents(input, this.#options);
      if (events !== input) this.#header = headerOf(page);
      return textOf(await headOf(events.read(), Infinity));
    } catch (error) {
      if (error instanceof UnreadableTrace) return error.problem;
      throw error;
    }
  }

  /** A banner comes again with each response, whatever its `after`. So such lines are counted, and have no place. */
  #take(text: string): readonly Line[] {
    const known = this.#known.get(text) ?? this.#learn(text);
    const { kind } = known;
    if (kind === 'event') return [{ kind, text }];
    if (kind === 'marker') return [{ kind, text: this.jsonOf(text) }];
    known.count = known.response === this.#response ? known.count + 1 : 1;
    known.response = this.#response;
    this.othersOnPage += Number(kind === 'other');
    if (known.count <= known.kept) return [];
    known.kept++;
    this.others += Number(kind === 'other');
    return [{ kind, text }];
  }

  #learn(text: string): Known {
    const known = { kind: this.#kindOf(text), kept: 0, response: 0, count: 0 };
    // The key is a copy, because a slice would keep its whole page in memory.
    this.#known.set(Buffer.from(text).toString(), known);
    return known;
  }

  #kindOf(text: string): Kind {
    if (text.trim() === '') return 'blank';
    const record = objectOf(this.jsonOf(text));
    if (this.#isEventLike(record)) return 'event';
    return hasMarkerKind(record) ? 'marker' : 'other';
  }
}

/** A table whose columns have unknown names begins with its header. */
function headerOf(table: Buffer): Buffer {
  const start = table.toString('latin1', 0, HEAD_CHARS);
  const line = findHeader(start)?.line ?? 1;
  return Buffer.from(String(start.split(/\r\n?|\n/)[line - 1]), 'latin1');
}
