import { describe, expect, test } from '@jest/globals';
import { outline, runProject, type Project } from '../../testing/recorded-calls.ts';

async function recorded(project: Project) {
  const run = await runProject(project);
  expect([run.status, run.status === 0 ? '' : run.stdout + run.stderr]).toEqual([0, '']);
  return run;
}

const FORMS = {
  'src/store.ts': `export class Base { find(id: number) { return id; } }
export class Store extends Base {
  #rows = [1];
  constructor() { super(); }
  save = async (row: number) => { await null; return this.#check(row); };
  #check(row: number) { return this.#rows.push(row); }
  *rows() { yield* this.#rows; }
  async *stream() { yield 1; }
}
export const mailer = { send() {} };
export function createQueue() {
  const grow = () => 1;
  return { add: () => grow() };
}
export default function audit() {}`,
  'src/api.ts': `import log, { createQueue, mailer, Store } from './store';
const asyncHandler = (run: (hooks?: any) => Promise<void>) => run;
export const index = asyncHandler(async (hooks) => {
  const store = new Store();
  await store.save(1);
  store.find(1);
  for (const row of store.rows()) void row;
  for await (const row of store.stream()) void row;
  mailer
    .send();
  createQueue().add();
  log();
  hooks?.after.done();
  hooks?.missing?.();
});`,
};
const FORMS_CALLS = [
  'index',
  '  Store.Store',
  '  Store.save',
  '  Base.find',
  '  Store.rows',
  '  Store.stream',
  '  mailer.send',
  '  createQueue',
  '  createQueue.add',
  '    createQueue.grow',
  '  log',
  '  hooks.after.done (mock)',
];
const FORMS_TEST = `import { index } from './src/api';\nvoid index({ after: { done() { return 1; } } });`;
const tsconfig = (target: string) =>
  JSON.stringify({
    compilerOptions: {
      target,
      module: 'commonjs',
      strict: true,
      types: [],
      rootDir: '.',
      sourceMap: true,
      outDir: 'dist',
      lib: ['es2022'],
      skipLibCheck: true,
    },
  });

describe('each way to define a function is recorded at its source line', () => {
  test.each([
    ['tsx, CommonJS', 'node --import tsx a.test.ts', {}],
    ['tsx, ES modules', 'node --import tsx a.test.ts', { 'package.json': '{"type":"module"}' }],
    ['ts-node with type checks, for ES2017', 'ts-node a.test.ts', { 'tsconfig.json': tsconfig('es2017') }],
  ])('%s', async (_, command, settings) => {
    const run = await recorded({ files: { ...FORMS, ...settings, 'a.test.ts': FORMS_TEST }, command });
    // For ES2017, a private method is compiled to a function with another name.
    expect(
      outline(run)
        .slice(1)
        .filter((line) => line !== '    Store.check'),
    ).toEqual(FORMS_CALLS);
    expect(run.calls.find(({ code }) => code?.name === 'send')?.code).toMatchObject({
      file: 'src/store.ts',
      line: 10,
      callerFile: 'src/api.ts',
      callerLine: 10,
      receiver: ['mailer'],
      module: 'src/store.ts',
    });
    expect(run.calls.find(({ code }) => code?.name === 'find')?.code?.owners).toEqual(['Base', 'Store']);
  });
});

test('outside the participants, only drawn names are recorded, and never a method of a collection', async () => {
  const run = await recorded({
    files: {
      'main.js': `const tools = [], toolBox = { open() {} }, other = { open() {} };
      function start() { tools.push(1); toolBox.open(); other.open(); step(); hidden(); }
      function step() {}
      function hidden() {}
      toolBox.open();
      start();`,
    },
    command: 'node main.js',
    plan: { functions: ['start', 'step'], objects: ['tool'] },
  });
  expect(outline(run)).toEqual(['start', '  toolBox.open', '  step']);
});

