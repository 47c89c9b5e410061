/**
 * `node tests/specs/mutation/main.ts`: measures how many generated bugs in the reference the checks catch. See
 * docs/kubernetes/fuzzing.md.
 */
import { fork, type ChildProcess } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { BUNDLE, bundleSample, type Mutant } from './instrument.ts';
import type { Result } from './worker.ts';

const USAGE = 'usage: node tests/specs/mutation/main.ts [--seed N] [--size N] [--runs N] [--resume] [--minutes N]';
const FOLDER = 'reports/mutation';
/** Several times as long as all scenarios take together. A mutant that needs longer hangs, and counts as caught. */
const TIMEOUT_MS_PER_RUN = 1250;
const OUTCOMES = ['caught', 'accepted', 'timing only', 'no visible effect', 'HTTP only', 'never reached'] as const;

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    size: { type: 'string', default: '150' },
    runs: { type: 'string', default: '60' },
    minutes: { type: 'string', default: '600' },
    resume: { type: 'boolean', default: false },
  },
});
if (![values.seed, values.size, values.runs, values.minutes].every((value) => /^[1-9]\d*$/.test(value))) {
  console.error(USAGE);
  process.exit(2);
}
const deadline = performance.now() + Number(values.minutes) * 60_000;
const file = join(FOLDER, `seed-${values.seed}.jsonl`);
mkdirSync(FOLDER, { recursive: true });
if (!values.resume) rmSync(file, { force: true });
const { sample, total } = await bundleSample(Number(values.seed), Number(values.size));
const done = new Set(readResults().map(({ id }) => id));
await tryAll(sample.filter(({ id }) => !done.has(id)));
printSummary(readResults());

async function tryAll(mutants: readonly Mutant[]): Promise<void> {
  let worker: ChildProcess | undefined;
  for (const mutant of mutants) {
    if (performance.now() > deadline) break;
    worker ??= await startWorker();
    worker.send(mutant.id);
    const reply = (await nextMessage(worker, Number(values.runs) * TIMEOUT_MS_PER_RUN)) as Result | undefined;
    if (reply === undefined) {
      worker.kill('SIGKILL');
      worker = undefined;
    }
    const result = reply ?? { outcome: 'caught', detail: 'the control plane crashed or hung' };
    appendFileSync(file, `${JSON.stringify({ ...mutant, ...result })}\n`);
  }
  worker?.kill('SIGKILL');
}

async function startWorker(): Promise<ChildProcess> {
  const worker = fork(join(import.meta.dirname, 'worker.ts'), [BUNDLE, values.runs], { silent: true });
  let errors = '';
  worker.stdout?.resume();
  worker.stderr?.on('data', (chunk) => (errors = `${errors}${String(chunk)}`.slice(-2000)));
  if ((await nextMessage(worker, 600_000)) === 'ready') return worker;
  worker.kill('SIGKILL');
  console.error(`the run without mutants failed:\n${errors}`);
  process.exit(2);
}

/** Resolves to undefined if the worker exits or the time is up. */
function nextMessage(worker: ChildProcess, timeoutMs: number): Promise<unknown> {
  return new Promise((resolve) => {
    const finish = (message?: unknown): void => {
      clearTimeout(timer);
      worker.off('message', finish).off('exit', onExit);
      resolve(message);
    };
    const onExit = (): void => {
      finish();
    };
    const timer = setTimeout(finish, timeoutMs);
    worker.on('message', finish).on('exit', onExit);
  });
}

function readResults(): readonly (Mutant & Result)[] {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
  return lines.map((line) => JSON.parse(line) as Mutant & Result);
}

function printSummary(results: readonly (Mutant & Result)[]): void {
  const having = (wanted: Result['outcome']): typeof results => results.filter(({ outcome }) => outcome === wanted);
  for (const { outcome, location, change, detail } of [...having('never reached'), ...having('accepted')])
    console.log(`${outcome}: ${location}  ${change}${detail === undefined ? '' : `\n    ${detail}`}`);
  console.log(`\n${results.length} of ${total} mutants, seed ${values.seed}, ${values.runs} fuzz runs each (${file})`);
  for (const outcome of OUTCOMES) console.log(`${String(having(outcome).length).padStart(5)}  ${outcome}`);
  const [caught, accepted] = [having('caught').length, having('accepted').length];
  console.log(`caught ${caught} of ${caught + accepted} with a visible effect`);
  if (results.length < sample.length) console.log(`${sample.length - results.length} are left; continue with --resume`);
}
