import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { captureIo } from '../../testing/cli/capture-io.ts';
import { expandPatterns } from './path-patterns.ts';
import { runProgram } from '../program.ts';

const root = mkdtempSync(join(tmpdir(), 'patterns-'));
const at = (path: string): string => join(root, path);
const FILES = {
  'docs/b.mmd': 'sequenceDiagram\n  A-)B: second',
  'docs/a.mmd': 'sequenceDiagram\n  A-)B: first\n  A-)B: second',
  'docs/.hidden.mmd': '',
  'docs/deep/c.mmd': '',
  'docs/node_modules/d.mmd': '',
  'app/[id].mmd': '',
  'app/i.mmd': '',
  'app (old)/e.mmd': '',
  'logs/1.jsonl': '{"seq":1,"from":"A","to":"B","kind":"async","label":"first"}\n',
  'logs/2.jsonl': '{"seq":2,"from":"A","to":"B","kind":"async","label":"second"}\n',
};
for (const [path, text] of Object.entries(FILES)) {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), text);
}
symlinkSync(at('app (old)'), at('logs/linked'), 'junction');
afterAll(() => {
  rmSync(root, { recursive: true });
});

test.each([
  ['docs/*.mmd', ['docs/a.mmd', 'docs/b.mmd']],
  ['docs/**/*.mmd', ['docs/a.mmd', 'docs/b.mmd', 'docs/deep/c.mmd']],
  ['docs/node_modules/*.mmd', ['docs/node_modules/d.mmd']],
  ['docs/{b,a}.mmd', ['docs/a.mmd', 'docs/b.mmd']],
  ['docs/*', ['docs/a.mmd', 'docs/b.mmd', 'docs/deep']],
  ['logs/**/*.mmd', ['logs/linked/e.mmd']],
  ['*(old)/*.mmd', ['app (old)/e.mmd']],
  ['*/deep', ['docs/deep']],
  ['app (old)/*.mmd', ['app (old)/e.mmd']],
  ['app/[id].mmd', ['app/[id].mmd']],
  ['docs/*.puml', ['docs/*.puml']],
])('%s means %j', async (pattern, paths) => {
  expect(await expandPatterns([at(pattern)])).toEqual(paths.map(at));
});

test('a relative pattern gives relative paths', async () => {
  expect(await expandPatterns([relative('', at('docs/a.*'))])).toEqual([relative('', at('docs/a.mmd'))]);
});

test.each([
  ['docs/*.mmd', 'logs/1.*', 1, /2 diagrams: 1 violates/],
  ['docs/*.mmd', 'logs/*.jsonl', 0, /2 diagrams: 2 conform/],
  ['docs/*.puml', 'logs/*.jsonl', 2, /\*\.puml.*CLI101/s],
])('check %s --trace %s exits with %i', async (diagrams, trace, code, output) => {
  const io = captureIo();
  expect(await runProgram(io, ['check', at(diagrams), '--trace', at(trace)], '0')).toBe(code);
  expect(io.printed() + io.complained()).toMatch(output);
});
