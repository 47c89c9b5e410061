import { spawn, type ChildProcess, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

const COMMAND_TIMEOUT_MS = 15 * 60_000;
const STOP_TIMEOUT_MS = 30_000;

/** A process in its own process group. */
export interface Job {
  /** Resolves when the process has exited and its output has ended. The code is -1 if a signal ended it. */
  readonly result: Promise<{ code: number; stdout: string; stderr: string }>;
  /** Interrupts the process group as Ctrl-C would, and kills what remains of it. */
  readonly stop: () => Promise<void>;
}

const jobs = new Set<Job>();
let isClosed = false;

/** Starts a command. `stopAll` ends it, unless it was stopped before. */
export function start([program = '', ...args]: readonly string[], options: SpawnOptions = {}): Job {
  if (isClosed) throw new Error('interrupted');
  const child = spawn(program, args, { ...options, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
  const output = { stdout: '', stderr: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (output.stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (output.stderr += text));
  const job: Job = {
    result: once(child, 'close').then(
      () => ({ ...output, code: child.exitCode ?? -1 }),
      (error: unknown) => ({ stdout: '', stderr: String(error), code: -1 }),
    ),
    stop: async () => {
      await stopGroup(child);
      jobs.delete(job);
    },
  };
  jobs.add(job);
  return job;
}

/** Runs a command to its end, or for 15 minutes. */
export async function run(command: readonly string[], options: SpawnOptions = {}): Job['result'] {
  const job = start(command, options);
  const timer = setTimeout(() => void job.stop(), COMMAND_TIMEOUT_MS);
  const result = await job.result;
  clearTimeout(timer);
  await job.stop();
  return result;
}

/** Runs a command and returns its standard output. If it fails, throws an error with all its output. */
export async function runOrThrow(command: readonly string[], options: SpawnOptions = {}): Promise<string> {
  const { code, stdout, stderr } = await run(command, options);
  if (code !== 0) throw new Error(`"${command.join(' ')}" exited with ${code}\n${stdout}${stderr}`);
  return stdout;
}

/** Stops every job, the newest first, and refuses to start more. */
export async function stopAll(): Promise<void> {
  isClosed = true;
  for (const job of [...jobs].reverse()) await job.stop();
}

async function stopGroup(child: ChildProcess): Promise<void> {
  const deadline = Date.now() + STOP_TIMEOUT_MS;
  signalGroup(child, 'SIGINT');
  while (signalGroup(child, 0) && Date.now() < deadline) await sleep(50);
  signalGroup(child, 'SIGKILL');
}

/** Returns false if the group has no process left. */
function signalGroup({ pid }: ChildProcess, signal: NodeJS.Signals | 0): boolean {
  try {
    return pid !== undefined && process.kill(-pid, signal);
  } catch {
    return false;
  }
}
