import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { captureIo } from '../../testing/index.ts';
import { runProgram } from '../program.ts';

const home = process.cwd();
let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-test-'));
  mkdirSync(join(folder, 'project/.git'), { recursive: true });
  process.chdir(join(folder, 'project'));
  mkdirSync('out');
  writeFileSync('good.mmd', 'sequenceDiagram\n  A->>B: first\n  A->>B: second\n');
  writeFileSync('spec.mmd', readFileSync('good.mmd'));
  writeTrace({});
});
afterEach(() => {
  process.chdir(home);
  rmSync(folder, { recursive: true });
});

function writeTrace(...attributes: object[]): void {
  const events = ['second', 'first'].map((label, at) =>
    JSON.stringify({ seq: at + 1, from: 'A', to: 'B', kind: 'async', label, attributes: attributes[at] }),
  );
  writeFileSync('trace.ndjson', ['{"kind":"begin"}', ...events].join('\n'));
}

const OUTPUTS = ['html', 'junit', 'sarif', 'markdown', 'save-result'].map((name) => `--${name}=out/${name}`);
const CHECK = ['check', 'spec.mmd', 'good.mmd', '--trace', 'trace.ndjson', ...OUTPUTS];

/** The exit code, and everything that was printed or written. */
async function run(...args: string[]) {
  const io = captureIo();
  const code = await runProgram(io, args, '0');
  const files = readdirSync('out').map((name) => readFileSync(join('out', name), 'utf8'));
  return { code, all: [io.printed(), io.complained(), ...files].join('\n') };
}

test.each([
  ['spec.bindings.yaml', '../private', 'FAKE1: FAKE2\n'],
  ['spec.bindings.yaml', '../private', 'FAKE1\n  : [FAKE2\n'],
  ['spec.bindings.yaml', '../private', 'messages:\n  FAKE1: FAKE2\ninstance: [[FAKE3]]\n'],
  ['spec.bindings.yaml', '.git/config', '[http]\n  extraheader = FAKE\n'],
  ['asdrawn.config.yaml', '../private', 'FAKE1: FAKE2\n'],
  ['trace.ndjson', '../private', 'FAKE\n'],
  ['spec.mmd', '../private', 'sequenceDiagram\n  FAKE->>\n'],
])('if %s is a link to %s, no output quotes %j', async (link, target, text) => {
  writeFileSync(target, text);
  rmSync(link, { force: true });
  symlinkSync(target, link);
  for (const { code, all } of [await run(...CHECK), await run(...CHECK, '--json')]) {
    expect([code, all.match(/FAKE.{0,80}/)]).toEqual([2, null]);
    expect(all).toContain('is a link');
  }
});

test('a valid binding outside the project is used, and errors in a link inside the project are quoted', async () => {
  writeFileSync('../shared.yaml', 'unordered: [[first, second]]\n');
  symlinkSync('../shared.yaml', 'spec.bindings.yaml');
  expect((await run('check', 'spec.mmd', '--trace', 'trace.ndjson')).code).toBe(0);
  writeFileSync('shared.yaml', 'mistake: 1\n');
  symlinkSync('shared.yaml', 'good.bindings.yaml');
  expect((await run(...CHECK)).all).toContain('mistake: 1');
});

test('application data and the secrets of the config are masked in reports and result files', async () => {
  writeTrace(
    {
      'db.statement': "UPDATE t SET a = 'FAKE'",
      'db.query.parameter.0': 'FAKE',
      'user.email': 'FAKE',
      note: 'card-FAKE',
    },
    { 'db.system': 'redis', 'db.statement': 'SET k FAKE', 'gen_ai.input.messages': 'FAKE' },
  );
  writeFileSync(
    'asdrawn.config.yaml',
    "version: 1\nmask: { values: ['card-\\w+'], attributes: ['^user\\.'], show: ['*'] }",
  );
  for (const args of [CHECK, [...CHECK, '--json'], ['merge', 'out/save-result', '--no-config', '--json']]) {
    const { code, all } = await run(...args);
    expect([code, all.match(/FAKE.{0,80}/)]).toEqual([1, null]);
    expect(all).toContain('SET k •••');
  }
  writeFileSync('asdrawn.config.yaml', 'version: 1\nmask: { show: [note] }');
  expect((await run(...CHECK)).all).toContain('card-FAKE');
});

test.each(['.+', '\\d*', '[a-z"]'])('the pattern %s changes no verdict and breaks no format', async (pattern) => {
  writeFileSync('asdrawn.config.yaml', `version: 1\nmask: { values: ['${pattern}'] }`);
  expect((await run(...CHECK)).code).toBe(1);
  const io = captureIo();
  await runProgram(io, ['merge', 'out/save-result', '--json'], '0');
  expect(JSON.parse(io.printed())).toMatchObject({ outcome: 'violates', exitCode: 1 });
});

test('an invalid pattern is an error at its line', async () => {
  writeFileSync('asdrawn.config.yaml', "version: 1\nmask:\n  values: [a, '(b']");
  expect(await run(...CHECK)).toMatchObject({ code: 2, all: expect.stringContaining('yaml:3:15 CFG103') });
});

test('the secrets of the config are masked in an arrow that a remedy adds', async () => {
  writeFileSync('asdrawn.config.yaml', 'version: 1\nmask: { values: [FAKE] }\n');
  writeFileSync('spec.mmd', 'sequenceDiagram\n  A->>B: second\n');
  writeFileSync('spec.bindings.yaml', 'closed: true\n');
  writeFileSync('trace.ndjson', readFileSync('trace.ndjson', 'utf8').replace('first', 'card FAKE'));
  const { all } = await run('check', 'spec.mmd', '--trace', 'trace.ndjson', ...OUTPUTS);
  expect(all).toContain('+ added');
  expect(all.match(/.{0,40}FAKE/g)).toBeNull();
});
