import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

export interface Usage {
  readonly cpuSeconds: number;
  readonly peakMb: number;
  readonly exitCode: number | null;
  readonly output: string;
}

/** Runs Node with these arguments, and measures the entire process. */
export function measure(args: readonly string[]): {
  readonly child: ChildProcessWithoutNullStreams;
  readonly usage: Promise<Usage>;
} {
  const preload = ['--require', join(import.meta.dirname, 'report-usage.cjs')];
  const child = spawn(process.execPath, [...preload, ...args], { stdio: ['pipe', 'pipe', 'pipe', 'pipe'] });
  return { child, usage: usageOf(child) };
}

async function usageOf(child: ChildProcessWithoutNullStreams): Promise<Usage> {
  let [output, report] = ['', ''];
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
  child.stdio[3]?.on('data', (chunk: Buffer) => (report += chunk.toString()));
  await once(child, 'close');
  if (report === '') throw new Error(`the process crashed:\n${output.slice(-4000)}`);
  const [microseconds = NaN, kibibytes = NaN] = report.split(' ').map(Number);
  const peakMb = Math.round((kibibytes * 1024) / 1e6);
  return { cpuSeconds: microseconds / 1e6, peakMb, exitCode: child.exitCode, output };
}

interface Expected {
  readonly requests: number;
  readonly violating: number;
  /** The diagrams that match nothing. */
  readonly vacuous?: number;
}

/** Throws unless the run checked all requests, and found exactly the violating ones. */
export function expectVerdict(usage: Usage, { requests, violating, vacuous = 0 }: Expected): Usage {
  const output = usage.output.replace(/(?<=\d),(?=\d{3})/gu, '');
  const counts = violating === 0 ? '(?! \\()' : ` \\(${violating} violates?, ${requests - violating} conforms?\\)`;
  const isExpected = new RegExp(` ${requests} (?:instances|requests)${counts}`, 'u').test(output);
  const exitCode = violating > 0 ? 1 : vacuous > 0 ? 4 : 0;
  if (isExpected && usage.exitCode === exitCode && (vacuous === 0 || output.includes(` ${vacuous} vacuous`)))
    return usage;
  throw new Error(
    `expected ${requests} requests, ${violating} violating; exit code ${String(usage.exitCode)}:\n${output.slice(-6000)}`,
  );
}
