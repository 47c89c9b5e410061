import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { runCli } from '../../../testing/cli/warm-cli.ts';
import type { RunVerdict } from '../../../core/verdict/index.ts';

const DATA = join(import.meta.dirname, 'testdata');
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-calls-test-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

function project(files: Record<string, string>, base?: string) {
  const cwd = mkdtempSync(join(scratch, 'project-'));
  if (base !== undefined) cpSync(join(DATA, base), cwd, { recursive: true });
  const write = (file: string, text: string) => {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), text);
  };
  for (const [file, text] of Object.entries(files)) write(file, text);
  const run = (line: string, BUG = '') =>
    Promise.resolve(runCli(line.split(' '), { cwd, env: { ...process.env, BUG } }));
  const check = async (line: string, bug?: string) =>
    JSON.parse((await run(`check --json ${line}`, bug)).stdout) as RunVerdict;
  return { cwd, write, run, check, read: (file: string) => readFileSync(join(cwd, file), 'utf8') };
}

const gitIn =
  (cwd: string) =>
  (...args: string[]) =>
    execFileSync(
      'git',
      ['-c', 'user.name=t', '-c', 'user.email=t@example.com', '-c', 'commit.gpgsign=false', ...args],
      { cwd, encoding: 'utf8', stdio: 'pipe' },
    );

const blamedLines = ({ specs }: RunVerdict) =>
  specs.flatMap(({ instances, arrows }) =>
    instances.flatMap(({ violations: [first] }) => arrows[first?.arrow ?? -1]?.line ?? []),
  );
const checkedCalls = ({ specs }: RunVerdict) =>
  specs.flatMap(({ arrows }) => arrows.filter(({ style, events }) => style === 'solid' && events > 0)).length;

// The saved recordings of the first two are also the fixtures of their file format.
describe.each([
  ['room-booking', (bug: string) => `--trace ${bug}.jsonl.gz`],
  ['statement-import', (bug: string) => `--trace ${bug}.jsonl.gz`],
  ['feature-flags', () => '--calls -- node --test'],
])('%s, with the binding that bind writes', (name, source) => {
  test('the correct code passes, and each bug is reported at its line', async () => {
    const { run, check, read } = project({}, name);
    const { checked, bugs } = JSON.parse(read('expected.json')) as { checked: number; bugs: Record<string, number[]> };
    expect((await run(`bind diagram.md ${source('correct')}`)).status).toBe(0);
    const correct = await check(`diagram.md ${source('correct')}`);
    expect(correct.outcome).toBe('conforms');
    expect(checkedCalls(correct)).toBeGreaterThanOrEqual(checked);
    for (const [bug, lines] of Object.entries(bugs)) {
      const blamed = blamedLines(await check(`diagram.md ${source(bug)}`, bug));
      expect([bug, blamed.some((line) => lines.includes(line))]).toEqual([bug, true]);
    }
  }, 120_000);
});

const SHOP = {
  'docs/order.mmd': 'sequenceDiagram\nactor U\nU->>Orders: place()\nOrders->>Stock: reserve(item)\n',
  'orders.js': `const stock = require('./stock.js');\nexports.place = function place(item) {\n  return stock.reserve(item);\n};\n`,
  'stock.js': 'exports.reserve = function reserve(item) {\n  return item;\n};\n',
  'test.js': `require('./orders.js').place('hunter2-private');\n`,
};

test('a saved recording gives the same verdict without the source, and has no argument values', async () => {
  const { cwd, check, read } = project({}, 'feature-flags');
  const live = await check('stale.md --calls --save-trace saved.jsonl -- node --test');
  rmSync(join(cwd, 'src'), { recursive: true });
  expect(live.outcome).toBe('violates');
  expect(await check('stale.md --trace saved.jsonl')).toEqual(live);
  expect(read('saved.jsonl')).not.toContain('dark-mode');
});

test('a saved recording cannot decide an arrow that it was not made for', async () => {
  const { write, check } = project(SHOP);
  await check('docs --calls --save-trace saved.jsonl -- node test.js');
  write('docs/order.mmd', `${SHOP['docs/order.mmd']}Orders->>Orders: audit()\n`);
  const [verdict] = (await check('docs --trace saved.jsonl')).specs;
  expect([verdict?.outcome, verdict?.reason]).toEqual(['inconclusive', expect.stringContaining('record them again')]);
});

test('a recording of a later version is refused', async () => {
  const { run } = project({ ...SHOP, 'later.jsonl': '{"resourceSpans":[],"asdrawnCalls":{"v":3}}\n' });
  expect(await run('check docs --trace later.jsonl')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('a later release'),
  });
});

