import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeAll, beforeEach, expect, test } from '@jest/globals';
import { build, stop } from 'esbuild';
import { replaceFile } from './replace-file.ts';

let writer = '';
let folder = '';
let file = '';

beforeAll(async () => {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(new URL('replace-file.ts', import.meta.url))],
    bundle: true,
    write: false,
    platform: 'node',
    format: 'iife',
    globalName: 'files',
  });
  await stop();
  // It stops halfway until its standard input ends.
  writer = `${outputFiles[0]!.text}
    files.replaceFile(process.argv[1], (async function* () { yield 'new'; console.log(); yield* process.stdin; })());`;
});
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
  file = join(folder, 'a');
  writeFileSync(file, 'old');
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

async function halfwayWriter(prelude = ''): Promise<ChildProcess> {
  const child = spawn(process.execPath, ['-e', prelude + writer, file]);
  await once(child.stdout, 'data');
  return child;
}
const state = (): unknown[] => [readdirSync(folder), readFileSync(file, 'utf8')];

test.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)('%s ends a write at once, and leaves no draft', async (signal) => {
  const child = await halfwayWriter();
  child.kill(signal);
  expect([await once(child, 'exit'), ...state()]).toEqual([[null, signal], ['a'], 'old']);
});

test.each([
  ['finish the write', 'process.stdin.push(null); process.stdin.unref()', 0, 'new'],
  ['exit', 'process.exit(9)', 9, 'old'],
])('a command that handles the signal may %s', async (_, handler, code, content) => {
  const child = await halfwayWriter(`process.once('SIGTERM', () => { ${handler} });`);
  child.kill('SIGTERM');
  expect([await once(child, 'exit'), ...state()]).toEqual([[code, null], ['a'], content]);
});

test('the next write removes the draft of a killed process, but not that of a running one', async () => {
  const child = await halfwayWriter();
  await replaceFile(file, 'second');
  const whileRunning = readdirSync(folder).length;
  child.kill('SIGKILL');
  await once(child, 'exit');
  await replaceFile(file, 'third');
  expect([whileRunning, ...state()]).toEqual([2, ['a'], 'third']);
});

test("a draft from another machine stays for a day, and the user's own files always", async () => {
  const [recent, old, own] = ['.a.00000000-99999999-0123abcd.tmp', '.a.00000000-7-0123abcd.tmp', '.a.mine.tmp'];
  for (const name of [recent, old, own]) writeFileSync(join(folder, name), '');
  for (const name of [old, own]) utimesSync(join(folder, name), 0, 0);
  await replaceFile(file, 'new');
  expect(readdirSync(folder).sort()).toEqual([recent, own, 'a']);
});
