/** Turns bytes into text, for every input. */
import { isUtf8 } from 'node:buffer';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

const NEWLINE = 0x0a;
/** A longer line is decoded in parts. */
const HELD_BYTES_MAX = 4 * 1024 * 1024;

/** The decoding of the WHATWG Encoding Standard: a byte order mark decides, and what is not UTF-8 is Windows-1252. */
export const textOf = (bytes: Uint8Array): string => legacyHookDecode(bytes, isUtf8(bytes) ? 'utf-8' : 'windows-1252');

/** The text of a stream in whole lines. Each line is decoded alone, since a log has whatever bytes its clients send. */
export async function* textsOf(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<string> {
  let held = Buffer.alloc(0);
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([held, chunk]);
    const end = bytes.length > HELD_BYTES_MAX ? endOfAscii(bytes) : bytes.lastIndexOf(NEWLINE) + 1;
    held = bytes.subarray(end);
    yield textOfLines(bytes.subarray(0, end));
  }
  yield textOfLines(held);
}

/** No character continues behind an ASCII byte. */
const endOfAscii = (bytes: Buffer): number => bytes.findLastIndex((byte) => byte < 0x80) + 1 || bytes.length;

function textOfLines(bytes: Buffer): string {
  if (isUtf8(bytes)) return textOf(bytes);
  return bytes.toString('latin1').replace(/^.*[\x80-\xff].*$/gm, (line) => textOf(Buffer.from(line, 'latin1')));
}
