import { describe, expect, test } from '@jest/globals';
import { entry, har, run, scratchFiles } from '../../../testing/cli/har.ts';

const file = scratchFiles();

/** Checks entries against arrows, in which `C` is the client and `S` the server. */
async function check(arrows: string, entries: readonly object[], binding?: string, ...flags: string[]) {
  const lines = arrows.split('; ').join('\n');
  const spec = file('spec.mmd', `sequenceDiagram\nparticipant C as Client\nparticipant S as Server\n${lines}\n`);
  const bound = binding === undefined ? [] : ['--binding', file('rules.txt', binding)];
  const { code, output } = await run('check', spec, '--trace', file('trace.har', har(entries)), ...bound, ...flags);
  return `exit ${code}\n${output}`;
}

const [PASS, FAIL, UNSURE, VACUOUS] = [/^exit 0/u, /^exit 1/u, /^exit 3/u, /^exit 4/u];
const call = (id: number, method: string, params = {}) => ({ jsonrpc: '2.0', id, method, params });
const result = (id: number, value: object = {}) => ({ jsonrpc: '2.0', id, result: value });
const failure = (id: number) => ({ jsonrpc: '2.0', id, error: { code: -32000, message: 'no' } });

describe('JSON-RPC', () => {
  const post = (body: unknown, reply?: unknown) => [entry(0, 'POST /rpc', { body, reply })];

  test('a method is a label, and an error under HTTP 200 is a failure', async () => {
    const arrows = 'C->>S: eth_call; S-->>C: OK';
    expect(await check(arrows, post(call(1, 'eth_call'), result(1)))).toMatch(PASS);
    expect(await check(arrows, post(call(1, 'eth_call'), failure(1)))).toMatch(FAIL);
    expect(await check(arrows, post(call(1, 'eth_send'), result(1)))).toMatch(VACUOUS);
  });

  test('each element of a batch gets the response with its ID', async () => {
    const arrows = 'C->>S: add; S-->>C: OK; C->>S: remove; S-->>C: error';
    const batch = [call(1, 'add'), call(2, 'remove')];
    expect(await check(arrows, post(batch, [failure(2), result(1)]))).toMatch(PASS);
    expect(await check(arrows, post(batch, [failure(1), result(2)]))).toMatch(FAIL);
  });

  test("an MCP tool's response in an event stream is the reply, after any progress", async () => {
    const arrows = 'C->>S: tools/call add; S-)C: progress; S-->>C: OK';
    const progress = { jsonrpc: '2.0', method: 'notifications/progress' };
    const stream = (...data: object[]) => [
      entry(0, 'POST /mcp', {
        body: call(1, 'tools/call', { name: 'add' }),
        ms: 50,
        events: data.map((one, at) => [10 + 10 * at, one]),
      }),
    ];
    expect(await check(arrows, stream(progress, result(1)), undefined, '--sure')).toMatch(PASS);
    expect(await check(arrows, stream(progress, result(1, { isError: true })))).toMatch(FAIL);
    expect(await check(arrows, stream(result(1)))).toMatch(FAIL);
    expect(await check(arrows, stream(progress))).toMatch(FAIL);
  });

  test("a response may come in the session's own stream", async () => {
    const session = (response: object) => [
      entry(0, 'GET /sse', {
        ms: 90,
        events: [
          [6, '/messages?s=1', 'endpoint'],
          [40, response],
        ],
      }),
      entry(1, 'GET /sse', {
        ms: 90,
        events: [
          [7, '/messages?s=2', 'endpoint'],
          [30, failure(1)],
        ],
      }),
      entry(20, 'POST /messages?s=1', { body: call(1, 'tools/list'), status: 202 }),
    ];
    expect(await check('C->>S: tools/list; S-->>C: OK', session(result(1)))).toMatch(PASS);
    expect(await check('C->>S: tools/list; S-->>C: OK', session(failure(1)))).toMatch(FAIL);
    expect(await check('C->>S: tools/list; S-->>C: OK', session(result(1)).slice(2))).toMatch(UNSURE);
  });

  test("a request from the server is answered by the client's next POST", async () => {
    const arrows = 'C->>S: tools/call ask; S->>C: sampling/createMessage; C-->>S: OK; S-->>C: OK';
    const headers = { 'mcp-session-id': 'a1b2c3d4e5f6a7b8' };
    const exchanges = (answer: object) => [
      entry(0, 'POST /mcp', {
        headers,
        body: call(1, 'tools/call', { name: 'ask' }),
        ms: 60,
        events: [
          [10, call(1, 'sampling/createMessage')],
          [50, result(1)],
        ],
      }),
      entry(20, 'POST /mcp', { headers, body: answer, status: 202 }),
    ];
    expect(await check(arrows, exchanges(result(1)), undefined, '--sure')).toMatch(PASS);
    expect(await check(arrows, exchanges(failure(1)))).toMatch(FAIL);
  });

  test('overlapping calls on a WebSocket get their own responses', async () => {
    const socket = (last: object) => [
      entry(0, 'GET ws://server.test/', {
        frames: [
          [10, 'send', call(1, 'quote')],
          [20, 'send', call(2, 'quote')],
          [30, 'receive', result(2)],
          [40, 'receive', last],
        ],
      }),
    ];
    expect(await check('C->>S: quote; S-->>C: OK', socket(result(1)))).toMatch(/^exit 0.*\n.*2 instances/u);
    expect(await check('C->>S: quote; S-->>C: OK', socket(failure(1)))).toMatch(FAIL);
    expect(await check('C->>S: quote; S-->>C: OK', socket(result(9)))).toMatch(FAIL);
  });
});

