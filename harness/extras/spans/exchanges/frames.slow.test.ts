import { describe, expect, test } from '@jest/globals';
import { entry, har, run, scratchFiles } from '../../../testing/cli/har.ts';

const file = scratchFiles();
const [PASS, FAIL, UNSURE] = [/^exit 0/u, /^exit 1/u, /^exit 3/u];

/** In the arrows, `C` is the client and `S` the server. */
async function check(arrows: string, trace: string, binding?: string, ...flags: string[]) {
  const lines = arrows.split('; ').join('\n');
  const spec = file('spec.mmd', `sequenceDiagram\nparticipant C as Client\nparticipant S as Server\n${lines}\n`);
  const bound = binding === undefined ? [] : ['--binding', file('rules.txt', binding)];
  const { code, output } = await run('check', spec, '--trace', file('trace.json', trace), ...bound, ...flags);
  return `exit ${code}\n${output}`;
}

/** A WebSocket on which the client sends the first message, and the server the others. */
const socket = (...messages: unknown[]): string =>
  har([entry(0, 'GET /ws', { ms: 99, frames: messages.map((data, at) => [10 + at, at ? 'receive' : 'send', data]) })]);

describe('a label that is JSON', () => {
  test.each([
    ['["OK", id, true]', ['OK', 7, true, 'more'], ['OK', 7, false]],
    ['["OK", id, true]', ['OK', {}, true], ['OK', 7, 'true']],
    ['["END", id]', ['END', 7], ['END']],
    ['["END", reason?]', ['END'], ['STOP']],
    ['["ROWS", rows..., 5]', ['ROWS'], ['COLUMNS']],
    [
      '[null, ref, "room", "reply", {status: "ok"}]',
      [null, 1, 'room', 'reply', { status: 'ok' }],
      [null, 1, 'room', 'reply', {}],
    ],
    ["{ type: 'ack', id, ... }", { type: 'ack', id: 1 }, { type: 'ack' }],
    ['{ type: ack }', { type: 'ack' }, { type: 'error' }],
    ['{"op": 11, "d": "..."}', { op: 11, d: 'any' }, { op: 1, d: 'any' }],
    ['{"state": "done"|"failed", "id": "<id>"}', { state: 'failed', id: 'a' }, { state: 'open', id: 'a' }],
    ['{"token": "abc", "ok": true}', { token: 'Zk3Q9x7LmT2vB8n', ok: true }, { ok: true }],
    ['send ["ACK", 1]', ['ACK', 1], ['ACK', 2]],
  ])('%s matches %j, and not %j', async (label, fitting, other) => {
    expect(await check(`C->>S: ["GO"]; S-->>C: ${label}`, socket(['GO'], fitting), undefined, '--sure')).toMatch(PASS);
    expect(await check(`C->>S: ["GO"]; S-->>C: ${label}`, socket(['GO'], other))).toMatch(FAIL);
  });

  test('the violation names the field that differs', async () => {
    const trace = socket(['GO'], ['OK', 7, false]);
    expect(await check('C->>S: ["GO"]; S-->>C: ["OK", id, true]', trace)).toContain('has body.2 = false');
  });

  test('a specific name has one value, and a generic one need not', async () => {
    const arrows =
      'C->>S: {"type": "subscribe", "id": subId, "data": data}; S-->>C: {"type": "next", "id": subId, "data": data}';
    const trace = (id: string) => socket({ type: 'subscribe', id: 'a', data: 1 }, { type: 'next', id, data: 2 });
    expect(await check(arrows, trace('a'))).toMatch(PASS);
    expect(await check(arrows, trace('b'))).toMatch(/^exit 1[^]*\{subId\} is "b" in .*, but was "a"/u);
    expect(await check(arrows, trace('b'), 'parameters: { subId: { same: false } }')).toMatch(PASS);
    expect(await check(arrows, trace('a'), 'parameters: { data: { same: true } }')).toMatch(FAIL);
  });

  test('a server-sent event needs the name in front of it, and is never taken for the HTTP response', async () => {
    const stream = (data: object, name = 'message') =>
      har([entry(0, 'GET /jobs', { ms: 50, events: [[10, data, name]] })]);
    const [bare, named] = ['C->>S: GET /jobs; S-->>C: data: {"ok": true}', 'C->>S: GET /jobs; S-)C: done {"ok": true}'];
    expect(await check(bare, stream({ ok: true }))).toMatch(PASS);
    expect(await check(bare, stream({ ok: false }))).toMatch(FAIL);
    expect(await check(named, stream({ ok: true }, 'done'))).toMatch(PASS);
    expect(await check(named, stream({ ok: true }, 'started'))).toMatch(FAIL);
  });

  test('the body of an ordinary response is not compared', async () => {
    const trace = har([entry(0, 'GET /jobs', { reply: { state: 'open' } })]);
    expect(await check('C->>S: GET /jobs; S-->>C: 200 {"state": "done"}', trace)).toMatch(PASS);
  });

  test('a field in the part of a message that was cut makes the run inconclusive', async () => {
    const trace = socket(['GO'], ['OK', 'x'.repeat(2000), true]);
    expect(await check('C->>S: ["GO"]; S-)C: ["OK", id, true]', trace, undefined, '--max-body-kb', '1')).toMatch(
      UNSURE,
    );
  });

  test('a pattern that names the type keeps the other fields, and an expression replaces them', async () => {
    const [arrows, trace] = ['C->>S: ["GO"]; S-)C: ["OK", true]', socket(['GO'], ['OK', false])];
    expect(await check(arrows, trace, 'messages: { S -> C: OK }')).toMatch(FAIL);
    expect(await check(arrows, trace, `messages: { S -> C: 'label == "OK"' }`)).toMatch(PASS);
  });
});

