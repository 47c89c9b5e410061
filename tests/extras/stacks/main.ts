// Runs the guides and the Python, Java and Go examples live, from the packed package.
// Usage: npm run test:stacks -- [--record | --guides] [NAME...]. See README.md.
import { chmodSync, cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, join } from 'node:path';
import { GUIDES, LIVE_GUIDES } from '../../../harness/testing/cli/command-blocks.ts';
import { testCallsUnderGradle } from './calls-java.ts';
import { testGuide } from './guides.ts';
import { testJavaRecorder } from './java-recorder.ts';
import { run, runOrThrow, stopAll } from './processes.ts';
import { testPythonFaults } from './python-faults.ts';
import { saveRecording } from './recordings.ts';
import { installPrograms, startPostgres, startRedis } from './servers.ts';
import { findDifferences, ROOT, STACKS, VARIANTS, type Stack, type Variant } from './stacks.ts';

const args = process.argv.slice(2);
const isRecording = args.includes('--record');
const isGuidesOnly = args.includes('--guides');
const names = args.filter((arg) => arg !== '--record' && arg !== '--guides');
const pages = [...new Set(['getting-started', 'spans', ...GUIDES, ...LIVE_GUIDES])];
const unknown = names.find((name) => !pages.includes(name));
if (unknown !== undefined) {
  console.error(`Unknown name "${unknown}".`);
  console.error(`Usage: npm run test:stacks -- [--record | --guides] [${pages.join('|')}]...`);
  console.log('0 passed, 1 failed');
  process.exit(2);
}

const project = mkdtempSync(join(tmpdir(), 'asdrawn-stacks-'));
chmodSync(project, 0o711); // PostgreSQL may run as another user.
// The caller's settings could name another database or telemetry backend.
const cleanEnv = (): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(PG|OTEL_|BUG$)/.test(name)));
const counts = { passed: 0, failed: 0 };
const interruption = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
  process.on(signal, () => {
    interruption.abort();
    void stopAll();
  });

await reportErrors('package', async () => {
  await installPackage();
  for (const name of names.length === 0 ? pages : names) {
    const stack = STACKS.find((one) => one.name === name);
    await reportErrors(name, () => (stack === undefined ? testPage(name, cleanEnv()) : testStack(stack)));
    if (name === 'calls-java' && !isGuidesOnly) await testJavaCalls();
  }
});
await stopAll();
rmSync(project, { recursive: true, force: true });
console.log(`${counts.passed} passed, ${counts.failed} failed`);
process.exitCode = counts.failed > 0 ? 1 : 0;

async function installPackage(): Promise<void> {
  console.log('installing the package');
  const packed = process.env['PACKAGE_TARBALL'];
  if (packed !== undefined) cpSync(packed, join(project, basename(packed)));
  const pack = ['npm', 'pack', '--silent', '--pack-destination', project];
  const output = packed === undefined ? await runOrThrow(pack, { cwd: ROOT }) : basename(packed);
  const tarball = join(project, output.trim().split('\n').at(-1) ?? '');
  writeFileSync(join(project, 'package.json'), '{"private":true}');
  await runOrThrow(['npm', 'install', '--prefer-offline', '--no-audit', '--no-fund', tarball], { cwd: project });
}

async function testPage(name: string, env: NodeJS.ProcessEnv): Promise<void> {
  const startMs = Date.now();
  await testGuide(name, { project, env });
  counts.passed++;
  console.log(`${name}: the commands work as documented, ${Math.round((Date.now() - startMs) / 1000)} s`);
}

async function testStack(stack: Stack): Promise<void> {
  console.log(`${stack.name}: setting up`);
  await installPrograms(stack, project);
  const cwd = join(project, stack.name);
  cpSync(join(project, 'node_modules/asdrawn/docs/examples', stack.name), cwd, { recursive: true });
  const env = {
    ...cleanEnv(),
    ...(await startPostgres(project)),
    ...(stack.servers.includes('redis-server') && (await startRedis(project))),
    PATH: [join(cwd, '.venv/bin'), process.env['PATH']].join(delimiter),
  };
  await reportErrors(`${stack.name}, guide`, () => testPage(stack.name, env));
  if (isGuidesOnly) return;
  for (const command of stack.setUp) await runOrThrow(command, { cwd, env });
  for (const variant of VARIANTS)
    await reportErrors(`${stack.name}, ${variant}`, () => testVariant(stack, variant, { cwd, env }));
  if (stack.name !== 'python') return;
  for (const variant of VARIANTS)
    await reportErrors(`python, ${variant} with faults`, async () => {
      console.log(`python: ${await testPythonFaults(variant, { cwd, env })}`);
      counts.passed++;
    });
}

async function testJavaCalls(): Promise<void> {
  const parts = {
    'the example under Gradle': () => testCallsUnderGradle(project, cleanEnv()),
    'the recorder': () => testJavaRecorder(project, cleanEnv(), isRecording),
  };
  for (const [part, test] of Object.entries(parts))
    await reportErrors(`calls-java, ${part}`, async () => {
      await test();
      counts.passed++;
      console.log(`calls-java: ${part} works`);
    });
}

async function testVariant(stack: Stack, variant: Variant, { cwd, env }: { cwd: string; env: NodeJS.ProcessEnv }) {
  const startMs = Date.now();
  const spans = join(cwd, `${variant}.jsonl`);
  const check = ['npx', '--no', 'asdrawn', 'check', stack.diagram];
  const result = await run([...check, '--json', '--save-trace', spans, '--', ...stack.test], {
    cwd,
    env: variant === 'bug' ? { ...env, BUG: stack.bug.name } : env,
  });
  // Save the recording even if the verdict is wrong, so that it can be debugged. Do not save after exit code 2, which
  // means that the example's own tests failed.
  if (isRecording && [0, 1, 3, 4].includes(result.code)) saveRecording(stack, variant, spans);

  const differences = findDifferences(stack, variant, result);
  if (differences.length > 0) {
    const report = existsSync(spans) ? (await run([...check, '--trace', spans], { cwd })).stdout : '';
    throw new Error([...differences, result.stderr, report].join('\n'));
  }
  counts.passed++;
  const claim = variant === 'good' ? 'conforms' : `violates at the right arrow with BUG=${stack.bug.name}`;
  console.log(`${stack.name}: ${claim}, ${Math.round((Date.now() - startMs) / 1000)} s`);
}

async function reportErrors(name: string, action: () => Promise<void>): Promise<void> {
  try {
    await action();
  } catch (error) {
    counts.failed++;
    const message = error instanceof Error ? error.message : String(error);
    console.log(`${name}: FAILED: ${interruption.signal.aborted ? 'interrupted' : message}`);
  }
}
