import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { runCli } from '../../../testing/cli/warm-cli.ts';

const GATE = join(import.meta.dirname, '../recorders/testdata/cases/newest-node-test');
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-red-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

const ENTER = 'new Register().enter(days);';
const SET_UP = ['asdrawn.lock', 'asdrawn.config.yaml', 'flow.bindings.yaml'];

/** A gate with the tests "for a day" and "for a season". */
function gate(without: readonly string[] = []) {
  const cwd = mkdtempSync(join(scratch, 'project-'));
  cpSync(GATE, cwd, { recursive: true });
  for (const file of without) rmSync(join(cwd, file));
  const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');
  return {
    read,
    has: (file: string) => existsSync(join(cwd, file)),
    edit: (file: string, from: string, to: string): void => {
      writeFileSync(join(cwd, file), read(file).replace(from, to));
    },
    run: (line: string, script?: string): string => {
      const args = [...line.split(' '), ...(script === undefined ? [] : ['--', 'sh', '-c', script])];
      const { status, stdout, stderr } = runCli(args, { cwd });
      return `exit ${status}\n${stdout}${stderr}`;
    },
  };
}

/** "for a season" repeats a call, and then fails. */
function redGate(without: readonly string[] = []) {
  const project = gate(without);
  project.edit('app.cjs', ENTER, `$&\nif (days > 30) { new Shelf().reserve(days); throw new Error('too long'); }`);
  return project;
}

test.each([
  ['its own diagram', SET_UP],
  ['no diagram', [...SET_UP, 'flow.md']],
])('init sets up a project with %s from the tests that pass, and names the others', (_, without) => {
  const { run, read } = redGate(without);
  expect(run('init -- node --test')).toMatch(
    /^exit 0[^]*CLI455 .*1 that failed: "lend.test.cjs#lending > for a season"/,
  );
  expect(read('asdrawn.lock').match(/for a \w+/g)).toEqual(['for a day']);
  expect(run('review')).toMatch(/^exit 0(?![^]*record again)[^]*Once it succeeds:\ncheck will return 0/);
});

test('check runs the tests once, exits with 2, and gives the verdict of those that passed', () => {
  const { run, read } = redGate();
  const output = run('check --save-trace calls.jsonl', 'echo run >>runs; node --test');
  expect(output).toMatch(/^exit 2[^]*conforms[^]*1 test in the lock did not pass[^]*CLI415 .*for a season/);
  expect(read('runs')).toBe('run\n');
  expect(run('check --sure --trace calls.jsonl')).toMatch(/^exit 3[^]*1 failed test/);
});

test('a command that succeeds is checked with all its tests', () => {
  expect(redGate().run('check', 'node --test || true')).toMatch(/^exit 1[^]*for a season/);
});

test('a bug in a test that passes is still found, and update draws it', () => {
  const { run, edit, read } = redGate();
  edit('app.cjs', ENTER, '$&\n$&');
  expect(run('check')).toMatch(/^exit 2[^]*violates[^]*enter/);
  expect(run('update --write')).toMatch(/^exit 2/);
  expect(read('flow.md').match(/\w+(?=\(\))/g)).toEqual(['lend', 'reserve', 'collect', 'enter', 'enter']);
  expect(read('asdrawn.lock')).toContain('for a season');
});

test.each(['check -u', 'check -u --all-tests'])('%s adds a new test, and keeps the paths of a failed one', (line) => {
  const { run, edit, read } = redGate();
  edit('lend.test.cjs', "test('for a day'", "test('for a week', () => new Counter().lend(7));\n$&");
  expect(run(line)).toMatch(/^exit 2/);
  expect(read('asdrawn.lock').match(/(?<=: )\{.*\}/g)).toEqual(['{follows: [lend(), reserve(), collect(), enter()]}']);
  expect(read('asdrawn.lock')).toMatch(/for a day: (\w+)\n.*for a season: \1\n.*for a week: \1\n/);
});

test('the calls in a child process of a failed test are left out too', () => {
  const { run, edit } = redGate();
  const child = `require('node:child_process').execSync('node -e "new (require(process.argv[1]).Counter)().lend(90)" ./app.cjs')`;
  edit('lend.test.cjs', 'new Counter().lend(90)', child);
  expect(run('check')).toMatch(/^exit 2[^]*conforms/);
});

test('a command that fails after its tests have passed gets their verdict', () => {
  expect(gate().run('check', 'node --test; exit 5')).toMatch(/^exit 2[^]*conforms[^]*no test is known to have failed/);
});

test('a recording that was cut short does not pass, and nothing is written from it', () => {
  const { run, edit, has } = gate(SET_UP);
  edit('lend.test.cjs', "test('for a season'", "for (let row = 0; row < 300; row++) test('row ' + row");
  const limited = 'ulimit -f 16; node --test >/dev/null';
  expect(run('check flow.md --calls -u', limited)).toMatch(/^exit 3[^]*inconclusive[^]*cut short/);
  expect(run('init', limited)).toMatch(/^exit 2[^]*CLI456 the recording was cut short/);
  expect(SET_UP.filter(has)).toEqual([]);
  expect(run('check flow.md --calls', 'node --test >/dev/null')).toMatch(/^exit 0/);
});
