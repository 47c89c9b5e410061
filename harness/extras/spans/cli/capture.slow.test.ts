import { readFileSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { writeProject } from '../testing/captured-run.ts';
import { captureIo } from '../../../testing/index.ts';
import { runProgram } from '../../../cli/program.ts';

const TOKEN = 'Zk3PlantedQ9x7LmT2vB8n';
const { folder, remove } = writeProject({
  'checkout.mmd': `sequenceDiagram
    Customer->>Orders: POST /checkout
    Orders->>Payments: POST /charges
    Payments-->>Orders: 200
    Orders-->>Customer: 201`,
  'shop.test.mjs': `import { readdirSync, statSync } from 'node:fs'; import { dirname } from 'node:path';
    const payments = http.createServer((request, response) => setTimeout(() => response.end('{"access_token":"${TOKEN}"}'), 5));
    const paymentsUrl = await listen(payments);
    const charges = [];
    const orders = http.createServer(async (request, response) => {
      if (process.argv[2] !== 'free') charges.push(call(paymentsUrl + '/charges', { method: 'POST', headers: { authorization: 'Bearer ${TOKEN}' } }));
      if (process.argv[2] !== 'unawaited') await charges.at(-1);
      response.writeHead(201).end();
    });
    const url = await listen(orders);
    await Promise.all([1, 2].map(() => fetch(url + '/checkout', { method: 'POST', body: new URLSearchParams({ password: '${TOKEN}' }) })));
    await Promise.all(charges);
    // Nothing but the pipe is on the disk while the command runs.
    const { pipe } = JSON.parse(process.env.ASDRAWN_CAPTURE);
    process.exit(statSync(pipe).isFIFO() && readdirSync(dirname(pipe)).length === 1 ? 0 : 1);`,
  'login.mmd': 'sequenceDiagram\npar\nUser->>App: GET /start\nand\nUser->>App: GET /callback\nend',
  // Only the first request is an exchange. The others are the spans of a service in another language.
  'login.test.mjs': `const string = (stringValue) => ({ stringValue });
    const attributes = (values) => Object.entries(values).map(([key, value]) => ({ key, value: Array.isArray(value) ? { arrayValue: { values: value.map(string) } } : string(value) }));
    process.env.OTEL_SERVICE_NAME = 'app';
    const app = http.createServer((_, response) => response.end('{"next":"/verify/Pl4nted0InPath"}'));
    await fetch(await listen(app) + '/start?code=Pl4nted1Code');
    const time = Date.now() + 50 + '000000';
    const span = { traceId: '1'.repeat(32), spanId: '1'.repeat(16), kind: 2, startTimeUnixNano: time, endTimeUnixNano: time,
      name: 'GET /callback?api_key=Pl4nted2',
      attributes: attributes({
        'http.request.method': 'GET', 'url.path': '/callback', 'url.query': 'code=Pl4nted1Code&otp=Pl4&sig=REDACTED',
        'url.full': 'http://me:Pl4nted3@app/callback;jsessionid=Pl4nted4?access_token=Pl4nted0InPath',
        'http.request.header.authorization': ['Basic ' + btoa('me:Pl4nted5')], 'http.request.header.x_api_key': ['Pl4'],
        'http.response.header.set-cookie': ['sid=Pl4nted6; Path=/', 'cart=Pl4nted7'], 'rpc.grpc.request.metadata.authorization': 'Bearer Pl4nted8',
        'user.password': 'Pl4', 'note': 'Pl4nted5', 'routing_key': 'order.created.v1' }),
      events: [{ name: 'exception', attributes: attributes({ 'exception.message': 'refused Bearer Pl4nted9Token' }) }] };
    const resource = { attributes: attributes({ 'service.name': 'app', 'process.command_line': 'app --password Pl4nted10', 'process.command_args': ['--token', 'Pl4nted11'] }) };
    await fetch(process.env.OTEL_EXPORTER_OTLP_ENDPOINT + '/v1/traces', { method: 'POST', headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans: [span] }] }] }) });
    process.exit();`,
  'large.mmd': 'sequenceDiagram\nUser->>Store: POST /files\nStore-->>User: 200',
  'large.bindings.yaml':
    'messages:\n  POST /files: { when: http.request.body.last == 1 && http.response.body.last == 1 }',
  'large.test.mjs': `const body = JSON.stringify({ first: 'x'.repeat(1.5 * 2 ** 20), last: 1 });
    const store = http.createServer((request, response) => request.resume().on('end', () => response.end(body)));
    await (await fetch(await listen(store) + '/files', { method: 'POST', body })).text();
    process.exit();`,
});
afterAll(remove);

const spec = join(folder, 'checkout.mmd');
const command = [process.execPath, join(folder, 'shop.test.mjs')];

async function run(name: string, ...args: string[]) {
  const io = captureIo();
  const wait = args.includes('--trace') ? [] : ['--quiet-period', '1ms'];
  return { code: await runProgram(io, [name, ...wait, ...args], '0'), out: io.printed(), err: io.complained() };
}

test('a missing await is found without instrumentation, again in the saved trace, and no credential is kept', async () => {
  const [saved, html] = [join(folder, 'saved.jsonl'), join(folder, 'report.html')];
  expect(await run('check', spec, '--capture', '--', ...command)).toMatchObject({
    code: 0,
    out: expect.stringMatching(/2 instances +drawn 4 · checked 4/),
    err: '',
  });
  const live = await run(
    'check',
    spec,
    '--capture',
    '--save-trace',
    saved,
    '--html',
    html,
    '--',
    ...command,
    'unawaited',
  );
  expect(live).toMatchObject({ code: 1, out: expect.stringMatching(/2 of 2 \w+: "201" sent before/) });
  expect(await run('check', spec, '--trace', saved)).toMatchObject({
    code: 1,
    out: expect.stringMatching(/2 of 2 \w+: "201" sent before/),
  });
  expect(readFileSync(saved, 'utf8')).toContain('http.request.header.authorization');
  for (const text of [live.out, live.err, readFileSync(saved, 'utf8'), readFileSync(html, 'utf8')])
    expect(text).not.toContain('Planted');
});

test("the command's own spans lose their credentials too, and still join its exchanges", async () => {
  const [saved, html] = [join(folder, 'own.jsonl'), join(folder, 'own.html')];
  const files = ['--save-trace', saved, '--html', html, '--json'];
  const login = ['--', process.execPath, join(folder, 'login.test.mjs')];
  const { out, err } = await run('check', join(folder, 'login.mmd'), '--capture', ...files, ...login);
  expect(JSON.parse(out)).toMatchObject({
    specs: [{ instances: [{ outcome: 'conforms', key: { code: expect.stringMatching(/^hashed-/) } }] }],
  });
  const spans = readFileSync(saved, 'utf8');
  for (const text of [out, err, spans, readFileSync(html, 'utf8')]) expect(text).not.toMatch(/Pl4|bWU6UGw0/);
  for (const kept of ['sig=REDACTED', 'order.created.v1', 'Path=/']) expect(spans).toContain(kept);
});

test('--max-body-kb raises the limit of a captured body', async () => {
  const check = ['check', join(folder, 'large.mmd'), '--capture'] as const;
  const large = ['--', process.execPath, join(folder, 'large.test.mjs')];
  expect((await run(...check, ...large)).out).toMatch(/raise --max-body-kb/);
  expect(await run(...check, '--max-body-kb', '2048', ...large)).toMatchObject({ code: 0 });
});

test("a service's calls are missing only if they could have been seen", async () => {
  const outside = createServer((_, response) => response.writeHead(201).end()).listen(0, '127.0.0.1');
  await once(outside, 'listening');
  const orders = ['--proxy', `ORDERS_URL=http://127.0.0.1:${(outside.address() as AddressInfo).port}`];
  const client = [
    '--',
    process.execPath,
    '-e',
    'http.request(process.env.ORDERS_URL + "/checkout", { method: "POST" }, () => process.exit()).end()',
  ];
  const unseen = await run('check', spec, ...orders, ...client);
  const idle = await run('check', spec, ...orders, '--proxy', 'PAYMENTS_URL=http://127.0.0.1:1', ...client);
  outside.close();
  expect(unseen).toMatchObject({
    code: 0,
    out: expect.stringMatching(/POST \/charges +the sender ran outside --capture/),
  });
  for (const result of [idle, await run('check', spec, '--capture', '--', ...command, 'free')])
    expect(result).toMatchObject({ code: 1, out: expect.stringMatching(/"POST \/charges" is missing/) });
});

test('the config turns on the capture and proxies, and an unused proxy is a warning', async () => {
  const config = join(folder, 'asdrawn.config.yaml');
  const settings = { version: 1, specs: 'checkout.mmd', command, capture: true };
  writeFileSync(config, JSON.stringify({ ...settings, proxy: { MAIL_URL: 'http://127.0.0.1:1' } }));
  expect(await run('check', '--config', config)).toMatchObject({
    code: 0,
    err: expect.stringContaining('CLI440 warning: no request reached the proxy in MAIL_URL'),
  });
  for (const proxy of [{ MAIL_URL: 'localhost' }, { 'a b': 'http://localhost' }]) {
    writeFileSync(config, JSON.stringify({ ...settings, proxy }));
    expect(await run('check', '--config', config)).toMatchObject({ code: 2, err: expect.stringMatching(/CFG.*proxy/) });
  }
});

test('the next command that record suggests captures again', async () => {
  const result = await run('record', '--out', join(folder, 'recorded'), '--capture', '--', ...command);
  expect(result).toMatchObject({ code: 0, out: expect.stringMatching(/next: .* --capture -- /) });
});

test.each([
  [['--capture', '--', 'sh', '-c', 'true'], /CLI440 .*no Node.js process[^]*--proxy VARIABLE=URL/],
  [['--capture', '--', process.execPath, '-e', '0'], /CLI440 .*no HTTP request in 1 Node.js process\n/],
  [['--proxy', 'DB=postgres://localhost:1', '--', 'true'], /CLI441 --proxy DB is not an HTTP URL/],
  [['--proxy', 'http://localhost:1', '--', 'true'], /Use VARIABLE=URL/],
  [['--proxy', 'A=http://localhost:1', '--proxy', 'A=http://localhost:2', '--', 'true'], /A can be given only once/],
  [['--capture', '--trace', spec], /--capture records a command, but none was given/],
])('%j is explained', async (args, message) => {
  expect(await run('check', spec, ...args)).toMatchObject({ code: 2, err: expect.stringMatching(message) });
});
