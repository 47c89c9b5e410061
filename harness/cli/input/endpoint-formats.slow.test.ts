// An endpoint may serve whatever a file may hold, and a page that may have a successor cannot pass in any format.
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, test } from '@jest/globals';
import { captureIo } from '../../testing/cli/capture-io.ts';
import { runProgram, type Io } from '../index.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-endpoint-'));
const SPEC = join(folder, 'flow.mmd');
writeFileSync(SPEC, 'sequenceDiagram\n  Web->>Shop: order\n  Shop->>Bank: charge\n  Shop->>Store: ship\n');

const servers: Server[] = [];
afterAll(() => {
  for (const server of servers) server.close().closeAllConnections();
  rmSync(folder, { recursive: true });
});

type Handler = (response: ServerResponse, asked: { nth: number; query: URLSearchParams }) => unknown;

async function serve(handler: Handler, { port = 0, path = '/trace' } = {}): Promise<string> {
  let nth = 0;
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(String(request.url), 'http://127.0.0.1');
    if (pathname === path) handler(response, { nth: ++nth, query: searchParams });
    else response.writeHead(404).end();
  });
  servers.push(server);
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`;
}

async function closedUrl(): Promise<string> {
  const url = await serve(() => undefined);
  servers.pop()?.close();
  return url;
}

async function run(args: readonly string[], onError: Io['err'] = () => undefined): Promise<string> {
  const io = captureIo();
  const err = (text: string): void => {
    io.err(text);
    onError(text);
  };
  const code = await runProgram({ ...io, err, skipsRemedies: true }, ['check', SPEC, ...args], '0.0.0');
  return `exit ${code}\n${io.complained()}${io.printed()}`;
}

const check = async (handler: Handler, query = ''): Promise<string> =>
  run(['--endpoint', (await serve(handler)) + query]);

interface Hop {
  readonly seq: number;
  readonly from: string;
  readonly to: string;
  readonly msg: string;
  readonly order: number;
  readonly step: number;
}

const ROUTES: Record<string, readonly [string, string]> = {
  order: ['Web', 'Shop'],
  charge: ['Shop', 'Bank'],
  ship: ['Shop', 'Store'],
};
const orderOf = (order: number, ...messages: string[]): Hop[] =>
  messages.map((msg, step) => {
    const [from, to] = ROUTES[msg]!;
    return { seq: 3 * order + step, from, to, msg, order, step };
  });
const GOOD = orderOf(1, 'order', 'charge', 'ship');
const BAD = orderOf(2, 'order', 'ship', 'charge');

const pairs = (hops: readonly Hop[]): string =>
  hops
    .map(({ seq, from, to, msg, order }) => `seq=${seq} from=${from} to=${to} msg=${msg} traceId=t${order}\n`)
    .join('');
const rows = (hops: readonly Hop[]): string =>
  hops.map(({ seq, from, to, msg, order }) => `${seq},${from},${to},"${msg}",t${order}\r\n`).join('');
const csv = (hops: readonly Hop[]): string => `seq,from,to,msg,traceId\r\n${rows(hops)}`;
const json = (hops: readonly Hop[]): string =>
  hops.map(({ order, ...hop }) => `${JSON.stringify({ ...hop, traceId: `t${order}` })}\n`).join('');

/** Each hop is a client span and a server span. The first lasts until the others are over. */
const spansOf = (hops: readonly Hop[]) =>
  hops.flatMap(({ from, to, msg, order, step }) => {
    const [start, length] = [1_700_000_000_000_000 + order * 1e6 + step * 50_000, step === 0 ? 500_000 : 20_000];
    const idOf = (hop: number, side: number): string => `${order}${hop}${side}`.padStart(16, 'a');
    const shared = { traceId: String(order).repeat(32), name: msg };
    const parent = step === 0 ? undefined : idOf(0, 2);
    return [
      { ...shared, id: idOf(step, 1), parent, service: from, kind: 'client', start, length },
      {
        ...shared,
        id: idOf(step, 2),
        parent: idOf(step, 1),
        service: to,
        kind: 'server',
        start: start + 10,
        length: length - 20,
      },
    ];
  });
const byOrder = (hops: readonly Hop[]): Hop[][] =>
  [...new Set(hops.map(({ order }) => order))].map((order) => hops.filter((hop) => hop.order === order));
const zipkin = (hops: readonly Hop[]): string =>
  JSON.stringify(
    byOrder(hops).map((own) =>
      spansOf(own).map(({ parent, service, kind, start, length, ...span }) => ({
        ...span,
        parentId: parent,
        kind: kind.toUpperCase(),
        localEndpoint: { serviceName: service },
        timestamp: start,
        duration: length,
      })),
    ),
  );
const jaeger = (hops: readonly Hop[], around: object = {}): string =>
  JSON.stringify({
    data: byOrder(hops).map((own) => ({
      traceID: spansOf(own)[0]!.traceId,
      spans: spansOf(own).map(({ traceId, id, parent, name, service, kind, start, length }) => ({
        traceID: traceId,
        spanID: id,
        parentSpanID: parent,
        operationName: name,
        startTime: start,
        duration: length,
        tags: [{ key: 'span.kind', value: kind }],
        process: { serviceName: service },
      })),
    })),
    total: 0,
    limit: 0,
    errors: null,
    ...around,
  });

/** `size` is the number of records that the server counts in the good order. */
const FORMATS: readonly { name: string; size: number; write: (hops: readonly Hop[]) => string | Buffer }[] = [
  { name: 'key=value', size: 3, write: pairs },
  {
    name: 'key=value behind a banner, without the last line feed',
    size: 3,
    write: (hops) => `shop 1.0\n${pairs(hops).trim()}`,
  },
  { name: 'CSV', size: 3, write: csv },
  { name: 'CSV in UTF-16', size: 3, write: (hops) => Buffer.from(`\ufeff${csv(hops)}`, 'utf16le') },
  { name: 'JSON behind a banner', size: 3, write: (hops) => `[main] listening on :80\n${json(hops)}` },
  { name: 'a gzip file', size: 3, write: (hops) => gzipSync(json(hops)) },
  { name: 'Jaeger', size: 1, write: jaeger },
  { name: 'Zipkin', size: 1, write: zipkin },
];

const CANNOT_PASS = /^exit 3.*TRC(?:116|305)/s;
const starts: (() => Promise<string>)[] = [];

describe.each(FORMATS)('$name', ({ write, size }) => {
  const first =
    (headers: Record<string, string | number>): Handler =>
    (response) =>
      response.writeHead(200, headers).end(write(GOOD));
  const linked: Handler = (response, { query }) =>
    query.has('page')
      ? response.end(write(BAD))
      : first({ link: '<?page=2>; rel="next"' })(response, { nth: 0, query });

  const cases: readonly (readonly [string, Handler, RegExp, query?: string])[] = [
    ['a wrong order violates', (response) => response.end(write(BAD)), /^exit 1/],
    [
      'a wrong order that comes later violates',
      (response, { nth }) => response.end(write(nth === 1 ? GOOD : [...GOOD, ...BAD])),
      /^exit 1/,
    ],
    ['a wrong order on a linked page violates', linked, /^exit 1/],
    ['a header for a next page prevents a pass', first({ 'x-next-cursor': 'abc' }), CANNOT_PASS],
    ['a total of one more prevents a pass', first({ 'x-total-count': size + 1 }), CANNOT_PASS],
    ['a page as long as its limit prevents a pass', first({}), CANNOT_PASS, `?limit=${size}`],
    ['a correct trace passes, and is counted once', first({ 'x-total-count': size }), /^exit 0/, `?limit=${size}`],
    [
      'a trace that is empty at first is waited for',
      (response, { nth }) => response.end(write(nth < 12 ? [] : GOOD)),
      /^exit 0.*waiting/s,
    ],
  ];

  // Each waits for the quiet period, so the first test starts those of all formats.
  const checks = cases.map(([claim, handler, expected, query]) => {
    let output: Promise<string> | undefined;
    return { claim, expected, start: () => (output ??= check(handler, query)) };
  });
  starts.push(...checks.map(({ start }) => start));

  test.each(checks)('$claim', async ({ start, expected }) => {
    await Promise.all(starts.map((other) => other()));
    expect(await start()).toMatch(expected);
  });
});

test('no events are hidden by the way in which a text or spans are paged', async () => {
  const after =
    (write: (hops: readonly Hop[]) => string): Handler =>
    (response, { query }) =>
      response.end(write([...GOOD, ...BAD].filter(({ seq }) => seq > Number(query.get('after'))).slice(0, 3)));
  const withoutHeader: Handler = (response, { query }) =>
    query.has('page') ? response.end(rows(BAD)) : response.setHeader('link', '<?page=2>; rel=next').end(csv(GOOD));
  const ten = Array.from({ length: 10 }, (_, at) => orderOf(at, 'order', 'charge', 'ship')).flat();
  const outputs = await Promise.all([
    check(after((hops) => `shop 1.0\n${pairs(hops)}`)),
    check(after(csv)),
    check(withoutHeader),
    check((response) => response.end(jaeger(GOOD, { nextPageToken: 'abc' }))),
    check((response, { nth }) => response.end(zipkin(nth === 1 ? GOOD : orderOf(2, 'order', 'charge', 'ship')))),
    run(['--endpoint', await serve((response) => response.end(zipkin(ten)), { path: '/api/v2/traces' })]),
    check((response) => response.end(`${pairs(GOOD)}{"from":"Shop","to":"Bank","msg":"cha\n`)),
  ]);
  expect(outputs.map((output) => output.slice(0, 6))).toEqual([1, 1, 1, 3, 3, 3, 3].map((code) => `exit ${code}`));
  expect(outputs[3]).toMatch(/hint: .*Link header/);
});