test('the unmatched events leave out successful replies, and those not shown are counted', async () => {
  const requests = (...paths: string[]) =>
    har(paths.map((path, at) => entry(at * 10, `GET /${path}`, { status: path === 'b' ? 500 : 200 })));
  const short = await check('C->>S: GET /a; C->>S: GET /b; C->>S: GET /none', requests('a', 'b'));
  expect(short).toMatch(/not shown: 1 unmatched event /u);
  expect(await check('C->>S: GET /none', requests('a', 'b', 'c', 'd', 'e', 'f'))).toMatch(
    /× Client → server: GET \/a[^]*not shown: 3 unmatched events/u,
  );
});

describe('same: true', () => {
  const arrows = 'C->>S: open cart; C->>S: pay cart';
  const binding = (parameter: string) => `messages: { open: open, pay: pay }\nparameters: { ${parameter} }`;
  const events = (...carts: (string | undefined)[]): string =>
    ['open', 'pay']
      .map((label, at) => ({
        v: 1,
        seq: at + 1,
        from: 'C',
        to: 'S',
        kind: 'async',
        label,
        attributes: { c: carts[at] },
      }))
      .map((event) => JSON.stringify(event))
      .join('\n');

  test('compares the value of `from` on the arrows that show the name or the example', async () => {
    for (const parameter of ['cart: { from: c, same: true }', 'basket: { example: cart, from: c, same: true }']) {
      expect(await check(arrows, events('a', 'a'), binding(parameter), '--sure')).toMatch(PASS);
      expect(await check(arrows, events('a', 'b'), binding(parameter))).toMatch(
        /^exit 1[^]*is "b" in .*, but was "a"/u,
      );
    }
  });

  test('an event without a value is reported', async () => {
    expect(await check(arrows, events('a'), binding('cart: { from: c, same: true }'), '--sure')).toMatch(
      /^exit 3[^]*\{cart\} in .* was not compared/u,
    );
  });

  test('a name that no two arrows have is reported', async () => {
    expect(await check(arrows, events('a', 'b'), binding('basket: { from: c, same: true }'))).toContain('BND241');
  });
});
