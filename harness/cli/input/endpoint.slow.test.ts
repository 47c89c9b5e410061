import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { afterEach, expect, test } from '@jest/globals';
import { captureIo } from '../../testing/cli/capture-io.ts';
import { pollTrace } from '../../sources/endpoint/index.ts';
import { runProgram } from '../index.ts';

/** Its binding forbids "drop table". */
const SPEC = fileURLToPath(new URL('testdata/cases/binding-yml-ignored/spec.mmd', import.meta.url));
const GOOD = [
  { seq: 101, from: 'Browser', to: 'Api', kind: 'call', label: 'POST /orders', id: 'a' },
  { seq: 102, from: 'Api', to: 'Db', kind: 'call', label: 'save order', id: 'b', parent: 'a' },
  { seq: 103, from: 'Db', to: 'Api', kind: 'reply', label: 'OK', status: 200, replyTo: 'b' },
  { seq: 104, from: 'Api', to: 'Browser', kind: 'reply', label: '', status: 201, replyTo: 'a' },
];
const FORBIDDEN = { seq: 1, domain: 'worker', from: 'Api', to: 'Db', kind: 'async', label: 'drop table', parent: 'a' };
const END = { kind: 'end' };
const noise = (seq: number, domain?: string) => ({ seq, domain, from: 'X', to: 'Y', kind: 'async', label: 'tick' });
const ndjson = (...records: object[]) => records.map((record) => `${JSON.stringify(record)}\n`).join('');

type Handler = (response: ServerResponse, asked: { nth: number; after: number; request: IncomingMessage }) => unknown;
const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) server.close().closeAllConnections();
  delete process.env['TRACE_KEY'];
});

async function serve(handler: Handler): Promise<string> {
  let nth = 0;
  const server = createServer((request, response) => {
    handler(response, { nth: ++nth, after: Number(/after=(\d+)/.exec(request.url ?? '')?.[1] ?? -1), request });
  });
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function check(url: string, ...args: string[]): Promise<string> {
  const io = captureIo();
  const code = await runProgram(io, ['check', SPEC, '--endpoint', url, ...args], '0.0.0');
  return `exit ${code}\n${io.complained()}${io.printed()}`;
}

const gzipped =
  (cut: number): Handler =>
  (response) => {
    const body = gzipSync(ndjson(...GOOD, END));
    response.writeHead(200, { 'content-encoding': 'gzip' }).end(body.subarray(0, body.length - cut));
  };
const paged =
  (events: { seq: number }[]): Handler =>
  (response, { after }) =>
    response.end(ndjson(...[...events.filter(({ seq }) => seq > after), END].slice(0, 2)));

test.each<[string, Handler, RegExp]>([
  ['small pages are all read', paged(GOOD), /^exit 0/],
  [
    'a late violation in a domain with lower seq is found',
    (response, { nth, after }) =>
      response.end(nth === 1 ? ndjson(...GOOD) : ndjson(...[...GOOD, FORBIDDEN].filter(({ seq }) => seq > after), END)),
    /^exit 1.*drop table/s,
  ],
  [
    'small pages over several counters do not pass',
    paged([noise(1, 'x'), noise(1, 'y'), FORBIDDEN, ...GOOD]),
    /^exit 3.*TRC305/s,
  ],
  [
    'events without seq are counted once',
    (response, { nth }) =>
      response.end(ndjson(...[...GOOD, END].slice(0, nth * 2).map((event) => ({ ...event, seq: undefined })))),
    /^exit 0/,
  ],
  [
    'a restarted counter does not pass',
    (response, { nth }) => response.end(nth === 1 ? ndjson(...GOOD) : ndjson(noise(101), END)),
    /^exit 3.*TRC305/s,
  ],
  [
    'a reset between pages is inconclusive',
    (response, { nth }) => (nth === 1 ? response.end(ndjson(...GOOD)) : response.destroy()),
    /^exit 3.*TRC201.*inconclusive/is,
  ],
  [
    'a reset inside a record is incomplete',
    (response) => response.write(`${ndjson(...GOOD)}{"seq`, () => response.destroy()),
    /^exit 3.*TRC201/s,
  ],
  [
    'a later page that is refused is inconclusive',
    (response, { nth }) => (nth === 1 ? response.end(ndjson(...GOOD)) : response.writeHead(401).end()),
    /^exit 3.*TRC203.*401.*inconclusive/is,
  ],
  ['gzip is read', gzipped(0), /^exit 0/],
  ['truncated gzip is an error', gzipped(8), /^exit 2.*TRC304/s],
  [
    'a problem marker is inconclusive',
    (response) => response.end(ndjson(...GOOD, { kind: 'problem' }, END)),
    /^exit 3.*TRC116.*inconclusive/is,
  ],
  [
    'a Retry-After beyond the timeout is an error',
    (response) => response.writeHead(429, { 'retry-after': '3600' }).end(),
    /^exit 2.*TRC203.*--timeout/s,
  ],
])('%s', async (_, handler, expected) => {
  expect(await check(await serve(handler))).toMatch(expected);
});

test('stopping at --timeout does not pass, whether pages are unread or the endpoint is silent', async () => {
  const endless = await serve((response, { nth, after }) =>
    response.end(nth === 1 ? ndjson(...GOOD) : ndjson(noise(after + 1))),
  );
  expect(await check(endless, '--timeout', '1s')).toMatch(/^exit 3.*TRC209/s);
  expect(await check(await serve(() => undefined), '--timeout', '20ms')).toMatch(/^exit 2.*TRC202.*20 ms/s);
});

test('the only pauses between non-empty pages are those that Retry-After asks for', async () => {
  const waits: number[] = [];
  const url = await serve((response, asked) => {
    if (asked.nth === 1) response.writeHead(503, { 'retry-after': '7' }).end();
    else if (asked.nth === 3) response.writeHead(429, { 'retry-after': new Date(0).toUTCString() }).end();
    else paged(GOOD)(response, asked);
  });
  const read = await pollTrace(url, { clock: { now: () => 0, wait: (ms) => Promise.resolve(void waits.push(ms)) } });
  expect(read).toMatchObject({ value: { ended: true, events: GOOD.map((event) => ({ event })) }, diagnostics: [] });
  expect(waits).toEqual([7000, 250]);
});

test('--header takes values from the environment, and they are neither printed nor sent to another origin', async () => {
  const seen: unknown[] = [];
  const other = await serve((response, { request }) => {
    seen.push(request.headers['x-team']);
    response.end('unknown team marmalade77');
  });
  const url = await serve((response, { request }) => {
    seen.push(request.headers['x-team']);
    response.writeHead(302, { location: other }).end();
  });
  expect(await check(url, '--header', 'X-Team: ${TRACE_KEY}')).toMatch(
    /^exit 2.*TRACE_KEY, which is empty or not set/s,
  );
  process.env['TRACE_KEY'] = 'marmalade77';
  expect(await check(url, '--header', 'X-Team: ${TRACE_KEY}', '--timeout', '200ms')).toMatch(
    /^(?!.*marmalade77)exit 2.*unknown team/s,
  );
  expect(await check(url, '--header', 'marmalade77')).toMatch(/^(?!.*marmalade77)exit 2.*Name: value/s);
  expect(seen).toEqual(['marmalade77', undefined]);
});

test('a TLS failure is named as such', async () => {
  const url = await serve(paged(GOOD));
  expect(await check(url.replace('http:', 'https:'))).toMatch(/^exit 2.*TRC303 the TLS connection.*use http:/s);
});
