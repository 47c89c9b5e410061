import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { RunVerdict } from '../../../core/verdict/index.ts';
import { caseIn, copyCase } from '../../../testing/cli/case-folders.ts';
import { runCli } from '../../../testing/cli/warm-cli.ts';
import { isDeepRun } from '../../../testing/jest/case-count.ts';

const HISTORY = join(import.meta.dirname, 'testdata/parcel-history');
const CASES = join(import.meta.dirname, 'testdata/paths');
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-lock-test-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

function copyOf(folder: string) {
  const cwd = mkdtempSync(join(scratch, 'project-'));
  copyCase(folder, cwd);
  const run = (...args: string[]) => {
    const { status, stdout, stderr } = runCli(args, { cwd });
    return { status, stdout, said: stdout + stderr };
  };
  const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
  const edit = (file: string, change: (text: string) => string) => {
    writeFileSync(join(cwd, file), change(read(file)));
  };
  return { cwd, run, read, edit };
}

const hasPython = spawnSync('python3', ['--version']).status === 0;

// The expected results of the cases and of the history are model-labelled.
for (const name of readdirSync(CASES)) {
  const { before, args, exit, says = '' } = caseIn(join(CASES, name));
  const needsPython = args.includes('python3');
  (needsPython && !hasPython ? test.skip : test)(
    `${name} gets its correct result${needsPython ? ' (needs python3)' : ''}`,
    () => {
      const { run } = copyOf(join(CASES, name));
      if (before !== undefined) run(...before);
      const { status, said } = run(...args);
      expect({ status, said }).toEqual({ status: exit, said: expect.stringMatching(says) });
    },
  );
}

