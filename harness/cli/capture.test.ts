import { readFileSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { writeProject } from '../testing/captured-run.ts';
import { captureIo } from '../testing/index.ts';
import { runProgram } from './program.ts';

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
    expect(result).toMatchObject({ code: 1, out: expect.stringMatching(/"POST \/charges" .* is missing/) });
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