test('init chooses --calls, and the check then needs no arguments and writes nothing else', async () => {
  const { cwd, run, read } = project(SHOP);
  expect((await run('init -- node test.js')).status).toBe(0);
  expect(read('asdrawn.config.yaml')).toContain('calls: true');
  expect((await run('check')).status).toBe(0);
  expect(readdirSync(cwd).sort()).toEqual([
    '.asdrawn',
    'asdrawn.config.yaml',
    'asdrawn.lock',
    'docs',
    'orders.js',
    'reports',
    'stock.js',
    'test.js',
  ]);
});

test('init checks calls if the source has OpenTelemetry but the tests send no spans', async () => {
  const { run, read } = project({
    ...SHOP,
    'docs/order.mmd': 'sequenceDiagram\nactor U\nU->>Orders: Place an order\nOrders->>Stock: Reserve the item\n',
    'tracing.js': `require('@opentelemetry/api');\n`,
  });
  expect((await run('init -- node test.js')).stdout).toContain('sent no spans');
  expect(read('asdrawn.config.yaml')).toContain('calls: true');
  expect((await run('review')).stdout).toMatch(/Reserve the item.*\n +1\. reserve /u);
  expect((await run('check')).status).toBe(3);
});

test('a stale name comes with the commit that renamed it, and update applies the rename', async () => {
  const { cwd, write, run, read } = project(SHOP);
  const git = gitIn(cwd);
  git('init');
  git('add', '.');
  git('commit', '-m', 'first');
  for (const file of ['orders.js', 'stock.js'] as const) write(file, SHOP[file].replaceAll('reserve', 'hold'));
  git('commit', '-am', 'rename');
  const commit = git('log', '-1', '--format=%h').trim();
  const stale = await run('check docs --calls -- node test.js');
  expect(stale).toMatchObject({
    status: 1,
    stdout: expect.stringContaining(`no function reserve since commit ${commit}; it was renamed to hold`),
  });
  await run('update docs --write --calls -- node test.js');
  expect(read('docs/order.mmd')).toContain('Orders->>Stock: hold(item)');
  expect((await run('check docs --calls -- node test.js')).status).toBe(0);
});

test('a private function of the same name does not hide a rename', async () => {
  const stock = 'function _reserve() {}\nfunction reserve() { _reserve(); }\nmodule.exports = { reserve };\n';
  const { cwd, write, run, read } = project({ ...SHOP, 'stock.js': stock });
  for (const line of ['init', 'add .', 'commit -m first']) gitIn(cwd)(...line.split(' '));
  for (const file of ['orders.js', 'stock.js']) write(file, read(file).replace(/\breserve/gu, 'hold'));
  expect((await run('update docs --write --calls -- node test.js')).status).toBe(0);
  expect(read('docs/order.mmd')).toBe(SHOP['docs/order.mmd'].replace('reserve', 'hold'));
});

test('with a lock, an uncommitted edit shows that a stale name existed, as its commit will', async () => {
  const { cwd, write, run } = project({
    ...SHOP,
    'docs/order.mmd': `${SHOP['docs/order.mmd']}opt\nOrders->>Stock: release(item)\nend\n`,
    'stock.js': `${SHOP['stock.js']}exports.release = function release() {};\n`,
  });
  const git = gitIn(cwd);
  git('init');
  git('add', '.');
  git('commit', '-m', 'first');
  await run('init -- node test.js');
  expect((await run('check')).status).toBe(0);
  write('stock.js', SHOP['stock.js']);
  const stale = { status: 1, stdout: expect.stringContaining('no function release') };
  expect(await run('check')).toMatchObject(stale);
  git('commit', '-am', 'remove');
  expect(await run('check')).toMatchObject(stale);
});

test('record draws a named function, and its diagram catches a skipped call', async () => {
  const { write, run } = project(SHOP);
  expect((await run('record --calls --entry place --out drawn -- node test.js')).status).toBe(0);
  expect((await run('check drawn --calls -- node test.js')).status).toBe(0);
  write('orders.js', SHOP['orders.js'].replace('return stock', 'return false && stock'));
  expect((await run('check drawn --calls -- node test.js')).status).toBe(1);
});

test('the results of two test suites merge into a verdict that neither reaches alone', async () => {
  const { run } = project({}, 'feature-flags');
  const shard = (name: string) =>
    run(`check diagram.md --save-result ${name}.json --calls -- node --test test/${name}.test.js`);
  expect((await shard('rule-store')).status).toBe(3);
  await shard('flag-client');
  const merged = JSON.parse((await run('merge rule-store.json flag-client.json --json')).stdout) as RunVerdict;
  expect(merged.specs[0]?.arrows.filter(({ line }) => [15, 16].includes(line)).map(({ status }) => status)).toEqual([
    'conforms',
    'conforms',
  ]);
});

