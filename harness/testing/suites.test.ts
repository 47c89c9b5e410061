import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from '@jest/globals';

const ROOT = join(import.meta.dirname, '../..');
const slow = readFileSync(join(import.meta.dirname, 'slow-tests.txt'), 'utf8').match(/^[^#\s]\S+/gm)!;

function filesOf(script: string, ...args: string[]): string[] {
  const env = { ...process.env, ASDRAWN_FULL: undefined };
  return execFileSync('npm', ['run', '-s', script, '--', '--listTests', ...args], { cwd: ROOT, env, encoding: 'utf8' })
    .trim()
    .split('\n')
    .map((path) => relative(ROOT, path));
}

let allFiles: string[] | undefined;
const full = () => (allFiles ??= filesOf('test:full'));

test('the full suite is the slow files, each once, and then the files of npm test', () => {
  expect(full().slice(0, slow.length)).toEqual([...new Set(slow)]);
  expect(full().slice(slow.length).sort()).toEqual(filesOf('test').sort());
});

test('no unit test of npm test loads a diagram from specs', () => {
  const loadsSpecs = /testing\/(load-specs|simulation)\.ts|\.\.\/specs\/(create-pod|k8s-|pod-)/;
  const quick = full().slice(slow.length);
  expect(quick.filter((file) => loadsSpecs.test(readFileSync(join(ROOT, file), 'utf8')))).toEqual([]);
});

test('npm test runs a slow file that is named', () => {
  expect(filesOf('test', slow[0])).toEqual([slow[0]]);
});

test('two shards have each file once, and share the slowest', () => {
  const shards = ['1/2', '2/2'].map((shard) => filesOf('test:full', `--shard=${shard}`));
  expect(shards.flat().sort()).toEqual([...full()].sort());
  expect(shards.map(([first]) => first)).toEqual(slow.slice(0, 2));
});
