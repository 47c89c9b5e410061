// Tests --capture and --proxy from the packed package, with real Chromium, test runners, HTTP clients and an OpenTelemetry SDK.
// Usage: npm run test:capture -- [login|har|proxy|runners|spans]...
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { run, runOrThrow, start, stopAll } from './processes.ts';
import { ROOT } from './stacks.ts';

const INSTALL = ['npm', 'install', '--prefer-offline', '--no-audit', '--no-fund'];
/** The credentials that the login example uses. */
const PLANTED = /correct-horse|example-secret|YXBwOmV4YW1wbGU|ZXhwb3J0OmV4YW1wbGU|eyJhbGci/;
/** How much of a failed check's verdict is printed. */
const VERDICT_CHARS_MAX = 20_000;
const CHECKOUT = `sequenceDiagram
  Customer->>Orders: POST /checkout
  Orders->>Payments: POST /charges
  Payments-->>Orders: 200
  Orders-->>Customer: 201`;

/**
 * The expected result: the number of instances, which all conform or, with `violated`, all first violate the arrow with
 * that text.
 */
interface Expected {
  readonly instances: number;
  /** Further instances, which conform because the bug does not affect them. */
  readonly unaffected?: number;
  readonly violated?: string;
}

interface Verdict {
  readonly specs: readonly {
    readonly arrows: readonly { readonly line: number }[];
    readonly instances: readonly {
      readonly outcome: string;
      readonly violations?: readonly { readonly arrow: number }[];
    }[];
  }[];
}

const LOGIN_BUGS: Readonly<Record<string, string>> = {
  'no-pkce': 'GET /auth',
  'no-consent': '/consent',
  'early-session': 'session cookie',
};
const loginResult = (bug: string): Expected => ({
  instances: 3,
  ...(bug in LOGIN_BUGS && { violated: LOGIN_BUGS[bug] ?? '' }),
});

// The folder's name contains a space, to test that the path of the preloaded module is quoted.
const project = mkdtempSync(join(tmpdir(), 'asdrawn capture-'));
const examples = join(project, 'node_modules/asdrawn/docs/examples');
const counts = { passed: 0, failed: 0 };
const installed = new Set<string>();

