import { cpSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { runCli } from '../../../testing/cli/warm-cli.ts';

const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-some-tests-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

/** A project whose lock is of version 1, and has only titles. */
function bookings() {
  const cwd = mkdtempSync(join(scratch, 'project-'));
  cpSync(join(import.meta.dirname, 'testdata/bookings'), cwd, { recursive: true });
  const run = (line: string) => {
    const args = line.split(' ');
    const { status, stdout, stderr } = runCli(args, { cwd });
    return { status, said: stdout + stderr };
  };
  const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
  const edit = (file: string, from: string | RegExp, to: string) => {
    writeFileSync(join(cwd, file), read(file).replace(from, to));
  };
  return { cwd, run, read, edit };
}

const result = (status: number, said: RegExp) => ({ status, said: expect.stringMatching(said) });

test('a filtered run passes, names what it left out, and keeps all tests of the lock', () => {
  const { run, read, edit } = bookings();
  edit('asdrawn.lock', 'not charged', 'not charged at 2026-03-01T10:15:00Z');
  edit('stay.test.cjs', "'a voucher is not charged'", '`a voucher is not charged at ${new Date().toISOString()}`');
  expect(run('check -u -- node --test --test-name-pattern=voucher')).toEqual(
    result(0, /partial run: 1 test in the lock did not run \("books a stay"\), so lines .*8.* not checked/u),
  );
  expect(read('asdrawn.lock')).toMatch(
    /\(no file\):\s+a voucher is not charged at \{time\}: \w+\s+books a stay: \w+\n# End/u,
  );
});

test('a test that skips itself midway fails only a job that demands all tests, and a deleted test fails any', () => {
  const { run, edit } = bookings();
  edit('stay.test.cjs', '() => new Bookings().book(2)', '(t) => { new Bookings().book(0); t.skip(); }');
  expect(run('check')).toEqual(result(0, /partial run/u));
  expect(run('check --all-tests')).toEqual(result(3, /1 test in the lock did not run[^]*next: run all tests/u));
  edit('stay.test.cjs', /.*books a stay.*/u, '');
  expect(run('check')).toEqual(result(1, /charge/u));
});

test('with --all-tests, a skipped test does not hide a deleted call', () => {
  const { run, edit } = bookings();
  edit('stay.test.cjs', "test('books", "test.skip('books");
  edit('app.cjs', /.*\.charge\(.*/u, '');
  expect(run('check --all-tests')).toEqual(result(3, /1 test in the lock did not run/u));
});

test('a shard may run some tests, but the shards together must run all', () => {
  const { run, edit } = bookings();
  edit('stay.test.cjs', "test('a voucher", "test.skip('a voucher");
  expect(run('check --save-result out/1.json').status).toBe(0);
  expect(run('merge out --all-tests').status).toBe(3);
  expect(run('merge out').status).toBe(0);
});

test('a printed remedy keeps the flags of the check, which then passes', () => {
  const { run, edit } = bookings();
  edit('stay.test.cjs', "test('a voucher", "test.skip('a voucher");
  edit('app.cjs', /.*\.charge\(.*/u, '$&\n$&');
  const flags = '--all-tests --sure --min-coverage 50 --max-nested-calls 900 --calls';
  const [, remedy = ''] = /asdrawn\S* (update .*)/u.exec(run(`check ${flags} --junit out.xml`).said) ?? [];
  expect(remedy).toBe(`update --write ${flags}`);
  expect(run(remedy)).toEqual(result(0, /charge/u));
  expect(run(`check ${flags}`)).toEqual(result(0, /conforms/u));
});

test('a shard that reaches no participant is empty, and merge checks the whole and updates the lock', () => {
  const { run, read, edit } = bookings();
  run('check -u');
  // The test of the voucher is then new, and so is its condition.
  edit('asdrawn.lock', /^.*(?:skips|voucher|conditions).*\n/gmu, '');
  expect(run('check --save-result out/1.json -- node --test sum.test.cjs')).toEqual(result(0, /partial run/u));
  expect(run('merge out')).toEqual(result(3, /incomplete/u));
  expect(run('check --save-result out/2.json -- node --test stay.test.cjs').status).toBe(1);
  expect(run('merge out -u --all-tests')).toEqual(result(0, /accepted for any test/u));
  expect(read('asdrawn.lock')).toMatch(
    /(\w+): \{skips[^]*stay.test.cjs:\s+a voucher is not charged: \1\s+books a stay/u,
  );
});

test('a locked diagram that has left the checked folder is an error until it is forgotten', () => {
  const { cwd, run, read, edit } = bookings();
  mkdirSync(join(cwd, 'design'));
  renameSync(join(cwd, 'docs/booking.md'), join(cwd, 'design/booking.md'));
  writeFileSync(
    join(cwd, 'docs/hold.mmd'),
    'sequenceDiagram\nactor Guest\nGuest->>Bookings: book()\nBookings->>Rooms: hold()\n',
  );
  expect(run('check')).toEqual(result(2, /docs\/booking.md:1:1 CFG111[^]*check --update-lock/u));
  edit('asdrawn.config.yaml', '[docs]', '[design]');
  expect(run('check').status).toBe(0);
  edit('asdrawn.config.yaml', '[design]', '[docs]');
  expect(run('check -u')).toEqual(result(0, /because the diagram is gone/u));
  expect(read('asdrawn.lock')).not.toContain('booking.md');
});

test('a command that runs no test is an error, whose hint names the setting of its task runner', () => {
  const { cwd, run } = bookings();
  writeFileSync(join(cwd, 'turbo.cjs'), "console.log('cache hit');\n");
  expect(run('check -- node turbo.cjs run test')).toEqual(result(2, /CLI450[^]*--env-mode=loose --force/u));
});

test('a new test that is too large to record blocks a pass, until the lock accepts it', () => {
  const { run, read, edit } = bookings();
  const check = 'check --max-nested-calls 50';
  edit('app.cjs', 'new Ledger()', 'for (let i = 2; i < size; i++) new Till().charge(size);\n$&');
  edit('stay.test.cjs', /$/u, "test('under load', () => new Bookings().book(99));\n");
  expect(run(check)).toEqual(result(3, /too many calls[^]*--update-lock[^]*under load/u));
  expect(run(`${check} -u`)).toEqual(result(0, /not checked, because they make too many calls.*under load/u));
  expect(read('asdrawn.lock')).toMatch(/^version: 3$[^]*oversized:\s+- stay.test.cjs#under load/mu);
  expect(run(check)).toEqual(result(0, /conforms/u));
});
