/** `npm run conformance:kubernetes`: starts a real control plane, runs an asdrawn command on it, and stops it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { findProgram } from '../../../../reference-impl/testing/index.ts';
import { confirmModel } from './confirm-model.ts';
import { ControlPlane, PROGRAMS, type Recordings } from './control-plane.ts';
import { findLeftovers } from './leftovers.ts';

const FOLDER = 'reports/kubernetes';
const RECORDINGS: Recordings = { auditLog: `${FOLDER}/audit.log`, spans: `${FOLDER}/spans.jsonl` };
/** The messages of a cluster cannot be delayed, so its grid accepts that. */
const FIXED_TIMING = 'tests/control-plane/testdata/fixed-timing.config.yaml';
const EXIT_INTERRUPTED = 130;
const REPLAY_HINT =
  'hint: this cluster stops now; give the arguments of a replay command to this script, without --kubeconfig and --trace\n';

/** Flags that each command gets unless the user passes them. `up` only keeps the cluster running. */
const DEFAULT_FLAGS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  conformance: {
    '--config': FIXED_TIMING,
    '--wait-timeout': '90s',
    '--html': `${FOLDER}/index.html`,
    '--junit': `${FOLDER}/junit.xml`,
  },
  fuzz: { '--wait-timeout': '90s', '--runs': '20', '--out': `${FOLDER}/fuzz` },
  model: {},
  up: {},
};

async function main([command = '', ...flags]: readonly string[]): Promise<number> {
  if (!Object.hasOwn(DEFAULT_FLAGS, command)) return fail('usage: main.ts conformance|fuzz|model|up [asdrawn options]');
  const missing = PROGRAMS.filter((program) => findProgram(program) === undefined);
  if (missing.length > 0)
    return fail(`not on PATH: ${missing.join(', ')}\nhint: docs/kubernetes/checking.md shows how to install them`);
  const interruption = new AbortController();
  const { signal } = interruption;
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.on(name, () => {
      interruption.abort();
    });
  mkdirSync(FOLDER, { recursive: true });
  const cluster = new ControlPlane();
  try {
    process.stderr.write(`starting Kubernetes on loopback; its audit log and spans go to ${FOLDER}\n`);
    const kubeconfig = await cluster.start(RECORDINGS, signal);
    if (command === 'model') return await confirmModel(kubeconfig, flags, signal);
    if (command !== 'up') return await runAndCheckCleanUp(kubeconfig, argumentsOf(command, kubeconfig, flags), signal);
    process.stdout.write(`kubectl --kubeconfig ${kubeconfig} get nodes\nPress Ctrl-C to stop the cluster.\n`);
    await once(signal, 'abort');
    return 0;
  } catch (error) {
    return signal.aborted ? EXIT_INTERRUPTED : fail(`Kubernetes did not start: ${String(error)}`);
  } finally {
    await cluster.stop();
  }
}

function argumentsOf(command: string, kubeconfig: string, flags: readonly string[]): readonly string[] {
  const given = flags.map((flag) => flag.split('=', 1)[0]);
  const defaults = Object.entries(DEFAULT_FLAGS[command] ?? {}).filter(([flag]) => !given.includes(flag));
  const traces = ['--trace', RECORDINGS.auditLog, '--trace', RECORDINGS.spans];
  return [command, '--kubeconfig', kubeconfig, ...traces, ...defaults.flat(), ...flags];
}

/** The command must delete its objects, also if it fails or is interrupted. */
async function runAndCheckCleanUp(kubeconfig: string, args: readonly string[], signal: AbortSignal): Promise<number> {
  const code = await runAsdrawn(args, signal);
  const left = await findLeftovers(kubeconfig).catch((error: unknown) => [`unknown (${String(error)})`]);
  if (left.length > 0) return fail(`objects left behind: ${left.join(', ')}`);
  process.stderr.write('no object was left behind\n');
  if (code === 1) process.stderr.write(REPLAY_HINT);
  return code;
}

/** A separate process, so that checking does not hold up the kubelets in this one. */
function runAsdrawn(args: readonly string[], signal: AbortSignal): Promise<number> {
  // In its own process group it gets Ctrl-C only once. A second signal would end it before its clean-up.
  const child = spawn(process.execPath, ['harness/main.ts', ...args], {
    stdio: 'inherit',
    detached: true,
  });
  signal.addEventListener('abort', () => child.kill('SIGINT'));
  return new Promise((resolve, reject) => {
    child.once('error', reject).once('exit', (code) => {
      resolve(code ?? EXIT_INTERRUPTED);
    });
  });
}

function fail(message: string): number {
  process.stderr.write(`${message}\n`);
  return 2;
}

process.exitCode = await main(process.argv.slice(2));
