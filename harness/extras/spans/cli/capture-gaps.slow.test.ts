/** Checks small programs under `--capture` and `--proxy`: what is recorded, how it is named, and what is stated as unseen. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { writeProject } from '../testing/captured-run.ts';
import { run } from '../../../testing/cli/har.ts';

const ORDER = `sequenceDiagram
  Client->>Shop: POST /orders
  Shop->>Stock: GET /stock
  Shop->>Payments: POST /charges
  Payments-->>Shop: 201
  Shop-->>Client: 201`;
const CHARGE = ORDER.replace(/.*GET.*\n/, '');
const HELPERS = `const bug = process.argv[2];
  const post = (url) => call(url, { method: 'POST' });
  const created = (_, response) => response.writeHead(201).end();`;

/** A shop that three clients call at once. `setUp` defines `charge`. */
const shop = (setUp: string): string => `${HELPERS}
  const stock = http.createServer((_, response) => response.end());
  const payments = http.createServer(created);
  const [stockUrl, paymentsUrl] = [await listen(stock), await listen(payments)];
  ${setUp}
  let arrived = 0, release;
  const allArrived = new Promise((resolve) => (release = resolve));
  const shop = http.createServer(async (request, response) => {
    if (bug !== 'no-stock') await call(stockUrl + '/stock');
    if (++arrived === 3) release();
    await allArrived;
    if (bug === 'early-reply') created(request, response);
    if (bug !== 'free') await charge();
    if (bug !== 'early-reply') created(request, response);
    if (--arrived === 0) setTimeout(process.exit, 50);
  });
  const url = await listen(shop);
  await Promise.all([1, 2, 3].map(() => post(url + '/orders')));`;

const { folder, remove } = writeProject({
  'direct.test.mjs': shop(`const charge = () => post(paymentsUrl + '/charges');`),
  'queue.test.mjs': shop(`const jobs = [];
    const next = () => post(paymentsUrl + '/charges').then(() => { jobs.shift()(); if (jobs.length > 0) next(); });
    const charge = () => new Promise((resolve) => { if (jobs.push(resolve) === 1) next(); });`),
  'worker.test.mjs': shop(`const { Worker } = await import('node:worker_threads');
    const worker = new Worker(new URL('worker.mjs', import.meta.url)), waiting = [];
    worker.on('message', () => waiting.shift()());
    const charge = () => new Promise((resolve) => { waiting.push(resolve); worker.postMessage(paymentsUrl); });`),
  'worker.mjs': `import { parentPort } from 'node:worker_threads';
    let done = Promise.resolve();
    parentPort.on('message', (url) => (done = done.then(() => call(url + '/charges', { method: 'POST' })).then(() => parentPort.postMessage(0))));`,
  'grpc.test.mjs': shop(`const http2 = await import('node:http2');
    const session = http2.connect(await listen(http2.createServer(created)));
    const charge = () => once(session.request({ ':method': 'POST', ':path': '/charges', 'content-type': 'application/grpc' }).end(), 'response');`),
  'helper.test.mjs': `${HELPERS}
    const serve = (handler) => listen(http.createServer(handler));
    const stub = await serve(created);
    const url = await serve(async (request, response) => {
      for (let count = 0; count < Number(bug); count++) await post(stub + '/charges');
      created(request, response);
    });
    await post(stub + '/reset');
    await post(url + '/orders');
    process.exit();`,
  'swapped.test.mjs': `${HELPERS}
    const stock = http.createServer(created);
    const payments = http.createServer(created);
    const [paymentsUrl, stockUrl] = [await listen(stock), await listen(payments)];
    const shop = http.createServer(async (request, response) => {
      await call(stockUrl + '/stock');
      await post(paymentsUrl + '/charges');
      created(request, response);
    });
    await post((await listen(shop)) + '/orders');
    process.exit();`,
  'drive.mjs': `${HELPERS} import { fork } from 'node:child_process';
    const payments = http.createServer(created);
    const child = fork(new URL('shop.mjs', import.meta.url), [bug, await listen(payments)]);
    await post((await once(child, 'message'))[0] + '/orders');
    child.kill();
    process.exit();`,
  'shop.mjs': `${HELPERS}
    process.send(await listen(http.createServer(async (request, response) => {
      for (let count = 0; count < Number(bug); count++) await post(process.argv[3] + '/charges');
      created(request, response);
    })));`,
  'index.mjs': `await call(process.argv[2] + '/orders', { method: 'POST' });`,
  'visit.mjs': `for (const path of process.argv.slice(2)) {
      const text = await (await fetch(process.env.DOCS_URL + path)).text();
      if (text !== '') await fetch(JSON.parse(text).next);
    }
    process.exit();`,
  'events.test.mjs': `const feed = http.createServer((_, response) => response.writeHead(200, { 'content-type': 'text/event-stream' }).end('data: 1\\n\\n'.repeat(129)));
    await call((await listen(feed)) + '/feed');
    process.exit();`,
  'turbo.js': '',
  'exempt.mjs': `const { no_proxy, SHOP_URL, OTEL_EXPORTER_OTLP_ENDPOINT } = process.env;
    await fetch(SHOP_URL + '/' + no_proxy.replace(new URL(SHOP_URL).host, 'proxy').replace(new URL(OTEL_EXPORTER_OTLP_ENDPOINT).host, 'receiver'));
    process.exit();`,
});
afterAll(remove);

