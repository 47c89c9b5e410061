/** Decompresses files and HTTP bodies. */
import { pipeline, Readable, type Transform } from 'node:stream';
import { createBrotliDecompress, createUnzip, createZstdDecompress } from 'node:zlib';

/** Bytes in parts of any size. */
export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

const chunkSize = 256 * 1024;
const unzip = (): Transform => createUnzip({ chunkSize });

/** By the names that the header `Content-Encoding` has for them. */
const DECOMPRESSORS: ReadonlyMap<string, () => Transform> = new Map([
  ['gzip', unzip],
  ['x-gzip', unzip],
  ['deflate', unzip],
  ['br', () => createBrotliDecompress()],
  ['zstd', () => createZstdDecompress({ chunkSize, rejectGarbageAfterEnd: true })],
]);

/** Undefined for an unknown coding. */
export const createDecompressor = (coding: string): Transform | undefined => DECOMPRESSORS.get(coding)?.();

/** The content of the chunks, or the chunks themselves for an unknown coding. Damaged or truncated data throws. */
export async function* decompress(chunks: Chunks, coding: string): AsyncGenerator<Buffer> {
  const decompressor = createDecompressor(coding);
  const content: Chunks =
    decompressor === undefined
      ? chunks
      : // Errors reach the caller through the returned stream.
        pipeline(Readable.from(chunks, { highWaterMark: 1 }), decompressor, () => undefined);
  for await (const chunk of content) yield Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length);
}
