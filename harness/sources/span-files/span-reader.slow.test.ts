import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { gzipSync } from 'node:zlib';
import { caseCount } from '../../testing/index.ts';
import {
  recordedSpans,
  toJaegerJson,
  toOtlpJson,
  toOtlpProtobuf,
  toZipkinJson,
} from '../../extras/spans/testing/otlp.ts';
import { collectTrace, type Trace } from '../../core/trace/index.ts';
import { DocumentSplitter } from './framing/json-splitters.ts';
import { holdsSpans, openSpanSource, readSpans, traceOfSpans, type SpanSourceOptions } from './index.ts';
import type { ByteInput } from '../files/index.ts';
import { SpanStore } from './store/span-store.ts';

const all = recordedSpans('shop/good');
const checkouts = all.filter(({ attributes }) => attributes['url.path'] === '/checkout').slice(0, 2);
const spans = all.filter((span) => checkouts.some(({ traceId }) => traceId === span.traceId));
const requests = [spans.slice(0, 30), spans.slice(30)].map(toOtlpJson);
const messages = await Promise.all(requests.map(toOtlpProtobuf));

function input(content: string | Buffer, chunkBytes = 4099): ByteInput {
  const bytes = Buffer.from(content);
  return {
    name: 'spans',
    *read() {
      for (let at = 0; at < bytes.length; at += chunkBytes) yield bytes.subarray(at, at + chunkBytes);
    },
  };
}

async function read(content: string | Buffer, options?: SpanSourceOptions) {
  const source = await openSpanSource([input(content)], options);
  return collectTrace(source).finally(source.dispose);
}

const arrows = ({ events }: Trace) =>
  events.map(({ event }) => [event.from, event.to, event.kind, event.label, event.status, event.time].join());
const prefixed = (message: Buffer) =>
  Buffer.concat([Buffer.from(message.length.toString(16).padStart(8, '0'), 'hex'), message]);
const otlp = (span: object) =>
  JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans: [{ traceId: 'a1', spanId: 'b2', ...span }] }] }] });

describe.each([
  ['OTLP JSON on one line', toOtlpJson(spans)],
  ['OTLP JSON lines with logs and empty requests', ['{}', '{"resourceLogs":[]}', ...requests, ''].join('\r\n')],
  [
    'pretty-printed OTLP documents',
    `\n${requests.map((text) => JSON.stringify(JSON.parse(text), null, 1)).join('\n')}`,
  ],
  ['OTLP JSON in UTF-16', Buffer.from(`\ufeff${requests.join('\n')}`, 'utf16le')],
  ['OTLP protobuf', Buffer.concat(messages)],
  ['OTLP protobuf with length prefixes', Buffer.concat(messages.map(prefixed))],
  ['Jaeger JSON', toJaegerJson(spans)],
  ['Zipkin with shared span IDs', toZipkinJson(spans)],
  ['a Zipkin list of traces, with every span twice', `[${toZipkinJson(spans)},${toZipkinJson(spans)}]`],
])('%s', (_, content) => {
  test('is detected and gives the same events, gzipped or not', async () => {
    for (const bytes of [content, gzipSync(content)]) {
      expect(await holdsSpans(input(bytes))).toBe(true);
      const { value, diagnostics } = await read(bytes);
      expect(diagnostics).toEqual([]);
      expect(value.events.length).toBeGreaterThan(20);
      expect(arrows(value)).toEqual(arrows(traceOfSpans(spans)));
    }
  });

  test('is an error when truncated', async () => {
    expect((await read(Buffer.from(content).subarray(0, -40))).diagnostics).toMatchObject([
      { code: 'SPN402', severity: 'error' },
    ]);
  });
});

test.each([
  '{"kind":"begin"}\n',
  '{"traceId":"a1","id":"b2","from":"A","to":"B","kind":"call","label":"x","data":[]}\n',
  '\n[{"seq":1,"from":"A","to":"B","kind":"call","label":"x","attributes":{"operationName":"q"}}]',
  '[]',
  '',
])('a native trace is not taken for spans: %j', async (text) => {
  expect(await holdsSpans(input(text))).toBe(false);
});

test('base64 IDs, enum names and snake_case are accepted', async () => {
  const span = {
    trace_id: 'AAAAAAAAAAAAAAAAAAAA/w==',
    span_id: 'AB',
    parent_span_id: 'AAAAAAAAAAA=',
    kind: 'SPAN_KIND_CLIENT',
    status: { code: 'STATUS_CODE_ERROR' },
    start_time_unix_nano: '1798174565778999999',
  };
  const { value } = await readSpans(
    input(JSON.stringify({ batches: [{ instrumentationLibrarySpans: [{ spans: [span] }] }] })),
  );
  expect(value).toMatchObject([
    {
      traceId: 'ff'.padStart(32, '0'),
      spanId: 'ab'.padStart(16, '0'),
      parentSpanId: undefined,
      kind: 'client',
      status: 'error',
      startMs: 1798174565778.999,
    },
  ]);
});

