import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { askMermaid } from '../../../core/mermaid/testing/mermaid.ts';
import { BUILT_CLI } from '../../../testing/cli/built-cli.ts';
import { captureIo } from '../../../testing/index.ts';
import { runProgram } from '../../../cli/index.ts';

const SHOP = `import { stock, till } from './parts.mjs';
export async function buy(order) {
  if (order.note !== '<b>; #1') await stock.hold(order);
  await till.charge(order);
}
export async function refund(order) {
  await till.repay(order);
  await stock.release(order);
}
`;
const FILES = {
  'shop.mjs': SHOP,
  'parts.mjs': `class Stock { async hold() {} async release() {} }
class Till { async charge() {} async repay() {} }
export const [stock, till] = [new Stock(), new Till()];
`,
  'test.mjs': `import { buy, refund } from './shop.mjs';\nawait buy({});\nawait refund({});\n`,
};

async function run(line: string, answer?: string) {
  const io = captureIo();
  const ask = answer === undefined ? undefined : () => Promise.resolve(answer);
  const code = await runProgram({ ...io, ask }, line.split(' '), '0.0.0');
  return { code, out: io.printed(), err: io.complained() };
}

const page = () => readFileSync('docs/flows.md', 'utf8');
const home = process.cwd();
let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
  process.chdir(folder);
  for (const [file, text] of Object.entries(FILES)) writeFileSync(file, text);
});
afterEach(() => {
  process.chdir(home);
  rmSync(folder, { recursive: true });
});

test('without a diagram or a terminal, init draws every flow, and its gate catches a dropped call', async () => {
  expect(await run('init -- node test.mjs')).toMatchObject({
    code: 0,
    out: [
      'found no diagram; recording function calls to draw the main flows',
      'written: docs/flows.md',
      'It shows what the code does, including any bugs. The tests now run again, to set up the gate.',
      '',
      '✓ conforms  docs/flows.md#Buy (shop)     3 of 3 calls checked',
      '✓ conforms  docs/flows.md#Refund (shop)  3 of 3 calls checked',
      '',
      'written: asdrawn.lock',
      'written: asdrawn.config.yaml',
      'Review and commit these files. Git should ignore the report, reports/asdrawn.html.',
      'check will return 0: every checked arrow holds.',
      'next: asdrawn check\n',
    ].join('\n'),
  });
  expect(page().match(/^## .*/gmu)).toEqual(['## Buy (shop)', '## Refund (shop)']);
  const diagrams = [...page().matchAll(/```mermaid\n([^`]*)/gu)].map(([, text]) => text!);
  expect(askMermaid(diagrams)).toMatchObject([{ ok: true }, { ok: true }]);
  writeFileSync('shop.mjs', SHOP.replace('await stock.hold(order)', '{}'));
  expect(await run('check')).toMatchObject({ code: 1, out: expect.stringContaining('hold(order)') });
}, 60_000);

test('init simplifies a diagram that the second run of the tests contradicts, and the gate keeps the rest', async () => {
  const twice = 'for (let left = order.times; left > 0; left--) await till.charge(order);';
  const shop = SHOP.replace('await till.charge(order);', `await till.charge(order);\n  if (order.times) ${twice}`);
  writeFileSync('shop.mjs', shop);
  writeFileSync(
    'test.mjs',
    `import { existsSync, writeFileSync } from 'node:fs';
import { buy } from './shop.mjs';
await buy({ times: existsSync('ran') ? 2 : 0 });
writeFileSync('ran', '');`,
  );
  expect(await run('init -- node test.mjs')).toMatchObject({
    code: 0,
    out: expect.stringContaining('check will return 0'),
    err: expect.stringContaining('shop.buy was simplified'),
  });
  expect((await run('check')).code).toBe(0);
  writeFileSync('shop.mjs', shop.replace('await stock.hold(order)', '{}'));
  expect(await run('check')).toMatchObject({ code: 1, out: expect.stringContaining('hold(order)') });
}, 60_000);

test('the rules of a drawn page are in the config, and a second init does not restore one that was removed', async () => {
  await run('init -- node test.mjs');
  const config = readFileSync('asdrawn.config.yaml', 'utf8');
  expect(config.match(/^\w+: violate$/gmu)).toEqual(['unawaited: violate', 'errors: violate']);
  writeFileSync('asdrawn.config.yaml', config.replace('errors: violate', ''));
  expect((await run('init -- node test.mjs')).out).not.toContain('written');
  expect(readdirSync('docs')).toEqual(['flows.md']);
  expect((await run('check -u')).out).toContain('unchanged: asdrawn.lock');
  writeFileSync('shop.mjs', SHOP.replace('await till.charge', 'till.charge'));
  writeFileSync(
    'parts.mjs',
    FILES['parts.mjs'].replace('charge() {}', 'charge() { await new Promise(setImmediate); }'),
  );
  expect(await run('check')).toMatchObject({ code: 1, out: expect.stringContaining('charge(order)') });
}, 60_000);

