import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from '@jest/globals';
import { readSpans } from '../../../sources/span-files/index.ts';
import { testCases } from '../../../testing/cli/cases.ts';
import { entry, har, runForVerdict as run, scratchFiles } from '../../../testing/cli/har.ts';

const file = scratchFiles();
const BROWSERS = join(import.meta.dirname, 'testdata/browsers');
const recording = (name: string): string => join(BROWSERS, `${name}.har.gz`);
const diagram = (...arrows: string[]): string => file('spec.mmd', `sequenceDiagram\n${arrows.join('\n')}\n`);

testCases(join(import.meta.dirname, 'testdata/cases'));

describe('the files of real tools', () => {
  const LOGIN = [
    'Browser->>Shop: POST /login',
    'Shop-->>Browser: 303',
    'Browser->>Shop: GET /home',
    'Shop-->>Browser: 200',
  ];
  const EVENTS = [
    'Browser->>Shop: GET /events',
    'Shop-->>Browser: paid',
    'Shop-->>Browser: packed',
    'Shop-->>Browser: shipped',
  ];
  const CHAT = ['Browser->>Shop: GET /chat', 'Shop-->>Browser: 101', 'Browser-)Shop: hello', 'Shop-)Browser: welcome'];
  const ALL = ['chrome', 'chrome-sanitized', 'playwright-embed', 'attached/playwright', 'mitmproxy', 'firefox'];
  const exitCode = async (name: string, arrows: readonly string[]): Promise<number> =>
    (await run('check', diagram(...arrows), '--trace', recording(name))).code;

  test.each(ALL)('%s has the requests that reached the server, and no credential', async (name) => {
    const { value, diagnostics } = await readSpans({
      name: recording(name),
      read: () => [readFileSync(recording(name))],
    });
    expect(diagnostics).toEqual([]);
    const requests = value.filter(
      ({ kind, attributes }) => kind === 'server' && !('asdrawn.housekeeping' in attributes),
    );
    // Firefox's recording starts after the first page, and did not block a request.
    const names = requests
      .map((span) => span.name)
      .filter((one) => one !== 'GET /' && (name !== 'firefox' || one !== 'GET /blocked'));
    expect(names.join()).toBe(
      'POST /login,GET /home,POST /token,GET /settings,POST /graphql,GET /slow,GET /events,GET /chat,POST /logout',
    );
    expect(requests.filter(({ status }) => status === 'error').map((span) => span.name)).toEqual(['GET /slow']);
    expect(requests.find((span) => span.name === 'POST /token')?.attributes['http.response.body.name']).toBe('Zoë');
    expect(JSON.stringify(value)).not.toMatch(/PLANTED|header\.:/u);
    expect(JSON.stringify(value).includes('cookies:removed')).toBe(name === 'chrome-sanitized');
  });

  test.each(ALL)('%s conforms in the right order only', async (name) => {
    expect(await exitCode(name, [...LOGIN, 'Browser->>Shop: mutation Order', 'Shop-->>Browser: OK'])).toBe(0);
    expect(await exitCode(name, ['Browser->>Shop: mutation Order', ...LOGIN])).toBe(1);
    // In that recording, the page closed the stream before its end, so Playwright kept nothing of it.
    expect(await exitCode(name, EVENTS)).toBe(name === 'attached/playwright' ? 3 : 0);
    expect(await exitCode(name, EVENTS.with(1, EVENTS[3] ?? '').with(3, EVENTS[1] ?? ''))).toBe(
      name === 'attached/playwright' ? 3 : 1,
    );
    expect(await exitCode(name, CHAT)).toBe(name === 'firefox' || name === 'attached/playwright' ? 3 : 0);
  });

  test('a file without bodies says so where they matter', async () => {
    const { code, output } = await run('check', diagram(...EVENTS), '--trace', recording('playwright-omit'));
    expect([code, output]).toEqual([3, expect.stringContaining('export the HAR file with content')]);
    expect(await exitCode('playwright-omit', ['Browser->>Shop: POST /token', 'Shop-->>Browser: 200'])).toBe(0);
  });

  test('an expression that reads a removed cookie is inconclusive', async () => {
    const binding = file('rules.txt', "messages:\n  POST /token: { when: 'has(http.request.cookie.sid)' }\n");
    const check = (name: string) =>
      run('check', diagram('Browser->>Shop: POST /token'), '--trace', recording(name), '--binding', binding);
    expect((await check('chrome')).code).toBe(0);
    expect((await check('chrome-sanitized')).output).toContain('export it with sensitive data');
  });

  test('the size of the chunks does not matter', async () => {
    const bytes = gunzipSync(readFileSync(recording('mitmproxy')));
    const read = (size: number) =>
      readSpans({
        name: 'a',
        read: () =>
          Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) => bytes.subarray(at * size, (at + 1) * size)),
      });
    const whole = await read(bytes.length);
    for (const size of [7, 61]) expect(await read(size)).toEqual(whole);
  });
});

