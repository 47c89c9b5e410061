import { expect, test } from '@jest/globals';
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import protobuf from 'protobufjs/minimal.js';
import { decodeProtobuf } from './decode.ts';

/** Each line is one object, as a Kubernetes 1.34 API server returned it in both encodings. */
const samples = readFileSync(`${import.meta.dirname}/testdata/kubernetes-1.34.jsonl`, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as { protobuf: string; json: { kind: string } });

/** Go's JSON has `null` or `{}` for some unset fields, which protobuf cannot distinguish from absent ones. */
const withoutUnset = (object: unknown): unknown =>
  JSON.parse(JSON.stringify(object), (_, value: unknown) =>
    ['null', '{}'].includes(JSON.stringify(value)) ? undefined : value,
  );

const field = (number: number, value: Buffer | string) =>
  Buffer.from(
    protobuf.Writer.create()
      .uint32(number * 8 + 2)
      .bytes(Buffer.from(value))
      .finish(),
  );
const body = (kind: string, raw: Buffer) =>
  Buffer.concat([Buffer.from('k8s\0'), field(1, field(2, kind)), field(2, raw)]);

test.each(samples)('a $json.kind decodes to the JSON that Kubernetes gives for it', ({ protobuf: bytes, json }) => {
  expect(withoutUnset(decodeProtobuf(Buffer.from(bytes, 'base64')))).toEqual({ ok: true, value: withoutUnset(json) });
});

test.each([
  ['a field that is not in the table', body('Pod', field(2, field(1, field(1, 'volume')))), 'field 1 of PodSpec'],
  ['an unknown kind', body('Secret', Buffer.alloc(0)), '"Secret" is not supported'],
])('%s is rejected, not dropped', (_, bytes, message) => {
  expect(decodeProtobuf(bytes)).toEqual({ ok: false, message: expect.stringContaining(message) });
});

test('a body that is cut inside the object is rejected', async () => {
  const bytes = Buffer.from(samples[1]!.protobuf, 'base64');
  await fc.assert(
    fc.property(fc.integer({ min: 40, max: bytes.length - 10 }), (end) => !decodeProtobuf(bytes.subarray(0, end)).ok),
  );
});
