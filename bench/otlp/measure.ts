import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';

export interface Usage {
  readonly cpuSeconds: number;
  readonly peakMb: number;
  readonly output: string;
}

const REPORT_USAGE = `data:text/javascript,process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  console.error('usage', userCPUTime + systemCPUTime, maxRSS);
})`;

/** Runs Node with these arguments, and measures the entire process. It must exit with 0. */
export function measure(args: readonly string[]): {
  readonly child: ChildProcessWithoutNullStreams;
  readonly usage: Promise<Usage>;
} {
  const child = spawn(process.execPath, ['--import', REPORT_USAGE, ...args]);
  return { child, usage: usageOf(child) };
}

async function usageOf(child: ChildProcessWithoutNullStreams): Promise<Usage> {
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
  await once(child, 'close');
  if (child.exitCode !== 0) throw new Error(`exit code ${String(child.exitCode)}:\n${output.slice(-4000)}`);
  const [, microseconds, kibibytes] = /usage (\d+) (\d+)/.exec(output) ?? [];
  return { cpuSeconds: Number(microseconds) / 1e6, peakMb: Math.round(Number(kibibytes) / 1024), output };
}

/** Prints one line, after making sure that every checkout was checked. */
export function printRatio(title: string, checkouts: number, subject: Usage, baseline: Usage): void {
  if (!subject.output.includes(` ${checkouts} instances`))
    throw new Error(`expected ${checkouts} instances:\n${subject.output}`);
  const times = `${subject.cpuSeconds.toFixed(1)} s / ${baseline.cpuSeconds.toFixed(1)} s`;
  console.log(
    `${title}: CPU ${times} = ${(subject.cpuSeconds / baseline.cpuSeconds).toFixed(2)}, peak memory ${subject.peakMb} MiB`,
  );
}
