// A binding of a flow that was written in an editor.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { RunVerdict } from '../../../core/verdict/index.ts';
import { captureIo } from '../../../testing/index.ts';
import { runProgram } from '../../../cli/index.ts';

const data = (file: string) => join(import.meta.dirname, 'testdata/proof-tokens', file);
const BINDING = 'diagram.bindings.yaml';
const read = (file: string) => readFileSync(file, 'utf8');

async function run(command: string, trace: string, ...flags: string[]) {
  const io = captureIo();
  const code = await runProgram(io, [command, 'diagram.mmd', '--trace', data(`${trace}.jsonl.gz`), ...flags], '0.0.0');
  return { code, out: io.printed() };
}

const home = process.cwd();
let folder = '';
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
  process.chdir(folder);
  cpSync(data('diagram.mmd'), 'diagram.mmd');
  await run('init', 'good');
  const answered = read(BINDING).replaceAll('needs review # guess: ', '');
  writeFileSync(BINDING, `${answered}participants: { Token issuer: auth, Accounts API: api }\n`);
});
afterEach(() => {
  process.chdir(home);
  rmSync(folder, { recursive: true });
});

test('review offers the strict rules, and writes them only with -u', async () => {
  const before = read(BINDING);
  expect((await run('review', 'good')).out).toMatch(/To add the stricter rules.* --update-lock/);
  expect([read(BINDING), (await run('check', 'bug-wrong-key')).code]).toEqual([before, 3]);
  expect((await run('review', 'good', '-u')).out).not.toContain('stricter rules');
  expect([(await run('check', 'good-2')).code, (await run('check', 'bug-wrong-key')).code]).toEqual([0, 1]);
}, 60_000);

test('if each trace is a run, the first remedy joins the requests, and the diagram stays', async () => {
  writeFileSync(BINDING, `${read(BINDING)}instance: traceId\n`);
  const { remedies = [] } = (JSON.parse((await run('check', 'good', '--json')).out) as RunVerdict).specs[0]!;
  expect(remedies[0]).toMatchObject({ rule: 'runs', stopsChecking: ['that a run is one trace'] });
  expect((await run('update', 'good', '--write')).code).toBe(0);
  expect(read('diagram.mmd')).toBe(read(data('diagram.mmd')));
  expect([(await run('check', 'good-2')).code, (await run('check', 'bug-wrong-key')).code]).toEqual([0, 1]);
}, 60_000);
