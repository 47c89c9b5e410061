import type { Readable } from 'node:stream';
import type { LogLine } from './types.ts';

/** Default number of lines of output that are available for each container. */
export const LOG_LINES_MAX = 10_000;
/** A longer line is kept in pieces, so that output without line breaks is bounded too. */
const PIECE_LENGTH_MAX = 16 * 1024;

/** The most recent lines that a process wrote. */
export class LogBuffer {
  readonly #linesMax: number;
  #lines: LogLine[] = [];

  constructor(linesMax: number = LOG_LINES_MAX) {
    this.#linesMax = linesMax;
  }

  /** Appends the stream's lines as they arrive. */
  capture(stream: Readable): void {
    let unfinished = '';
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      const pieces = (unfinished + chunk).split(/(?<=\n)/);
      unfinished = '';
      for (const piece of pieces) {
        if (piece.endsWith('\n') || piece.length >= PIECE_LENGTH_MAX) this.#append(piece);
        else unfinished = piece;
      }
    });
    stream.once('end', () => {
      if (unfinished !== '') this.#append(unfinished);
    });
  }

  lines(): readonly LogLine[] {
    return this.#lines.slice(-this.#linesMax);
  }

  #append(text: string): void {
    this.#lines.push({ time: Date.now(), text });
    if (this.#lines.length >= 2 * this.#linesMax) this.#lines = this.#lines.slice(-this.#linesMax);
  }
}
