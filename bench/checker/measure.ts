/** Measures the CPU time and peak memory of a whole process. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const REPORT_USAGE = join(import.meta.dirname, 'report-usage.cjs');

export interface Usage {
  readonly seconds: number;
  readonly megabytes: number;
}

export interface Run extends Usage {
  readonly code: number | null;
  readonly output: string;
}

/** Runs Node with these arguments. */
export function measure(args: readonly string[], cwd = '.'): Run {
  const { status, stdout, stderr, output } = spawnSync(process.execPath, ['-r', REPORT_USAGE, ...args], {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  // A process that crashes reports nothing.
  const usage = (output[3] ? JSON.parse(output[3]) : {}) as Partial<NodeJS.ResourceUsage>;
  const { userCPUTime = NaN, systemCPUTime = NaN, maxRSS = NaN } = usage;
  return {
    code: status,
    output: stdout + stderr,
    seconds: (userCPUTime + systemCPUTime) / 1e6,
    megabytes: Math.round((maxRSS * 1024) / 1e6),
  };
}

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

export const mediansOf = (runs: readonly Run[]): Usage => ({
  seconds: median(runs.map(({ seconds }) => seconds)),
  megabytes: median(runs.map(({ megabytes }) => megabytes)),
});
