// npm run test:oversized: sends oversized input to `listen` and `check -- COMMAND`, each with a 256 MB heap.
// It takes about two minutes.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { connect } from 'node:net';
import { gzipSync } from 'node:zlib';
import { recordedSpans, toOtlpJson, toOtlpProtobuf } from '../../harness/extras/spans/testing/otlp.ts';
import { OVERSIZED } from '../../harness/extras/spans/testing/oversized.ts';
import { SHOP_SPEC } from '../otlp/systems.ts';
import { post, startListener, startServer } from './processes.ts';

const HEAP = '--max-old-space-size=256';
const REFUSAL_MS_MAX = 1000;
const EXPORT = '/opentelemetry.proto.collector.trace.v1.TraceService/Export';
const GRPC_HEADERS = { ':method': 'POST', ':path': EXPORT, 'content-type': 'application/grpc' };
const [GRPC_OK, GRPC_RESOURCE_EXHAUSTED] = [0, 8];
const spans = recordedSpans('shop/good');
const good = toOtlpJson(spans.slice(0, 20));
const goodProtobuf = gzipSync(await toOtlpProtobuf(good));
let slowestMs = 0;

/** Takes a gzipped message, so that compressing it is not timed. Returns the status of an error, or OK. */
async function exportGrpc(url: string, compressed: Buffer): Promise<number> {
  const session = connectHttp2(url);
  const prefix = Buffer.from([1, 0, 0, 0, 0]);
  prefix.writeUInt32BE(compressed.length, 1);
  const call = session.request({ ...GRPC_HEADERS, 'grpc-encoding': 'gzip' }).end(Buffer.concat([prefix, compressed]));
  const [headers] = (await once(call, 'response')) as [Record<string, string | undefined>];
  session.destroy();
  return Number(headers['grpc-status'] ?? GRPC_OK);
}

async function expectQuick(name: string, status: number, send: () => Promise<number>): Promise<void> {
  const startMs = performance.now();
  assert.equal(await send(), status, name);
  const tookMs = Math.round(performance.now() - startMs);
  slowestMs = Math.max(slowestMs, tookMs);
  console.log(`${name}: ${status} after ${tookMs} ms`);
  assert(tookMs < REFUSAL_MS_MAX, `${name} took ${tookMs} ms`);
}

/** The sizes are over the byte limit, under it but over the value limit, and around the value limit. */
async function sendManyValues(url: string): Promise<void> {
  for (const { name, encoding, build } of OVERSIZED)
    for (const count of [20_000_000, 3_000_000, 600_000, 300_000, 65_000]) {
      const body = build(count);
      const compressed = gzipSync(body, { level: 1 });
      const type = encoding === 'json' ? 'application/json' : 'application/x-protobuf';
      const send = (): Promise<number> => post(url, compressed, { 'content-type': type, 'content-encoding': 'gzip' });
      const label = `${count} ${name} (${encoding})`;
      if (count < 1_000_000) await send();
      else await expectQuick(label, 413, send);
      if (count > 1_000_000 && encoding === 'protobuf')
        await expectQuick(`${label} over gRPC`, GRPC_RESOURCE_EXHAUSTED, () => exportGrpc(url, compressed));
      assert.equal(await post(url, good), 200, `after ${label}`);
    }
  const plain = Buffer.alloc(100_000_000, ' ');
  await expectQuick('100 MB without compression', 413, () => post(url, plain));
}

async function stallUploads(url: string): Promise<void> {
  const { hostname, port } = new URL(url);
  const head =
    'POST /v1/traces HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 99\r\n';
  const sockets = Array.from({ length: 200 }, () => connect(Number(port), hostname));
  for (const socket of sockets) socket.write(`${head}Expect: 100-continue\r\n\r\n{`);
  await Promise.all(sockets.map((socket) => once(socket, 'data')));
  const session = connectHttp2(url);
  for (let count = 0; count < 100; count++) session.request(GRPC_HEADERS).write(Buffer.alloc(2));
  await expectQuick('HTTP during stalled uploads', 200, () => post(url, good));
  await expectQuick('gRPC during stalled uploads', GRPC_OK, () => exportGrpc(url, goodProtobuf));
  for (const client of [...sockets, session]) client.destroy();
}

/** Each request has one span and a resource of 4 MB. A listener must ask for a retry before its heap is full. */
async function sendLargeResources(url: string): Promise<void> {
  const statuses = new Set<number>();
  for (const [at, span] of spans.slice(0, 100).entries()) {
    const resource = { ...span.resource, attributes: { 'service.name': 'large', note: `${at}€`.padEnd(4_000_000) } };
    const body = toOtlpJson([{ ...span, traceId: String(at + 1).padStart(32, '0'), resource }]);
    const startMs = performance.now();
    const status = await post(url, body);
    statuses.add(status);
    assert(status === 200 || performance.now() - startMs < REFUSAL_MS_MAX);
  }
  assert.deepEqual(statuses, new Set([200, 503]));
}

const listener = await startListener([], [HEAP]);
await sendManyValues(listener.url);
await stallUploads(listener.url);
await sendLargeResources(listener.url);
await expectQuick('a good request after large resources', 200, () => post(listener.url, good));
assert.equal(await listener.stop(), 3, listener.output().slice(-2000));

// The command prints its endpoint, and runs until this script ends it.
const command =
  'console.log(process.pid, process.env.OTEL_EXPORTER_OTLP_ENDPOINT); process.on("SIGTERM", () => process.exit()); setTimeout(() => {}, 600_000)';
const started = /^(\d+) (http:\S+)$/m;
const check = await startServer(
  process.execPath,
  [HEAP, 'dist/asdrawn.js', 'check', SHOP_SPEC, '--', process.execPath, '-e', command],
  started,
);
const [, pid, url = ''] = started.exec(check.output()) ?? [];
try {
  await sendManyValues(url);
  await stallUploads(url);
  assert.equal(await post(url, toOtlpJson(spans)), 200);
} finally {
  process.kill(Number(pid));
}
assert.equal(await check.exited(), 3, check.output().slice(-2000));
console.log(`every oversized request was refused, the slowest after ${slowestMs} ms`);
