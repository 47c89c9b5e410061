import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { BUILT_CLI } from '../../../../testing/cli/built-cli.ts';
import { noSpansHint, unsupportedLanguage } from './sdk-hints.ts';

const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-failed-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

/** `tests.sh` runs the project's code, and then `ending`. */
async function run(line: string, ending: string, files: Record<string, string> = {}) {
  const cwd = mkdtempSync(join(scratch, 'project-'));
  const all = {
    'd.mmd': 'sequenceDiagram\nactor U\nU->>Orders: place()\n',
    'orders.js': 'exports.place = function place() {};',
    'tests.sh': `echo run >>runs; echo OUTPUT; node -e "require('./orders.js').place()"; ${ending}`,
    runs: '',
    ...files,
  };
  for (const [file, text] of Object.entries(all)) writeFileSync(join(cwd, file), text);
  const { status, stderr } = await new Promise<{ status: number; stderr: string }>((resolve) => {
    execFile(process.execPath, [BUILT_CLI, ...line.split(' ')], { cwd }, (error, _stdout, text) => {
      resolve({ status: Number(error?.code ?? 0), stderr: text });
    });
  });
  return { status, stderr, runs: readFileSync(join(cwd, 'runs'), 'utf8').split('\n').length - 1 };
}

test.each(['check d.mmd --calls', 'init d.mmd', 'fuzz d.mmd --calls'])(
  '%s does not blame tests that fail only while they are recorded',
  async (line) => {
    const { status, stderr, runs } = await run(`${line} -- sh tests.sh`, 'test -z "$ASDRAWN_CALLS"');
    expect([status, runs]).toEqual([2, 2]);
    expect(stderr).toContain('exit code 1 while its calls were recorded, but it passes without recording');
    expect(stderr).not.toMatch(/failing tests|make the tests pass/u);
  },
);

test('tests that also fail alone are named as the cause, and their output appears once', async () => {
  const { status, stderr } = await run('check d.mmd --calls -- sh tests.sh', 'exit 4');
  expect(status).toBe(2);
  expect(stderr).toContain('CLI415 the command failed with exit code 4; it also fails without recording');
  expect(stderr.match(/OUTPUT/gu)).toHaveLength(1);
});

test('tests that time out only while they are recorded are not blamed either', async () => {
  const { stderr } = await run('check d.mmd --calls --timeout 2s -- sh slow.sh', '', {
    'slow.sh': 'test -z "$ASDRAWN_CALLS" || sleep 60',
  });
  expect(stderr).toContain('(--timeout) while its calls were recorded, but it passes without recording');
});

test.each([
  ['check d.mmd --calls', 'true'],
  ['check d.mmd --quiet-period 0', 'false'],
])('%s runs a command that ends with "%s" only once', async (line, ending) => {
  expect((await run(`${line} -- sh tests.sh`, ending)).runs).toBe(1);
});

test('init names a language that has no recorder', async () => {
  const { status, stderr } = await run('init d.mmd -- sh go test', '', { go: 'true' });
  expect(status).toBe(2);
  expect(stderr).toMatch(/CLI450 .*no recorder for Go.*otel\.SetTracerProvider.*--proxy/su);
});

test.each([
  ['go test ./...', [], 'Go'],
  ['cargo test', [], 'Rust'],
  ['dotnet test', ['package.json'], '.NET'],
  ['make test', ['go.mod'], 'Go'],
  ['npm test', ['go.mod'], undefined],
  ['make test', ['go.mod', 'package.json'], undefined],
])('"%s" beside %j is in the unsupported language %s', (line, files, name) => {
  const command = line.split(' ');
  expect(/for (\S+),/u.exec(unsupportedLanguage(command, files)?.[0] ?? '')?.[1]).toBe(name);
  expect(/cannot record (\S+),/u.exec(noSpansHint(command, files))?.[1]).toBe(name);
});
