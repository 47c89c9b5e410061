import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { askMermaid } from '../../../core/mermaid/testing/mermaid.ts';
import { verdictIo } from '../../../testing/index.ts';
import { runProgram } from '../../../cli/index.ts';

const data = (system: string, file = '') => join(import.meta.dirname, '../../../extras/spans/testdata', system, file);
const GOOD = data('shop', 'good.jsonl.gz');
const read = (file: string) => readFileSync(file, 'utf8');

async function run(...args: string[]) {
  const io = verdictIo();
  return { code: await runProgram(io, args, '0.0.0'), out: io.printed(), err: io.complained() };
}

const home = process.cwd();
let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
  process.chdir(folder);
});
afterEach(() => {
  process.chdir(home);
  rmSync(folder, { recursive: true });
});

test.each([
  ['shop', 'post-checkout.mmd'],
  ['quotes', 'post-quotes.mmd'],
])('the diagram recorded from %s is short, passes the correct runs and catches every bug', async (system, name) => {
  expect((await run('record', '--trace', data(system, 'good.jsonl.gz'), '--out', 'flows')).code).toBe(0);
  const file = join('flows', name);
  expect(read(file).split('\n').length).toBeLessThanOrEqual(40);
  expect(askMermaid([read(file)])).toMatchObject([{ ok: true }]);
  for (const trace of readdirSync(data(system)).filter((one) => /^(good|bug).*gz$/.test(one))) {
    const { code } = await run('check', file, '--trace', data(system, trace));
    expect([trace, code]).toEqual([trace, trace.startsWith('bug') ? 1 : 0]);
  }
});

test('an edited diagram is replaced only with --force, and with a backup', async () => {
  writeFileSync('post-checkout.mmd', 'edited');
  expect(await run('record', '--trace', GOOD, '--out', '.')).toMatchObject({
    code: 2,
    err: expect.stringContaining('CLI123'),
  });
  expect(readdirSync('.')).toEqual(['post-checkout.mmd']);
  expect((await run('record', '--trace', GOOD, '--out', '.', '--force')).code).toBe(0);
  expect(read('post-checkout.mmd.bak')).toBe('edited');
});

test('without --out it prints Markdown that can be checked, and a cut sample is reported', async () => {
  const { out, err } = await run('record', '--trace', GOOD, '--entry', 'checkout', '--sample-events', '300');
  expect(err).toContain('using the first 300 events');
  writeFileSync('flows.md', out);
  expect((await run('check', 'flows.md', '--trace', GOOD)).code).toBe(0);
});

test.each([
  ['CLI504', '--entry', 'nothing'],
  ['CLI505', '--out', 'flow.mmd'],
])('%s: %s %s is refused', async (code, ...args) => {
  expect(await run('record', '--trace', GOOD, ...args)).toMatchObject({ code: 2, err: expect.stringContaining(code) });
});
