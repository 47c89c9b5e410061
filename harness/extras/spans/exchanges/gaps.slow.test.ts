import { describe, expect, test } from '@jest/globals';
import { encodeOtlpJson } from '../../../sources/span-files/index.ts';
import { entry, har, run, scratchFiles } from '../../../testing/cli/har.ts';
import { exchangesToSpans, type Exchange } from './index.ts';

const file = scratchFiles();
const diagram = (...arrows: string[]): string => file('spec.mmd', `sequenceDiagram\n${arrows.join('\n')}\n`);
const check = (arrows: string[], entries: object[], creator?: string) =>
  run('check', diagram(...arrows), '--trace', file('trace.har', har(entries, creator)));
const result = (code: number, text = /./) => ({ code, output: expect.stringMatching(text) });

const CART = ['Browser->>Server: GET /cart', 'Server-->>Browser: 200'];
const SHOPPING = [...CART, 'Browser->>Server: POST /orders', 'Server-->>Browser: 201'];
const cart = (atMs: number, ms = 40) => ({ ...entry(atMs, 'GET /cart', { ms }), timings: {} });
const order = (atMs: number, status = 201) => entry(atMs, 'POST /orders', { status });

describe("a HAR file's clock", () => {
  test.each([
    ['whole seconds', [cart(0), order(0), entry(2000, 'GET /other')], 0, /only whole seconds/],
    ['one time', [cart(123, 4000), order(123)], 0, /one time for all entries/],
    ['a swap within a second', [order(0), cart(0)], 3, /only whole seconds/],
    ['a swap across seconds', [order(0), cart(1000)], 1, /sent before/],
    ['an overlap across seconds', [cart(0, 2500), order(1000)], 1, /sent before/],
    ['a wrong status', [cart(0), order(0, 500)], 1, /500/],
    ['a missing request', [cart(0), entry(0, 'GET /other')], 1, /is missing/],
    ['an overlap on a precise clock', [cart(0), order(0), entry(7, 'GET /other')], 1, /sent before/],
  ])('%s', async (_, entries, code, text) => {
    expect(await check(SHOPPING, entries)).toEqual(result(code, text));
  });

  test("a browser's equal times are precise", async () => {
    expect(await check(SHOPPING, [cart(0), order(0)], 'Playwright')).toMatchObject({ code: 1 });
  });
});

test.each([
  ['Memory Cache', 1],
  ['Disk Cache', 1],
  ['Service Worker', 1],
  ['Network Load', 0],
])("Safari's %s exits with %i", async (_fetchType, code) => {
  expect(await check(SHOPPING, [cart(1), { ...order(50), _fetchType }])).toMatchObject({ code });
});

test('an unusable entry is skipped and named if it is an asset, and refused otherwise', async () => {
  const broken = (path: string) => [cart(1), { ...entry(2, `GET ${path}`), startedDateTime: null }];
  expect(await check(CART, broken('/logo.png?v=1'))).toEqual(result(0, /SPN409 .*entry 2, .*"startedDateTime"/));
  expect(await check(CART, broken('/orders'))).toEqual(result(2, /SPN401 entry 2/));
});

test("a browser's request to a server that its file never has is missing, unless another server got it", async () => {
  const arrows = [...SHOPPING, 'Browser->>Payments: POST /pay'];
  expect(await check(arrows, [cart(1), order(50)])).toEqual(result(1, /"POST \/pay" is missing/));
  expect(await check(arrows, [cart(1), order(50), entry(70, 'POST /pay')])).toMatchObject({ code: 3 });
});

test.each([
  ['401', '', 3, /lacks the status of a refused WebSocket handshake/],
  ['401', 'Error during WebSocket handshake: Unexpected response code: 401', 0, /checked 2/],
  ['401', 'Error during WebSocket handshake: Unexpected response code: 500', 1, /500/],
  ['401', 'HTTP Authentication failed; no valid credentials available', 0, /checked 2/],
  ['101', 'net::ERR_CONNECTION_REFUSED', 1, /101/],
  ['101', '', 1, /101/],
])('a handshake drawn with %s that fails with "%s" exits with %i', async (status, _error, code, text) => {
  const refused = { ...entry(1, 'GET ws://server.test/chat'), response: { status: 0, _error } };
  const arrows = ['Browser->>Server: GET /chat', `Server-->>Browser: ${status}`];
  expect(await check(arrows, [refused])).toEqual(result(code, text));
});