test('with --capture, exchanges check the arrows inside a request to another service', async () => {
  const server = (handler: string) =>
    `require('http').createServer(async (request, response) => { ${handler}; response.end(); }).listen(0, '127.0.0.1', function () { process.send(this.address().port); });\n`;
  const { check } = project({
    'order.mmd':
      'sequenceDiagram\nactor U\nU->>Orders: place()\nOrders->>Pay: charge()\nPay->>Gateway: POST /charges\nGateway->>Bank: POST /debits\n',
    'orders.js': `const pay = require('./pay.js');\nexports.place = async function place(port) {\n  await pay.charge(port);\n};\n`,
    'pay.js': `exports.charge = async function charge(port) {\n  await fetch('http://127.0.0.1:' + port + '/charges', { method: 'POST' });\n};\n`,
    'tests/bank.js': server(''),
    'tests/gateway.js': server(
      `if (!process.env.BUG) await fetch('http://127.0.0.1:' + process.argv[2] + '/debits', { method: 'POST' }); else await fetch('http://127.0.0.1:' + process.argv[2] + '/other')`,
    ),
    'test.js': `const start = (name, ...args) => new Promise((done) => {
      const child = require('child_process').fork('tests/' + name + '.js', args, { env: { ...process.env, OTEL_SERVICE_NAME: name } });
      child.on('message', (port) => done({ child, port }));
    });
    (async () => {
      const bank = await start('bank'), gateway = await start('gateway', String(bank.port));
      await require('./orders.js').place(gateway.port);
      for (const { child } of [bank, gateway]) child.kill();
    })();`,
  });
  const correct = await check('order.mmd --calls --capture -- node test.js');
  expect([correct.outcome, checkedCalls(correct)]).toEqual(['conforms', 4]);
  expect(blamedLines(await check('order.mmd --calls --capture -- node test.js', 'skip'))).toContain(6);
});

test.each([
  ['check docs --calls', {}, '--calls records a command, but none was given'],
  ['check docs --calls -- node --version', {}, 'CLI450'],
  [
    'check other.mmd --calls -- node test.js',
    { 'other.mmd': 'sequenceDiagram\nA->>B: hello\n' },
    "has a participant's name",
  ],
  ['check docs -- node test.js', {}, '--calls'],
  ['check docs --capture -- node test.js', {}, '--calls'],
  ['fuzz docs --calls --capture -- node test.js', {}, 'cannot be used with'],
])('%s is an error that says what to do', async (line, files, text) => {
  expect(await project({ ...SHOP, ...files }).run(line)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining(text),
  });
});

test('a run over the limit is inconclusive, and names the flag', async () => {
  const { run } = project({ ...SHOP, 'orders.js': SHOP['orders.js'].replace('return', 'for (let i = 0; i < 9; i++)') });
  expect(await run('check docs --calls --max-nested-calls 3 -- node test.js')).toMatchObject({
    status: 3,
    stdout: expect.stringContaining('--max-nested-calls'),
  });
});

test('a transaction that runs a callback is awaited, and a query that is left open is not', async () => {
  const { run } = project({
    'd.mmd':
      'sequenceDiagram\nactor U\nU->>Orders: place()\nOrders->>DB: transaction()\nOrders->>DB: insert()\nOrders->>DB: audit()\n',
    'd.bindings.yaml': 'unawaited: violate\n',
    'orders.js': `exports.place = async function place(db) {
      await db.transaction(async () => {
        const saved = db.insert();
        if (!process.env.BUG) await saved;
        await db.audit();
      });
    };`,
    'test.js': `const later = () => new Promise((resolve) => setImmediate(resolve));
    require('./orders.js').place({ transaction: async (callback) => callback(), insert: later, audit: later });`,
  });
  expect((await run('check d.mmd --calls -- node test.js')).status).toBe(0);
  expect((await run('check d.mmd --calls -- node test.js', 'yes')).stdout).toMatch(/"insert\(\)".* had not returned/u);
});

test('a check says when tests cannot be distinguished, but not for a known runner or a project without tests', async () => {
  const { 'test.js': body, ...source } = SHOP;
  const warningsOf = async (file: string, text: string) =>
    (await project({ ...source, [file]: text }).run(`check docs --calls -- node ${file}`)).stderr.match(/CLI\d+/gu);
  expect(await warningsOf('test.js', body)).toEqual(['CLI454']);
  expect(await warningsOf('test.js', `require('node:test')('places', () => { ${body} });`)).toBeNull();
  expect(await warningsOf('demo.js', body)).toBeNull();
});