function check(diagram: string, options: string[], script: string, ...args: string[]) {
  const spec = join(folder, 'spec.mmd');
  writeFileSync(spec, diagram);
  return run('check', spec, '--quiet-period', '1ms', ...options, '--', process.execPath, join(folder, script), ...args);
}
const result = (code: number, text = /./) => ({ code, output: expect.stringMatching(text) });

test.each([
  ['queue', '', 3, /2 of 3 \w+: a call lost its async context/],
  ['queue', 'no-stock', 1, /"GET \/stock" is missing/],
  ['worker', '', 3, /a call lost its async context/],
  ['grpc', '', 3, /3 of 3 \w+: a gRPC call was made/],
  ['grpc', 'no-stock', 1, /"GET \/stock" is missing/],
  ['direct', 'free', 1, /"POST \/charges" is missing/],
  ['direct', 'early-reply', 1, /3 of 3 \w+: "201" sent before/],
])('a %s call with the bug "%s" exits with %i', async (kind, bug, code, text) => {
  expect(await check(ORDER, ['--capture'], `${kind}.test.mjs`, bug)).toEqual(result(code, text));
});

describe('made-up names', () => {
  test.each(['helper.test.mjs', 'drive.mjs'])('the stub in %s is found by its labels', async (script) => {
    expect(await check(CHARGE, ['--capture'], script, '1')).toEqual(result(0, /checked 4/));
    expect(await check(CHARGE, ['--capture'], script, '2')).toEqual(result(1, /too many times/));
  });

  test('two services whose URLs are swapped keep their names', async () => {
    expect(await check(ORDER, ['--capture'], 'swapped.test.mjs')).toMatchObject({ code: 1 });
  });

  test("a script that is named like the service it calls is the diagram's client", async () => {
    const server = createServer((_, response) => response.writeHead(201).end()).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const checked = await check(CHARGE.replace(/.*Payments.*\n/g, ''), ['--capture'], 'index.mjs', url);
    server.close();
    expect(checked).toEqual(result(0, /checked 2/));
  });
});

describe("a reply with the server's own URL", () => {
  const server = createServer(({ url, headers }, response) => {
    const own = `http://${headers.host}/page`;
    if (url === '/start?absolute') response.writeHead(303, { location: own });
    if (url === '/start?relative') response.writeHead(303, { location: '/page' });
    if (url === '/start?created') response.writeHead(201, { location: own });
    response.end(url === '/start?body' ? JSON.stringify({ next: own }) : '');
  });
  beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
  afterAll(() => void server.close());
  const DOCS = 'sequenceDiagram\nClient->>Docs: GET /login\nClient->>Docs: GET /start\nClient->>Docs: GET /page';

  test.each([
    ['/login /start?absolute', [], 3, /a redirect \(303 with Location\) leads the client past --proxy/],
    ['/login /start?absolute /page', [], 3, /past --proxy/],
    ['/login /start?body', [], 3, /a URL in a reply leads the client past --proxy/],
    ['/start?absolute', [], 1, /"GET \/login" is missing/],
    ['/login /start', [], 1, /"GET \/page" is missing/],
    ['/login /start?relative', [], 0, /checked 3/],
    ['/login /start?created /page', [], 0, /checked 3/],
    ['/login /start?absolute', ['--capture'], 0, /checked 3/],
  ])('%s %j exits with %i', async (paths, options, code, text) => {
    const proxy = `DOCS_URL=http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const saved = join(folder, 'saved.jsonl');
    const all = ['--proxy', proxy, '--save-trace', saved, ...options];
    expect(await check(DOCS, all, 'visit.mjs', ...paths.split(' '))).toEqual(result(code, text));
    expect(await run('check', join(folder, 'spec.mmd'), '--trace', saved)).toEqual(result(code, text));
  });
});

test("only asdrawn's own ports are exempt from a proxy on this machine", async () => {
  const paths: unknown[] = [];
  const server = createServer(({ url }, response) => response.end(void paths.push(url))).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { env } = process;
  process.env = { PATH: env['PATH'], http_proxy: url };
  try {
    await check(CHARGE, ['--proxy', `SHOP_URL=${url}`], 'exempt.mjs');
  } finally {
    process.env = env;
    server.close();
  }
  expect(paths).toEqual(['/receiver,proxy']);
});

test('too many stream messages are refused, and the limit can be raised', async () => {
  const feed = 'sequenceDiagram\nClient->>Feed: GET /feed';
  const limited = (size: string) => check(feed, ['--capture', '--max-capture-mb', size], 'events.test.mjs');
  expect(await limited('1')).toEqual(result(2, /CLI442 .*more than 128 messages[^]*--max-capture-mb/));
  expect(await limited('2')).toMatchObject({ code: 0 });
});

test('a task runner that filters the environment is named when nothing was recorded', async () => {
  expect(await check(ORDER, ['--capture'], 'turbo.js')).toEqual(result(2, /CLI440 .*Turborepo[^]*--env-mode=loose/));
});