test('a library call has its package and its SQL, and no other argument is recorded', async () => {
  const run = await recorded({
    files: {
      'node_modules/db/index.js': `exports.Pool = class Pool { query(text, done) { setImmediate(done ?? (() => {})); } };`,
      'src/repo.js': `const { Pool } = require('db'), fs = require('node:fs'), path = require('path');
      const pool = new Pool(), word = 'secret';
      exports.load = (other) => {
        pool.query({ text: 'select * from users' }, () => fs.existsSync(path.join(word)));
        other.query\`DELETE FROM carts WHERE id = \${'secret'}\`;
        other.query(word);
        other.warn(\`select a \${word} from the list\`);
      };`,
      'main.js': `require('./src/repo.js').load({ query() {}, warn() {} });`,
    },
    command: 'node main.js',
  });
  expect(outline(run)).toEqual([
    'load',
    '  Pool.query',
    '  other.query',
    '  other.query',
    '  other.warn',
    '  path.join',
    '  fs.existsSync',
  ]);
  expect(run.calls.map(({ code, statement }) => [code?.library, statement])).toEqual([
    [undefined, undefined],
    ['db', 'select * from users'],
    [undefined, 'DELETE FROM carts WHERE id = ?'],
    ...Array(3).fill([undefined, undefined]),
    ['fs', undefined],
  ]);
  expect(JSON.stringify(run.calls)).not.toContain('secret');
});

test('a call ends when its promise settles, so a missing await shows', async () => {
  const { calls } = await recorded({
    files: {
      'src/a.mjs': `export async function run(db) {
        await db.awaited();
        db.forgotten();
        await db.next();
        await db.failing().catch(() => {});
        db.endless();
      }`,
      'a.test.mjs': `import { run } from './src/a.mjs';
      class Conflict extends Error {}
      await run({ async awaited() {}, async forgotten() {}, async next() {}, endless: () => new Promise(() => {}),
        failing: async () => new Promise((_, reject) => setTimeout(reject, 1, new Conflict())) });`,
    },
    command: 'node a.test.mjs',
  });
  const [, awaited, forgotten, next, failing, endless] = calls;
  expect(awaited!.end).toBeLessThan(forgotten!.start);
  expect(forgotten!.end).toBeGreaterThan(next!.start);
  expect(failing).toMatchObject({ error: 'Conflict' });
  expect(failing!.end).toBeLessThan(endless!.start);
  expect(endless!.end).toBeUndefined();
});

const SHOP = {
  'src/shop.js': `exports.Shop = class Shop {
    constructor(stock) { this.stock = stock; }
    async buy() { await this.stock.take(); }
  };`,
  'src/stock.js': `exports.Stock = class Stock { take() {} };`,
};

test('node:test names its tests, and a spy that calls through is no mock', async () => {
  const run = await recorded({
    files: {
      ...SHOP,
      'a.test.js': `const { before, describe, it } = require('node:test');
      const { Shop } = require('./src/shop.js'), { Stock } = require('./src/stock.js');
      const stock = new Stock(), shop = new Shop(stock), pause = (ms) => new Promise((done) => setTimeout(done, ms));
      before(() => stock.take());
      it('spy', (t, done) => { t.mock.method(stock, 'take'); setImmediate(() => shop.buy().then(done)); });
      it('mock', (t) => { t.mock.method(stock, 'take', () => {}); return shop.buy(); });
      describe('together', { concurrency: true }, () => {
        let open; const gate = new Promise((resolve) => (open = resolve));
        it('slow', async () => { await gate; stock.take(); });
        it('fast', async () => { stock.take(); open(); await pause(5); });
      });`,
    },
    command: 'node --test a.test.js',
  });
  expect(outline(run)).toEqual([
    '[set-up] Shop.Shop',
    '[set-up] Stock.take',
    '[spy] Shop.buy',
    '  Stock.take',
    '[mock] Shop.buy',
    '  Stock.take (mock)',
    '[together > fast] Stock.take',
    '[together > slow] Stock.take',
  ]);
  expect(run.calls.map(({ test: owner }) => owner?.isSetup).slice(0, 3)).toEqual([true, true, undefined]);
});

test('a mock is a mock in whatever file it is made, and another wrapped function is not', async () => {
  const run = await recorded({
    files: {
      ...SHOP,
      'src/doubles.js': `exports.mocked = (mock) => ({ take: mock.fn(() => 1) });
      exports.traced = (tracer) => ({ take: tracer.fn(() => 1) });`,
      'a.test.js': `const { it, mock } = require('node:test');
      const { Shop } = require('./src/shop.js'), { mocked, traced } = require('./src/doubles.js');
      it('mocked', () => new Shop(mocked(mock)).buy());
      it('traced', () => new Shop(traced({ fn: (inner) => inner })).buy());`,
    },
    command: 'node a.test.js',
  });
  const takes = outline(run).filter((line) => line.includes('take'));
  expect(takes.map((line) => line.endsWith('(mock)'))).toEqual([true, false]);
});

