import { once } from 'node:events';
import { createServer as createHttpServer, type ServerResponse } from 'node:http';
import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterEach, expect, test } from '@jest/globals';
import { WebSocket, WebSocketServer } from 'ws';
import { capturedRun, summarize } from '../../testing/captured-run.ts';
import { startCapture } from '../index.ts';
import { parseProxyTarget, serviceOf, urlThroughProxy } from './target.ts';

const cleanUps: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0)) await cleanUp();
});

async function proxied(server: Server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const targets = [{ variable: 'STOCK_URL', url: `http://${host}` }];
  const capture = await startCapture({ usesPreload: false, targets, ownUrls: [] });
  cleanUps.push(capture.dispose, () => server.close());
  return { host, targets, url: capture.environment({})['STOCK_URL']!, finish: capture.finish };
}

/** Waits until the socket has received as many bytes as expected, and compares them. */
async function expectBytes(socket: Socket, expected: string) {
  let received = '';
  while (received.length < expected.length && !socket.readableEnded) {
    const chunk = socket.read() as Buffer | null;
    if (chunk !== null) received += chunk.toString('latin1');
    else await once(socket, 'readable', { signal: AbortSignal.timeout(5000) }).catch(() => socket.push(null));
  }
  expect(received).toBe(expected);
}

/** The client and the server take turns, so a proxy that held anything back would block them. */
test.each<[string, ...string[]]>([
  [
    'headers in their case and order, and an odd path',
    'GET //a/../b%2f?q=%7e&&x HTTP/1.1\r\nX-One: 1\r\nHost: HOST\r\ncOOkie: a=1\r\nX-Two: a\r\nX-Two: \xe9\r\n\r\n',
    'HTTP/1.1 299 Fine Then\r\nSet-Cookie: a=1\r\nx-b: 2\r\nSet-Cookie: c=3\r\nContent-Length: 2\r\n\r\n\xff\x00',
    'DELETE /again HTTP/1.1\r\nHost: HOST\r\nConnection: keep-alive\r\n\r\n',
    'HTTP/1.1 204 No Content\r\n\r\n',
    'POST /empty HTTP/1.1\r\nHost: HOST\r\n\r\n',
    'HTTP/1.1 302 Found\r\nLocation: http://HOST/next\r\nContent-Length: 0\r\nConnection: close\r\n\r\n',
  ],
  [
    'chunks in both directions, and trailers',
    'POST / HTTP/1.1\r\nHost: HOST\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n',
    'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\nTrailer: X-Sum\r\n\r\n',
    '1\r\nb\r\n',
    '1\r\nc\r\n',
    '0\r\nX-End: 1\r\n\r\n',
    '0\r\nX-Sum: 2\r\n\r\n',
  ],
  [
    'Expect: 100-continue',
    'PUT / HTTP/1.1\r\nHost: HOST\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n',
    'HTTP/1.1 100 Continue\r\n\r\n',
    'a',
    'HTTP/1.1 103 Early Hints\r\nLink: </a>; rel=preload\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n',
  ],
  [
    'a HEAD request, and a body that ends with its connection',
    'HEAD / HTTP/1.1\r\nHost: HOST\r\n\r\n',
    'HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n',
    'GET / HTTP/1.1\r\nHost: HOST\r\n\r\n',
    'HTTP/1.1 200 OK\r\nConnection: close\r\n\r\nno length',
  ],
  [
    '20 KB of reply headers, OPTIONS *, and methods that Node does not know',
    'OPTIONS * HTTP/1.1\r\nHost: HOST\r\n\r\n',
    `HTTP/1.1 200 OK\r\nX-Policy: ${'a'.repeat(20_000)}\r\nContent-Length: 0\r\n\r\n`,
    'BAN /cache HTTP/1.1\r\nHost: HOST\r\nContent-Length: 2\r\n\r\nab',
    'HTTP/1.1 204 No Content\r\n\r\n',
    'patch /again HTTP/1.1\r\nHost: HOST\r\n\r\n',
    'HTTP/1.1 204 No Content\r\n\r\n',
    'POST /known HTTP/1.1\r\nHost: HOST\r\n\r\n',
    'HTTP/1.1 204 No Content\r\n\r\n',
  ],
  [
    'a WebSocket',
    'GET /chat HTTP/1.1\r\nHost: HOST\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Key: a\r\n\r\n',
    'HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: b\r\n\r\n\x81\x02hi',
    '\x81\x82\x00\x00\x00\x00yo',
    '\x88\x00',
  ],
])('%s pass through byte for byte', async (_, ...turns) => {
  const server = createServer();
  const { host, url } = await proxied(server);
  const accepted = once(server, 'connection') as Promise<[Socket]>;
  const client = connect(Number(new URL(url).port), '127.0.0.1');
  cleanUps.push(() => client.destroy());
  for (const [at, turn] of turns.entries()) {
    if (at % 2 === 0) client.write(turn.replace('HOST', new URL(url).host), 'latin1');
    const [upstream] = await accepted;
    if (at % 2 === 1) upstream.write(turn.replace('HOST', host), 'latin1');
    await expectBytes(at % 2 === 0 ? upstream : client, turn.replace('HOST', host));
  }
});