test("a rule that one flow breaks is left out for a drawn page, and goes into a binding for the user's page", async () => {
  writeFileSync('shop.mjs', SHOP.replace('till.repay(order)', 'till.repay(order).catch(() => {})'));
  writeFileSync('parts.mjs', FILES['parts.mjs'].replace('repay() {}', 'repay({ error }) { if (error) throw error; }'));
  writeFileSync('test.mjs', `${FILES['test.mjs']}await refund({ error: new Error() });`);
  const rulesIn = (file: string) => readFileSync(file, 'utf8').match(/^(?:diagram|unawaited|errors):.*/gmu);
  await run('init -- node test.mjs');
  expect([readdirSync('docs'), rulesIn('asdrawn.config.yaml')]).toEqual([['flows.md'], ['unawaited: violate']]);
  expect(await run('check')).toMatchObject({
    code: 3,
    out: expect.stringContaining('undrawn-error: ["repay(order)"]'),
  });
  for (const file of ['asdrawn.config.yaml', 'asdrawn.lock']) rmSync(file);
  expect((await run('init -- node test.mjs')).out).toContain('check will return 3');
  expect(rulesIn('docs/flows.bindings.yaml')).toEqual(['diagram: Buy (shop)', 'errors: violate']);
}, 60_000);

test('init keeps a page of which the second run confirms nothing', async () => {
  const tests = `import { existsSync } from 'node:fs';
import { buy } from './shop.mjs';
await buy(existsSync('docs') ? null : {}).catch(() => {});`;
  writeFileSync('test.mjs', tests);
  expect(await run('init -- node test.mjs')).toMatchObject({ code: 2, err: expect.stringContaining('CLI504 kept') });
  expect(page()).toContain('charge(order)');
}, 60_000);

test("init shows the tests' output on request, and its end if they fail", () => {
  drawStaleDiagram();
  const noise = 'for (let line = 1; line <= 900; line++) console.log(`noise ${line}`);';
  writeFileSync('test.mjs', `${FILES['test.mjs']}${noise}\nprocess.exitCode = Number(process.argv[2]);`);
  const noiseOf = (line: string) =>
    spawnSync(process.execPath, [BUILT_CLI, ...line.split(' ')], { encoding: 'utf8' }).stderr.match(/noise \d+/gu);
  expect(noiseOf('init -- node test.mjs 0')).toBeNull();
  expect(noiseOf('init --verbose -- node test.mjs 0')).toHaveLength(900);
  expect(noiseOf('init -- node test.mjs 1')).toEqual(Array.from({ length: 12 }, (_, at) => `noise ${889 + at}`));
}, 60_000);

test('a test that fails in both runs is reported once, and init promises no passing check', async () => {
  const tests = `import { test } from 'node:test';
import { buy } from './shop.mjs';
test('buys', () => buy({}));
test('breaks', () => buy(null));`;
  writeFileSync('test.mjs', tests);
  const { out, err } = await run('init -- node --test test.mjs');
  expect(err.match(/Its output ends|CLI455/gu)).toEqual(['Its output ends', 'CLI455']);
  expect(out).toContain('Once no test fails, check will return 0');
}, 60_000);

test('on a terminal, init writes only the chosen flows', async () => {
  expect(await run('init -- node test.mjs', 'none')).toMatchObject({ code: 2, err: expect.stringContaining('CLI504') });
  expect(existsSync('docs')).toBe(false);
  expect((await run('init -- node test.mjs', '2')).code).toBe(0);
  expect(page().match(/^## .*/gmu)).toEqual(['## Refund (shop)']);
}, 60_000);

function drawStaleDiagram() {
  mkdirSync('docs');
  const arrows = ['U->>shop: buy()', 'shop->>Till: repay()', 'shop->>Stock: release()', 'shop->>Till: charge()'];
  writeFileSync('docs/buy.mmd', ['sequenceDiagram', 'actor U', ...arrows, 'shop->>Stock: count()'].join('\n'));
}

test('init offers a command that draws a stale diagram anew', async () => {
  drawStaleDiagram();
  const [, offered = ''] =
    /^ {2}.*asdrawn (record .*)/mu.exec((await run('init --verbose -- node test.mjs')).out) ?? [];
  expect(offered).toBe('record --entry shop.buy --calls -- node test.mjs');
  expect(await run(offered)).toMatchObject({ code: 0, out: expect.stringContaining('shop->>Stock: hold(order)') });
}, 60_000);

test('init names the route that writes and does not fit on the page', async () => {
  const names = ['ants', 'bees', 'cats', 'dogs', 'eels', 'fish'];
  const routes = names.map((name) => `  '/${name}': function ${name}() { db.query('DELETE FROM ${name}'); },\n`);
  writeFileSync('routes.mjs', `const db = { query() {} };\nexport const routes = {\n${routes.join('')}};\n`);
  writeFileSync(
    'test.mjs',
    `import { createServer } from 'node:http';
import { routes } from './routes.mjs';
const server = createServer(({ url }, reply) => reply.setHeader('connection', 'close').end(routes[url]()));
await new Promise((done) => server.listen(0, '127.0.0.1', done));
for (const path in routes) await fetch('http://127.0.0.1:' + server.address().port + path, { method: 'POST' });
server.close();
`,
  );
  expect((await run('init -- node test.mjs')).out).toMatch(/also write.*\n {2}POST \/fish\n {2}To draw one: /u);
});
