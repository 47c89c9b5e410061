// Times the features for logs through the built CLI and the library, at two sizes.
// Usage: node bench/logs/run.ts [WORKLOAD | FOLDER]...
// A FOLDER has a real program's log, which is repeated. BENCH_SIZES=200000,2000000 gives other numbers of lines.
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { measure, mediansOf, type Run } from '../checker/measure.ts';
import { LOCKER_WORKLOADS } from './lockers.ts';
import { repeatedLog } from './repeated.ts';
import { WORKLOADS, writeWorkload, type Workload } from './workloads.ts';

const SIZES = (process.env['BENCH_SIZES'] ?? '2000,200000').split(',').map(Number);
const RUNS = Number(process.env['BENCH_RUNS'] ?? 3);
const CHECK = ['check', 'visit.mmd', '--trace', 'logs'];

/** The ratios of the CLI and, for a check, of the library. The programs take turns. */
function cellsOf({ args, code }: Workload, folder: string): readonly string[] {
  const programs = [[resolve('bench/logs/baseline.mjs')], [resolve('dist/asdrawn.js'), ...(args ?? CHECK)]];
  if (args === undefined) programs.push([resolve('bench/logs/library.mjs')]);
  const rounds = Array.from({ length: RUNS }, () => programs.map((program) => measure(program, folder)));
  const wrong = rounds.flatMap((runs) => runs.slice(1)).find((run) => run.code !== code);
  if (wrong !== undefined) throw new Error(`expected exit code ${code}, not ${wrong.code}:\n${wrong.output}`);
  const runsOf = (program: number): Run[] => rounds.flatMap((runs) => runs[program] ?? []);
  const parsing = mediansOf(runsOf(0)).seconds;
  return [1, 2].map((program) => {
    const { seconds, megabytes } = mediansOf(runsOf(program));
    return program < programs.length
      ? `${(seconds / parsing).toFixed(1)} (${seconds.toFixed(2)} s, ${megabytes} MB)`
      : '';
  });
}

function measured(workload: Workload): readonly string[] {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-bench-'));
  try {
    writeWorkload(workload, folder);
    return cellsOf(workload, folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const only = process.argv.slice(2);
console.log(['Workload', ...SIZES.flatMap((size) => [`CLI, ${size}`, `Library, ${size}`])].join(' | '));
const folders = only.filter((name) => existsSync(join(name, 'good.log')));
const repeated = folders.map((folder) => [folder, (count: number) => repeatedLog(folder, count)] as const);
for (const [name, workloadOf] of [...Object.entries({ ...WORKLOADS, ...LOCKER_WORKLOADS }), ...repeated]) {
  if (only.length > 0 && !only.includes(name)) continue;
  console.log([name, ...SIZES.flatMap((size) => measured(workloadOf(size)))].join(' | '));
}
