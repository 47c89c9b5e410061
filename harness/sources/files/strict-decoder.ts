/** Decodes the chunks of a file as UTF-8. */
import { isAscii } from 'node:buffer';

/** Throws for invalid UTF-8. It reads ASCII itself, because `TextDecoder` gives strings that are slower to parse. */
export function createStrictDecoder(): (chunk: Uint8Array, stream: boolean) => string {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let mayHoldBytes = false;
  return (chunk, stream) => {
    if (!mayHoldBytes && isAscii(chunk))
      return Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length).toString('latin1');
    mayHoldBytes = (chunk.at(-1) ?? 0x80) >= 0x80;
    return decoder.decode(chunk, { stream });
  };
}
