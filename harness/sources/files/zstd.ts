/**
 * Decompresses zstd files. Node's decoder can stop silently after the first frame, and accepts a truncated one. So the frames
 * are found here (RFC 8878, section 3.1), and each gets its own decoder.
 */
import { pipeline, Readable, type Transform } from 'node:stream';

type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

const MAGIC = 0xfd2fb528;
const PREFIX_BYTES = 4;
const RLE_BLOCK = 1;
const SKIP_BYTES_MAX = 1024 * 1024;

/** Node.js 22.15 and later have a decoder. An import would see only the exports of the version that built the bundle. */
function builtInDecoder(): (() => Transform) | undefined {
  const zlib = 'getBuiltinModule' in process ? process.getBuiltinModule('node:zlib') : {};
  return (zlib as { readonly createZstdDecompress?: () => Transform }).createZstdDecompress;
}

export const canReadZstd = (): boolean => builtInDecoder() !== undefined;

const isSkippable = (magic: number): boolean => magic >>> 4 === 0x184d2a5;

/** Recognizes a zstd file by its first 8 bytes. The Collector's file exporter writes a length before each frame. */
export const isZstd = (head: Buffer): boolean =>
  head.length >= 4 && (head.readUInt32LE() === MAGIC || isSkippable(head.readUInt32LE()) || hasLengthPrefix(head));

const hasLengthPrefix = (head: Buffer): boolean => head.length >= 8 && head.readUInt32LE(PREFIX_BYTES) === MAGIC;

/** The content of all frames. Throws if the file is damaged. `head` is its start. */
export async function* zstdContent(
  chunks: Chunks,
  head: Buffer,
  createDecoder = builtInDecoder(),
): AsyncGenerator<Buffer> {
  if (createDecoder === undefined) throw new Error('zstd needs Node.js 22.15 or later');
  const isPrefixed = hasLengthPrefix(head);
  const reader = new ByteReader(chunks);
  try {
    while (await reader.has(1)) {
      if (isPrefixed) await reader.take(PREFIX_BYTES);
      const magic = await reader.take(4);
      if (isSkippable(magic.readUInt32LE())) {
        await reader.skip((await reader.take(4)).readUInt32LE());
        continue;
      }
      if (magic.readUInt32LE() !== MAGIC) throw new Error('the zstd data is damaged');
      let first: number | undefined;
      // Errors reach the caller through the returned stream.
      const content: AsyncIterable<Buffer> = pipeline(
        Readable.from(frameBytes(magic, reader), { highWaterMark: 1 }),
        createDecoder(),
        () => undefined,
      );
      for await (const chunk of content) {
        first ??= chunk[0];
        yield chunk;
      }
      // The exporter's JSON documents have no line ends. Its protobuf messages need no separator.
      if (isPrefixed && first === 0x7b) yield Buffer.from('\n');
    }
  } finally {
    await reader.close();
  }
}

async function* frameBytes(magic: Buffer, reader: ByteReader): AsyncGenerator<Buffer> {
  const descriptor = await reader.take(1);
  const flags = descriptor.readUInt8();
  const isSingleSegment = (flags & 0x20) !== 0;
  const sizeBytes = flags >>> 6 === 0 ? Number(isSingleSegment) : 2 ** (flags >>> 6);
  const dictionaryBytes = (2 ** (flags & 3)) >>> 1;
  yield Buffer.concat([magic, descriptor, await reader.take(Number(!isSingleSegment) + dictionaryBytes + sizeBytes)]);
  for (let isLast = false; !isLast;) {
    const header = await reader.take(3);
    const bits = header.readUIntLE(0, 3);
    isLast = (bits & 1) === 1;
    const blockBytes = ((bits >>> 1) & 3) === RLE_BLOCK ? 1 : bits >>> 3;
    const checksumBytes = isLast && (flags & 4) !== 0 ? 4 : 0;
    yield Buffer.concat([header, await reader.take(blockBytes + checksumBytes)]);
  }
}

/** Reads exact numbers of bytes from a stream of chunks. */
class ByteReader {
  readonly #chunks: AsyncGenerator<Uint8Array>;
  #pending = Buffer.alloc(0);

  constructor(chunks: Chunks) {
    this.#chunks = (async function* () {
      yield* chunks;
    })();
  }

  async has(count: number): Promise<boolean> {
    while (this.#pending.length < count) {
      const next = await this.#chunks.next();
      if (next.done === true) return false;
      this.#pending = Buffer.concat([this.#pending, next.value]);
    }
    return true;
  }

  async take(count: number): Promise<Buffer> {
    if (!(await this.has(count))) throw new Error('the zstd data is truncated');
    const bytes = this.#pending.subarray(0, count);
    this.#pending = this.#pending.subarray(count);
    return bytes;
  }

  async skip(count: number): Promise<void> {
    for (let left = count; left > 0; left -= SKIP_BYTES_MAX) await this.take(Math.min(left, SKIP_BYTES_MAX));
  }

  async close(): Promise<void> {
    await this.#chunks.return(undefined);
  }
}
