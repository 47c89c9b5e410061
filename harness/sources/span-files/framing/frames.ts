import { MalformedSpans } from '../formats/fields.ts';

/** The bytes of one JSON document or protobuf message. */
export interface Frame {
  readonly bytes: Buffer;
  /** The line where it starts, or the number of the protobuf message. */
  readonly line: number;
  /** The file ends here without a delimiter, so the frame may be truncated. */
  readonly isOpenEnded?: boolean;
  /** The frame is one entry of a HAR file. */
  readonly isElement?: boolean;
}

/** Cuts a stream of bytes into frames. */
export interface Splitter {
  readonly push: (chunk: Buffer) => Iterable<Frame>;
  readonly end: () => Iterable<Frame>;
}

/** A frame exceeds the size limit. */
export class FrameTooLarge extends MalformedSpans {}

/** The start of a frame whose end has not been read yet. */
export class PendingBytes {
  length = 0;
  #parts: Buffer[] = [];
  readonly #bytesMax: number;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  add(part: Buffer): void {
    if (part.length === 0) return;
    this.length += part.length;
    if (this.length > this.#bytesMax) throw new FrameTooLarge();
    this.#parts.push(part);
  }

  /** Returns the bytes so far, followed by `last`, and starts again. */
  take(last?: Buffer): Buffer {
    if (last !== undefined) this.add(last);
    const bytes = (this.#parts.length === 1 ? this.#parts[0] : undefined) ?? Buffer.concat(this.#parts);
    this.#parts = [];
    this.length = 0;
    return bytes;
  }
}
