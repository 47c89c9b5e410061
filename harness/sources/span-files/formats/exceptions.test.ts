import { expect, test } from '@jest/globals';
import type { DecodedSpans } from './fields.ts';
import { decodeJaegerJson } from './jaeger.ts';
import { decodeOtlpJson } from './otlp-json.ts';
import { encodeProtobuf, otlpJsonOfProtobuf } from './otlp-protobuf.ts';
import { topFrameOf } from './stack-frames.ts';
import { decodeZipkinJson } from './zipkin.ts';

test.each([
  [
    'Python',
    `Traceback (most recent call last):
  File "/app/db.py", line 3, in connect
OSError: refused

During handling of the above exception, another exception occurred:

Traceback (most recent call last):
  File "/venv/lib/python3.11/site-packages/celery/app/trace.py", line 453, in trace_task
    R = retval = fun(*args, **kwargs)
  File "/app/tasks.py", line 12, in welcome
    render(user)
  File "/venv/lib/python3.11/site-packages/jinja2/loaders.py", line 204, in get_source
jinja2.exceptions.TemplateNotFound: welcome.html`,
    'welcome (/app/tasks.py:12)',
  ],
  [
    'Java',
    `java.lang.NumberFormatException: For input string: "x"
\tat java.base/java.lang.Integer.parseInt(Integer.java:668)
\tat app//shop.Orders$Parser.lambda$read$0(Orders.java:41)
\tat shop.Orders.create(Orders.java:17)`,
    'shop.Orders$Parser.lambda$read$0 (Orders.java:41)',
  ],
  [
    'Go',
    `goroutine 7 [running]:
go.opentelemetry.io/otel/sdk/trace.recordStackTrace()
\t/go/pkg/mod/go.opentelemetry.io/otel/sdk@v1.31.0/trace/span.go:512 +0x5f
panic({0x8f1a20?, 0xd3c5f0?})
\t/usr/lib/go/src/runtime/panic.go:785 +0x132
main.(*server).charge(0xc000112000, {0x9f0c48, 0xc0001a2000})
\t/src/pay/main.go:88 +0x1d4`,
    'main.(*server).charge (/src/pay/main.go:88)',
  ],
  [
    'Node',
    `error: relation "orders" does not exist
    at /app/node_modules/pg/lib/client.js:545:17
    at process.processTicksAndRejections (node:internal/process/task_queues:95:5)
    at async createOrder (file:///app/orders.mjs:21:3)`,
    'createOrder (/app/orders.mjs:21)',
  ],
  ['Node, without a name', 'Error: x\n    at C:\\app\\main.js:4:9', 'C:\\app\\main.js:4'],
  [
    '.NET',
    'System.InvalidOperationException: Sequence contains no elements\r\n   at System.Linq.ThrowHelper.ThrowNoElementsException()\r\n   at Shop.Orders.Create(Int32 id, String sku) in C:\\src\\Orders.cs:line 42\r\n',
    'Shop.Orders.Create (C:\\src\\Orders.cs:42)',
  ],
  [
    'Java, below drivers',
    'x\n\tat redis.clients.jedis.Jedis.get(Jedis.java:4)\n\tat com.sun.net.Filter.run(Filter.java:9)\n\tat shop.Cart.load(Cart.java:7)',
    'shop.Cart.load (Cart.java:7)',
  ],
  [
    'Go, below the standard library and a vendored module',
    'os.Open()\n\t/usr/local/go/src/os/file.go:3\nlib.Do()\n\t/go/src/pay/vendor/lib/do.go:4\nmain.pay()\n\t/go/src/pay/main.go:5',
    'main.pay (/go/src/pay/main.go:5)',
  ],
  [
    'Python, below generated code',
    ' File "app.py", line 3, in <module>\n File "<string>", line 2, in run',
    '<module> (app.py:3)',
  ],
  ['only a library', 'Error: x\n    at connect (node:net:1595:16)', 'connect (node:net:1595)'],
  ['no known format', 'something went wrong at noon', undefined],
])('the top frame of a stack trace: %s', (_, stack, frame) => {
  expect(topFrameOf(stack)).toBe(frame);
});

