import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { isZstd, zstdContent } from './zstd.ts';

/** A named stream of bytes, such as a file. */
export interface ByteInput {
  /** The name to use in messages. */
  readonly name: string;
  /** Starts from the beginning on every call. Chunks must not be overwritten later. */
  readonly read: () => AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}

const GUNZIP_CHUNK_BYTES = 256 * 1024;

/** The first `bytesMin` bytes or more; fewer if the stream is shorter, or a chunk satisfies `isEnough`. */
export async function headOf(
  chunks: ReturnType<ByteInput['read']>,
  bytesMin: number,
  isEnough: (chunk: Uint8Array) => boolean = () => false,
): Promise<Buffer> {
  const head: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of chunks) {
    head.push(chunk);
    bytes += chunk.length;
    if (bytes >= bytesMin || isEnough(chunk)) break;
  }
  return Buffer.concat(head);
}

/** The bytes of an input, decompressed if they are gzip or zstd. */
export async function* decompressed(input: ByteInput): AsyncGenerator<Buffer> {
  const head = await headOf(input.read(), 8);
  if (isZstd(head)) {
    yield* zstdContent(input.read(), head);
    return;
  }
  const [first, second] = head;
  const chunks: ReturnType<ByteInput['read']> =
    first === 0x1f && second === 0x8b
      ? // Errors reach the caller through the returned stream.
        pipeline(
          Readable.from(input.read(), { highWaterMark: 1 }),
          createGunzip({ chunkSize: GUNZIP_CHUNK_BYTES }),
          () => undefined,
        )
      : input.read();
  for await (const chunk of chunks) yield Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length);
}

/** Like `decompressed`, and converts text with a byte order mark, as PowerShell writes it, to plain UTF-8. */
export async function* contentOf(input: ByteInput): AsyncGenerator<Buffer> {
  const encoding = getBOMEncoding(await headOf(decompressed(input), 3));
  const decoder = encoding === null ? null : new TextDecoder(encoding);
  for await (const chunk of decompressed(input))
    yield decoder === null ? chunk : Buffer.from(decoder.decode(chunk, { stream: true }));
}
