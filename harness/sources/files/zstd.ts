/** Recognizes zstd files (RFC 8878), and reads those of the Collector's file exporter, which writes a length before each frame. */
import { type Chunks, decompress } from './decompressor.ts';

const MAGIC = 0xfd2fb528;
const PREFIX_BYTES = 4;

const isSkippable = (magic: number): boolean => magic >>> 4 === 0x184d2a5;

/** Whether a file with this start is plain zstd. */
export const isZstd = (head: Buffer): boolean =>
  head.length >= 4 && (head.readUInt32LE() === MAGIC || isSkippable(head.readUInt32LE()));

/** Whether a file with these first 8 bytes is the Collector's. */
export const hasLengthPrefix = (head: Buffer): boolean => head.length >= 8 && head.readUInt32LE(PREFIX_BYTES) === MAGIC;

/** The content of all frames in a file of the Collector. Throws if the file is damaged. */
export async function* prefixedContent(chunks: Chunks): AsyncGenerator<Buffer> {
  for await (const frame of framesOf(chunks)) {
    let first: number | undefined;
    for await (const chunk of decompress([frame], 'zstd')) {
      first ??= chunk[0];
      yield chunk;
    }
    // The exporter's JSON documents have no line ends. Its protobuf messages need no separator.
    if (first === 0x7b) yield Buffer.from('\n');
  }
}

/** The chunks are joined only once a frame is complete, so a long frame is not copied for each of them. */
async function* framesOf(chunks: Chunks): AsyncGenerator<Buffer> {
  let held: Uint8Array[] = [];
  let heldBytes = 0;
  let neededBytes = PREFIX_BYTES;
  for await (const chunk of chunks) {
    held.push(chunk);
    heldBytes += chunk.length;
    if (heldBytes < neededBytes) continue;
    let rest = Buffer.concat(held);
    for (; rest.length >= (neededBytes = endOfFrame(rest)); rest = rest.subarray(neededBytes))
      yield rest.subarray(PREFIX_BYTES, neededBytes);
    held = [rest];
    heldBytes = rest.length;
  }
  if (heldBytes > 0) throw new Error('the zstd data is truncated');
}

const endOfFrame = (bytes: Buffer): number => PREFIX_BYTES + (bytes.length < PREFIX_BYTES ? 0 : bytes.readUInt32BE());