test('a frame matches by its text as sent, and by its decoded name', async () => {
  const socket = (text: string) => [entry(1, 'GET ws://server.test/io/?EIO=4', { frames: [[20, 'send', text]] })];
  const arrows = (label: string) => ['Browser->>Server: GET /io/', `Browser->>Server: ${label}`];
  for (const label of ['2probe', 'ping'])
    expect(await check(arrows(label), socket('2probe'))).toEqual(result(0, /checked 2/));
  expect(await check(arrows('2probe'), socket('2'))).toMatchObject({ code: 1 });
});

describe('messages that are lists with a type code and an ID', () => {
  const session = (...replies: unknown[]) => [
    entry(1, 'GET ws://server.test/ocpp', {
      frames: [
        [20, 'send', [2, '1', 'Authorize', { idTag: 'A' }]],
        [21, 'receive', [2, '1', 'GetConfiguration', {}]],
        ...replies.map((reply) => [30, 'receive', reply] as const),
        [40, 'send', [2, '2', 'StartTransaction', {}]],
        [50, 'receive', [3, '2', { transactionId: 7 }]],
      ],
    }),
  ];
  const START = 'Browser->>Server: StartTransaction';
  const PROSE = ['Browser->>Server: Authorize idTag A', 'Server-->>Browser: idTagInfo Accepted', START];
  const JSON_ARROWS = [
    'Browser->>Server: [2, id, "Authorize"]',
    'Server-->>Browser: [3, id, { "status": "Accepted" }]',
    START,
  ];

  test.each([
    [PROSE, [[3, '1', { status: 'Accepted' }]], 0],
    [PROSE, [], 1],
    [PROSE.with(1, 'Server-->>Browser: OK'), [[4, '1', 'InternalError', '', {}]], 1],
    [JSON_ARROWS, [[3, '1', { status: 'Accepted' }]], 0],
    [JSON_ARROWS, [[3, '1', { status: 'Invalid' }]], 1],
  ])('%j with the replies %j exits with %i', async (arrows, replies, code) => {
    expect(await check(arrows, session(...replies))).toEqual(result(code));
  });
});

test("a frame's text loses its credentials", async () => {
  const frames = [[20, 'send', 'AUTH token=Zk3PlantedQ9x7LmT2vB8n']] as const;
  const trace = file('trace.har', har([entry(1, 'GET ws://server.test/chat', { frames })]));
  const { output } = await run(
    'check',
    diagram('Browser->>Server: GET /chat', 'Browser->>Server: HELLO'),
    '--trace',
    trace,
    '--json',
  );
  expect(output).toContain('AUTH');
  expect(output).not.toContain('Planted');
});

test('a page from the server that a browser was redirected to is not the reply to its first request', async () => {
  const headers = { 'user-agent': 'Mozilla/5.0' };
  const arrows = [
    'Browser->>App: GET /login',
    'App->>Provider: Redirect to GET /auth',
    'Provider-->>Browser: Sign-in page',
    'Browser->>Provider: POST /session',
    'App-->>Browser: 302 with the session cookie',
  ];
  const entries = [
    entry(1, 'GET http://app.test/login', { headers, status: 302 }),
    entry(11, 'GET http://provider.test/auth', { headers, status: 303 }),
    entry(21, 'GET http://provider.test/form', {
      headers,
      replyHeaders: { 'content-type': 'text/html' },
      reply: '<p>',
    }),
    entry(31, 'POST http://provider.test/session', { headers, status: 303 }),
    entry(41, 'GET http://app.test/callback', { headers, status: 302 }),
  ];
  expect(
    await check([...arrows.slice(0, 4), 'Provider->>App: Redirect to GET /callback', arrows[4]!], entries),
  ).toEqual(result(0, /checked 6/));
});

test("a call that only a proxy saw is its server's, and the reply just after it keeps its place", async () => {
  const exchange = (path: string, callee: string, startMs: number, endMs: number): Exchange => ({
    request: { method: 'POST', url: `http://${callee}${path}`, headers: [] },
    response: { status: 201, headers: [] },
    ...{ callee, startMs, endMs },
  });
  const spec = diagram(
    'Client->>Shop: POST /orders',
    'Shop->>Payments: POST /charges',
    'Payments-->>Shop: 201',
    'Shop-->>Client: 201',
  );
  const checkWith = (chargedMs: number) => {
    const spans = exchangesToSpans(
      [exchange('/orders', 'shop', 10, 30), exchange('/charges', 'payments', 11, chargedMs)],
      '<capture>',
    );
    return run('check', spec, '--trace', file('trace.jsonl', JSON.stringify(encodeOtlpJson(spans))));
  };
  expect(await checkWith(29)).toMatchObject({ code: 0 });
  expect(await checkWith(31)).toMatchObject({ code: 1 });
});

