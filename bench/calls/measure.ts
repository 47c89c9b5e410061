/** Measures a shell command together with all its descendants, through Linux's /proc. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';

/** `peakMb` is the largest sum of the processes' proportional set sizes, so shared pages count once. */
export interface Cost {
  readonly cpuSeconds: number;
  readonly elapsedMs: number;
  readonly peakMb: number;
  readonly exitCode: number | null;
  readonly isStopped: boolean;
}

const SAMPLE_MS = 250;
const TICKS_PER_SECOND = 100;
const OUTPUT_CHARS_MAX = 1500;
const SETTINGS = {
  APPMAP_TELEMETRY_DISABLED: 'true',
  // As on a developer's machine: Python keeps its bytecode, and Node reads no extra certificates at each start.
  PYTHONDONTWRITEBYTECODE: undefined,
  NODE_EXTRA_CA_CERTS: undefined,
};

/** Runs the command, and prints the end of its output if it fails. */
export async function measure(command: string, cwd: string, timeoutMs = Infinity): Promise<Cost> {
  const [startMs, cpuBefore] = [performance.now(), childrenCpuSeconds()];
  const child = spawn('sh', ['-c', command], {
    cwd,
    env: { ...process.env, ...SETTINGS },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk: Buffer) => (output = (output + String(chunk)).slice(-OUTPUT_CHARS_MAX)));
  const seen = { peakMb: 0, isStopped: false };
  const sampler = setInterval(() => {
    const pids = child.pid === undefined ? [] : withDescendants(child.pid);
    seen.peakMb = Math.max(
      seen.peakMb,
      pids.reduce((sum, pid) => sum + memoryMb(pid), 0),
    );
    if (performance.now() - startMs < timeoutMs) return;
    seen.isStopped = true;
    for (const pid of pids) attempt(() => process.kill(pid, 'SIGKILL'));
  }, SAMPLE_MS);
  await once(child, 'close');
  clearInterval(sampler);
  const { exitCode } = child;
  if (exitCode !== 0 && !seen.isStopped) console.error(output);
  return { ...seen, exitCode, cpuSeconds: childrenCpuSeconds() - cpuBefore, elapsedMs: performance.now() - startMs };
}

/** The user and system time of the children that have ended: fields 16 and 17 in proc_pid_stat(5). */
function childrenCpuSeconds(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8')
    .replace(/^.*\) /u, '')
    .split(' ');
  return (Number(fields[13]) + Number(fields[14])) / TICKS_PER_SECOND;
}

function withDescendants(root: number): number[] {
  const pids = [root];
  for (const pid of pids)
    for (const task of attempt(() => readdirSync(`/proc/${pid}/task`)) ?? [])
      pids.push(...(read(`/proc/${pid}/task/${task}/children`).match(/\d+/gu) ?? []).map(Number));
  return pids;
}

const memoryMb = (pid: number): number =>
  Number(/^Pss: +(\d+)/mu.exec(read(`/proc/${pid}/smaps_rollup`))?.[1] ?? 0) / 1024;

const read = (file: string): string => attempt(() => readFileSync(file, 'utf8')) ?? '';

/** A process may end at any moment. */
function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
