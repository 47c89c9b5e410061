import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { lastOutput } from './logs.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

function shownOf(...lines: readonly string[]): string[] {
  writeFileSync(join(folder, 'node.out'), lines.join('\n'));
  return lastOutput('store', join(folder, 'node.out')).split('\n  | ').slice(1);
}

test.each([
  'sh: 1: zorbd: not found',
  '/bin/sh: zorbd: command not found',
  'bash: line 1: ./bin/zorbd: No such file or directory',
  'sh: 1: exec: ./zorb.sh: Permission denied',
  "'zorbd' is not recognized as an internal or external command,",
  "Error: Cannot find module '/srv/zorb/main.mjs'",
  "Error [ERR_MODULE_NOT_FOUND]: Cannot find package '@zorb/left-padz' imported from /srv/zorb/main.mjs",
  "SyntaxError: The requested module './zorb.mjs' does not provide an export named 'vorquen'",
  "SyntaxError: Unexpected token ';'",
  'ReferenceError: zorb is not defined',
  'TypeError: zorb.vorquen is not a function',
  "  code: 'MODULE_NOT_FOUND',",
  'node: bad option: --zorb',
  "ModuleNotFoundError: No module named 'zorb.app'",
  "ImportError: cannot import name 'vorquen' from 'zorb'",
  "NameError: name 'zorb' is not defined",
  "python3: can't open file '/srv/zorb/main.py': [Errno 2] No such file or directory",
  "KeyError: 'ZORB_URL'",
  'Error: Unable to access jarfile target/zorb-1.0.jar',
  'Error: Could not find or load main class com.acme.Zorb',
  'Caused by: java.lang.ClassNotFoundException: com.acme.Zorb',
  'error while loading shared libraries: libzorb.so.3: cannot open shared object file: No such file or directory',
  'Error: listen EADDRINUSE: address already in use 127.0.0.1:46769',
  'OSError: [Errno 98] Address already in use',
  'listen tcp 127.0.0.1:8080: bind: address already in use',
  'java.net.BindException: Address already in use',
])('the cause of a failed start is shown: %s', (line) => {
  expect(shownOf(line)).toEqual([line]);
});

test.each([
  ['vorquen: permission denied', '•••: permission denied'],
  ['user: vorquen: not found', 'user: •••: not found'],
  ['customer vorquen is not defined', 'customer ••• is not defined'],
  ["KeyError: 'vorquen'", "KeyError: '•••'"],
  ["KeyError: 'VORQUEN'", "KeyError: '•••'"],
  ["Cannot find module 'rose@garden.example'", "Cannot find module '•••'"],
  ['node: bad option: --zorb=vorquen', 'node: bad option: --zorb=•••'],
  ['password: permission denied', 'password: •••'],
  ["ENOENT: no such file or directory, open 'vorquen.pdf'", "ENOENT: no such file or directory, open '•••'"],
])('the data beside it is not: %s', (line, shown) => {
  expect(shownOf(line)).toEqual([shown]);
});

test('a long stack does not push its error out, and keeps its first frame in the program', () => {
  const frames = Array.from({ length: 12 }, (_, at) => `    at start (/srv/main.mjs:${at + 1}:1)`);
  const shown = shownOf('Error: no licence', '    at listen (node:net:2392:16)', ...frames, 'Node.js');
  expect(shown).toEqual(['Error: no licence', frames[0], 'Node.js']);
});

test('the last error is shown, however many lines follow it', () => {
  const shown = shownOf('panic: no licence', ...Array<string>(20).fill('closing'));
  expect(shown).toEqual(['panic: no licence', ...Array<string>(10).fill('closing')]);
});
