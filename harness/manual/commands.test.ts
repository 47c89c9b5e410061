import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { BUILT_CLI } from '../testing/built-cli.ts';

const { resolve: resolveModule } = createRequire(import.meta.url);
const BLOCK = /```sh\n([^`]*)```(?:\n\n```text\n([^`]*)```)?/g;

/** Stands in for the installation, which needs a registry. `.ci/package` tests the real one. */
const PRELUDE = `set -e
npx() { test "$1" = asdrawn; shift; node "$CLI" "$@"; }
npm() { test "$1" = install || command npm "$@"; }
`;

const blocksOf = (page: string) =>
  [...readFileSync(page, 'utf8').matchAll(BLOCK)].map(([, script = '', output = '']) => ({ script, output }));

function expectAsDocumented({ script, output }: { script: string; output: string }, cwd: string) {
  const env = { ...process.env, CLI: BUILT_CLI };
  const { status, stdout, stderr } = spawnSync('bash', ['-c', PRELUDE + script], { cwd, env, encoding: 'utf8' });
  if (status !== Number(/# exits with (\d)/.exec(script)?.[1] ?? 0))
    throw new Error(`${script}exited with ${String(status)}:\n${stdout}${stderr}`);
  for (const line of output.split('\n')) expect(stdout).toContain(line);
}

let project: string;
beforeEach(() => {
  project = mkdtempSync(join(tmpdir(), 'asdrawn-manual-'));
  mkdirSync(join(project, 'node_modules'));
  symlinkSync(resolve('.'), join(project, 'node_modules/asdrawn'));
  const scope = resolveModule('@opentelemetry/sdk-node').replace(/sdk-node.*/, '');
  symlinkSync(scope, join(project, 'node_modules/@opentelemetry'));
});
afterEach(() => {
  rmSync(project, { recursive: true });
});

const [setUp, ...examples] = blocksOf('README.md');

test("the README's set-up commands are the ones that CI runs", () => {
  for (const command of setUp!.script.replace(/#.*/g, '').trim().split(/&&|\n/))
    expect(readFileSync('.ci/run', 'utf8')).toContain(command.trim());
});

test.each(examples)('the README shows the result of $script', (block) => {
  cpSync('docs/examples/shop', project, { recursive: true });
  cpSync('docs/examples/shop/checkout.md', join(project, 'docs/checkout.md'));
  expectAsDocumented(block, block.script.startsWith('npx') ? project : '.');
});

test('the getting-started page works from top to bottom', () => {
  let folder = project;
  for (const block of blocksOf('docs/guides/getting-started.md')) {
    expectAsDocumented(block, folder);
    folder = join(folder, /^cd (.*)/m.exec(block.script)?.[1] ?? '');
  }
  expect(readFileSync(join(folder, 'report.html'), 'utf8')).toContain('POST /charges');
}, 180_000);