test('Jest records with a warm cache, fake timers and a mocked fs, and leaves nothing in its cache', async () => {
  const run = await recorded({
    files: {
      ...SHOP,
      'a.test.js': `const { Shop } = require('./src/shop.js'), { Stock } = require('./src/stock.js');

jest.mock('fs');

jest.mock('./src/stock.js');
jest.mock('./src/shop.js', () => ({
  ...jest.requireActual('./src/shop.js'),
}));
jest.useFakeTimers({ now: 0 });
let shop;
beforeEach(() => { shop = new Shop(new Stock()); });
describe('Shop', () => { it('buys', () => shop.buy()); });`,
    },
    command:
      'NODE_OPTIONS= jest --cacheDirectory ../cache && jest --cacheDirectory ../cache && ! grep -r __asdrawn ../cache .',
  });
  expect(outline(run)).toEqual(['[set-up] Shop.Shop', '[Shop > buys] Shop.buy', '  Stock.take (mock)']);
  expect(run.calls[1]!.test).toMatchObject({ file: 'a.test.js', mocked: ['src/stock.js'] });
  expect(run.calls[1]!.start).toBeGreaterThan(1e15);
});

test('a served request holds its calls through a body parser, and sent requests are calls', async () => {
  const run = await recorded({
    files: {
      'src/app.js': `const express = require('express');
      module.exports = express().use(express.json())
        .post('/orders', async (request, response) => {
          const url = 'http://127.0.0.1:' + request.socket.localPort;
          await fetch(url + '/a');
          await new Promise((done) => process.getBuiltinModule('http').get(url + '/b', { agent: false }, (reply) => done(reply.resume())));
          response.status(201).end();
        });`,
      'a.test.js': `const server = require('./src/app.js').listen(0, '127.0.0.1', async () => {
        await require('supertest')(server).post('/orders?a=1').send({ a: 'b'.repeat(90_000) }).expect(201);
        process.exit();
      });`,
    },
    command: 'node a.test.js',
  });
  expect(outline(run)).toEqual([
    'server POST /orders?a=1 201',
    '  <anonymous>',
    '    client GET http://127.0.0.1/a 404',
    'server GET /a 404',
    '    process.getBuiltinModule',
    '    process.getBuiltinModule.get',
    '      client GET http://127.0.0.1/b 404',
    'server GET /b 404',
    '    IncomingMessage.resume',
    '    ServerResponse.status',
    '    ServerResponse.end',
  ]);
  expect(run.calls.flatMap(({ http }) => http?.route ?? [])).toEqual(['/orders']);
});

test('children and threads with their own environment are recorded, also if they are killed', async () => {
  const run = await recorded({
    files: {
      'package.json': '{"scripts":{"test":"NODE_OPTIONS=--no-warnings node main.js"}}',
      'src/job.js': `const jobs = { sync() {}, thread() {}, killed() {} };
      jobs[process.env.JOB]();
      if (process.env.JOB === 'killed') process.kill(process.pid, 'SIGKILL');`,
      'main.js': `const { fork, execFileSync } = require('child_process'), { Worker } = require('worker_threads');
      execFileSync(process.execPath, ['src/job.js'], { env: { JOB: 'sync' } });
      new Worker('./src/job.js', { env: { JOB: 'thread' } }).on('exit', () => fork('src/job.js', { env: { JOB: 'killed' } }));`,
    },
    command: 'npm test --no-update-notifier',
  });
  expect(outline(run)).toEqual(['jobs.sync', 'jobs.thread', 'jobs.killed']);
});

test('the calls of a child belong to the test that started it', async () => {
  const run = await recorded({
    files: {
      'src/cli.js': '(function main() {})();',
      'a.test.js': `const { test } = require('node:test'), { exec, execSync } = require('child_process');
      test('first', () => { execSync('node src/cli.js'); });
      test('second', (t, done) => { exec('node src/cli.js', done); });`,
    },
    command: 'node --test a.test.js',
  });
  expect(outline(run)).toEqual(['[first] main', '[second] main']);
});

