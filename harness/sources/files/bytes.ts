import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { type Chunks, decompress } from './decompressor.ts';
import { hasLengthPrefix, isZstd, prefixedContent } from './zstd.ts';

/** A named stream of bytes, such as a file. */
export interface ByteInput {
  /** The name to use in messages. */
  readonly name: string;
  /** Starts from the beginning on every call. Chunks must not be overwritten later. */
  readonly read: () => Chunks;
}

/** The first `bytesMin` bytes or more; fewer if the stream is shorter, or a chunk satisfies `isEnough`. */
export async function headOf(
  chunks: Chunks,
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
  yield* hasLengthPrefix(head) ? prefixedContent(input.read()) : decompress(input.read(), codingOf(head));
}

function codingOf(head: Buffer): string {
  if (isZstd(head)) return 'zstd';
  return head.toString('hex', 0, 2) === '1f8b' ? 'gzip' : 'identity';
}

/** Like `decompressed`, and converts text with a byte order mark, as PowerShell writes it, to plain UTF-8. */
export async function* contentOf(input: ByteInput): AsyncGenerator<Buffer> {
  const encoding = getBOMEncoding(await headOf(decompressed(input), 3));
  const decoder = encoding === null ? null : new TextDecoder(encoding);
  for await (const chunk of decompressed(input))
    yield decoder === null ? chunk : Buffer.from(decoder.decode(chunk, { stream: true }));
}
