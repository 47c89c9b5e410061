import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { BUILT_CLI } from '../testing/cli/built-cli.ts';

/** Starts the launcher in a package that has only these further files. */
function launch(args: string[], files: Record<string, string> = {}) {
  using root = mkdtempDisposableSync(join(tmpdir(), 'asdrawn-launcher-'));
  mkdirSync(join(root.path, 'dist'));
  copyFileSync(BUILT_CLI, join(root.path, 'dist/asdrawn.js'));
  const all = { 'package.json': JSON.stringify({ type: 'module', version: '1.2.3' }), ...files };
  for (const [name, text] of Object.entries(all)) writeFileSync(join(root.path, name), text);
  return spawnSync(process.execPath, args, { cwd: root.path, encoding: 'utf8' });
}

test.each(['--version', '-V'])('%s needs no bundle', (flag) => {
  expect(launch(['dist/asdrawn.js', flag])).toMatchObject({ status: 0, stdout: '1.2.3\n', stderr: '' });
});

test.each(['--version', 'check'])('%s is refused on an older Node, with exit code 2', (command) => {
  const files = { 'old.cjs': "Object.defineProperty(process.versions, 'node', { value: '25.9.0' });" };
  const { status, stdout, stderr } = launch(['--require=./old.cjs', 'dist/asdrawn.js', command], files);
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  expect(stderr).toMatch(/^asdrawn: Node\.js 26 or later is required, but this is 25\.9\.0\nhint: /);
});

test.each([
  ['is missing', {}],
  ['is cut off', { 'dist/bundle.cjs': 'exports.startCli = () => {' }],
  ['throws', { 'dist/bundle.cjs': 'exports.startCli = () => { throw new Error("no") };' }],
])('a bundle that %s gives exit code 2, and not that of a violation', (_, files) => {
  const { status, stderr } = launch(['dist/asdrawn.js', 'check'], files);
  expect(status).toBe(2);
  expect(stderr).toMatch(/^asdrawn: cannot load .*bundle\.cjs: .*\nhint: install asdrawn again/);
});
