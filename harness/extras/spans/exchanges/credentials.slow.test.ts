import { readFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import { readSpans } from '../../../sources/span-files/index.ts';
import { entry, har, run, scratchFiles } from '../../../testing/cli/har.ts';

const file = scratchFiles();
const [TOKEN, CODE, SESSION, LATE] = ['tokPLANTED+a/1=', 'codePLANTED77', 's:PLANTED.9f', 'latePLANTED123'];
const FORM = { 'content-type': 'application/x-www-form-urlencoded' };
const encoded = encodeURIComponent;

const FLOW = [
  entry(0, 'POST /login', {
    headers: FORM,
    body: 'user=ann&user%5Bpassword%5D=PLANTED+horse&otp=PLANTED1',
    status: 302,
    replyHeaders: {
      location: `/back?code=${CODE}&next=${encoded('/x?api_key=nestedPLANTED1')}#id_token=fragmentPLANTED`,
      'set-cookie': `sid=${encoded(SESSION)}; Path=/\nother="cookiePLANTED"`,
    },
  }),
  entry(10, `GET http://ann:urlPLANTED@server.test/back?code=${CODE}`, {
    headers: { cookie: `theme=dark; sid=${encoded(SESSION)}`, 'x-api-key': 'keyPLANTED' },
    reply: { id: LATE, note: 'wrong password PLANTED horse', [TOKEN]: true },
  }),
  entry(20, 'POST /token', {
    headers: {
      ...FORM,
      authorization: `Basic ${btoa('app:basicPLANTED')}`,
      referer: `http://server.test/back?code=${CODE}`,
    },
    body: `code=${CODE}&client_secret=secretPLANTED`,
    reply: { access_token: TOKEN, token_type: 'Bearer', debug: 'basicPLANTED', credentials: { value: 'innerPLANTED' } },
  }),
  entry(30, `GET /files/${encoded(TOKEN)}/${LATE}`, {
    headers: { authorization: `Bearer ${TOKEN}` },
    events: [[40, { type: 'renewed', refreshToken: 'refreshPLANTED', old: TOKEN }]],
  }),
  entry(50, 'POST /graphql', {
    headers: { 'x-auth-token': LATE },
    body: {
      query: 'mutation { login(password: "queryPLANTED") { id } }',
      variables: { fields: [{ name: 'pin', value: 'PLANTED' }] },
    },
    reply: { errors: [{ message: 'bad eyJhbGciOiJIUzI1NiJ9.PLANTED.c2ln' }], text: '{"api_key":"embeddedPLANTED"}' },
  }),
  entry(55, 'POST /soap', {
    headers: { 'content-type': 'text/xml' },
    body: '<a><w:Password Type="text">xml PLANTED</w:Password><SecretAccessKey>xmlPLANTED1</SecretAccessKey><p name="pin">PLANTED</p><u token="attrPLANTED1"/></a>',
  }),
  entry(60, 'GET ws://server.test/ws;jsessionid=servletPLANTED', {
    frames: [
      [70, 'send', 'AUTH framePLANTED1'],
      [80, 'receive', TOKEN],
    ],
  }),
];
const LEAK = new RegExp(`PLANTED|${btoa('app:basicPLANTED').slice(0, 16)}`, 'u');

async function attributesOf(entries: readonly object[]): Promise<Record<string, unknown>[]> {
  const { value } = await readSpans({ name: 'a.har', read: () => [Buffer.from(har(entries))] });
  return value.map(({ name, attributes }) => ({ name, ...attributes }));
}

test('no credential reaches a span, and each has one hash wherever it occurs', async () => {
  const spans = await attributesOf(FLOW);
  expect(JSON.stringify(spans)).not.toMatch(LEAK);
  const [login = {}, back = {}, token = {}, files = {}, event = {}] = spans;
  const [code, access] = [String(token['http.request.body.code']), String(token['http.response.body.access_token'])];
  expect([code, access]).toEqual([expect.stringMatching(/^hashed-/u), expect.stringMatching(/^hashed-/u)]);
  expect(code).not.toBe(access);
  for (const text of [login['http.response.header.location'], back['url.query'], token['http.request.header.referer']])
    expect(text).toContain(`code=${code}`);
  expect(back['http.request.cookie.sid']).toBe(login['http.response.cookie.sid']);
  expect(files['http.request.header.authorization']).toBe(`Bearer ${access}`);
  expect(files['url.path']).toBe(`/files/${access}/${String(back['http.response.body.id'])}`);
  expect(event['http.response.body.old']).toBe(access);
});

test('a hash does not depend on its credential, so no guess can be tested', async () => {
  const login = (secret: string) =>
    attributesOf([entry(0, `POST /login?otp=${secret}`, { body: { password: secret, token: secret } })]);
  expect(await login('123456')).toEqual(await login('654321'));
});

test('ordinary values stay readable', async () => {
  const reply = {
    code: 'INVALID_GRANT',
    error: { code: 'E1001' },
    token_type: 'Bearer',
    token_endpoint: 'http://a.test/token',
    usage: { total_tokens: 7 },
    author: 'ann1990',
    key: 'name',
  };
  const spans = await attributesOf([
    entry(0, 'POST /password?response_type=code', { body: { password: 'password', grant_type: 'password' }, reply }),
  ]);
  expect(JSON.stringify(spans)).not.toContain('hashed-');
  expect(spans[0]).toMatchObject({ 'url.path': '/password', 'http.request.body.grant_type': 'password' });
});

test('no report or saved file has a credential, and two runs give the same verdict', async () => {
  const trace = file('flow.har', har(FLOW));
  const arrows = ['POST /login', 'GET /back', 'POST /token', 'GET /files/{a}/{b}', 'login', 'AUTH'];
  const diagram = (label: string) =>
    `\`\`\`mermaid\nsequenceDiagram\nClient->>Server: ${label}\nServer-->>Client: 418\n\`\`\`\n`;
  const spec = file('spec.md', arrows.map((label, index) => `# Flow ${index}\n${diagram(label)}`).join(''));
  const flags = ['--html', '--markdown', '--junit', '--sarif', '--save-result'];
  const reports = flags.map((flag) => file(`report${flag}`));
  const check = ['check', spec, '--trace', trace];
  const results = [
    await run(...check, '--verbose', ...flags.flatMap((flag, index) => [flag, reports[index] ?? ''])),
    await run(...check, '--json'),
    await run(...check, '--json'),
    await run('bind', file('prose.mmd', 'sequenceDiagram\nClient->>Server: Get the files\n'), '--trace', trace),
    await run('record', '--trace', trace),
    await run(...check),
  ];
  expect(results.map(({ code }) => code)).toEqual([1, 1, 1, 0, 0, 1]);
  expect(results[0]?.output).toContain('url.query=code=hashed-');
  expect(results[1]).toEqual(results[2]);
  for (const text of [...results.map(({ output }) => output), ...reports.map((name) => readFileSync(name, 'utf8'))])
    expect(text).not.toMatch(LEAK);
});

describe('a short or plain credential that recurs', () => {
  const traceWith = (password: string) =>
    file(
      'short.har',
      har([
        entry(0, 'POST /login', { body: { password, otp: '482139' } }),
        entry(10, `GET /verify/482139/${password}`, {
          headers: { cookie: 'u=k9Zq1' },
          reply: { hint: password, sent: 482139, user: 'k9Zq1' },
        }),
      ]),
    );
  const diagramOf = (request: string, reply: string) =>
    file('short.mmd', `sequenceDiagram\nClient->>Server: ${request}\nServer-->>Client: ${reply}\n`);

  test.each([
    ['GET /verify/{a}/{b}', '404', 'sunflower'],
    ['GET /verify/*/*', '404', 'sunflower'],
    ['GET /verify/{a}/{b}', '404 (hint, sent, user)', 'sunflower'],
    ['GET /verify/{a}/{b}', '404 (hint)', 'admin'],
    ['GET /verify/{a}/{user}', '200 (user)', 'sunflower'],
    ['POST /login', '404', 'sunflower'],
  ])('is in no report of %s with the reply %s: %s', async (request, reply, password) => {
    const flags = ['--html', '--markdown', '--junit', '--sarif', '--save-result'];
    const reports = flags.map((flag) => file(`short${flag}`));
    const check = ['check', diagramOf(request, reply), '--trace', traceWith(password)];
    const results = [
      await run(...check, ...flags.flatMap((flag, index) => [flag, reports[index] ?? ''])),
      await run(...check, '--json'),
    ];
    expect(results.map(({ code }) => code)).not.toContain(2);
    for (const text of [...results.map(({ output }) => output), ...reports.map((name) => readFileSync(name, 'utf8'))])
      expect(text.match(new RegExp(`.{0,40}(?:482139|k9Zq1|${password}).{0,20}`, 'gu'))).toBeNull();
  });

  test('is not in verbose output, or in a recorded diagram', async () => {
    const trace = traceWith('sunflower');
    const verbose = await run('check', diagramOf('GET /verify/*/*', '404'), '--trace', trace, '--verbose');
    const recorded = await run('record', '--trace', trace);
    expect(verbose.output + recorded.output).not.toMatch(/sunflower|482139/u);
    expect(recorded.output).toContain('GET /verify/{id}/{id2}');
  });

  test.each(['admin', 'sunflower'])('still matches the drawn segment %s, which is shown', async (password) => {
    const [request, trace] = [`GET /verify/{a}/${password}`, traceWith(password)];
    expect((await run('check', diagramOf(request, '200'), '--trace', trace)).code).toBe(0);
    expect((await run('bind', diagramOf(request, '200'), '--trace', trace)).output).not.toContain('•••');
    const { output } = await run('check', diagramOf(request, '404'), '--trace', trace, '--json');
    expect(output).toContain(`"label": "GET /verify/•••/${password}"`);
  });

  test('stays where it is the name of a node', async () => {
    const login = entry(0, 'POST http://petshop/login', { body: { password: 'petshop' } });
    const { output } = await run('record', '--trace', file('node.har', har([login])));
    expect(output).toContain('Client->>petshop: POST /login');
  });

  test('is forgotten when the command ends', async () => {
    await run('record', '--trace', traceWith('sunflower'));
    const other = file('other.har', har([entry(0, 'GET /sunflower', {})]));
    expect((await run('record', '--trace', other)).output).toContain('GET /sunflower');
  });
});