const PARTS: Readonly<Record<string, () => Promise<void>>> = {
  async login() {
    const cwd = await install(join(examples, 'login'), 'login');
    for (const BUG of ['none', ...Object.keys(LOGIN_BUGS)])
      await check(['login.md', '--capture', '--', 'npm', 'test'], { cwd, BUG }, loginResult(BUG));
  },
  async har() {
    const cwd = await install(join(examples, 'login'), 'login');
    for (const BUG of ['none', 'no-pkce', 'no-consent']) {
      await runOrThrow(['npm', 'test'], { cwd, env: { ...process.env, BUG, HAR: `har-${BUG}` } });
      await check(['login.md', '--trace', `har-${BUG}`], { cwd, BUG }, loginResult(BUG));
    }
  },
  async proxy() {
    const cwd = await install(join(examples, 'login'), 'login');
    writeFileSync(join(cwd, 'urls.txt'), '');
    const services = start(['sh', '-c', 'exec node services.mjs >urls.txt'], { cwd });
    const urls = (): string[] => readFileSync(join(cwd, 'urls.txt'), 'utf8').match(/^\w+_URL=.*/gm) ?? [];
    for (let tries = 0; urls().length < 2 && tries < 300; tries++) await sleep(100);
    if (urls().length < 2) {
      await services.stop();
      throw new Error(`the services did not start:\n${(await services.result).stderr}`);
    }
    const jobs = ['sh', '-c', 'for job in 1 2 3; do python3 export_job.py & done; wait'];
    const args = ['export.md', ...urls().flatMap((url) => ['--proxy', url]), '--', ...jobs];
    await check(args, { cwd, BUG: 'none' }, { instances: 3 });
    await check(args, { cwd, BUG: 'no-revocation' }, { instances: 3, violated: '/revocation' });
    await services.stop();
  },
  async runners() {
    const cwd = await install(join(ROOT, 'tests/extras/stacks/runners'), 'runners');
    writeFileSync(join(cwd, 'checkout.mmd'), CHECKOUT);
    for (const [command, instances] of [
      ['npm test', 4],
      ['npx --no -- vitest run vitest --pool=forks', 2],
      ['npx --no -- vitest run vitest --pool=threads', 2],
      ['node --test clients.test.mjs', 14],
    ] as const)
      await check(['checkout.mmd', '--capture', '--', ...command.split(' ')], { cwd, BUG: 'none' }, { instances });
  },
  // Each request is recorded twice, by the SDK's spans and by the capture. If the two were not merged, the diagram
  // would be violated.
  async spans() {
    const cwd = join(project, 'shop');
    cpSync(join(examples, 'shop'), cwd, { recursive: true });
    symlinkSync(join(ROOT, 'node_modules'), join(cwd, 'node_modules'));
    const args = ['checkout.md', '--capture', '--', 'node', 'integration.mjs'];
    await check(args, { cwd, BUG: '' }, { instances: 3 });
    await check(args, { cwd, BUG: 'double-charge' }, { instances: 2, unaffected: 1, violated: 'POST /charges' });
  },
};

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => void stopAll());
try {
  const packed = await runOrThrow(['npm', 'pack', '--silent', '--pack-destination', project], { cwd: ROOT });
  writeFileSync(join(project, 'package.json'), '{"private":true}');
  await runOrThrow([...INSTALL, join(project, packed.trim().split('\n').at(-1) ?? '')], { cwd: project });
  for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PARTS)) {
    const part = PARTS[name];
    if (part === undefined) throw new Error(`Unknown part "${name}". Use ${Object.keys(PARTS).join(', ')}.`);
    await part();
  }
} catch (error) {
  counts.failed++;
  console.log(`FAILED: ${error instanceof Error ? error.message : String(error)}`);
}
await stopAll();
rmSync(project, { recursive: true, force: true });
console.log(`${counts.passed} passed, ${counts.failed} failed`);
process.exitCode = counts.failed > 0 ? 1 : 0;

async function install(source: string, name: string): Promise<string> {
  const cwd = join(project, name);
  if (installed.has(name)) return cwd;
  installed.add(name);
  cpSync(source, cwd, { recursive: true });
  await runOrThrow(INSTALL, { cwd });
  return cwd;
}

async function check(
  args: readonly string[],
  { cwd, BUG }: { cwd: string; BUG: string },
  expected: Expected,
): Promise<void> {
  const recording = args.includes('--') ? ['--save-trace', 'saved.jsonl', '--timeout', '1m'] : [];
  const cli = [join(project, 'node_modules/.bin/asdrawn'), 'check', '--json', '--html', 'report.html', ...recording];
  const { code, stdout, stderr } = await run([...cli, ...args], { cwd, env: { ...process.env, BUG } });
  const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');
  const { violated, instances, unaffected = 0 } = expected;
  const findFault = (): string | undefined => {
    if (code !== (violated === undefined ? 0 : 1)) return `exit code ${code}`;
    const [spec] = (JSON.parse(stdout) as Verdict).specs;
    const lines = read(args[0] ?? '').split('\n');
    const found = (spec?.instances ?? []).map(
      ({ outcome, violations = [] }) => lines[(spec?.arrows[violations[0]?.arrow ?? -1]?.line ?? 0) - 1] ?? outcome,
    );
    const count = (wanted: string): number => found.filter((text) => text.includes(wanted)).length;
    const total = instances + unaffected;
    if (found.length !== total || count(violated ?? 'conforms') !== instances || count('conforms') < unaffected)
      return found.join('; ');
    const outputs = [stdout, stderr, read('report.html'), recording.length > 0 ? read('saved.jsonl') : ''];
    return outputs.some((text) => PLANTED.test(text)) ? 'a credential was shown or saved' : undefined;
  };
  const fault = findFault();
  counts[fault === undefined ? 'passed' : 'failed']++;
  const result = fault === undefined ? 'ok' : `FAILED: ${fault}\n${stderr}${stdout.slice(0, VERDICT_CHARS_MAX)}`;
  console.log(`BUG=${BUG} check ${args.join(' ')}: ${result}`);
}
