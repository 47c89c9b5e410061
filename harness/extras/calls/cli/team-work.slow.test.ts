import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from '@jest/globals';
import { runCli } from '../../../testing/cli/warm-cli.ts';

const cwd = mkdtempSync(join(tmpdir(), 'asdrawn-team-test-'));
const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
const git = (...args: string[]) =>
  execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], {
    cwd,
    encoding: 'utf8',
  });

function run(args: string, CHANGE = '') {
  const options = { cwd, env: { ...process.env, CHANGE } } as const;
  const { status, stdout } = runCli(args.split(' '), options);
  return { status, stdout };
}

const exits = (status: number, pattern: RegExp) => ({ status, stdout: expect.stringMatching(pattern) });

beforeAll(() => {
  cpSync(join(import.meta.dirname, 'testdata/effects'), cwd, { recursive: true });
  git('init', '-qb', 'main');
  run('init -- node --test');
  git('add', '.');
  git('commit', '-qm', 'Set up the gate');
});
beforeEach(() => {
  git('checkout', '-qf', 'main');
});
afterAll(() => {
  rmSync(cwd, { recursive: true });
});

test('a new write fails with its test and its line, and accepting it changes only the lines of its paths', () => {
  const failure = /test=renews a[^]*deleteHolds\(\) is new[^]*desk.mjs:14[^]*update --write[^]*check --update-lock/u;
  expect(run('check', 'new-write')).toEqual(exits(1, failure));
  expect(run('check -u', 'new-write')).toEqual(exits(0, /accepted: write loans.deleteHolds\(\)/u));
  expect(git('diff', '--numstat')).toBe('4\t2\tasdrawn.lock\n');
});

test('a call whose result is unused is a write, and update draws it to a new participant', () => {
  writeFileSync(
    join(cwd, 'desk.mjs'),
    read('desk.mjs').replace('return loan;', 'await this.bell.ring();\nreturn loan;'),
  );
  writeFileSync(
    join(cwd, 'desk.test.mjs'),
    read('desk.test.mjs').replace('fines:', 'bell: { ring: giving() }, fines:'),
  );
  expect(run('update --write').status).toBe(0);
  expect(read('flow.mmd')).toMatch(/end\n +Desk->>bell: ring\(\)\n$/u);
  expect(run('check')).toEqual(exits(0, /checked 5/u));
});

test('two branches that add tests at the same place of the lock merge, and both tests stay locked', () => {
  const start = "test('renews a loan'";
  for (const [branch, place] of [
    ['one', start],
    ['two', /$/u],
  ] as const) {
    const added = `test('works on ${branch}', () => deskWith({}).renew(3));\n$&`;
    git('checkout', '-qb', branch, 'main');
    writeFileSync(join(cwd, 'desk.test.mjs'), read('desk.test.mjs').replace(place, added));
    run('check -u');
    git('commit', '-qam', branch);
  }
  git('merge', '-q', '--no-edit', 'one');
  expect(run('check --all-tests', 'write-dropped')).toEqual(
    exits(1, /4 of 4 runs: the write events.publish\(\) was dropped/u),
  );
});

test('a merge that keeps the old path of a test beside its new one is a conflict, and does not blame the code', () => {
  const edits = {
    late: (text: string) => text.replace('{ id: 1 }', '{ id: 1, isLate: true }'),
    neighbor: (text: string) => `${text}test('renews a loan again', () => deskWith({}).renew(3));\n`,
  };
  for (const [branch, edit] of Object.entries(edits)) {
    git('checkout', '-qb', branch, 'main');
    writeFileSync(join(cwd, 'desk.test.mjs'), edit(read('desk.test.mjs')));
    run('check -u');
    git('commit', '-qam', branch);
  }
  git('merge', '-q', '--no-edit', 'late');
  const { status, stderr } = runCli(['check'], { cwd });
  expect([status, stderr]).toEqual([2, expect.stringMatching(/CFG108.*renews a loan" has two different values/u)]);
  expect([run('check -u').status, run('check').status]).toEqual([0, 0]);
});

test('a test that takes another branch in a second run of the same code is marked, and the others stay locked', () => {
  appendFileSync(
    join(cwd, 'desk.test.mjs'),
    "import { existsSync } from 'node:fs';\ntest('gambles', () => deskWith({ isLate: existsSync('.git/heads') }).renew(3));\n",
  );
  run('check -u');
  writeFileSync(join(cwd, '.git/heads'), '');
  expect(run('check')).toEqual(exits(1, /earlier run of the same code[^]*"gambles"/u));
  expect(run('check -u')).toEqual(exits(0, /held only to the diagram.*\("gambles"\)/u));
  rmSync(join(cwd, '.git/heads'));
  expect(run('check').status).toBe(0);
  expect(run('check', 'branch-gained')).toEqual(exits(1, /1 of 3 runs[^]*test=renews a loan/u));
});
