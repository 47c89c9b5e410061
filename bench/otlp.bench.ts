// The built CLI on scaled-up OpenTelemetry recordings, as CPU time over a baseline process in the same run.
// Usage: node bench/run.ts otlp [--rows one,folder] [--systems shop] [--sizes 2000,20000] [--runs 3] [--cli FILE] [--keep FOLDER]
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Usage } from './otlp/measure.ts';
import { ROWS, Trial, type Row } from './otlp/rows.ts';
import { SYSTEMS } from './otlp/systems.ts';
import type { Figure } from './run.ts';

export const printsOwnTable = true;

/** The medians of one row for one system and size. */
interface Result {
  readonly row: Row;
  readonly system: string;
  readonly size: number;
  readonly ratio: number;
  readonly cpuSeconds: number;
  readonly peakMb: number;
}

export async function bench(args: string[]): Promise<readonly Figure[]> {
  const { rows, systems, sizes, runs, cli, keep } = parseOptions(args);
  const folder = keep ?? mkdtempSync(join(tmpdir(), 'asdrawn-bench-'));
  mkdirSync(folder, { recursive: true });
  const results: Result[] = [];
  try {
    for (const [name, system] of systems)
      for (const size of new Set(rows.flatMap((row) => row.size ?? sizes))) {
        const trial = new Trial({ cli, system, size, prefix: join(folder, `${name}-${size}`) });
        const selected = rows.filter((row) => (row.size === undefined ? sizes.includes(size) : row.size === size));
        for (const [row, pairs] of await measureRows(trial, selected, runs)) {
          const result = { row, system: name, size, ...summarize(pairs) };
          console.error(`${nameOf(result)}: ${result.ratio.toFixed(2)}, ${result.peakMb} MB`);
          results.push(result);
        }
        if (keep === undefined) trial.removeFiles();
      }
  } finally {
    if (keep === undefined) rmSync(folder, { recursive: true });
  }
  printTable(rows.flatMap((row) => results.filter((result) => result.row === row)));
  return results.flatMap((result) => [
    { name: nameOf(result), value: result.ratio, unit: 'x' },
    { name: `${nameOf(result)}, peak memory`, value: result.peakMb, unit: 'MB' },
  ]);
}

function parseOptions(args: string[]) {
  const text = { type: 'string' } as const;
  const options = { rows: text, systems: text, sizes: text, runs: text, cli: text, keep: text };
  const {
    rows,
    systems,
    sizes = '2000,20000',
    runs = '1',
    cli = 'dist/asdrawn.js',
    keep,
  } = parseArgs({ args, options }).values;
  if (!existsSync(cli)) throw new Error(`${cli} does not exist: run npm run build first`);
  return {
    rows: select(ROWS, rows).map(([, row]) => row),
    systems: select(SYSTEMS, systems),
    sizes: sizes.split(',').map(positiveInteger),
    runs: positiveInteger(runs),
    cli,
    keep,
  };
}

function select<T>(table: Readonly<Record<string, T>>, list: string | undefined): [string, T][] {
  const known = Object.keys(table);
  const names = list?.split(',') ?? known;
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`unknown name "${unknown}": choose from ${known.join(', ')}`);
  return Object.entries(table).filter(([name]) => names.includes(name));
}

function positiveInteger(text: string): number {
  if (!/^[1-9]\d*$/u.test(text)) throw new Error(`"${text}" is not a positive integer`);
  return Number(text);
}

interface Pair {
  readonly baseline: Usage;
  readonly subject: Usage;
}

/** Alternates the processes, so that a drift in the machine's speed affects both sides of a ratio. */
async function measureRows(trial: Trial, rows: readonly Row[], runs: number): Promise<Map<Row, Pair[]>> {
  const measured = new Map(rows.map((row): [Row, Pair[]] => [row, []]));
  for (let run = 0; run < runs; run++) {
    trial.startRun();
    for (const [row, pairs] of measured)
      for (let repeat = 0; repeat < (row.runsFactor ?? 1); repeat++)
        pairs.push({ baseline: await row.baseline(trial), subject: await row.subject(trial) });
  }
  return measured;
}

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

const summarize = (pairs: readonly Pair[]): Pick<Result, 'ratio' | 'cpuSeconds' | 'peakMb'> => ({
  ratio: median(pairs.map(({ subject, baseline }) => subject.cpuSeconds / baseline.cpuSeconds)),
  cpuSeconds: median(pairs.map(({ subject }) => subject.cpuSeconds)),
  peakMb: Math.max(...pairs.map(({ subject }) => subject.peakMb)),
});

const nameOf = ({ row, system, size }: Result): string => `${row.title}: ${system}, ${size} requests`;

/** Growth is the CPU time per request, over that at the previous size. Linear time gives at most 1. */
function printTable(results: readonly Result[]): void {
  const lines = results.map(({ row, system, size, ratio, cpuSeconds, peakMb }, index) => {
    const previous = results[index - 1];
    const isSameSeries = previous?.row === row && previous.system === system;
    return [
      previous?.row === row ? '' : row.title,
      system,
      size.toLocaleString('en-US'),
      ratio.toFixed(2),
      row.target ?? '',
      cpuSeconds.toFixed(2),
      peakMb,
      isSameSeries ? (cpuSeconds / size / (previous.cpuSeconds / previous.size)).toFixed(2) : '',
    ];
  });
  const head = ['Work', 'System', 'Requests', 'Ratio', 'Target', 'CPU, s', 'Peak memory, MB', 'Growth per request'];
  for (const cells of [head, head.map(() => '---'), ...lines]) console.log(`| ${cells.join(' | ')} |`);
}