test('an HTTP/1.0 client gets no chunks, and an unknown method is recorded', async () => {
  const reply = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nab\r\n0\r\n\r\n';
  const { url, finish } = await proxied(createServer((socket) => socket.once('data', () => socket.write(reply))));
  const client = connect(Number(new URL(url).port), '127.0.0.1');
  client.write('BAN /old HTTP/1.0\r\nConnection: keep-alive\r\n\r\n');
  expect(await text(client)).toBe('HTTP/1.1 200 OK\r\n\r\nab');
  expect(summarize((await finish()).exchanges)).toEqual(['? -> stock BAN /old 200']);
});

test('a request that the proxy cannot read is named as a loss', async () => {
  const { url, finish } = await proxied(createServer());
  const client = connect(Number(new URL(url).port), '127.0.0.1');
  client.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
  expect(await text(client)).toMatch(/^HTTP\/1.1 400/);
  expect((await finish()).losses).toEqual([expect.stringMatching(/STOCK_URL refused .*HTTP\/2/)]);
});

test("Java's offer of HTTP/2 is declined, and its body arrives", async () => {
  const { url } = await proxied(createHttpServer((request, response) => request.pipe(response)));
  const client = connect(Number(new URL(url).port), '127.0.0.1');
  client.write('POST / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n');
  client.write('HTTP2-Settings: AA\r\nContent-Length: 4\r\n\r\nbody');
  let received = '';
  for await (const chunk of client) if ((received += String(chunk)).endsWith('0\r\n\r\n')) break;
  expect(received).toMatch(/^HTTP\/1.1 200 [^]*\r\nbody\r\n/);
});

test('the proxy records requests, WebSocket messages and failures under the name in its variable', async () => {
  const server = createHttpServer((request, response) => request.pipe(response));
  new WebSocketServer({ server, path: '/chat' }).on('connection', (socket) => {
    socket.on('message', () => {
      socket.send('pong');
      socket.close();
    });
  });
  const { host, url, finish } = await proxied(server);
  await (await fetch(`${url}/echo`, { method: 'POST', body: 'hello' })).text();
  const socket = new WebSocket(`${url}/chat`);
  await once(socket, 'open');
  socket.send('ping');
  await once(socket, 'close');
  await once(new WebSocket(`${url}/other`), 'error');
  server.close().closeAllConnections();
  await expect(fetch(`${url}/down`)).rejects.toThrow();
  const { exchanges, idleTargets, failingTargets } = await finish();
  expect(summarize(exchanges)).toEqual([
    '? -> stock POST /echo 200',
    '? -> stock GET /chat 101',
    '? -> stock GET /other 400',
    expect.stringMatching(/^\? -> stock GET \/down ECONN/),
  ]);
  expect(exchanges[0]).toMatchObject({
    request: { url: `http://${host}/echo`, body: { text: 'hello' } },
    response: { body: { text: 'hello' } },
  });
  expect(exchanges[1]!.messages!.map(({ data }) => data.text)).toEqual(['ping', 'pong']);
  expect([idleTargets, failingTargets.size]).toEqual([[], 0]);
});

test('equal requests at the same time stay separate, and each ends before its client goes on', async () => {
  const waiting: ServerResponse[] = [];
  const server = createHttpServer((request, response) => {
    if (request.url === '/next') for (const one of [...waiting, response]) one.end();
    else if (waiting.push(response) === 3) for (const one of waiting) one.flushHeaders();
  });
  const { url, finish } = await proxied(server);
  await Promise.all([1, 2, 3].map(() => fetch(`${url}/token`)));
  await fetch(`${url}/next`);
  const { spans } = await finish();
  expect(spans.map(({ endMs }) => endMs < spans.at(-1)!.startMs)).toEqual([true, true, true, false]);
});

test('a target that never answers is reported with its error', async () => {
  const server = createServer();
  const { url, finish } = await proxied(server);
  server.close();
  await expect(fetch(url)).rejects.toThrow();
  expect([...(await finish()).failingTargets.values()]).toEqual(['ECONNREFUSED']);
});

test('a request that the preload and the proxy both see is one exchange', async () => {
  const { targets } = await proxied(createHttpServer((_, response) => response.end()));
  const { exchanges } = await capturedRun({ 'job.mjs': 'await call(process.env.STOCK_URL + "/items")' }, { targets });
  expect(summarize(exchanges)).toEqual(['job -> stock GET /items 200']);
});

test.each([
  ['API_URL=https://user:pw@example.test/v1/', 'http://user:pw@127.0.0.1:9/v1/', 'api'],
  ['ORDER_SERVICE_BASE_URL=http://[::1]:80', 'http://127.0.0.1:9', 'order-service'],
  ['BASE_URL=wss://example.test?a=b=c', 'ws://127.0.0.1:9?a=b=c', undefined],
])('%s gives the command %s', (option, url, service) => {
  const target = parseProxyTarget(option)!;
  expect([urlThroughProxy(target, 9), serviceOf(target)]).toEqual([url, service]);
});
