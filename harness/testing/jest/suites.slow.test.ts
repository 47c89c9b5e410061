import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from '@jest/globals';

const ROOT = join(import.meta.dirname, '../../..');
const DIAGRAMS = 'specs/diagrams.test.ts';

function filesOf(script: string, ...args: string[]): string[] {
  const env = { ...process.env, ASDRAWN_FULL: undefined };
  return execFileSync('npm', ['run', '-s', script, '--', '--listTests', ...args], { cwd: ROOT, env, encoding: 'utf8' })
    .trim()
    .split('\n')
    .map((path) => relative(ROOT, path));
}

let allFiles: string[] | undefined;
const full = () => (allFiles ??= filesOf('test:full'));

const isSlow = (file: string) => file.endsWith('.slow.test.ts');

test('the full suite is the diagrams, the slow files, and then the other files of npm test', () => {
  const slow = full().filter(isSlow);
  const [first, ...quick] = filesOf('test');
  expect(first).toBe(DIAGRAMS);
  expect(full().slice(0, slow.length + 1)).toEqual([DIAGRAMS, ...slow]);
  expect(
    full()
      .slice(slow.length + 1)
      .sort(),
  ).toEqual(quick.sort());
});

test('no unit test of npm test loads a diagram from specs', () => {
  const loadsSpecs = /testing\/(load-specs|simulation)\.ts|\.\.\/specs\/(create-pod|k8s-|pod-)/;
  const quick = full().filter((file) => !isSlow(file));
  expect(quick.filter((file) => loadsSpecs.test(readFileSync(join(ROOT, file), 'utf8')))).toEqual([]);
});

test('npm test runs a slow file that is named', () => {
  expect(filesOf('test', 'jest/suites')).toEqual(['harness/testing/jest/suites.slow.test.ts']);
});

test('two shards have each file once, and share the slow files', () => {
  const shards = ['1/2', '2/2'].map((shard) => filesOf('test:full', `--shard=${shard}`));
  expect(shards.flat().sort()).toEqual([...full()].sort());
  for (const shard of shards) expect(shard.filter(isSlow).length).toBeGreaterThan(full().filter(isSlow).length / 3);
});

test('a -t that matches no test fails', () => {
  const args = ['test', '-s', '--', '--runInBand', 'jest/build-state', '-t', 'no such title'];
  const { status, stderr } = spawnSync('npm', args, { cwd: ROOT, encoding: 'utf8' });
  expect(status).toBe(1);
  expect(stderr).toContain('no test ran for -t "no such title"');
  expect(stderr).not.toContain('PASS');
});

test('a failing run ends by saying so', () => {
  const script = "import end from './require-match.mjs'; end({ success: false })";
  const { stderr } = spawnSync(process.execPath, ['-e', script], { cwd: import.meta.dirname, encoding: 'utf8' });
  expect(stderr).toContain('the test run failed');
});

test('no script sets a variable as only a POSIX shell can', () => {
  const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { scripts: object };
  expect(Object.values(scripts).filter((script: string) => /(?:^|[&|;] *)\w+=/.test(script))).toEqual([]);
});

test.each([
  ['test:full', '1--'],
  ['test:deep', '11-'],
  ['test:accept', '1-1'],
])('%s sets its variables, and passes its arguments on unchanged', (script, expected) => {
  const print = `process.getBuiltinModule('fs').writeSync(1, ['ASDRAWN_FULL', 'ASDRAWN_DEEP', 'REWRITE'].map((name) => process.env[name] ?? '-').join(''))`;
  const onExit = `if (process.argv[1].endsWith('run-suite.mjs')) process.on('exit', () => ${print})`;
  const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(onExit)}`;
  const env = { ...process.env, NODE_OPTIONS, ASDRAWN_FULL: undefined, ASDRAWN_DEEP: undefined, REWRITE: undefined };
  const args = ['run', '-s', script, '--', '--showConfig', '-t', "a user's pod"];
  const output = execFileSync('npm', args, { cwd: ROOT, env, encoding: 'utf8' });
  expect(output).toContain(`"testNamePattern": "a user's pod"`);
  expect(output.trimEnd().split('\n').at(-1)).toBe(expected);
});
