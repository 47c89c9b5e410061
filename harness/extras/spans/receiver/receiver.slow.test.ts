import grpc from '@grpc/grpc-js';
import { afterEach, describe, expect, test } from '@jest/globals';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import https from 'node:https';
import { connect } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { loadProtobuf, type Span } from '../../../sources/span-files/index.ts';
import { OVERSIZED } from '../testing/oversized.ts';
import { recordedSpans, toOtlpJson, toOtlpProtobuf } from '../testing/otlp.ts';
import { exporterEnvironment, startReceiver, type Receiver, type ReceiverOptions } from './index.ts';

const spans = recordedSpans('shop/good').slice(0, 3);
const json = toOtlpJson(spans);
const protobuf = await toOtlpProtobuf(json);
const partlyInvalid = toOtlpJson([...spans, { ...spans[0]!, traceId: '' }]);
const large = Buffer.alloc(300_000, ' ');
const { otlpMessages } = await loadProtobuf();
const PROTOBUF = { 'content-type': 'application/x-protobuf' };
const TRACE_EXPORT = '/opentelemetry.proto.collector.trace.v1.TraceService/Export';
const GZIP = { 'content-encoding': 'gzip' };

let receiver: Receiver;
let received: Span[];
let damaged: string[];
let rejected: (number | null)[];
let ca: string | undefined;

async function start(options: Partial<ReceiverOptions> = {}) {
  [received, rejected, damaged, ca] = [[], [], [], options.tls?.cert];
  receiver = await startReceiver({
    requestBytesMax: 100_000,
    onSpans: (more) => received.push(...more),
    onRejected: (_, count) => rejected.push(count),
    onDamaged: (traceIds) => damaged.push(...traceIds),
    ...options,
  });
}
afterEach(() => receiver.close());

async function post(body: string | Buffer, headers = {}, path = '/v1/traces', method = 'POST') {
  const request = (ca === undefined ? http : https).request(receiver.url + path, {
    method,
    ca,
    headers: { 'content-type': 'application/json; charset=utf-8', ...headers },
  });
  const [response] = (await once(request.end(body), 'response')) as [http.IncomingMessage];
  return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
}

function exportGrpc(body: Buffer, { gzip = false, authorization = '' } = {}) {
  const credentials =
    ca === undefined ? grpc.credentials.createInsecure() : grpc.credentials.createSsl(Buffer.from(ca));
  const client = new grpc.Client(`ipv4:${new URL(receiver.url).host}`, credentials, {
    'grpc.default_compression_algorithm': grpc.compressionAlgorithms[gzip ? 'gzip' : 'identity'],
    'grpc.enable_http_proxy': 0,
    'grpc.ssl_target_name_override': 'localhost',
  });
  return new Promise((resolve) => {
    client.makeUnaryRequest(
      TRACE_EXPORT,
      () => body,
      (bytes) => otlpMessages.response.decode(bytes).toJSON(),
      null,
      grpc.Metadata.fromHttp2Headers({ authorization }),
      (error, response) => {
        client.close();
        resolve(error?.code ?? response);
      },
    );
  });
}

