// Tests the built CLI under real task runners and test runners. Usage: npm run test:runners -- [NAME...]. See README.md.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { BUILT_CLI } from '../../../harness/testing/cli/built-cli.ts';
import { stopAll } from '../stacks/processes.ts';
import { stepsFor } from './gate.ts';
import { Project } from './project.ts';
import { RUNNERS, type Runner } from './runners.ts';
import { SITUATIONS } from './situations.ts';
import { TOOLS } from './tools.ts';

const ALL = [...Object.keys(RUNNERS), ...Object.keys(SITUATIONS)];
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-runners-'));
const tools = process.env['ASDRAWN_TOOLS'] ?? join(scratch, 'tools');
const counts = { passed: 0, failed: 0 };

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => void stopAll());
// `npx asdrawn` finds the program here, and so never asks a registry for it.
const bin = join(scratch, 'node_modules/.bin');
mkdirSync(bin, { recursive: true });
mkdirSync(tools, { recursive: true });
symlinkSync(BUILT_CLI, join(bin, 'asdrawn'));
process.env['PATH'] = [bin, process.env['PATH']].join(delimiter);

for (const name of process.argv.length > 2 ? process.argv.slice(2) : ALL) await attempt(name, () => test(name));
await stopAll();
rmSync(scratch, { recursive: true, force: true });
console.log(`${counts.passed} passed, ${counts.failed} failed`);
process.exitCode = counts.failed > 0 ? 1 : 0;

async function test(name: string): Promise<void> {
  const runner = RUNNERS[name];
  if (runner !== undefined) return testRunner(name, runner);
  const situation = SITUATIONS[name];
  if (situation === undefined) throw new Error(`unknown name; use ${ALL.join(', ')}`);
  await situation(await setUp({ tools: ['node'], layers: ['node', 'turbo'] }));
  pass(name);
}

async function testRunner(name: string, runner: Runner): Promise<void> {
  const project = await setUp(runner);
  for (const [claim, step] of stepsFor(runner)) {
    await step(project, runner);
    pass(`${name}: ${claim}`);
  }
}

async function setUp(needs: Pick<Runner, 'tools' | 'layers'>): Promise<Project> {
  for (const tool of needs.tools) await TOOLS[tool](tools);
  const project = new Project(scratch, needs.layers);
  if (needs.tools.includes('node')) {
    await project.expect('npm install --package-lock-only --offline --no-audit --no-fund');
    project.link('node_modules', join(tools, 'node_modules'));
  }
  await project.expect('git init -q && git add -A && git -c user.name=t -c user.email=t@example.com commit -qm first');
  return project;
}

function pass(name: string): void {
  counts.passed++;
  console.log(`${name}: ok`);
}

async function attempt(name: string, action: () => Promise<void>): Promise<void> {
  try {
    await action();
  } catch (error) {
    counts.failed++;
    console.log(`${name}: FAILED: ${error instanceof Error ? error.message : String(error)}`);
  }
}