describe('other input', () => {
  const two = [entry(0, 'GET /a'), entry(10, 'GET /b')];
  const check = (text: string | Buffer, ...flags: string[]) =>
    run('check', diagram('Client->>Server: GET /a', 'Server-->>Client: 200'), '--trace', file('x.har', text), ...flags);

  test('a byte order mark, one line, and another order of keys are read', async () => {
    const oneLine = `${JSON.stringify({ log: { entries: two, pages: [{ title: '"entries": [\\' }], version: '1.2' } })}\n`;
    for (const text of [`\uFEFF${har(two)}`, oneLine, JSON.stringify({ comment: '', log: { entries: two } })])
      expect((await check(text)).code).toBe(0);
  });

  test('a base64 body is decoded', async () => {
    const content = { mimeType: 'application/json', encoding: 'base64', text: btoa('{"id":12345678901234567890}') };
    const text = har([{ ...two[0], response: { status: 200, content } }]);
    const { value } = await readSpans({ name: 'a', read: () => [Buffer.from(text)] });
    expect(value[0]?.attributes['http.response.body.id']).toBe('12345678901234567890');
  });

  test('an attachment must have the name of a hash', async () => {
    const content = { mimeType: 'application/json', _file: file('private.json', '{"a":1}').replace(/.*[\\/]/u, '') };
    const text = har([{ ...two[0], response: { status: 200, content } }]);
    const { value } = await readSpans({ name: file('x.har'), read: () => [Buffer.from(text)] });
    expect(value[0]?.attributes['asdrawn.omitted']).toBe('response-body:removed');
  });

  test.each([
    ['is cut', har(two).slice(0, -200), /x\.har:30:1 SPN402/u],
    ['lacks its end', har(two).slice(0, -2), /x\.har:\d+:1 SPN402/u],
    ['has invalid JSON', har(two).replace('/b"', '/b"x'), /x\.har:30:1 SPN401.*invalid JSON/u],
    [
      'has an invalid time',
      har([two[0], { ...two[1], startedDateTime: 'noon' }]),
      /x\.har:30:1 SPN401.*entry 2 has no valid "startedDateTime"/u,
    ],
    ['has an entry that is not an object', har([two[0], 7]), /SPN401/u],
    ['has no entries', har([]), /SPN406.*no request/u],
    ['has entries that are not a list', '{"log":{"version":"1.2","entries":{}}}', /SPN401.*"entries"/u],
  ])('a file that %s gets a located error', async (_, text, message) => {
    expect(await check(text)).toEqual({ code: 2, output: expect.stringMatching(message) });
  });

  test('events without times cannot prove an order', async () => {
    const content = { mimeType: 'text/event-stream', text: 'event: paid\ndata: {}\n\n' };
    const stream = { ...entry(0, 'GET /events', { ms: 90 }), response: { status: 200, content } };
    const spec = diagram(
      'Client->>Server: GET /events',
      'Server-->>Client: 200',
      'Client->>Server: POST /pay',
      'Server-)Client: paid',
    );
    const { code, output } = await run('check', spec, '--trace', file('x.har', har([stream, entry(20, 'POST /pay')])));
    expect([code, output]).toEqual([3, expect.stringContaining('no times')]);
  });

  test("a request and the server's spans are one call", async () => {
    const [traceId, parentId] = ['a'.repeat(32), 'b'.repeat(16)];
    const span = (id: string, parent: string, kind: string, tags: object, timestamp: number) => ({
      traceId,
      id,
      parentId: parent,
      kind,
      name: 'x',
      timestamp,
      duration: 9000 - timestamp,
      localEndpoint: { serviceName: 'orders' },
      tags,
    });
    const spans = [
      span('c'.repeat(16), parentId, 'SERVER', { 'http.method': 'POST', 'http.path': '/orders' }, 1000),
      {
        ...span(
          'd'.repeat(16),
          'c'.repeat(16),
          'CLIENT',
          { 'db.system': 'postgresql', 'db.statement': 'INSERT INTO orders' },
          2000,
        ),
        duration: 1000,
      },
    ];
    const request = entry(0, 'POST /orders', {
      headers: { traceparent: `00-${traceId}-${parentId}-01` },
      reply: { id: 7 },
    });
    const spec = diagram('Client->>Orders: POST /orders', 'Orders->>DB: INSERT orders', 'Orders-->>Client: Created');
    const binding = file('rules.txt', "messages:\n  Created: { when: 'http.response.body.id == 7' }\n");
    const traces = ['--trace', file('x.har', har([request])), '--trace', file('spans.json', JSON.stringify(spans))];
    expect(await run('check', spec, '--binding', binding, ...traces)).toEqual({
      code: 0,
      output: expect.stringContaining('1 instance'),
    });
  });
});