describe('OTLP/HTTP', () => {
  test.each([
    ['JSON', json, {}, '{}'],
    ['gzipped JSON', gzipSync(json), GZIP, '{}'],
    ['protobuf', protobuf, PROTOBUF, ''],
    ['gzipped protobuf', gzipSync(protobuf), { ...PROTOBUF, ...GZIP }, ''],
  ])('accepts %s on loopback', async (_, body, headers, reply) => {
    await start();
    const response = await post(body, headers);
    expect(receiver.url).toMatch(/^http:\/\/127\.0\.0\.1:/);
    expect([response.status, response.body.toString()]).toEqual([200, reply]);
    expect(received).toEqual(spans.map((span) => ({ ...span, source: '<otlp>', line: 1 })));
  });

  test.each([
    ['invalid JSON', 400, '{"resourceSpans":', {}],
    ['the wrong structure', 400, '{"resourceSpans":[1]}', {}],
    ['a JSON array', 400, '[]', {}],
    ['truncated protobuf', 400, protobuf.subarray(0, -9), PROTOBUF],
    ['invalid gzip', 400, json, GZIP],
    ['a large body', 413, large, {}],
    ['a large chunked body', 413, large, { 'transfer-encoding': 'chunked' }],
    ['a body that is large when decompressed', 413, gzipSync(large), GZIP],
    ['another content type', 415, json, { 'content-type': 'text/plain' }],
    ['another compression', 415, json, { 'content-encoding': 'br' }],
  ])('answers %s with %i and a Status, counts the loss and stays up', async (_, status, body, headers) => {
    await start();
    const response = await post(body, headers);
    expect(response.status).toBe(status);
    expect(response.headers['content-type']).toBe(headers === PROTOBUF ? 'application/x-protobuf' : 'application/json');
    expect(
      headers === PROTOBUF ? otlpMessages.status.decode(response.body) : JSON.parse(response.body.toString()),
    ).toMatchObject({ message: expect.stringMatching(/\w/) });
    expect((await post(json)).status).toBe(200);
    expect([rejected, received.length]).toEqual([[null], 3]);
  });

  test('does not count empty requests, other signals, paths or methods as lost spans', async () => {
    await start();
    const responses = await Promise.all([
      post('{}'),
      post('', PROTOBUF),
      post('{}', {}, '/v1/logs'),
      post('{}', {}, '/'),
      post('', {}, '/v1/traces', 'GET'),
    ]);
    expect(responses.map(({ status }) => status)).toEqual([200, 200, 200, 404, 405]);
    expect(rejected).toEqual([]);
  });

  test('waits for a request in progress, and counts it as lost if it is cut off', async () => {
    await start();
    const socket = connect(Number(new URL(receiver.url).port), '127.0.0.1');
    socket.write(
      'POST /v1/traces HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 99\r\nExpect: 100-continue\r\n\r\n',
    );
    await once(socket, 'data');
    expect(await receiver.settle({ quietMs: 0, timeoutMs: 10 })).toBe(false);
    socket.destroy();
    expect(await receiver.settle({ quietMs: 0 })).toBe(true);
    expect(rejected).toEqual([null]);
  });

  test('serves more requests at once than it decodes at once', async () => {
    await start();
    await Promise.all(Array.from({ length: 50 }, () => post(gzipSync(json), GZIP)));
    expect([rejected, received.length]).toEqual([[], 150]);
  });
});

describe.each([false, true])('OTLP/gRPC, gzip %s', (gzip) => {
  test.each([
    ['truncated', protobuf.subarray(0, -9), grpc.status.INVALID_ARGUMENT],
    ['large', large, grpc.status.RESOURCE_EXHAUSTED],
  ])('refuses a %s message, counts the loss and accepts the next', async (_, body, code) => {
    await start();
    expect(await exportGrpc(body, { gzip })).toBe(code);
    expect(await exportGrpc(protobuf, { gzip })).toEqual({});
    await receiver.close();
    expect([rejected, received.length]).toEqual([[null], 3]);
  });
});

describe('limits on work', () => {
  test.each(OVERSIZED)('refuses many $name as $encoding, and accepts the next request', async ({ encoding, build }) => {
    await start({ valuesMax: 5000 });
    const body = build(6000);
    expect((await post(gzipSync(body), { ...GZIP, ...(encoding === 'protobuf' && PROTOBUF) })).status).toBe(413);
    if (encoding === 'protobuf') expect(await exportGrpc(body, { gzip: true })).toBe(grpc.status.RESOURCE_EXHAUSTED);
    expect([(await post(json)).status, (await post(protobuf, PROTOBUF)).status, received.length]).toEqual([
      200, 200, 6,
    ]);
  });

  test('does not count the punctuation in strings', async () => {
    await start({ valuesMax: 5000 });
    expect((await post(toOtlpJson([{ ...spans[0]!, name: '"{[,\\'.repeat(5000) }]))).status).toBe(200);
  });

  async function stallHttp() {
    const request = http.request(`${receiver.url}/v1/traces`, {
      method: 'POST',
      headers: { ...PROTOBUF, expect: '100-continue' },
    });
    await once(
      request.on('error', () => undefined),
      'continue',
    );
    return request;
  }

  test('stalled HTTP and gRPC uploads delay no other request', async () => {
    await start();
    const session = http2.connect(receiver.url);
    const stalled = await Promise.all(Array.from({ length: 40 }, stallHttp));
    const headers = { ':method': 'POST', ':path': TRACE_EXPORT, 'content-type': 'application/grpc' };
    for (let count = 0; count < 40; count++) session.request(headers).on('error', () => undefined);
    await new Promise((resolve) => session.ping(resolve));
    expect([(await post(json)).status, await exportGrpc(protobuf), rejected]).toEqual([200, {}, []]);
    for (const client of [session, ...stalled]) client.destroy();
    await receiver.settle({ quietMs: 0 });
    expect(rejected).toHaveLength(80);
  });

  test('when uploads fill their memory, the one that has been silent for longest is refused', async () => {
    await start({ uploadBytesMax: 170_000 });
    const [first, second] = [await stallHttp(), await stallHttp()];
    const refusal = once(first, 'response');
    expect((await post(json)).status).toBe(200);
    expect(await refusal).toMatchObject([{ statusCode: 503 }]);
    expect(await once(second.end(protobuf), 'response')).toMatchObject([{ statusCode: 200 }]);
    expect(rejected).toEqual([null]);
  });
});