describe('GraphQL', () => {
  const extensions = { persistedQuery: { version: 1, sha256Hash: 'ab12' } };

  test('the requested operation is the label, and errors are a failure', async () => {
    const query = '# Pay\nfragment F on O { id }\nquery Other { a }\nmutation Pay($n: In = {a: 1}) { pay { ...F } }';
    const post = (reply: object) => [entry(0, 'POST /graphql', { body: { query, operationName: 'Pay' }, reply })];
    expect(await check('C->>S: mutation Pay; S-->>C: OK', post({ data: {}, errors: [] }))).toMatch(PASS);
    expect(await check('C->>S: mutation Pay; S-->>C: OK', post({ errors: [{ message: 'no' }] }))).toMatch(FAIL);
    expect(await check('C->>S: query Other; S-->>C: OK', post({ data: {} }))).toMatch(VACUOUS);
  });

  test('a persisted query is named by its document, or else by its name with any type', async () => {
    const byHash = `GET /graphql?extensions=${encodeURIComponent(JSON.stringify(extensions))}`;
    const registered = [
      entry(0, byHash, { reply: { errors: [{ message: 'PersistedQueryNotFound' }] } }),
      entry(10, 'POST /graphql', { body: { extensions, query: 'query Item { item }' }, reply: { data: {} } }),
      entry(20, byHash, { reply: { data: {} } }),
    ];
    expect(await check('C->>S: query Item', registered)).toMatch(/^exit 0.*\n.*3 instances/u);
    const named = [entry(0, 'POST /graphql', { body: { extensions, operationName: 'Pay' }, reply: { data: {} } })];
    expect(await check('C->>S: mutation Pay; S-->>C: OK', named)).toMatch(PASS);
  });
});

describe('streams', () => {
  const stream = (...types: string[]) =>
    entry(0, 'POST /jobs', { ms: 99, events: types.map((type, at) => [10 + 10 * at, { type }]) });
  const arrows = 'C->>S: POST /jobs; S-->>C: queued; S-->>C: running; S-->>C: done';

  test('dashed arrows after a request are its messages, and heartbeats are ignored', async () => {
    expect(await check(arrows, [stream('queued', 'ping', 'running', 'done')], 'closed: true', '--sure')).toMatch(PASS);
    expect(await check(arrows, [stream('queued', 'done', 'running')])).toMatch(FAIL);
    expect(await check(arrows, [stream('queued', 'running')])).toMatch(FAIL);
    expect(await check(arrows, [stream('queued', 'running', 'done'), stream('running', 'done')])).toMatch(FAIL);
  });

  test('the HTTP response may be drawn too, and solid and async arrows match', async () => {
    const mixed = 'C->>S: POST /jobs; S-->>C: 200; S->>C: event: queued; S-)C: done';
    expect(await check(mixed, [stream('queued', 'done')], undefined, '--sure')).toMatch(PASS);
    expect(await check(mixed, [stream('done')])).toMatch(FAIL);
  });

  test('a stream may be refused in another branch', async () => {
    const either = 'C->>S: POST /jobs; alt; S-->>C: queued; S-->>C: done; else; S-->>C: 503; end';
    expect(await check(either, [stream('queued', 'done'), entry(200, 'POST /jobs', { status: 503 })])).toMatch(PASS);
    expect(await check(either, [stream('queued', 'done'), stream('queued')])).toMatch(FAIL);
  });

  test('a binding may select a message by its payload', async () => {
    const binding = `messages:\n  First: { when: 'http.response.body.type == "queued"' }\n  Last: done\n`;
    const prose = 'C->>S: POST /jobs; S-->>C: First; S-->>C: Last';
    expect(await check(prose, [stream('queued', 'done')], binding)).toMatch(PASS);
    expect(await check(prose, [stream('done', 'queued')], binding)).toMatch(FAIL);
  });

  test('Socket.IO events have their names, and an acknowledgement is a reply', async () => {
    const frames = (...rest: string[]) => [
      entry(0, 'GET ws://server.test/socket.io/?EIO=4', {
        frames: [
          [6, 'receive', '0{"sid":"x"}'],
          [10, 'send', '42/chat,7["join",{"room":1}]'],
          ...rest.map((data, at) => [20 + 10 * at, 'receive', data] as const),
        ],
      }),
    ];
    const join = 'C->>S: emit("join"); S-->>C: ack; S-)C: joined';
    expect(await check(join, frames('2', '43/chat,7[]', '42/chat,["joined"]'), 'closed: true')).toMatch(PASS);
    expect(await check(join, frames('42/chat,["joined"]'))).toMatch(FAIL);
  });

  test('requests may repeat on one WebSocket', async () => {
    const socket = (...types: string[]) => [
      entry(0, 'GET ws://server.test/', {
        frames: types.map((type, at) => [10 + 10 * at, type === 'get' ? 'send' : 'receive', { type }]),
      }),
    ];
    expect(await check('C->>S: get; S-->>C: price', socket('get', 'price', 'get', 'price'))).toMatch(PASS);
    expect(await check('C->>S: get; S-->>C: price', socket('get', 'price', 'get'))).toMatch(FAIL);
  });

  test('a placeholder does not match a static asset, but its own arrow does', async () => {
    const entries = [entry(0, 'GET /abc', { status: 302 }), entry(10, 'GET /favicon.ico', { status: 404 })];
    expect(await check('C->>S: GET /{code}; S-->>C: 302', entries, 'closed: true')).toMatch(PASS);
    expect(await check('C->>S: GET /favicon.ico; S-->>C: 200', entries)).toMatch(FAIL);
  });
});

