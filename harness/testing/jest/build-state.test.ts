import { mkdirSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';

const { isBuildCurrent } = (await import(new URL('build-state.mjs', import.meta.url).href)) as {
  isBuildCurrent: (root: string) => boolean;
};

const SOURCES = ['harness/cli/io.ts', 'harness/cli/io.test.ts', 'package.json', 'package-lock.json'];
const OUTPUTS = ['dist/bundle.cjs', 'dist/THIRD-PARTY-LICENSES.txt'];
let root = '';

function write(file: string): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), 'text');
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'asdrawn-build-'));
  [...SOURCES, ...OUTPUTS].forEach(write);
  for (const path of readdirSync(root, { recursive: true, encoding: 'utf8' })) utimesSync(join(root, path), 1, 1);
  for (const file of OUTPUTS) utimesSync(join(root, file), 2, 2);
});
afterEach(() => {
  rmSync(root, { recursive: true });
});

test.each(['harness/cli/io.ts', 'harness/cli/new.ts', 'package-lock.json'])('a change to %s needs a build', (file) => {
  write(file);
  expect(isBuildCurrent(root)).toBe(false);
});

test.each(['harness/cli/io.ts', ...OUTPUTS])('the removal of %s needs a build', (file) => {
  rmSync(join(root, file));
  expect(isBuildCurrent(root)).toBe(false);
});

test('a build that was interrupted is repeated', () => {
  write('dist/bundle.cjs');
  expect(isBuildCurrent(root)).toBe(false);
});

test('an edited test or diagram needs no build', () => {
  ['harness/cli/io.test.ts', 'specs/new.mmd'].forEach(write);
  expect(isBuildCurrent(root)).toBe(true);
});
