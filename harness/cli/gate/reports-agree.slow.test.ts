import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { verdictIo } from '../../testing/index.ts';
import { runProgram } from '../program.ts';

const home = process.cwd();
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-reports-agree-'));
afterAll(() => {
  process.chdir(home);
  rmSync(scratch, { recursive: true });
});

const trace = (...labels: string[]): string =>
  labels.map((label, at) => `${JSON.stringify({ seq: at + 1, from: 'A', to: 'B', kind: 'async', label })}\n`).join('');

const FILES = {
  'a.mmd': 'sequenceDiagram\nA->>B: ask\nA->>B: pay\nopt\nA->>B: tip\nend\n',
  'broken.mmd': 'sequenceDiagram\nA->>: ask\n',
  whole: trace('ask', 'pay'),
  half: trace('ask'),
  other: trace('wave'),
  cut: `${trace('ask')}{\n${trace('pay')}`,
  'expected.yaml': 'version: 1\nexpectedFailures: [{ diagram: a.mmd, reason: known }]',
  'unexercised.yaml': 'version: 1\nallowUnexercised: [a.mmd]',
  'broken.yaml': 'version: 1\nspeks: a',
};

/** A line is split at spaces, so a shell command has tabs. */
const ROWS: readonly (readonly [name: string, exitCode: number, line: string, prepare?: () => void])[] = [
  ['a pass', 0, 'a.mmd --trace whole'],
  ['an expected failure', 0, 'a.mmd --trace half --config expected.yaml'],
  ['a partial run that reaches no diagram', 0, '--min-coverage 100 -- node sum.test.cjs'],
  ['a violation', 1, 'a.mmd --trace half'],
  ['low coverage', 1, 'a.mmd --trace whole --min-coverage 100'],
  ['an unexpected pass', 1, 'a.mmd --trace whole --config expected.yaml'],
  ['an unknown flag', 2, '--trase whole'],
  ['a broken config', 2, '--config broken.yaml'],
  ['a broken diagram', 2, 'broken.mmd --trace whole'],
  ['a broken diagram beside a pass', 2, 'a.mmd broken.mmd --trace whole'],
  ['a broken trace', 2, 'a.mmd --trace cut'],
  ['a missing trace', 2, 'a.mmd --trace missing'],
  ['a command that fails at once', 2, '-- false'],
  ['a command that fails after its tests', 2, '-- sh -c node\tstay.test.cjs;false'],
  ['a report that cannot be written', 2, 'a.mmd --trace whole --html docs'],
  ['a lock that cannot be written', 2, '-u -- sh -c node\tstay.test.cjs;rm\tasdrawn.lock;mkdir\tasdrawn.lock'],
  [
    'a locked diagram that is gone',
    2,
    '--trace whole',
    () => {
      rmSync('docs/booking.md');
      cpSync('a.mmd', 'docs/a.mmd');
    },
  ],
  ['an unfinished run', 3, 'a.mmd --trace half --partial'],
  ['a test that did not run', 3, '--all-tests -- node sum.test.cjs'],
  ['a doubt under --sure', 3, '--sure -- node sum.test.cjs'],
  ['a diagram without events', 4, 'a.mmd --trace other'],
  ['only waived diagrams', 4, 'a.mmd --trace other --config unexercised.yaml'],
];

for (const [name, exitCode, line, prepare] of ROWS)
  test(`all reports agree with exit code ${exitCode} for ${name}`, async () => {
    process.chdir(mkdtempSync(join(scratch, 'project-')));
    cpSync(join(import.meta.dirname, '../../extras/calls/cli/testdata/bookings'), '.', { recursive: true });
    for (const [file, text] of Object.entries(FILES)) writeFileSync(file, text);
    prepare?.();
    const io = verdictIo();
    const args = `check --github --junit junit --sarif sarif --markdown markdown ${line}`.split(' ');
    expect(await runProgram(io, args, '0')).toBe(exitCode);
    const sarif = readFileSync('sarif', 'utf8');
    const fails = exitCode !== 0;
    expect({
      junit: /<(?:failure|error) /u.test(readFileSync('junit', 'utf8')),
      sarif: sarif.includes('"level": "error"'),
      annotations: /^::error/mu.test(io.printed()),
    }).toEqual({ junit: fails, sarif: fails, annotations: fails });
    expect(sarif).toContain(`"exitCode": ${exitCode}`);
    expect(readFileSync('markdown', 'utf8')).toContain(`(exit code ${exitCode})`);
  });
