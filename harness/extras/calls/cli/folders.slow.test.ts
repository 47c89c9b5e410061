import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { runCli } from '../../../testing/cli/warm-cli.ts';
import { ignoredPathsIn } from '../../../cli/input/git-ignored.ts';

const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-folders-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

function bookings() {
  const root = mkdtempSync(join(scratch, 'project-'));
  cpSync(join(import.meta.dirname, 'testdata/bookings'), root, { recursive: true });
  const at = (path: string) => join(root, path);
  const git = (line: string) =>
    execFileSync('git', `-c user.name=t -c user.email=t@example.com ${line}`.split(' '), {
      cwd: root,
      stdio: 'ignore',
    });
  const run = (folder: string, line: string) => {
    const args = line.split(' ');
    const { status, stdout, stderr } = runCli(args, { cwd: at(folder) });
    return { status, said: stdout + stderr };
  };
  return { at, git, run };
}

const result = (status: number, said: RegExp) => ({ status, said: expect.stringMatching(said) });

test("in a subfolder, the config's command runs beside the config, and a typed one where it was typed", () => {
  const { at, run } = bookings();
  expect(run('docs', 'check --all-tests')).toEqual(result(0, /✓ conforms/u));
  expect([at('.asdrawn'), at('docs/.asdrawn')].map(existsSync)).toEqual([true, false]);
  expect(run('docs', 'check -- node --test ../sum.test.cjs')).toEqual(result(0, /partial run/u));
});

test('the search for a config ends at the root of the repository', () => {
  const { at, run } = bookings();
  mkdirSync(at('docs/.git'));
  expect(run('docs', 'check')).toEqual(result(2, /missing required argument/u));
});

test('init in a subfolder sets up that folder, and leaves the outer lock alone', () => {
  const { at, run } = bookings();
  const lock = readFileSync(at('asdrawn.lock'), 'utf8');
  for (const path of ['app.cjs', 'stay.test.cjs', 'docs']) cpSync(at(path), at(`inner/${path}`), { recursive: true });
  expect(run('inner', 'init -- node --test')).toEqual(result(0, /config of its own/u));
  expect([existsSync(at('inner/asdrawn.lock')), readFileSync(at('asdrawn.lock'), 'utf8')]).toEqual([true, lock]);
});

test('init leaves out build output and other work trees, and so does the check that it sets up', () => {
  const { at, git, run } = bookings();
  for (const file of ['asdrawn.config.yaml', 'asdrawn.lock']) rmSync(at(file));
  writeFileSync(at('.gitignore'), 'site\n');
  writeFileSync(at('stay.test.cjs'), readFileSync(at('stay.test.cjs'), 'utf8').replace('book(0)', 'book(1)'));
  for (const line of ['init', 'add .', 'commit -m first', 'worktree add trees/other']) git(line);
  cpSync(at('docs/booking.md'), at('docs/site/en/booking.md'));
  expect(run('.', 'init -- node --test stay.test.cjs')).toEqual(result(0, /found 1 diagram/u));
  expect(parse(readFileSync(at('asdrawn.config.yaml'), 'utf8'))).toMatchObject({
    specs: ['docs'],
    exclude: ['docs/site'],
  });
  expect(run('.', 'check')).toEqual(result(0, /1 diagram: 1 conforms/u));
  expect(readFileSync(at('.asdrawn/recording.json'), 'utf8')).not.toContain('trees/');
  // A folder that the user names is searched, even if git ignores it.
  expect(ignoredPathsIn([at('docs/site')])(at('docs/site/en/booking.md'))).toBeUndefined();
});
