/** Requests that are small on the wire but expensive to decode, for tests of the receiver's limits. */

export interface Oversized {
  readonly name: string;
  readonly encoding: 'json' | 'protobuf';
  /** Builds a body with about `count` items. */
  readonly build: (count: number) => Buffer;
}

/** A length-delimited protobuf field. */
function field(id: number, content: Buffer): Buffer {
  const length: number[] = [];
  for (let rest = content.length; length.length === 0 || rest > 0; rest >>>= 7)
    length.push((rest & 0x7f) | (rest > 0x7f ? 0x80 : 0));
  return Buffer.concat([Buffer.from([(id << 3) | 2, ...length]), content]);
}

const emptyFields = (id: number, count: number): Buffer => Buffer.alloc(2 * count, field(id, Buffer.alloc(0)));
const inFields = (ids: readonly number[], content: Buffer): Buffer =>
  ids.reduceRight((inner, id) => field(id, inner), content);

const json = (name: string, before: string, item: string, after: string): Oversized => ({
  name,
  encoding: 'json',
  build: (count) => Buffer.from(`${before}${`${item},`.repeat(count)}${item}${after}`),
});
const protobuf = (name: string, path: readonly number[], id: number): Oversized => ({
  name,
  encoding: 'protobuf',
  build: (count) => inFields(path, emptyFields(id, count)),
});

const SPANS = '{"resourceSpans":[{"scopeSpans":[{"spans":[';

export const OVERSIZED: readonly Oversized[] = [
  json('empty spans', SPANS, '{}', ']}]}]}'),
  json('empty resources', '{"resourceSpans":[', '{}', ']}'),
  json('empty attributes', `${SPANS}{"name":"\\"","attributes":[`, '{}', ']}]}]}]}'),
  json('numbers in an unknown field', '{"other":[', '0', ']}'),
  json('a list of empty Zipkin spans', '[', '{}', ']'),
  { name: 'nested arrays', encoding: 'json', build: (count) => Buffer.from('['.repeat(count) + ']'.repeat(count)) },
  protobuf('empty spans', [1, 2], 2),
  protobuf('empty resources', [], 1),
  protobuf('empty resource attributes', [1, 1], 1),
  protobuf('empty events', [1, 2, 2], 11),
  protobuf('empty links', [1, 2, 2], 13),
  protobuf('empty array elements', [1, 2, 2, 9, 2, 5], 1),
];
