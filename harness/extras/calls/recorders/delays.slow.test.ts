import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import type { FaultReport } from '../../spans/faults/index.ts';
import { runCli } from '../../../testing/cli/warm-cli.ts';

const TIMEOUT_MS = 120_000;
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-delays-test-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

function project(files: Record<string, string>, base?: string) {
  const cwd = mkdtempSync(join(scratch, 'project-'));
  if (base !== undefined) cpSync(join(import.meta.dirname, 'testdata', base), cwd, { recursive: true });
  for (const [file, text] of Object.entries(files)) writeFileSync(join(cwd, file), text);
  const run = (line: string, BUG = '') =>
    Promise.resolve(runCli(line.split(' '), { cwd, env: { ...process.env, BUG } }));
  const fuzz = async (line: string, bug?: string) =>
    JSON.parse((await run(`fuzz --json ${line}`, bug)).stdout) as FaultReport;
  return { run, fuzz, read: (file: string) => readFileSync(join(cwd, file), 'utf8') };
}

const statusesOf = ({ tables }: FaultReport) =>
  Object.fromEntries(tables.flatMap(({ rows }) => rows.map(({ arrow, cells }) => [arrow.text, cells[0]?.status])));

test(
  'a missing await is found under fake timers, and replays until it is fixed',
  async () => {
    const { run, fuzz } = project({ 'asdrawn.config.yaml': 'version: 1\ncalls: true\n' }, 'sign-up');
    const tests = 'diagram.md -- node test/signup.test.js';
    expect((await run(`check ${tests}`, 'unawaited-save')).status).toBe(1);
    const report = await fuzz(tests, 'unawaited-save');
    expect(statusesOf(report)).toEqual({
      'normalize(email)': 'not-reached',
      'findUser(email)': 'held',
      'defaultPlan()': 'held',
      'saveUser(user)': 'violated',
      'startTrial(user)': 'held',
      'sendWelcome(user)': 'held',
    });
    expect(report).toMatchObject({ exitCode: 1, findings: [{ isConfirmed: true }] });
    expect(report.findings[0]?.faults[0]?.text).toContain('src/signup.js:13');
    const replay = report.findings[0]?.replay.replace(/^.*? fuzz/, 'fuzz') ?? '';
    expect(await run(replay, 'unawaited-save')).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/line {2}call +delay\n/),
    });
    expect((await run(replay)).status).toBe(0);
  },
  TIMEOUT_MS,
);

/** A project whose `place` has this body. `Stock` has the given methods, and two asynchronous ones. */
const shop = (arrows: string, body: string, methods = '', caller = 'place().then(console.log)') =>
  project({
    'order.mmd': `sequenceDiagram\nactor U\nU->>Orders: place()\n${arrows}\n`,
    'orders.js': `const stock = require('./stock.js');\nexports.place = async function place() {\n${body}\n};\n`,
    'stock.js': `module.exports = {\nasync reserve() {},\nasync ship() {},\n${methods}\n};\n`,
    'test.js': `const { place } = require('./orders.js');\n${caller};\n`,
  });
const COMMAND = 'order.mmd --calls -- node test.js';
const RESERVE = 'Orders->>Stock: reserve()';
const BOTH = `${RESERVE}\nOrders->>Stock: ship()`;
const PAUSE = 'await new Promise((resolve) => setTimeout(resolve, 60));';
/** Stands for a loaded machine: every run but the first is paused for longer than its delay. */
const LOAD = `for (let turn = 0; turn < 20; turn++) await null;
if (require('fs').existsSync('ran')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
require('fs').writeFileSync('ran', '');
await new Promise((done) => setTimeout(done, 1));
await new Promise((done) => setImmediate(done));`;

test.each([
  ['a dropped call before a pause', 'violated', BOTH, `stock.reserve(); ${LOAD} await stock.ship();`],
  ['a handled call before a pause', 'violated', BOTH, `stock.reserve().then(String); ${LOAD} await stock.ship();`],
  [
    'a call that is awaited after a pause',
    'held',
    BOTH,
    `const a = stock.reserve(); ${LOAD} await a; await stock.ship();`,
  ],
  ['a call that nothing awaits', 'violated', RESERVE, 'stock.reserve();'],
  [
    'a call that a slow step hides',
    'violated',
    BOTH,
    `const a = stock.reserve(); ${PAUSE} await stock.ship(); await a;`,
  ],
  ['a call that is labelled best effort', 'warning', `${RESERVE} - best effort`, 'stock.reserve();'],
  ['Promise.all without a par', 'warning', BOTH, 'await Promise.all([stock.reserve(), stock.ship()]);'],
  [
    'a call that is still open after its par',
    'violated',
    `par\n${RESERVE}\nend\nOrders->>Stock: ship()`,
    'const a = stock.reserve(); await 0; await 0; await stock.ship(); await a;',
  ],
  ['a returned promise', 'held', RESERVE, 'return stock.reserve();'],
  [
    'a timeout that leads to a retry',
    'inconclusive',
    `${RESERVE}\nopt\nOrders->>Stock: ship()\nend`,
    'if (await Promise.race([stock.reserve(), new Promise((late) => setTimeout(late, 15, true))])) await stock.ship();',
  ],
  ['a process that ends first', 'inconclusive', RESERVE, 'setTimeout(process.exit, 15); await stock.reserve();'],
])(
  '%s is %s',
  async (_name, status, arrows, body) => {
    const report = await shop(arrows, body).fuzz(`--runs 1 --max-shrink-runs 0 ${COMMAND}`);
    expect(Object.values(statusesOf(report))[0]).toBe(status);
  },
  TIMEOUT_MS,
);

test(
  'a delayed promise keeps its identity, properties and rejection, and a lazy query is not started',
  async () => {
    const { fuzz, read } = shop(
      'Orders->>Stock: query()\nOrders->>Stock: load()\nStock-->>Orders: item or error',
      `stock.kept = stock.query();
      const loading = stock.load();
      const facts = [loading === stock.last, loading.cancel, loading.constructor.name, Object.keys(loading)];
      return [...facts, await loading.catch((error) => error.message)].join();`,
      `query() {\nreturn { then() { console.log('started'); } };\n},
      load() {\nreturn (this.last = Object.assign(Promise.reject(new Error('gone')), { cancel: 1 }));\n},`,
    );
    expect(statusesOf(await fuzz(COMMAND))).toEqual({ 'query()': 'not-reached', 'load()': 'held' });
    expect(read('reports/fuzz/latest.log')).toBe('true,1,Promise,cancel,gone\n');
  },
  TIMEOUT_MS,
);

test('Java is refused before the tests run', async () => {
  const { run } = project({
    'order.mmd': 'sequenceDiagram\nactor U\nU->>Orders: place()\n',
    'Orders.java': 'class Orders {\n  void place() {}\n}\n',
  });
  expect(await run('fuzz order.mmd --calls -- mvn test')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('does not support Java'),
  });
});
