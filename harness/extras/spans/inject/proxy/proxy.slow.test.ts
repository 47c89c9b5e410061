import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { afterEach, expect, test } from '@jest/globals';
import { parseProxyTarget, urlThroughProxy } from '../../capture/index.ts';
import { createResource, type Span } from '../../../../sources/span-files/index.ts';
import { startInjector, type CallShape, type FaultAction } from '../index.ts';
import { recognizeCall } from './tcp-call.ts';

const ACTIONS: FaultAction[] = [
  { kind: 'delay', delayMs: 30 },
  { kind: 'refuse' },
  { kind: 'unavailable' },
  { kind: 'lose-reply' },
];
const cleanUps: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

/** A proxy that gives the actions to the first calls of this shape, in turn. */
async function proxyFor(server: Server, url: string, shape: Omit<CallShape, 'service'>, actions = ACTIONS) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const call = { ...shape, service: 'URL', occurrence: 1 };
  const entry = `URL calls ${shape.label}`;
  const plans = actions.map((action, at) => ({ request: { entry, ordinal: at + 1 }, faults: [{ ...action, call }] }));
  const injector = startInjector({ plans });
  const port = String((server.address() as AddressInfo).port);
  const proxy = await injector.startProxy({ variable: 'URL', url: url.replace('PORT', port) });
  cleanUps.push(() => server.close(), injector.close, proxy.close);
  return { injector, proxy, port: Number(/127\.0\.0\.1:(\d+)/.exec(proxy.url)![1]) };
}

function cacheServer(received: string[]): Server {
  return createServer((socket) =>
    socket
      .on('error', () => undefined)
      .on('data', (bytes) => {
        const [, , verb, , key = ''] = String(bytes).split('\r\n');
        if (verb === 'DEL') received.push(key);
        socket.write(verb === 'DEL' ? ':1' : '-ERR');
      }),
  );
}

async function del(port: number, key: string): Promise<string> {
  const socket = connect(port, '127.0.0.1');
  socket.write(`*2\r\n$3\r\nDEL\r\n$${key.length}\r\n${key}\r\n`);
  const reply = await once(socket, 'data').then(String, (error: unknown) => (error as { code: string }).code);
  socket.destroy();
  return reply;
}

test('an HTTP proxy injects each fault, and names the span in traceparent', async () => {
  const received: unknown[] = [];
  const server = createHttpServer((request, response) => response.end(String(received.push(request.url))));
  const { injector, proxy } = await proxyFor(server, 'http://localhost:PORT', { protocol: 'http', label: 'POST /a/*' });
  const statuses = [];
  for (const id of '12345') {
    const headers = { traceparent: `00-${id.repeat(32)}-${id.repeat(16)}-01` };
    const reply = fetch(`${proxy.url}/a/${id}`, { method: 'POST', body: 'x', headers });
    statuses.push(await reply.then(({ status }) => status).catch(() => 'reset'));
  }
  expect(statuses).toEqual([200, 'reset', 503, 'reset', 200]);
  expect(received).toEqual(['/a/1', '/a/4', '/a/5']);
  expect(injector.result([]).plans[2]).toMatchObject([{ at: { traceId: '3'.repeat(32), spanIds: ['3'.repeat(16)] } }]);
});

test('an HTTP proxy fails every attempt of one call, and no other call', async () => {
  const server = createHttpServer((_, response) => response.end());
  const always = { kind: 'unavailable', everyAttempt: true } as const;
  const { proxy } = await proxyFor(server, 'http://localhost:PORT', { protocol: 'http', label: 'PUT /a/*' }, [always]);
  const statuses = [];
  for (const [trace, span, path] of ['111', '111', '231', '142', '151']) {
    const headers = { traceparent: `00-${trace!.repeat(32)}-${span!.repeat(16)}-01` };
    statuses.push((await fetch(`${proxy.url}/a/${path!}`, { method: 'PUT', headers })).status);
  }
  expect(statuses).toEqual([503, 503, 200, 200, 503]);
});

test.each([
  [1, 'a'.repeat(32)],
  [2, undefined],
])('a request without traceparent, while %i spans are open to the proxy, belongs to %s', async (count, traceId) => {
  const server = createHttpServer((_, response) => response.end());
  const shape = { protocol: 'http', label: 'GET /a' } as const;
  const { injector, proxy, port } = await proxyFor(server, 'http://localhost:PORT', shape, []);
  const startMs = Date.now();
  await fetch(`${proxy.url}/a`);
  const spans = ['a', 'b'].slice(0, count).map((id): Span => ({
    ...{ traceId: id.repeat(32), spanId: id.repeat(16), name: 'S3.GetObject', kind: 'client', status: 'unset' },
    ...{ startMs, endMs: Date.now() + 1, attributes: { 'rpc.method': 'GetObject', 'server.port': port } },
    ...{ links: [], resource: createResource({}), scope: '', source: 'spans', line: 1 },
  }));
  expect(injector.result(spans).calls).toMatchObject([{ traceId, isUnlinked: true }]);
});

