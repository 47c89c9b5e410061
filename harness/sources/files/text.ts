/** Turns bytes into text, for every input. */
import { isUtf8 } from 'node:buffer';
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

const NEWLINE = 0x0a;
/** A longer line is decoded in parts. */
const HELD_BYTES_MAX = 4 * 1024 * 1024;

/**
 * The decoding of the WHATWG Encoding Standard, in which a byte order mark decides. Without one, a line that is not
 * UTF-8 is Windows-1252. Each line counts alone, since a log has whatever bytes its clients send.
 */
export function textOf(bytes: Uint8Array): string {
  if (isUtf8(bytes) || getBOMEncoding(bytes) !== null) return legacyHookDecode(bytes, 'utf-8');
  return Buffer.from(bytes)
    .toString('latin1')
    .replace(/^.*[\x80-\xff].*$/gm, (line) => textOfLine(Buffer.from(line, 'latin1')));
}

const textOfLine = (bytes: Buffer): string => legacyHookDecode(bytes, isUtf8(bytes) ? 'utf-8' : 'windows-1252');

/** The text of a stream, in whole lines. `contentOf` has converted UTF-16. */
export async function* textsOf(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<string> {
  let held = Buffer.alloc(0);
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([held, chunk]);
    const end = bytes.length > HELD_BYTES_MAX ? endOfAscii(bytes) : bytes.lastIndexOf(NEWLINE) + 1;
    held = bytes.subarray(end);
    yield textOf(bytes.subarray(0, end));
  }
  yield textOf(held);
}

/** No character continues behind an ASCII byte. */
const endOfAscii = (bytes: Buffer): number => bytes.findLastIndex((byte) => byte < 0x80) + 1 || bytes.length;