test('every attribute type reads the same from JSON and protobuf', async () => {
  const cases = [
    [{ stringValue: '' }, ''],
    [{ boolValue: false }, false],
    [{ intValue: '0' }, 0],
    [{ intValue: '-5' }, -5],
    [{ intValue: '9007199254740993' }, '9007199254740993'],
    [{ doubleValue: 1.5 }, 1.5],
    [{ bytesValue: 'AQI=' }, 'AQI='],
    [{ arrayValue: { values: [{ stringValue: 'é' }] } }, 'é'],
    [{ kvlistValue: { values: [{ key: 'a', value: { intValue: 1 } }] } }, '{"a":1}'],
  ];
  const json = otlp({ attributes: cases.map(([value], at) => ({ key: `k${at}`, value })) });
  for (const content of [json, await toOtlpProtobuf(json)])
    expect(Object.values((await readSpans(input(content, 1))).value[0]!.attributes)).toEqual(
      cases.map(([, value]) => value),
    );
});

test.each<[string, number, string | Buffer, SpanSourceOptions]>([
  ['SPN401', 2, `${otlp({})}\n{"resourceSpans":[oops\n${otlp({})}`, {}],
  ['SPN401', 2, `${otlp({})}\n{"level":"info"}`, {}],
  ['SPN401', 3, '{"resourceSpans":[\n{},\n{"scopeSpans":7}]}', {}],
  ['SPN401', 1, '[{"traceId":"a","id":"b","binaryAnnotations":[]}]', {}],
  ['SPN403', 1, requests.join('\n'), { documentBytesMax: 1000 }],
  ['SPN404', 1, gzipSync(otlp({})).subarray(0, -20), {}],
  ['SPN406', 1, '{"resourceMetrics":[]}', {}],
  ['SPN408', 1, requests.join('\n'), { groupSpansMax: 5 }],
])('bad input gives %s at line %i', async (code, line, content, options) => {
  expect((await read(content, options)).diagnostics).toMatchObject([{ code, line, severity: 'error' }]);
});

test.each([
  ['SPN405', otlp({ spanId: 'not hex' }), /1 invalid span/],
  ['SPN405', '{"trace":{"resourceSpans":[]},"status":"PARTIAL"}', /Tempo/],
  ['SPN405', '{"data":null,"errors":[{"msg":"trace not found"}]}', /trace not found/],
  ['SPN402', '{"resourceSp', /truncated/],
])('%s records lost spans in the trace: %s', async (code, text, loss) => {
  const { value, diagnostics } = await read(`${otlp({})}\n${text}`, { partial: true });
  expect(diagnostics).toMatchObject([{ code, line: 2, severity: 'warning' }]);
  expect(value.losses).toEqual([expect.stringMatching(loss)]);
});

test('a JSON list is cut into its elements at any chunk size', async () => {
  const elements = fc.array(fc.oneof(fc.jsonValue(), fc.constantFrom('\\', '"],[', { data: [1, 2] })), {
    minLength: 1,
  });
  await fc.assert(
    fc.property(elements, fc.integer({ min: 1, max: 9 }), (data, size) => {
      const splitter = new DocumentSplitter(Infinity);
      const chunks = [...(input(JSON.stringify({ data }, null, 1), size).read() as Iterable<Buffer>)];
      const documents = chunks
        .flatMap((chunk) => [...splitter.push(chunk)])
        .map(({ bytes }) => JSON.stringify(JSON.parse(bytes.toString())));
      expect(documents).toEqual(data.map((element) => JSON.stringify({ data: [element] })));
    }),
    { numRuns: caseCount(30, 2000) },
  );
});

test('sorting on disk gives the events of the in-memory conversion, whatever the span order and buffer sizes', async () => {
  const some = all.slice(0, 200);
  const events = (trace: Trace) => JSON.stringify(trace.events.map(({ event }) => event));
  await fc.assert(
    fc.property(
      fc.shuffledSubarray(some, { minLength: some.length }),
      fc.integer({ min: 2000, max: 9000 }),
      fc.integer({ min: 1, max: 90 }),
      async (shuffled, bufferBytes, batchSpans) => {
        const { value } = await read(toOtlpJson([...shuffled, ...shuffled.slice(0, 20)]), { bufferBytes, batchSpans });
        expect(events(value)).toBe(events(traceOfSpans(some)));
      },
    ),
    { numRuns: caseCount(3, 100) },
  );
});

test('the store keeps linked traces together, and every field even when its string table is full', async () => {
  const first = {
    ...spans[0]!,
    attributes: Object.fromEntries(Array.from({ length: 66_000 }, (_, at) => [`k${at}`, `é${at}`])),
  };
  const attributes = { 'messaging.system': 'kafka', yes: true, no: false, half: 0.5 };
  const second = {
    ...first,
    traceId: 'f'.repeat(32),
    kind: 'consumer' as const,
    attributes,
    links: [{ traceId: first.traceId, spanId: first.spanId }],
  };
  const store = new SpanStore({ bufferBytes: 1, batchSpans: 1 });
  for (const span of [first, second]) await store.add([span]);
  const batches = [];
  for await (const batch of (await store.sort()).batches()) batches.push(batch);
  await store.dispose();
  expect(JSON.stringify(batches) === JSON.stringify([[[first, second]]])).toBe(true);
});