describe('a gate that init has set up', () => {
  let base = '';
  beforeAll(() => {
    const { cwd, run } = copyOf(join(HISTORY, 'project'));
    expect(run('init', '--', 'node', '--test').said).toContain('written: asdrawn.lock');
    base = cwd;
  });
  const after = (...steps: string[]) => {
    const project = copyOf(base);
    const patches = readdirSync(join(HISTORY, 'steps'));
    for (const step of steps)
      execFileSync(
        'git',
        [
          'apply',
          join(
            HISTORY,
            'steps',
            patches.find((patch) => patch.startsWith(step))!,
          ),
        ],
        { cwd: project.cwd },
      );
    return project;
  };
  const steps = readFileSync(join(HISTORY, 'expected.tsv'), 'utf8')
    .trim()
    .split('\n')
    .slice(1)
    .map((row) => row.split('\t'));

  test.each(steps)('step %s exits with %s', (step, exit, lines) => {
    const { status, stdout } = after(step).run('check', '--json');
    const blamed = (JSON.parse(stdout) as RunVerdict).specs.flatMap(({ arrows }) =>
      arrows.filter((arrow) => arrow.status === 'violates'),
    );
    expect(status).toBe(Number(exit));
    expect(blamed.some(({ line }) => lines.split(',').includes(String(line)))).toBe(lines !== '-');
  });

  test('lists no tests in the binding, and has a lock that a second run leaves as it is', () => {
    const { run, read } = after();
    const lock = read('asdrawn.lock');
    expect(read('docs/dispatch.bindings.yaml')).not.toContain('except');
    expect(run('check', '-u')).toMatchObject({ status: 0, said: expect.stringContaining('unchanged: asdrawn.lock') });
    expect(read('asdrawn.lock')).toBe(lock);
  });

  test('accepts a lost call with the command that it suggests, says so, and changes only the lock', () => {
    const { run, read } = after('13');
    const binding = read('docs/dispatch.bindings.yaml');
    expect(run('check').said).toMatch(/accept the paths.*\n.*no longer checked.*\n.* check --update-lock\n/u);
    expect(run('check', '--update-lock').said).toContain(
      'no longer checked: Dispatcher -> Manifest: append() ("counter > sends a parcel abroad")',
    );
    expect([run('check').status, read('docs/dispatch.bindings.yaml')]).toEqual([0, binding]);
  });

  test.each(['11', '14', '15', '16', '17'])('neither suggests nor accepts step %s', (step) => {
    const { run, read } = after(step);
    const lock = read('asdrawn.lock');
    const { status, said } = run('check', '-u');
    expect([status, read('asdrawn.lock')]).toEqual([1, lock]);
    expect(said).toContain('not updated, because it does not pass');
    expect(said).not.toMatch(/--update-lock|--force|\bbind /u);
  });

  test.each([
    ['12', ['update --write', 'check --update-lock']],
    ['15', ['update --write']],
    ...(isDeepRun ? ['11', '14', '16', '17'].map((step): [string, string[]] => [step, ['update --write']]) : []),
  ])('after step %s, each command that it prints makes the next check pass', (step, expected) => {
    const commands = [
      ...after(step)
        .run('check')
        .said.matchAll(/^ +(?:npx )?asdrawn (.*)$/gmu),
    ].map((match) => match[1]!);
    expect(commands).toEqual(expected);
    for (const command of commands) {
      const { run } = after(step);
      expect([command, run(...command.split(' ')).status, run('check').status]).toEqual([command, 0, 0]);
    }
  });

  test('does not blame a binding that has held since it was guessed', () => {
    const { run, edit } = after('14');
    edit('docs/dispatch.bindings.yaml', (text) => text.replace('the sample conforms', 'the sample violates'));
    expect(run('check')).toMatchObject({ status: 1, said: expect.not.stringContaining('was guessed') });
  });

  test('still fails after bind --force and init have run on the faulty code', () => {
    const { run } = after('13');
    run('bind', 'docs/dispatch.md', '--force', '--calls', '--', 'node', '--test');
    run('init', '--', 'node', '--test');
    expect(run('check').status).toBe(1);
  });

  test('accepts the paths of the tests that pass, and keeps those of one that fails', () => {
    const { run, read, edit } = after('13');
    const [failing] = /refuses a heavy parcel: .*/u.exec(read('asdrawn.lock'))!;
    edit('test/dispatch.test.js', (text) => text.replace("'too heavy'", "'light'"));
    expect(run('check', '-u').status).toBe(2);
    expect(read('asdrawn.lock')).toContain(failing);
    expect(read('asdrawn.lock')).toMatch(/(\w+): \{stops: .*printLabel\(\)\][^]*sends a parcel abroad: \1/u);
  });

  test('names a merge conflict, and repairs it without forgetting either side', () => {
    const { run, read, edit } = after();
    const lock = read('asdrawn.lock');
    const [line, path] = / +counter > sends a small parcel: (.*)\n/u.exec(lock)!;
    const conflict = `<<<<<<< HEAD\n${line}||||||| base\n=======\n    sends a letter: ${path}\n>>>>>>> letters\n`;
    edit('asdrawn.lock', (text) => text.replace(line, conflict).replaceAll('\n', '\r\n'));
    expect(run('check')).toMatchObject({
      status: 2,
      said: expect.stringMatching(/asdrawn.lock:\d\d:1 CFG108[^]*--update-lock/u),
    });
    expect(run('check', '-u')).toMatchObject({
      status: 0,
      said: expect.stringMatching(/no longer checked.*"sends a letter"/u),
    });
    expect(read('asdrawn.lock')).toBe(lock);
  });

  test.each([
    ['version: 3', 'version: 4', /:1:1 CFG110/u],
    ['stops:', 'halts:', /:6:1 CFG109/u],
    ['tests:', 'tests: [', /CFG109/u],
  ])('refuses a lock in which "%s" became "%s"', (from, to, error) => {
    const { run, edit } = after();
    edit('asdrawn.lock', (text) => text.replace(from, to));
    expect(run('check')).toMatchObject({ status: 2, said: expect.stringMatching(error) });
  });

  test('never rewrites the lock of a later release', () => {
    const { run, read, edit } = after();
    edit('asdrawn.lock', (text) => text.replace('version: 3', 'version: 4'));
    expect([run('check', '-u').status, read('asdrawn.lock').includes('version: 4')]).toEqual([2, true]);
  });

  test('keeps protecting a diagram that has a new heading and a new file', () => {
    const { cwd, run, edit } = after('13');
    edit('docs/dispatch.md', (text) => text.replace('Dispatch a parcel', 'Send'));
    for (const end of ['md', 'bindings.yaml'])
      renameSync(join(cwd, `docs/dispatch.${end}`), join(cwd, `docs/send.${end}`));
    const { status, said } = run('check');
    expect([status, said.includes('the lock shows'), said.includes('test=counter > refuses')]).toEqual([
      1,
      true,
      false,
    ]);
  });

  test('notes a new step with its line of code, and update draws it', () => {
    const { run, read } = after('10');
    expect(run('check').said).toMatch(/new step: Dispatcher -> Manifest: size\(\) at src\/dispatcher.js:12/u);
    expect(run('update', '--write').status).toBe(0);
    expect(read('docs/dispatch.md')).toContain(
      'append(parcel)\n    Dispatcher->>Manifest: size()\n    Dispatcher-->>Clerk',
    );
    expect(run('check')).toMatchObject({ status: 0, said: expect.not.stringContaining('new step') });
  });

  test('without its lock, a binding that lists tests has the meaning that it was written with', () => {
    const { cwd, run, edit } = after('01');
    rmSync(join(cwd, 'asdrawn.lock'));
    edit('docs/dispatch.bindings.yaml', (text) => `${text}tests: { except: [counter > refuses a heavy parcel] }\n`);
    expect(run('check')).toMatchObject({ status: 1, said: expect.stringContaining('sends nothing twice') });
    expect([run('check', '-u').status, existsSync(join(cwd, 'asdrawn.lock')), run('check').status]).toEqual([
      0,
      true,
      0,
    ]);
  });
});

test('a forbidden function is recorded, although no diagram draws it', () => {
  const { cwd, run, edit } = copyOf(join(HISTORY, 'project'));
  writeFileSync(join(cwd, 'src/audit.js'), 'export function wipe() {}\n');
  writeFileSync(join(cwd, 'docs/dispatch.bindings.yaml'), 'forbid: { no wiping: wipe }\n');
  edit(
    'src/printer.js',
    (text) => `import { wipe } from './audit.js';\n${text.replace('return', 'wipe();\n    return')}`,
  );
  const { status, said } = run('check', 'docs', '-u', '--calls', '--', 'node', '--test');
  expect([status, said]).toEqual([1, expect.stringMatching(/no wiping[^]*src\/printer.js:4/u)]);
});