test('a TCP proxy injects each fault, and leaves no port open', async () => {
  const received: string[] = [];
  const shape = { protocol: 'database', label: 'DEL seat:*' } as const;
  const { proxy, port } = await proxyFor(cacheServer(received), 'redis://user:p%40ss@localhost:PORT/2', shape);
  const replies = [];
  for (const id of '12345') replies.push(await del(port, `seat:${id}`));
  expect(proxy.url).toBe(`redis://user:p%40ss@127.0.0.1:${port}/2`);
  expect(replies).toEqual([':1', 'ECONNRESET', '-ERR', 'ECONNRESET', ':1']);
  expect(received).toEqual(['seat:1', 'seat:4', 'seat:5']);
  await cleanUps.pop()!();
  expect(await del(port, 'seat:6')).toBe('ECONNREFUSED');
});

test('of the spans that were open during a TCP call, the faulted one is the one that shows the fault', async () => {
  const shape = { protocol: 'database', label: 'DEL seat:*' } as const;
  const { injector, port } = await proxyFor(cacheServer([]), '127.0.0.1:PORT', shape, [{ kind: 'refuse' }]);
  const startMs = Date.now();
  await del(port, 'seat:1');
  const span = (id: string, status: Span['status'], statement: string, peerPort = port): Span => ({
    ...{ traceId: id, spanId: id, name: 'redis', kind: 'client', startMs, endMs: Date.now(), status, links: [] },
    ...{ resource: createResource({}), scope: '', source: '', line: 1 },
    attributes: { 'db.system': 'redis', 'db.statement': statement, 'net.peer.port': peerPort },
  });
  const spans = [
    span('succeeded', 'unset', 'DEL ?'),
    span('other-server', 'error', 'DEL ?', 1),
    span('same-connection', 'error', 'GET ?'),
    span('faulted', 'error', 'DEL ?'),
  ];
  expect(injector.result(spans).plans[0]).toMatchObject([
    { at: { traceId: 'faulted' }, isAbsorbed: false, touchedTraceIds: ['same-connection'] },
  ]);
});

test.each([
  ['Q\0\0\0\x53INSERT INTO orders VALUES (1)\0', 'INSERT orders'],
  ['P\0\0\0\x30s1\0update "public"."stock" set n = $1\0', 'UPDATE stock'],
  ['\x10\0\0\0\x03SELECT a FROM carts', 'SELECT carts'],
  ['*1\r\n$5\r\nMULTI\r\n*2\r\n$3\r\nget\r\n$9\r\nsession:a\r\n', 'GET session:*'],
  ['*2\r\n$4\r\nAUTH\r\n$6\r\nsecret\r\n', 'AUTH'],
  ['\x16\x03\x01 select something', undefined],
])('the bytes %j have the label %s', (bytes, label) => {
  expect(recognizeCall(Buffer.from(bytes, 'latin1'))?.label).toBe(label);
});

test('statements have one fingerprint if they differ only in their values', () => {
  const [first, second, other] = [
    "UPDATE events SET name = 'a' WHERE id IN (1)",
    "UPDATE events SET name = 'it''s' WHERE id IN (2, 3)",
    'UPDATE events SET seats = 1 WHERE id IN (1)',
  ].map((sql) => recognizeCall(Buffer.from(`Q\0\0\0\0${sql}\0`))?.fingerprint);
  expect([first === second, first === other]).toEqual([true, false]);
});

test.each([
  ['postgres://app:secret@db/shop?sslmode=disable', 'postgres://app:secret@127.0.0.1:9/shop?sslmode=disable'],
  ['jdbc:postgresql://localhost:5433/shop', 'jdbc:postgresql://127.0.0.1:9/shop'],
  ['redis://:secret@[::1]:6380', 'redis://:secret@127.0.0.1:9'],
  ['localhost:9092', '127.0.0.1:9'],
  ['5432', '9'],
  ['localhost', undefined],
  ['nats://localhost', undefined],
  ['mongodb://a:1,b:2/shop', undefined],
  ['localhost:99999', undefined],
])('through a proxy, %s becomes %s', (url, expected) => {
  const target = parseProxyTarget(`URL=${url}`);
  expect(target && urlThroughProxy(target, 9)).toBe(expected);
});
