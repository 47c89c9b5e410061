// A lock of each version is migrated when it is read, today's rules judge it, and `check -u` loses nothing of it.
import { appendFileSync, cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { titleOfTest } from '../../harness/extras/calls/lock-entries/index.ts';
import { readLock } from '../../harness/extras/calls/lock-file/index.ts';
import { runCli } from '../../harness/testing/cli/warm-cli.ts';
import { releaseNames, restoreProject } from './stored-project.ts';

const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-locks-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});
for (const name of releaseNames()) restoreProject(name, join(scratch, name));

const lockIn = (folder: string) => readFileSync(join(folder, 'asdrawn.lock'), 'utf8');

/** A copy of a stored gate, such as `0.5.0/suite-gate`. */
function gate(name: string) {
  const cwd = mkdtempSync(join(scratch, 'gate-'));
  cpSync(join(scratch, name), cwd, { recursive: true });
  return {
    cwd,
    check: (...flags: string[]) => runCli(['check', ...flags], { cwd }),
    checkBug: (BUG: string) => runCli(['check'], { cwd, env: { ...process.env, BUG } }),
    lock: () => lockIn(cwd),
    edit: (file: string, before: string, after: string) => {
      const text = readFileSync(join(cwd, file), 'utf8');
      expect(text).toContain(before);
      writeFileSync(join(cwd, file), text.replace(before, after));
    },
  };
}

const GATES = releaseNames()
  .flatMap((name) => [`${name}/calls-gate`, `${name}/suite-gate`])
  .filter((name) => existsSync(join(scratch, name, 'asdrawn.lock')));
const gatesOf = (version: number) =>
  GATES.filter((name) => lockIn(join(scratch, name)).includes(`\nversion: ${version}\n`));

const pathsIn = (lock: string) =>
  readLock(lock, 'asdrawn.lock')
    .value.flatMap(({ paths }) => paths)
    .flatMap(({ run, calls, tests }) => tests.map((id) => `${run} ${calls.join()} ${titleOfTest(id)}`))
    .sort();

const ASKS_FOR_UPDATE = { status: 3, stdout: expect.stringMatching(/the lock[^]*run\s+"check\s+--update-lock"/) };

test.each(gatesOf(1))('version 1: the lock of %s is rewritten with all its paths', (name) => {
  const { check, lock } = gate(name);
  const before = pathsIn(lock());
  expect(before).not.toEqual([]);
  expect(check('-u')).toMatchObject({ status: 0, stdout: expect.stringContaining('migrated to version 3') });
  expect(lock()).toMatch(/^version: 3\n[^]*^ {4}drawn:/m);
  expect(pathsIn(lock())).toEqual(before);
});

test.each([...gatesOf(2), ...gatesOf(3)])('versions 2 and 3: the lock of %s keeps every line', (name) => {
  const { check, lock } = gate(name);
  const before = lock().replace('version: 2', 'version: 3').split('\n');
  expect(check('-u')).toMatchObject({ status: 0 });
  expect(
    lock()
      .split('\n')
      .filter((line) => before.includes(line)),
  ).toEqual(before);
  expect(lock()).toMatch(/^ {4}conditions: [^]*^ {4}digests: [^]*^# End of the lock/m);
});

describe('version 1 with undrawn writes', () => {
  /** The project of 0.6.0 differs from that of 0.5.0 by its write `bus.emit()`. */
  function gateWithWrite() {
    const project = gate('0.6.0/suite-gate');
    cpSync(join(scratch, '0.5.0/suite-gate/asdrawn.lock'), join(project.cwd, 'asdrawn.lock'));
    return project;
  }

  test('is undecided until "check -u" has added them, and a dropped write then violates', () => {
    const { check, checkBug, lock } = gateWithWrite();
    const before = lock();
    const result = check();
    expect(result).toMatchObject(ASKS_FOR_UPDATE);
    expect(result.stdout).toContain('bus.emit()');
    expect(lock()).toBe(before);

    expect(check('-u').status).toBe(0);
    expect(pathsIn(lock())).toEqual(pathsIn(before));
    expect([check().status, checkBug('silent').status]).toEqual([0, 1]);
  });

  test('still shows a lost call', () => {
    expect(gateWithWrite().checkBug('early').status).toBe(1);
  });

  test('stays whole, and of version 1, if only some tests ran', () => {
    const { check, lock, edit } = gateWithWrite();
    const before = pathsIn(lock());
    edit('test/dispatch.test.js', "it('sends a parcel abroad'", "it.skip('sends a parcel abroad'");
    expect(check('-u').stdout).toContain('is migrated once all of its tests have run');
    expect(pathsIn(lock())).toEqual(before);
    edit('test/dispatch.test.js', 'it.skip(', 'it(');
    expect(check()).toMatchObject(ASKS_FOR_UPDATE);
  });
});

test('version 1 is held to the rule that a new name hides no change', () => {
  const { check, checkBug, edit } = gate('0.5.0/suite-gate');
  edit('test/dispatch.test.js', 'sends a parcel abroad', 'ships overseas');
  expect([check().status, checkBug('early').status]).toEqual([0, 1]);
});

describe('version 2', () => {
  test('lacks streams, so one that it does not have is undecided', () => {
    const { check, edit } = gate('0.6.0/suite-gate');
    edit('src/dispatcher.js', 'export', "import fs from 'node:fs';\nexport");
    edit('src/dispatcher.js', "    if (bug !== 'silent')", "    fs.createWriteStream('label.txt').end();\n$&");
    expect(check()).toMatchObject(ASKS_FOR_UPDATE);
    expect([check('-u').status, check().status]).toEqual([0, 0]);
  });

  test('has all other writes, so a new one violates', () => {
    const { check, edit } = gate('0.6.0/suite-gate');
    edit('src/dispatcher.js', 'export', "import fs from 'node:fs';\nexport");
    edit('src/dispatcher.js', "    if (bug !== 'silent')", "    fs.writeFileSync('label.txt', '');\n$&");
    expect(check().status).toBe(1);
  });

  test('lacks conditions, so a new test that skips a call is undecided', () => {
    const { cwd, check, edit } = gate('0.6.0/suite-gate');
    edit('src/dispatcher.js', 'await this.printer', 'if (!parcel.labelled) await this.printer');
    appendFileSync(
      join(cwd, 'test/dispatch.test.js'),
      "it('has a label', () => make().dispatch({ grams: 1, labelled: true }));\n",
    );
    expect(check()).toMatchObject(ASKS_FOR_UPDATE);
    expect([check('-u').status, check().status]).toEqual([0, 0]);
  });
});