describe('bodies and headers', () => {
  const order = 'C->>S: POST /orders; S-->>C: Created';
  const when = (cel: string) => `messages:\n  Created: { when: '${cel}' }\n`;
  const items = [{ sku: 'a' }, { sku: 'b' }];

  test.each([
    ['has(http.response.body.order) && !has(http.response.body.error)', PASS],
    ['has(http.response.body.order.customer)', FAIL],
    ['http.response.body.order.items[1].sku == "b" && size(http.response.body.order.items) == 2', PASS],
    ['http.response.body.order.items.exists(item, item.sku == "c")', FAIL],
    ['http.request.header.x-tenant-name == "a-b" && http.request.header["x-tenant-name"] == "a-b"', PASS],
    ['http.request.cookie.theme == "dark" && has(http.response.cookie.sid)', PASS],
  ])('CEL reads %s', async (cel, outcome) => {
    const headers = { 'X-Tenant-Name': 'a-b', Cookie: 'theme=dark' };
    const options = {
      headers,
      replyHeaders: { 'Set-Cookie': 'sid=1; Path=/' },
      reply: { order: { items }, error: null },
    };
    expect(await check(order, [entry(0, 'POST /orders', options)], when(cel))).toMatch(outcome);
  });

  const padding = 'x '.repeat(600);
  const long = (atMs: number, rest: object) => entry(atMs, 'POST /orders', { reply: { id: 7, padding, ...rest } });
  const small = ['--max-body-kb', '1'];

  test('a cut body makes only the checks that read its missing part inconclusive', async () => {
    const [ok, bad] = [long(0, { ok: true }), long(0, { error: 'no' })];
    expect(await check(order, [ok], when('http.response.body.ok'))).toMatch(PASS);
    expect(await check(order, [ok], when('http.response.body.ok'), ...small)).toMatch(/^exit 3[^]*--max-body-kb/u);
    expect(await check(order, [bad], when('!has(http.response.body.error)'), ...small)).toMatch(UNSURE);
    expect(await check(order, [ok], when('http.response.body.id == 7'), '--sure', ...small)).toMatch(PASS);
    expect(await check(order, [ok], when('http.response.body.id == 8'), ...small)).toMatch(FAIL);
  });

  test('a cut body is not taken for a complete one that conformed, and hides no other violation', async () => {
    const whole = (reply: object) => entry(0, 'POST /orders', { reply });
    const binding = when('!has(http.response.body.error)');
    expect(await check(order, [whole({}), long(10, { error: 'no' })], binding, ...small)).toMatch(UNSURE);
    expect(await check(order, [whole({ error: 'no' }), long(10, {})], binding, ...small)).toMatch(FAIL);
  });

  test('a cut body does not break a `forbid` rule', async () => {
    const binding = `forbid:\n  no result: { match: 'C -> S: POST /orders', when: '!has(http.response.body.ok)' }\n`;
    expect(await check(order, [long(0, {})], binding)).toMatch(FAIL);
    expect(await check(order, [long(0, { ok: true })], binding, ...small)).toMatch(UNSURE);
  });

  test('GraphQL errors may be in the missing part of a response', async () => {
    const post = entry(0, 'POST /graphql', {
      body: { query: 'query Q { a }' },
      reply: { data: { padding }, errors: [{}] },
    });
    expect(await check('C->>S: query Q; S-->>C: OK', [post], undefined, ...small)).toMatch(UNSURE);
  });
});