describe('the traces of a rejected request are named', () => {
  const traceIds = [...new Set(spans.map(({ traceId }) => traceId))];
  const padded = Buffer.concat([Buffer.from(json), large, Buffer.from(json.replaceAll(traceIds[0]!, 'f'.repeat(32)))]);
  test.each([
    ['plain text', 'hello', { 'content-type': 'text/plain' }, []],
    ['the wrong content type', json, { 'content-type': 'text/plain' }, traceIds],
    ['truncated JSON', json.slice(0, -9), {}, traceIds],
    ['truncated protobuf', protobuf.subarray(0, -9), PROTOBUF, traceIds],
    ['a large body', padded, {}, [...traceIds, 'f'.repeat(32)]],
    ['a large compressed body', gzipSync(padded), GZIP, [...traceIds, 'f'.repeat(32)]],
    ['an invalid span', toOtlpJson([{ ...spans[0]!, spanId: '' }]), {}, [spans[0]!.traceId]],
  ])('%s', async (_, body, headers, expected) => {
    await start();
    await post(body, headers);
    expect(damaged).toEqual(expected);
  });
});

test('invalid spans give a partial success', async () => {
  await start();
  const expected = { partialSuccess: { rejectedSpans: '1', errorMessage: expect.stringContaining('traceId') } };
  expect(JSON.parse((await post(partlyInvalid)).body.toString())).toEqual(expected);
  expect(await exportGrpc(await toOtlpProtobuf(partlyInvalid))).toEqual(expected);
  expect([rejected, received.length]).toEqual([[1, 1], 6]);
});

test('a full receiver answers with retryable errors', async () => {
  await start({ onSpans: () => 'full' });
  expect(await post(json)).toMatchObject({ status: 503, headers: { 'retry-after': '1' } });
  expect(await exportGrpc(protobuf)).toBe(grpc.status.UNAVAILABLE);
});

const page = { isPublic: false, contentType: 'text/plain', render: () => 'text' };
const pages = new Map([
  ['/report', page],
  ['/health', { ...page, isPublic: true }],
]);
const statusOf = async (path: string, headers = {}) => (await post('', headers, path, 'GET')).status;

test('a token protects both transports and every page that is not public', async () => {
  await start({ token: 'right', pages });
  expect((await post(json, { authorization: 'Bearer wrong' })).status).toBe(401);
  expect(await exportGrpc(protobuf)).toBe(grpc.status.UNAUTHENTICATED);
  expect([await statusOf('/report'), await statusOf('/health'), received]).toEqual([401, 200, []]);
  const header = { authorization: 'Bearer right' };
  expect([
    (await post(json, header)).status,
    await exportGrpc(protobuf, header),
    await statusOf('/report', header),
  ]).toEqual([200, {}, 200]);
});

test('without a token, pages on loopback need a loopback Host header', async () => {
  await start({ pages });
  expect([await statusOf('/report'), await statusOf('/report', { host: 'site.example' })]).toEqual([200, 403]);
});

const openssl = spawnSync(
  'openssl',
  'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -subj /CN=localhost -addext subjectAltName=DNS:localhost,IP:127.0.0.1'.split(
    ' ',
  ),
  { encoding: 'utf8' },
);
(openssl.status === 0 ? test : test.skip)('both transports work over TLS (needs openssl)', async () => {
  await start({ tls: { cert: openssl.stdout, key: openssl.stdout } });
  expect([(await post(json)).status, await exportGrpc(protobuf), await exportGrpc(protobuf), received.length]).toEqual([
    200,
    {},
    {},
    9,
  ]);
});

test('the environment replaces inherited endpoints and samplers, and keeps the protocol', async () => {
  await start();
  const inherited = {
    OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: 'elsewhere',
    OTEL_TRACES_SAMPLER: 'always_off',
    OTEL_EXPORTER_OTLP_PROTOCOL: 'grpc',
  };
  expect({ ...inherited, ...exporterEnvironment(receiver.url, inherited) }).toMatchObject({
    OTEL_EXPORTER_OTLP_ENDPOINT: receiver.url,
    OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: undefined,
    OTEL_TRACES_SAMPLER: 'always_on',
    OTEL_EXPORTER_OTLP_PROTOCOL: 'grpc',
  });
});
