import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { BUILT_CLI } from '../../harness/testing/cli/built-cli.ts';
import {
  commandBlocksOf,
  continuesTutorial,
  findUnrunBlocks,
  guideBlocksOf,
  GUIDES,
  LIVE_GUIDES,
  readGuide,
  scriptOf,
  type CommandBlock,
} from '../../harness/testing/cli/command-blocks.ts';
import { freePort } from '../extras/stacks/servers.ts';

const { resolve: resolveModule } = createRequire(import.meta.url);

/**
 * Stands in for the installation, which needs a registry; `npm run test:stacks` runs the guides with the real one.
 * The repository's scripts use the built CLI, which saves compiling its source in every command.
 */
const PRELUDE = `
npx() { test "$1" = asdrawn && node "$CLI" "\${@:2}"; }
node() { if [[ $1 = harness/main.ts ]]; then command node "$CLI" "\${@:2}"; else command node "$@"; fi; }
npm() {
  test "$1" = install && return
  test "$1" = run && eval "$(node -p "require('./package.json').scripts['$2']") \${*:4}"
}
`;

const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-manual-'));
mkdirSync(join(scratch, 'node_modules'));
symlinkSync(
  resolveModule('@opentelemetry/sdk-node').replace(/sdk-node.*/, ''),
  join(scratch, 'node_modules/@opentelemetry'),
);
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

function createProject(): string {
  const project = mkdtempSync(join(scratch, 'project-'));
  mkdirSync(join(project, 'node_modules'));
  symlinkSync(resolve('.'), join(project, 'node_modules/asdrawn'));
  return project;
}

/** Returns nothing if the commands work as documented, and otherwise their output. */
function failureOf(blocks: readonly CommandBlock[], cwd: string): string {
  const env = { ...process.env, CLI: BUILT_CLI };
  const { status, stderr } = spawnSync('bash', ['-c', PRELUDE + scriptOf(blocks)], { cwd, env, encoding: 'utf8' });
  return status === 0 ? '' : `exit code ${String(status)}\n${stderr}`;
}

describe('a page', () => {
  const fenced = (language: string, text: string) => `\`\`\`${language}\n${text}\n\`\`\`\n\n`;

  test.each([
    [true, fenced('sh', 'a=1') + fenced('sh', 'echo "is $a"\nfalse # exits with 1') + fenced('text', 'is 1')],
    [false, fenced('sh', 'false\ntrue')],
    [false, fenced('sh', 'true # exits with 1')],
    [false, fenced('sh', 'false\nfalse # exits with 1')],
    [false, fenced('sh', 'echo one') + fenced('sh', 'echo two') + fenced('text', 'one')],
    [false, fenced('yaml', '- run: npx asdrawn check --no-such-flag')],
  ])('passes only if every exit code and output is as documented: %s for %j', (passes, page) => {
    expect(failureOf(commandBlocksOf(page), scratch) === '').toBe(passes);
  });

  test.each([
    fenced('bash', 'ls'),
    fenced('text', 'BUG=a npx asdrawn check'),
    '    asdrawn check',
    fenced('', 'npm test'),
  ])('has a command that nothing runs in %j', (page) => {
    expect(findUnrunBlocks(page)).toHaveLength(1);
  });
});

describe('the README', () => {
  const readme = readFileSync('README.md', 'utf8');
  const blocks = commandBlocksOf(readme);

  test('has commands only in `sh` blocks, which CI runs, and in `shell` blocks, which the package tests run', () => {
    expect(findUnrunBlocks(readme, ['sh', 'shell'])).toEqual([]);
  });

  test('has the set-up commands that CI runs', () => {
    expect(blocks.map(({ script }) => script)).toEqual(['npm ci\nnpm test']);
    for (const command of ['npm ci', 'npm test']) expect(readFileSync('.ci/run', 'utf8')).toContain(command);
  });

  test.each(['set.mmd', 'asdrawn.config.yaml'])('has %s of its example', (file) => {
    expect(readme).toContain(readFileSync(`docs/examples/redis/${file}`, 'utf8'));
  });
});

test('the diagram of the first guide is that of its example', () => {
  expect(readGuide('getting-started')).toContain(readFileSync('docs/examples/first-plane/replicas.mmd', 'utf8'));
});

test('the page on fuzzing a control plane shows the result of its planted bug', () => {
  const page = readFileSync('docs/kubernetes/fuzzing.md', 'utf8').replace('reports/planted', join(scratch, 'planted'));
  expect(commandBlocksOf(page).map((block) => failureOf([block], '.'))).toEqual(['']);
});

describe('the guides', () => {
  let tutorial: { shop: string; failure: string } | undefined;

  /** Runs the spans guide once. Other guides continue in copies of its folder. */
  function runTutorial() {
    if (tutorial !== undefined) return tutorial;
    const project = createProject();
    const failure = failureOf(guideBlocksOf('spans'), project);
    return (tutorial = { shop: join(project, 'shop'), failure });
  }

  test.each(GUIDES)('%s has commands only in blocks that are run', (name) => {
    expect(findUnrunBlocks(readGuide(name))).toEqual([]);
  });

  test('spans works from top to bottom', () => {
    const { shop, failure } = runTutorial();
    expect(failure).toBe('');
    expect(readFileSync(join(shop, 'report.html'), 'utf8')).toContain('POST /charges');
  }, 180_000);

  test.each(GUIDES.filter((name) => name !== 'spans' && !LIVE_GUIDES.includes(name)))(
    '%s works from top to bottom',
    async (name) => {
      const [guide, project] = [readGuide(name), createProject()];
      if (continuesTutorial(guide)) cpSync(runTutorial().shop, project, { recursive: true });
      // Every command of this guide would start the shop again, for the same spans.
      if (name === 'ci') cpSync('harness/extras/spans/testing/replay-spans.mjs', join(project, 'integration.mjs'));
      const port = await freePort();
      const blocks = guideBlocksOf(name).map((block) => ({ ...block, script: block.script.replaceAll('8001', port) }));
      expect(failureOf(blocks, project)).toBe('');
    },
    180_000,
  );
});