test('a malformed table is an error with its line', async () => {
  expect(await check((response) => response.end(`${csv(GOOD)}9,A,B,x,t,more\n`))).toMatch(
    /^exit 2.*trace:5:1.*TRC123/s,
  );
});

test('a port that never opens, an empty trace and other text are errors after the timeout', async () => {
  const urls = [
    await closedUrl(),
    await serve((response) => response.end()),
    await serve((response) => response.end('hello')),
  ];
  expect(await Promise.all(urls.map((url) => run(['--endpoint', url, '--timeout', '600ms'])))).toEqual(
    [/^exit 2.*ECONNREFUSED/s, /^exit 2.*TRC111/s, /^exit 2.*CLI406/s].map((output) => expect.stringMatching(output)),
  );
});

test('a port that opens late is waited for, and --trace takes a URL too', async () => {
  const url = await closedUrl();
  const openOnWait = (text: string): void => {
    if (text.includes('waiting'))
      void serve((response) => response.end(`${pairs(GOOD)}{"kind":"end"}\n`), { port: Number(new URL(url).port) });
  };
  expect(await run(['--trace', url], openOnWait)).toMatch(/^exit 0.*waiting up to 30 s/s);
});

test('kind=end completes a log of pairs, and without it the advice names the marker', async () => {
  const text = `kind=begin\n${pairs(GOOD.slice(0, 2))}`;
  expect(await check((response) => response.end(`${text}kind=end\n`))).toMatch(/^exit 1/);
  const url = await serve((response) => response.end(text));
  expect(await run(['--endpoint', url, '--quiet-period=50ms'])).toMatch(/^exit 3.*next: [^\n]*\{"kind":"end"\}/s);
});

test('a table with only its header has no events', async () => {
  const url = await serve((response) => response.end(csv([])));
  expect(await run(['--endpoint', url, '--timeout', '300ms'])).toMatch(/^exit 2(?!.*CLI406).*TRC111/s);
});
