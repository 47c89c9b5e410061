import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount } from '../../../testing/index.ts';
import { recordedRequests, toOtlpProtobuf } from '../../../extras/spans/testing/otlp.ts';
import { collectTrace } from '../../../core/trace/index.ts';
import { createSharingParser, otlpJsonOfProtobuf } from '../formats/otlp-protobuf.ts';
import { decodeOtlpJson, openSpanSource } from '../index.ts';
import { ByteCache } from './byte-cache.ts';
import { OtlpJsonParser } from './otlp-json-parser.ts';

const attempt = (parse: () => unknown): string | undefined => {
  try {
    return JSON.stringify(parse());
  } catch {
    return undefined;
  }
};

/** Replaces, inserts or removes a few bytes. */
const damaged = (bytes: Buffer, replacement: fc.Arbitrary<Uint8Array>): fc.Arbitrary<Buffer> =>
  fc
    .tuple(fc.noBias(fc.nat(bytes.length)), fc.nat(2), replacement)
    .map(([at, removed, added]) => Buffer.concat([bytes.subarray(0, at), added, bytes.subarray(at + removed)]));

const attributes = [
  { key: 'a', value: { stringValue: 'é"},\\' } },
  { key: 'b', value: { intValue: 1 } },
  { key: 'b', value: { intValue: 12 } },
];
const span = {
  traceId: '1'.padStart(32, '0'),
  spanId: 'b2'.repeat(8),
  parentSpanId: '',
  name: 'x',
  kind: 5,
  startTimeUnixNano: '1798223932058281482',
  endTimeUnixNano: '1798223932624949414',
  attributes,
  status: { code: 2, message: 'no' },
  droppedLinksCount: 1,
};
const request = {
  resourceSpans: [
    {
      resource: { attributes: [] },
      scopeSpans: [
        {
          spans: [
            span,
            { ...span, droppedLinksCount: 12 },
            {
              ...span,
              parentSpanId: span.spanId,
              attributes: undefined,
              status: undefined,
              droppedLinksCount: undefined,
            },
            {},
          ],
        },
      ],
    },
  ],
};

const decoded = (document: unknown) => decodeOtlpJson(document, { source: 'spans', line: 1 });

describe('the JSON parser', () => {
  test.each([0, 1])('agrees with JSON.parse at an indentation of %d', (indentation) => {
    const parser = new OtlpJsonParser();
    for (const value of [request, ...recordedRequests('tickets/good').map((text) => JSON.parse(text) as object)])
      expect(JSON.stringify(decoded(parser.parse(Buffer.from(JSON.stringify(value, null, indentation)))))).toBe(
        JSON.stringify(decoded(value)),
      );
  });

  test('never accepts damaged text that JSON.parse rejects or reads differently', async () => {
    const parser = new OtlpJsonParser();
    const bytes = Buffer.from(JSON.stringify(request));
    const tokens = fc.constantFrom(
      '',
      ...'{}[],:"\\ \t\f01Aé'.split(''),
      '"__proto__":{},',
      '"spans":[1],',
      '"name":2,',
      '"parent_span_id":"1",',
      '"parentSpanId":null,',
      '"spanId":"1",',
      '"status":{},',
      '"flags":1,',
    );
    await fc.assert(
      fc.property(
        damaged(
          bytes,
          tokens.map((token) => Buffer.from(token)),
        ),
        (text) => {
          parser.parse(bytes);
          const parsed = parser.parse(text);
          return (
            parsed === undefined ||
            attempt(() => decoded(parsed)) === attempt(() => decoded(JSON.parse(text.toString())))
          );
        },
      ),
      { numRuns: caseCount(1000, 20_000) },
    );
  });
});

test('the protobuf parser agrees with the plain decoder, also on damaged messages', async () => {
  const parse = createSharingParser();
  const bytes = await toOtlpProtobuf(JSON.stringify(request));
  await fc.assert(
    fc.property(damaged(bytes, fc.uint8Array({ maxLength: 2 })), (message) => {
      parse(bytes);
      return attempt(() => parse(message)) === attempt(() => otlpJsonOfProtobuf(message));
    }),
    { numRuns: caseCount(500, 20_000) },
  );
});

test('the byte cache finds only what was added at that position, also after it has been emptied', () => {
  const cache = new ByteCache<number>();
  const find = (text: string): number | undefined => {
    cache.setInput(Buffer.from(text));
    return cache.find(1)?.value;
  };
  const wrong: number[] = [];
  for (let value = 0; value < 3000; value++) {
    const text = ` ${value};`.padEnd(1000, '.');
    const before = find(text);
    cache.add(1, text.length - 1, value);
    if (before !== undefined || find(`${text}more`) !== value || find(text.slice(0, -1)) !== undefined)
      wrong.push(value);
  }
  expect(wrong).toEqual([]);
  expect([0, 2990].map((value) => find(` ${value};`.padEnd(1000, '.')))).toEqual([undefined, 2990]);
});

test.each(['tickets/bug-worker-crash', 'claims/good', 'quotes/good'])(
  'shared attributes do not change the events of %s',
  async (name) => {
    // Small JSON inputs are left to JSON.parse, so a large empty document comes first.
    const text = ['{}', `{${' '.repeat(2 ** 21)}}`, ...recordedRequests(name)].join('\n');
    const eventsOf = async (shareAttributes: boolean) => {
      const source = await openSpanSource([{ name, read: () => [Buffer.from(text)] }], { shareAttributes });
      return (await collectTrace(source).finally(source.dispose)).value.events;
    };
    const [shared, plain] = [await eventsOf(true), await eventsOf(false)];
    expect(JSON.stringify(shared)).toBe(JSON.stringify(plain));
    const hasShared = (events: typeof plain) => events.some(({ event }) => Object.isFrozen(event.attributes));
    expect([shared, plain].map(hasShared)).toEqual([true, false]);
  },
);
