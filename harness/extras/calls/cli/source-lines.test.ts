import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import type { SourcePlace } from '../../../report/index.ts';
import { sourceReader } from './source-lines.ts';

const FOLDER = mkdtempSync(join(tmpdir(), 'asdrawn-'));
const ROOT = join(FOLDER, 'project');
const KEY = ['-----BEGIN PRIVATE KEY-----', ...Array<string>(6).fill('QUJD'.repeat(16)), '-----END PRIVATE KEY-----'];
const FILES = {
  'src/shop.py': 'def checkout():\r\n    load()\r\n    charge()\r\n    save()\r\n',
  'src/long.js': Array.from({ length: 40 }, (_, at) => `step${at + 1}();`).join('\n'),
  'src/wide.js': `call('${'x '.repeat(5000)}');`,
  'src/huge.js': 'call();\n'.repeat(200_000),
  'src/keys.js': `const key = \`${KEY.join('\n')}\`;\nconst password = 'hunter2-secret';\nsign(key);`,
  'src/main/java/shop/Till.java': 'class Till {\n  void ring() {}\n}',
  'a/main.go': 'func serve() {}',
  'b/main.go': 'func serve() {}',
  '.gitignore': 'local.py\n',
  ...Object.fromEntries(
    ['local.py', '.env', '.hidden.js', 'notes.txt', 'node_modules/x/i.js', '../outside.js'].map((file) => [
      file,
      'private',
    ]),
  ),
};
for (const [file, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(ROOT, file)), { recursive: true });
  writeFileSync(join(ROOT, file), text);
}
symlinkSync(join(FOLDER, 'outside.js'), join(ROOT, 'src/link.js'));
symlinkSync(FOLDER, join(ROOT, 'up'));
execFileSync('git', ['init', '-q', '-b', 'main'], { cwd: ROOT });

afterAll(() => {
  rmSync(FOLDER, { recursive: true });
});

const reader = sourceReader(ROOT);
const read = (...places: SourcePlace[]) => reader(places, 1);

test('reads a line with its context, without their common indentation', () => {
  expect(read({ file: 'src/shop.py', line: 3 })).toEqual([
    { file: 'src/shop.py', first: 2, marked: [3], lines: ['load()', 'charge()', 'save()'] },
  ]);
});

test('joins places that are near each other, starts with the first, and reads at most four', () => {
  const excerpts = read(...[30, 2, 28, 10, 20].map((line) => ({ file: 'src/long.js', line })));
  expect(excerpts.map(({ marked }) => marked)).toEqual([[28, 30], [2], [10]]);
});

test.each([
  [join(ROOT, 'src/shop.py'), undefined, 'src/shop.py'],
  [`file://${ROOT}/src/shop.py`, undefined, 'src/shop.py'],
  ['/srv/app/src/shop.py', 'checkout', 'src/shop.py'],
  ['C:\\app\\src\\shop.py', 'checkout', 'src/shop.py'],
  ['Till.java', 'ring', 'src/main/java/shop/Till.java'],
  ['/srv/app/src/shop.py', 'refund', undefined],
  ['/usr/lib/python3/site-packages/src/shop.py', 'checkout', undefined],
  ['main.go', 'serve', undefined],
])('finds the file of a place that was recorded elsewhere, if it is certain: %#', (file, name, found) => {
  expect(read({ file, line: 1, function: name })[0]?.file).toBe(found);
});

test.each([
  ...['../outside.js', join(FOLDER, 'outside.js'), 'src/link.js', 'up/outside.js', 'local.py', '.env', '.hidden.js'],
  ...['notes.txt', 'node_modules/x/i.js', 'src/huge.js', 'src/gone.js', 'src', '', 'src/\0.js'],
])('reads only the source files of the project: %#', (file) => {
  expect(read({ file, line: 1, function: 'private' })).toEqual([]);
});

test.each([0, 5, 1e21])('gives nothing for line %d of a file with four', (line) => {
  expect(read({ file: 'src/shop.py', line })).toEqual([]);
});

test('masks secrets, also inside a key of many lines, and keeps the line numbers', () => {
  const [inKey, after] = read({ file: 'src/keys.js', line: 4 }, { file: 'src/keys.js', line: 10 });
  expect(inKey?.lines.join()).not.toContain('QUJD');
  expect(after?.lines).toEqual(["const password = '•••';", 'sign(key);']);
});

test('cuts long lines', () => {
  expect(read({ file: 'src/wide.js', line: 1 })[0]?.lines[0]).toHaveLength(300);
});

test('says so if the line no longer has the recorded call', () => {
  const call = { 'asdrawn.call': 'function', 'code.function.name': 'charge' };
  const noteAt = (line: number) =>
    read({ file: 'src/shop.py', line, attributes: { ...call, 'asdrawn.call.caller.line': line } })[0]?.note;
  expect([noteAt(3), noteAt(2)]).toEqual([undefined, 'may have changed since the recording']);
});
