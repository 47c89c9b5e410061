import { once } from 'node:events';
import { createServer, type IncomingMessage, type RequestListener } from 'node:http';
import { createServer as createTcpServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { brotliCompressSync, deflateSync, gzipSync, zstdCompressSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { fetchTrace, type FetchTraceOptions, sendRequest } from './index.ts';

const EVENT = '{"seq":1,"from":"A","to":"B","kind":"call","label":"x"}\n';
const clock = { now: () => 0, wait: () => Promise.resolve() };

const servers: Server[] = [];
const sockets: Socket[] = [];
const { env } = process;
beforeEach(() => {
  process.env = {};
});
afterEach(() => {
  process.env = env;
  for (const socket of sockets.splice(0)) socket.destroy();
  for (const server of servers.splice(0)) server.close();
});

async function listen(server: Server): Promise<string> {
  servers.push(server.on('connection', (socket) => sockets.push(socket.on('error', () => undefined))));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** A server that keeps its requests. As a proxy, it answers them itself, and refuses every tunnel. */
async function serve(handler: RequestListener = (_, response) => response.end(EVENT)) {
  const requests: IncomingMessage[] = [];
  const server = createServer(handler).on('request', (request) => requests.push(request));
  server.on('connect', (request, socket) => {
    requests.push(request);
    socket.end('HTTP/1.1 403 Forbidden\r\n\r\n');
  });
  return { url: await listen(server), requests, lines: () => requests.map(({ method, url }) => `${method} ${url}`) };
}

const serveBytes = (response: string): Promise<string> =>
  listen(createTcpServer((socket) => socket.once('data', () => socket.end(response))));

async function read(url: string, options: FetchTraceOptions = {}) {
  const { value, diagnostics } = await fetchTrace(url, { ...{ clock }, ...options });
  return {
    events: value.events.length,
    says: diagnostics.map(({ code, message, hint }) => `${code} ${message}; ${hint}`).join('\n'),
  };
}

describe('a proxy', () => {
  test.each(['HTTP_PROXY', 'http_proxy'])('in %s gets the request, with its own credentials', async (name) => {
    const proxy = await serve();
    process.env[name] = proxy.url.replace('//', '//me:secret@');
    expect(await read('http://shop.invalid:8080')).toEqual({ events: 1, says: '' });
    expect(proxy.lines()).toEqual(['GET http://shop.invalid:8080/trace']);
    expect(proxy.requests[0]?.headers['proxy-authorization']).toBe(`Basic ${btoa('me:secret')}`);
  });

  test('in HTTPS_PROXY is asked for a tunnel, and sees no header of the request', async () => {
    const proxy = await serve();
    process.env['HTTPS_PROXY'] = proxy.url.replace('//', '//me:secret@');
    const { says } = await read('https://shop.invalid', { headers: { 'x-api-key': 'key' } });
    expect(proxy.lines()).toEqual(['CONNECT shop.invalid:443']);
    expect(proxy.requests[0]?.headers).not.toHaveProperty('x-api-key');
    expect(says).toMatch(/^TRC201.*403.*HTTPS_PROXY is set.*NO_PROXY/);
    expect(says).not.toContain('secret');
  });

  test('that wants credentials is named as the cause', async () => {
    process.env['HTTP_PROXY'] = (await serve((_, response) => response.writeHead(407).end())).url;
    expect((await read('http://shop.invalid')).says).toMatch(/^TRC201.*Proxy Authentication Required/);
  });

  test('that is no URL is named, without its value', async () => {
    process.env['HTTP_PROXY'] = 'me:secret@';
    expect((await read('http://shop.invalid')).says).toMatch(/^(?!.*secret)TRC201.*HTTP_PROXY is set/);
  });

  test.each(['127.0.0.1', 'localhost', '0.0.0.0', '[::ffff:127.0.0.1]'])('is not used for %s', async (host) => {
    const [proxy, system] = [await serve(), await serve()];
    process.env['HTTP_PROXY'] = proxy.url;
    await read(system.url.replace('127.0.0.1', host));
    expect(proxy.lines()).toEqual([]);
  });

  test('is not used for a host in NO_PROXY', async () => {
    const proxy = await serve();
    process.env = { HTTP_PROXY: proxy.url, NO_PROXY: 'other.invalid,.shop.invalid' };
    // No resolver is asked for a name with such a long label.
    await read(`http://${'a'.repeat(70)}.shop.invalid`, { timeoutMs: 500 });
    await read('http://depot.invalid');
    expect(proxy.lines()).toEqual(['GET http://depot.invalid/trace']);
  });

  test.each([
    ['shop.invalid', false],
    ['a.invalid *.SHOP.invalid', false],
    ['shop.invalid:80', false],
    ['*', false],
    ['shop.invalid:81', true],
    ['op.invalid', true],
  ])('with NO_PROXY=%s is used for a host below shop.invalid: %s', async (list, isUsed) => {
    const proxy = await serve();
    process.env = { HTTP_PROXY: proxy.url, NO_PROXY: list };
    await read(`http://${'a'.repeat(70)}.shop.invalid`, { timeoutMs: 500 });
    expect(proxy.requests.length > 0).toBe(isUsed);
  });

  test('in HTTP_PROXY also serves HTTPS', async () => {
    const proxy = await serve();
    process.env['HTTP_PROXY'] = proxy.url;
    await read('https://shop.invalid');
    expect(proxy.lines()).toEqual(['CONNECT shop.invalid:443']);
  });

  test('is chosen again after a redirect', async () => {
    const proxy = await serve();
    const system = await serve((_, response) => response.writeHead(302, { location: 'http://shop.invalid/t' }).end());
    process.env['HTTP_PROXY'] = proxy.url;
    expect(await read(system.url)).toEqual({ events: 1, says: '' });
    expect(proxy.lines()).toEqual(['GET http://shop.invalid/t']);
  });
});

test.each([
  ['a TLS handshake', (url: string) => url.replace('http:', 'https:')],
  ['the wait for a tunnel', () => 'https://shop.invalid'],
])('the time limit ends %s, and closes its connection', async (_, endpointOf) => {
  const silent = await listen(createTcpServer((socket) => socket.resume()));
  process.env['HTTPS_PROXY'] = silent;
  expect((await read(endpointOf(silent), { timeoutMs: 100 })).says).toMatch(/^TRC202/);
  expect(sockets).not.toEqual([]);
  await Promise.all(sockets.filter(({ closed }) => !closed).map((socket) => once(socket, 'close')));
});

test('no header of the caller follows a redirect to another origin', async () => {
  const other = await serve();
  const system = await serve((_, response) => response.writeHead(307, { location: other.url }).end());
  expect(await read(system.url, { headers: { 'X-Api-Key': 'key' } })).toEqual({ events: 1, says: '' });
  expect([system, other].map(({ requests }) => requests[0]?.headers['x-api-key'])).toEqual(['key', undefined]);
});

test('a header of the caller replaces the default, in any case', async () => {
  const system = await serve();
  await read(system.url, { headers: { Accept: 'text/csv', Host: 'shop.invalid' } });
  expect(system.requests[0]?.headers).toMatchObject({ accept: 'text/csv', host: 'shop.invalid' });
});

test.each([
  ['gzip', gzipSync],
  ['deflate', deflateSync],
  ['br', brotliCompressSync],
  ['zstd', zstdCompressSync],
])('a body in %s is read, unless it is truncated', async (encoding, compress) => {
  const served = async (body: Buffer) =>
    read((await serve((_, response) => response.setHeader('content-encoding', encoding).end(body))).url);
  expect(await served(compress(EVENT))).toEqual({ events: 1, says: '' });
  expect((await served(compress(EVENT).subarray(0, -1))).says).toMatch(/^TRC304/);
});

const CHUNK = `${EVENT.length.toString(16)}\r\n${EVENT}\r\n`;

test.each([
  ['before its head', ''],
  ['inside its head', 'HTTP/1.1 200 OK\r\ncontent-'],
  ['before its length', `HTTP/1.1 200 OK\r\ncontent-length: 999\r\n\r\n${EVENT}`],
  ['before its length, in HTTP/1.0', `HTTP/1.0 200 OK\r\ncontent-length: 999\r\n\r\n${EVENT}`],
  ['before its last chunk', `HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n${CHUNK}`],
  [
    'before its last chunk, with Connection: close',
    `HTTP/1.1 200 OK\r\nconnection: close\r\ntransfer-encoding: chunked\r\n\r\n${CHUNK}`,
  ],
])('a response that ends %s is repeated, and then fails', async (_, response) => {
  expect((await read(await serveBytes(response))).says).toMatch(/^TRC201.*\(ECONNRESET\)/);
  expect(sockets).toHaveLength(4);
});

test('a body without a length fails if its connection is reset', async () => {
  const url = await listen(createTcpServer((socket) => socket.write(`HTTP/1.0 200 OK\r\n\r\n${EVENT}`)));
  const { body } = await sendRequest(new URL(url), { signal: undefined });
  await once(body, 'readable');
  sockets[0]?.resetAndDestroy();
  await expect(text(body)).rejects.toMatchObject({ code: 'ECONNRESET' });
});

test.each(['POST', 'DELETE'])('%s sends its body', async (method) => {
  const { url } = await serve((request, response) => request.pipe(response));
  const { body } = await sendRequest(new URL(url), { method, body: 'café', signal: undefined });
  expect(await text(body)).toBe('café');
});

test('a long body without a length is read to the end of its connection', async () => {
  const events = Array.from({ length: 20_000 }, (_, at) => EVENT.replace('1', String(at + 1)));
  const url = await serveBytes(`HTTP/1.0 200 OK\r\n\r\n${events.join('')}`);
  expect(await read(url)).toEqual({ events: 20_000, says: '' });
});
