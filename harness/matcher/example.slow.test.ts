import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { afterAll, expect, test } from '@jest/globals';
import { buildSync } from 'esbuild';

const root = join(import.meta.dirname, '../..');
const example = join(root, 'docs/examples/express');
const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

/** Compiles the example with the matcher's source, in place of ts-jest and the installed package. */
function install(): void {
  cpSync(join(example, 'specs'), join(folder, 'specs'), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  const setup = join(folder, 'setup.cjs');
  const matcher = JSON.stringify(join(import.meta.dirname, 'index.ts'));
  writeFileSync(setup, `expect.extend({ toConformTo: require(${matcher}).toConformTo });`);
  writeFileSync(join(folder, 'package.json'), '{ "jest": { "transform": {} } }');
  buildSync({
    entryPoints: [join(example, 'app.spec.ts')],
    outdir: folder,
    bundle: true,
    platform: 'node',
    packages: 'external',
    // Without its flag for ES modules, Jest cannot load fast-check.
    alias: { 'asdrawn/jest': setup, 'fast-check': fileURLToPath(import.meta.resolve('fast-check')) },
    define: { 'import.meta.url': JSON.stringify(pathToFileURL(join(root, 'dist/matchers.cjs'))) },
  });
}

const runJest = (bug: string): string =>
  spawnSync(process.execPath, [join(root, 'node_modules/jest/bin/jest.js')], {
    cwd: folder,
    env: { ...process.env, BUG: bug, FORCE_COLOR: '0' },
    encoding: 'utf8',
  }).stderr;

test('the Express example passes, and only its property finds the planted race', () => {
  install();
  expect(runJest('')).toContain('2 passed, 2 total');
  const output = runJest('race');
  expect(output).toContain('1 failed, 1 passed');
  expect(output).toMatch(/Counterexample[^]*booking\.mmd:(?:5|10)/);
}, 120_000);

test('the guide quotes the example', () => {
  const lines = (text: string): string[] => text.split('\n').map((line) => line.trim());
  const source = ['app.ts', 'app.spec.ts'].flatMap((file) => lines(readFileSync(join(example, file), 'utf8')));
  const blocks = readFileSync(join(root, 'docs/guides/own-trace.md'), 'utf8').match(/(?<=```ts\n)[^`]+/g)!;
  expect(source).toEqual(expect.arrayContaining(blocks.flatMap(lines)));
});