test('a captured call that ends a millisecond after the reply was not awaited', async () => {
  const exchange = (path: string, endMs: number): Exchange => ({
    request: { method: 'POST', url: `http://shop${path}`, headers: [] },
    response: { status: 201, headers: [] },
    ...{ traceId: '1'.repeat(32), startMs: endMs - 20, endMs },
  });
  const spanId = '1'.repeat(16);
  const call = { ...exchange('/charges', 31), caller: 'shop', callee: 'payments', parentSpanId: spanId };
  const spans = exchangesToSpans([{ ...exchange('/orders', 30), spanId }, call], '<capture>');
  const spec = diagram(
    'Client->>Shop: POST /orders',
    'Shop->>Payments: POST /charges',
    'Payments-->>Shop: 201',
    'Shop-->>Client: 201',
  );
  const trace = file('trace.jsonl', JSON.stringify(encodeOtlpJson(spans)));
  expect(await run('check', spec, '--trace', trace)).toEqual(result(1, /sent before/));
});

test('a stream with too many messages is cut, and marked so', () => {
  const body = { text: 'data:\n\n'.repeat(65_537) };
  const response = { status: 200, headers: [['content-type', 'text/event-stream']], body } as const;
  const request = { method: 'GET', url: 'http://server.test/feed', headers: [] };
  const spans = exchangesToSpans([{ request, response, startMs: 1, endMs: 2 }], 'a.har');
  expect([spans.length, spans[0]!.attributes['asdrawn.omitted']]).toEqual([
    1 + 65_536,
    'messages:cut,response-body:cut',
  ]);
});

describe('stored spans', () => {
  const stored = (exchange: Exchange, attributes = {}) => {
    const spans = exchangesToSpans([exchange], '<capture>');
    const edited = spans.map((span) => ({ ...span, attributes: { ...span.attributes, ...attributes } }));
    return file('trace.jsonl', JSON.stringify(encodeOtlpJson(edited)));
  };
  const redirect = (host: string): Exchange => ({
    request: { method: 'GET', url: 'http://server.test/cart', headers: [['host', host]] },
    response: { status: 303, headers: [['location', 'http://server.test/page']] },
    startMs: 1,
    endMs: 2,
  });
  const spec = () => diagram('Browser->>Server: GET /cart', 'Browser->>Server: GET /page');

  test('a redirect past the proxy is found in a recording of release 0.2.0', async () => {
    expect(await run('check', spec(), '--trace', stored(redirect('127.0.0.1:4000')))).toEqual(
      result(3, /past --proxy/),
    );
    expect(await run('check', spec(), '--trace', stored(redirect('server.test')))).toMatchObject({ code: 1 });
  });

  test('an Engine.IO packet that release 0.2.0 stored without its text still matches that text', async () => {
    const request = { method: 'GET', url: 'ws://server.test/io/?EIO=4', headers: [] };
    const messages = [{ from: 'client', timeMs: 3, data: { text: '2probe' } }] as const;
    const socket = { request, response: { status: 101, headers: [] }, messages, startMs: 1, endMs: 4 };
    const text = JSON.stringify(encodeOtlpJson(exchangesToSpans([socket], '<capture>')));
    const trace = file('trace.jsonl', text.replace('stream.text', 'other').replace('"2probe"', '""'));
    const upgrade = diagram('Browser->>Server: GET /io/', 'Browser->>Server: 2probe');
    expect(await run('check', upgrade, '--trace', trace)).toEqual(result(0, /checked 2/));
  });

  test.each([
    ['[{"hides":"requests","reason":"the tap was off","path":"/page"}]', 3],
    ['[{"hides":"requests","reason":"the tap was off","path":"/other"}]', 1],
    ['[{"hides":"all"}, 5, null]', 1],
    ['not JSON', 1],
  ])('the stated gaps %s exit with %i', async (gaps, code) => {
    const trace = stored(redirect('server.test'), { 'asdrawn.gaps': gaps });
    expect(await run('check', spec(), '--trace', trace)).toMatchObject({ code });
  });
});
