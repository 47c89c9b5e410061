import { tmpdir } from 'node:os';
import { TemporaryFile, type ByteInput } from '../../sources/files/index.ts';
import { problem, reasonOf, type Problem } from '../files/files.ts';

/** A trace of this size or more is streamed from a file instead of being held in memory. */
export const STREAM_BYTES_MIN = 4 * 1024 * 1024;
export const SPOOL_BYTES_MAX = 64 * 1024 * 1024 * 1024;
export const CHUNK_BYTES = 1024 * 1024;

/** Keeps data that arrives once, so that it can be read repeatedly: in memory while it is small, then in a temporary file. */
export class Spool {
  readonly #folder: string;
  readonly #chunks: Buffer[] = [];
  #bytes = 0;
  #file: TemporaryFile | null = null;
  #failure: ((name: string) => Problem) | null = null;
  #writing = Promise.resolve(true);

  constructor(folder: string = tmpdir()) {
    this.#folder = folder;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Calls may overlap. False means that the spool has failed, and `finish` gives the reason. */
  write(chunk: Buffer): Promise<boolean> {
    this.#writing = this.#writing.then((isWorking) => isWorking && this.#append(chunk));
    return this.#writing;
  }

  async finish(name: string): Promise<ByteInput | Problem> {
    await this.#writing;
    return this.#failure?.(name) ?? { name, read: () => this.#read() };
  }

  async dispose(): Promise<void> {
    await this.#file?.remove();
  }

  async #append(chunk: Buffer): Promise<boolean> {
    this.#bytes += chunk.length;
    this.#chunks.push(chunk);
    try {
      if (this.#bytes > SPOOL_BYTES_MAX) this.#failure = tooLarge;
      else if (this.#bytes >= STREAM_BYTES_MIN) {
        this.#file ??= await TemporaryFile.create(this.#folder);
        for (const pending of this.#chunks.splice(0)) await this.#file.write(pending);
      }
    } catch (error) {
      this.#failure = (name) => temporaryFileProblem(name, error, this.#folder);
    }
    return this.#failure === null;
  }

  async *#read(): AsyncGenerator<Buffer> {
    const file = this.#file;
    if (file === null) yield Buffer.concat(this.#chunks);
    else for (let at = 0; at < file.size; at += CHUNK_BYTES) yield file.read(at, Math.min(CHUNK_BYTES, file.size - at));
  }
}

const tooLarge = (name: string): Problem =>
  problem(
    'CLI103',
    name,
    `the trace is larger than ${SPOOL_BYTES_MAX} bytes`,
    'write it to a file and pass that to --trace',
  );

export const temporaryFileProblem = (name: string, error: unknown, folder: string = tmpdir()): Problem =>
  problem(
    'CLI107',
    name,
    `cannot write a temporary file in ${folder}: ${reasonOf(error)}`,
    'set TMPDIR to a writable folder with free space',
  );
