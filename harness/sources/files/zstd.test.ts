import { Transform } from 'node:stream';
import { text } from 'node:stream/consumers';
import { describe, expect, test } from '@jest/globals';
import { canReadZstd, isZstd, zstdContent } from './zstd.ts';

/** A frame with one uncompressed block. */
function frame(content: string): Buffer {
  const blockHeader = Buffer.alloc(3);
  blockHeader.writeUIntLE((content.length << 3) | 1, 0, 3);
  return Buffer.concat([
    Buffer.from('28b52ffd20', 'hex'),
    Buffer.of(content.length),
    blockHeader,
    Buffer.from(content),
  ]);
}
const prefixed = (bytes: Buffer): Buffer => Buffer.concat([Buffer.of(0, 0, 0, bytes.length), bytes]);
const SKIPPABLE = Buffer.from('502a4d1802000000ffff', 'hex');

/** Decodes exactly one frame of the kind above. */
function mockDecoder(): Transform {
  let bytes = Buffer.alloc(0);
  return new Transform({
    transform(chunk: Buffer, _, done) {
      bytes = Buffer.concat([bytes, chunk]);
      done(null, bytes.length === 9 + bytes[5]! ? bytes.subarray(9) : undefined);
    },
  });
}

describe.each([
  ['a mock decoder', mockDecoder, test],
  ["Node's decoder (needs Node.js 22.15)", undefined, canReadZstd() ? test : test.skip],
])('with %s', (_name, decoder, testIfPossible) => {
  async function read(parts: Buffer[]): Promise<string> {
    const bytes = Buffer.concat(parts);
    expect(isZstd(bytes)).toBe(true);
    const content = await text(zstdContent([bytes], bytes, decoder));
    const singleBytes = [...bytes].map((byte) => Buffer.of(byte));
    expect(await text(zstdContent(singleBytes, bytes, decoder))).toBe(content);
    return content;
  }

  testIfPossible('every frame is read', async () => {
    expect(await read([SKIPPABLE, frame('{"a"'), SKIPPABLE, frame(':1}')])).toBe('{"a":1}');
  });

  testIfPossible("the Collector's length-prefixed frames become JSON lines", async () => {
    expect(await read([frame('{"a":1}'), frame('{"b":2}')].map(prefixed))).toBe('{"a":1}\n{"b":2}\n');
  });

  testIfPossible('a truncated frame or trailing text is an error', async () => {
    await expect(read([frame('a'), frame('bcd').subarray(0, -1)])).rejects.toThrow('truncated');
    await expect(read([frame('a'), Buffer.from('more')])).rejects.toThrow('damaged');
  });
});