const ORIGIN = { source: 'spans.json', line: 1 };
const [traceId, spanId] = ['ab'.repeat(16), 'cd'.repeat(8)];
const FIELDS = {
  'exception.type': 'KeyError',
  'exception.message': 'template\n[parameters: (42,)]',
  'exception.stacktrace': 'Traceback (most recent call last):\n  File "tasks.py", line 12, in welcome\n',
};
const attributesOf = ({ spans }: DecodedSpans): unknown => spans[0]?.attributes;

const request = (span: object): object => ({
  resourceSpans: [{ resource: {}, scopeSpans: [{ spans: [{ traceId, spanId, status: { code: 2 }, ...span }] }] }],
});
const otlp = (span: object): DecodedSpans => decodeOtlpJson(request(span), ORIGIN);
const events = [
  {
    name: 'exception',
    attributes: Object.entries(FIELDS).map(([key, stringValue]) => ({ key, value: { stringValue } })),
  },
];
const protobuf = (): DecodedSpans => {
  const ids = { traceId: Buffer.from(traceId, 'hex'), spanId: Buffer.from(spanId, 'hex') };
  return decodeOtlpJson(otlpJsonOfProtobuf(encodeProtobuf('request', request({ ...ids, events }))), ORIGIN);
};
const jaeger = (log: object): DecodedSpans => {
  const logs = [{ fields: Object.entries(log).map(([key, value]: [string, unknown]) => ({ key, value })) }];
  const span = { traceID: traceId, spanID: spanId, startTime: 1, tags: [{ key: 'error', value: true }], logs };
  return decodeJaegerJson({ data: [{ spans: [span], processes: {} }] }, ORIGIN);
};
const zipkin = (error: string, value = ''): DecodedSpans =>
  decodeZipkinJson([{ traceId, id: spanId, tags: { error }, annotations: [{ value }] }], ORIGIN);

test.each([
  ['OTLP/JSON', () => otlp({ events })],
  ['OTLP protobuf', protobuf],
  ['Jaeger', () => jaeger({ event: 'exception', ...FIELDS })],
  [
    'OpenTracing logs',
    () =>
      jaeger({ event: 'error', 'error.kind': 'KeyError', message: 'template', stack: FIELDS['exception.stacktrace'] }),
  ],
  ['Zipkin, from Java', () => zipkin('', `"exception":${JSON.stringify(FIELDS)}`)],
  ['Zipkin, from Python', () => zipkin('true', JSON.stringify({ exception: FIELDS }))],
  ['Zipkin, from the Collector', () => zipkin('true', `exception|${JSON.stringify(FIELDS)}|0`)],
])('a failed span keeps its exception: %s', (_, decode) => {
  expect(attributesOf(decode())).toMatchObject({
    'exception.type': 'KeyError',
    'exception.message': 'template',
    'exception.frame': 'welcome (tasks.py:12)',
  });
});

test('without an exception, the status message is kept', () => {
  expect(attributesOf(otlp({ status: { code: 2, message: 'no stock' }, events: 7 }))).toEqual({
    'exception.message': 'no stock',
  });
  expect(attributesOf(zipkin('no stock', 'exception: {'))).toMatchObject({ 'exception.message': 'no stock' });
});

test('the events of a span that did not fail are not read', () => {
  expect(attributesOf(otlp({ status: {}, events }))).toEqual({});
});

test('a long message is masked before it is shortened', () => {
  const start = `${'x '.repeat(135)}postgres://app:`;
  const message = `${start}s3cretPassw0rds3cretPassw0rd@db/shop ${'y'.repeat(100_000)}`;
  const text = String(otlp({ status: { code: 2, message } }).spans[0]?.attributes['exception.message']);
  expect(text).toContain('postgres://•••@db');
  expect(text).toHaveLength(301);
});