test('a file that cannot be parsed or rewritten, and the limit on calls, are gaps', async () => {
  const run = await recorded({
    files: {
      'src/broken.js': 'exports.a = (;',
      'src/twice.js': 'exports.a = () => { var b; function b() {} };',
      'src/loop.js': 'exports.loop = () => { for (let i = 0; i < 9; i++) step(); }; function step() {}',
      'main.js': `try { require('./src/broken.js'); } catch {}
      require('./src/twice.js').a();
      require('./src/loop.js').loop();`,
    },
    command: 'node main.js',
    plan: { functions: ['step'], callsMax: 2 },
  });
  expect(outline(run)).toEqual(['loop', '  step', '  step']);
  expect(run.gaps).toEqual([
    'src/broken.js cannot be parsed: Unexpected token (1:13)',
    "src/twice.js cannot be recorded: a declares a function's name twice (1:0)",
    'a call made more than 2 others (raise --max-nested-calls)',
  ]);
});

test('a recording has the calls within a file, and few repeats of a function that is not drawn', async () => {
  const run = await recorded({
    files: {
      'src/loop.js': `exports.loop = () => { for (let i = 0; i < 3; i++) { step(); drawn(); } };
      function step() {}
      function drawn() {}`,
      'main.js': `for (let i = 0; i < 3; i++) require('./src/loop.js').loop();`,
    },
    command: 'node main.js',
    plan: { functions: ['drawn'], repeatsMax: 1 },
  });
  expect(outline(run)).toEqual(Array(3).fill(['loop', '  step', '  drawn', '  drawn', '  drawn']).flat());
});

test.each([
  ['', ''],
  ['async', 'await'],
])('a recording has the site of each call, and nothing inside a repeated %s call that it cuts', async (async, wait) => {
  const run = await recorded({
    files: {
      'src/shop.js': `const stock = require('./stock.js');
      exports.order = ${async} () => { ${wait} reserveAll(); };
      ${async} function reserveAll() { for (let i = 0; i < 3000; i++) ${wait} stock.reserve(i); }`,
      'src/stock.js': `const mail = require('./mail.js');
      exports.reserve = ${async} (i) => { ${wait} 0; if (i === 1 || i === 3 || i === 2999) mail.warn(); };`,
      'src/mail.js': 'exports.warn = () => {};',
      'main.js': `require('./src/shop.js').order();`,
    },
    command: 'node main.js',
    plan: { repeatsMax: 2 },
  });
  expect(outline(run)).toEqual(['order', '  reserveAll', '    stock.reserve', '    stock.reserve', '      mail.warn']);
  expect(run.calls.map(({ code }) => code?.callerLine)).toEqual([undefined, 2, 3, 3, 2]);
  expect(run.calls.filter(({ isCut }) => isCut).map(({ code }) => code!.name)).toEqual(['reserveAll']);
});

test('a recording has the calls to an object of a library that was passed in, but not those to a collection', async () => {
  const run = await recorded({
    files: {
      'node_modules/orm/index.js': 'exports.client = new Proxy({}, { get: () => ({ create() {} }) });',
      'src/users.js': 'exports.add = (db, names) => { names.push(1); db.user.create(); };',
      'main.js': `require('./src/users.js').add(require('orm').client, []);`,
    },
    command: 'node main.js',
    plan: { repeatsMax: 2 },
  });
  expect(run.calls.map(({ code }) => [code?.receiver, code?.name])).toEqual([
    [undefined, 'add'],
    [['db', 'user'], 'create'],
  ]);
});

test('a call that is still open is written although an exit listener ends the process', async () => {
  const run = await recorded({
    files: {
      'src/jobs.js': 'exports.start = () => new Promise(() => {});',
      'main.js': `process.on('exit', () => process.exit(0)); require('./src/jobs.js').start();`,
    },
    command: 'node main.js',
    plan: { functions: ['start'] },
  });
  expect(outline(run)).toEqual([expect.stringContaining('start')]);
});

test('an undrawn function that is entered again is a call of its own', async () => {
  const run = await recorded({
    files: {
      'src/baker.js': `const oven = require('./oven.js');
      exports.Baker = class Baker {
        bake(batches) { this.warm(); if (batches > 1) this.bake(batches - 1); }
        warm() { oven.heat(); }
      };`,
      'src/oven.js': 'exports.heat = function heat() {};',
      'test.js': `new (require('./src/baker.js').Baker)().bake(2);`,
    },
    command: 'node test.js',
    plan: { functions: ['heat'] },
  });
  expect(outline(run)).toEqual([
    'Baker.bake',
    '  Baker.warm',
    '    oven.heat',
    '  Baker.bake',
    '    Baker.warm',
    '      oven.heat',
  ]);
});
