import type { Readable } from 'node:stream';
import { SEARCH_MS, type Limits } from './limits.ts';
import { tooLarge, type Refusal } from './refusal.ts';
import { TraceIdSearch } from './trace-id-search.ts';

/** The bytes of a request as they were sent. With a refusal, they may be only its beginning. */
export interface Body {
  readonly bytes: Buffer;
  readonly refusal?: Refusal | undefined;
}

/** What an open request counts for besides its bytes. This bounds the number of open requests. */
const OVERHEAD_BYTES = 64 * 1024;
const CUT_OFF: Refusal = { kind: 'malformed', message: 'the connection closed or timed out before the body was read' };
const EVICTED: Refusal = { kind: 'full', message: 'too many requests were being sent at once; retry later' };

/**
 * Reads all request bodies at the same time, so that a stalled upload delays no other. When they exceed the memory
 * limit, the upload that has been silent for longest is refused.
 */
export class Uploads {
  readonly #limits: Limits;
  /** The bytes held by each unfinished upload, longest silent first. */
  readonly #reading = new Map<Upload, number>();
  #bytes = 0;

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  /** The body counts towards the limit until `use` has finished. `declaredBytes` gets the bytes read so far. */
  async read<T>(
    source: Readable,
    declaredBytes: (start: Buffer) => number,
    use: (body: Body) => Promise<T>,
  ): Promise<T> {
    const upload = new Upload(source, this.#limits.requestBytesMax, declaredBytes);
    const account = (): void => {
      if (!upload.isReading) return;
      this.#forget(upload);
      this.#reading.set(upload, OVERHEAD_BYTES + upload.capacity);
      this.#bytes += OVERHEAD_BYTES + upload.capacity;
      this.#evict();
    };
    source.on('data', account);
    account();
    const body = await upload.body;
    const held = this.#reading.get(upload) ?? 0;
    this.#reading.delete(upload);
    return use(body).finally(() => (this.#bytes -= held));
  }

  #evict(): void {
    for (const upload of this.#reading.keys()) {
      if (this.#bytes <= this.#limits.uploadBytesMax) return;
      this.#forget(upload);
      upload.finish(EVICTED);
    }
  }

  #forget(upload: Upload): void {
    this.#bytes -= this.#reading.get(upload) ?? 0;
    this.#reading.delete(upload);
  }
}

/** One request body. Chunks are copied into one buffer, because a list of one-byte chunks would fill the heap. */
class Upload {
  readonly body: Promise<Body>;
  isReading = true;
  readonly #bytesMax: number;
  #resolve: (body: Body) => void = () => undefined;
  #buffer = Buffer.alloc(0);
  #length = 0;
  /** Set once the body is known to be too large. */
  #search: TraceIdSearch | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(source: Readable, bytesMax: number, declaredBytes: (start: Buffer) => number) {
    this.#bytesMax = bytesMax;
    this.body = new Promise((resolve) => (this.#resolve = resolve));
    const checkSize = (more: number): void => {
      if (Math.max(this.#length + more, declaredBytes(this.#bytes)) > bytesMax) this.#startSearch();
    };
    // After a refusal the rest is read and discarded: closing the socket would hide the response from the client.
    source.on('data', (chunk: Buffer) => {
      if (!this.isReading) return;
      checkSize(chunk.length);
      this.#search?.add(chunk);
      this.#append(chunk.subarray(0, bytesMax - this.#length));
      checkSize(0);
    });
    source.once('end', () => {
      this.finish();
    });
    source.once('close', () => {
      this.finish(CUT_OFF);
    });
    checkSize(0);
  }

  get capacity(): number {
    return this.#buffer.length;
  }

  get #bytes(): Buffer {
    return this.#buffer.subarray(0, this.#length);
  }

  finish(refusal?: Refusal): void {
    if (!this.isReading) return;
    this.isReading = false;
    clearTimeout(this.#timer);
    const oversize = this.#search && { ...tooLarge(`${this.#bytesMax} bytes`), traceIds: this.#search.found };
    this.#resolve({ bytes: this.#bytes, refusal: oversize ?? refusal });
    this.#buffer = Buffer.alloc(0);
  }

  #startSearch(): void {
    if (this.#search !== undefined) return;
    this.#timer = setTimeout(() => {
      this.finish();
    }, SEARCH_MS);
    this.#search = new TraceIdSearch().add(this.#bytes);
  }

  #append(chunk: Buffer): void {
    const length = this.#length + chunk.length;
    if (length > this.#buffer.length) {
      const larger = Buffer.allocUnsafe(Math.min(2 * length, this.#bytesMax));
      this.#bytes.copy(larger);
      this.#buffer = larger;
    }
    this.#length += chunk.copy(this.#buffer, this.#length);
  }
}
