import { text } from 'node:stream/consumers';
import { zstdCompressSync as frame } from 'node:zlib';
import { expect, test } from '@jest/globals';
import { decompressed } from './bytes.ts';

const prefixed = (bytes: Buffer): Buffer => Buffer.concat([Buffer.of(0, 0, 0, bytes.length), bytes]);
const SKIPPABLE = Buffer.from('502a4d1802000000ffff', 'hex');

async function read(parts: Buffer[]): Promise<string> {
  const bytes = Buffer.concat(parts);
  const content = await text(decompressed({ name: 'f', read: () => [bytes] }));
  expect(await text(decompressed({ name: 'f', read: () => [...bytes].map((byte) => Buffer.of(byte)) }))).toBe(content);
  return content;
}

test('a truncated frame or trailing text is an error', async () => {
  const cut = frame('bcd').subarray(0, -1);
  await expect(read([frame('a'), cut])).rejects.toThrow('unexpected end');
  await expect(read([frame('a'), Buffer.from('more')])).rejects.toThrow('junk');
  await expect(read([frame('a'), cut].map(prefixed))).rejects.toThrow('unexpected end');
  await expect(read([prefixed(frame('a')), prefixed(frame('b')).subarray(0, -1)])).rejects.toThrow('truncated');
  await expect(read([prefixed(frame('a')), Buffer.of(0)])).rejects.toThrow('truncated');
});

test('every frame is read', async () => {
  expect(await read([SKIPPABLE, frame('{"a"'), SKIPPABLE, frame(':1}')])).toBe('{"a":1}');
});

test("the Collector's length-prefixed frames become JSON lines", async () => {
  expect(await read([frame('{"a":1}'), frame('{"b":2}')].map(prefixed))).toBe('{"a":1}\n{"b":2}\n');
});
