// Times the built CLI as a process. README.md describes the variables.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { inputOf, WORKLOAD_NAMES, type Input } from './checker/inputs.ts';
import { measure, mediansOf, type Run, type Usage } from './checker/measure.ts';
import type { Figure } from './run.ts';

const EVENTS = Number(process.env['BENCH_EVENTS'] ?? 1_000_000);
const RUNS = Number(process.env['BENCH_RUNS'] ?? 3);
const NAMES = process.env['BENCH_ONLY']?.split(',') ?? WORKLOAD_NAMES;
const OTHER_BUILD = process.env['BENCH_OTHER'];
const CACHE = process.env['BENCH_CACHE'];

export const printsOwnTable = true;

/** The medians of one workload. `other` says why, if the other build does not give the expected verdict. */
interface Row {
  readonly parsing: Usage;
  readonly own: Usage;
  readonly other: Usage | string | undefined;
}

export async function bench(): Promise<readonly Figure[]> {
  execFileSync(process.execPath, ['harness/packaging/bundle.mjs']);
  const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-bench-'));
  const inputs = join(scratch, 'inputs');
  const headings = ['Workload', 'Ratio', 'CPU s', 'Peak MB'];
  if (OTHER_BUILD !== undefined) headings.push('Other: ratio', 'Other: CPU s', 'Other: peak MB', 'CPU / other');
  printRow(headings);
  printRow(headings.map(() => '---'));
  const figures: Figure[] = [];
  try {
    for (const name of NAMES) {
      const input = await inputOf(name, EVENTS, resolve(CACHE ?? inputs));
      const row = measureWorkload(input, name === 'small' ? 5 * RUNS : RUNS);
      rmSync(inputs, { recursive: true, force: true });
      printRow([name, ...cellsOf(row.own, row), ...otherCellsOf(row)]);
      figures.push(...figuresOf(name, row.own, row));
      if (typeof row.other === 'object') figures.push(...figuresOf(`${name}, other build`, row.other, row));
    }
  } finally {
    rmSync(scratch, { recursive: true });
  }
  return figures;
}

/** The programs take turns, so that a change in the machine's speed affects them all. */
function measureWorkload(input: Input, rounds: number): Row {
  const check = (build: string): Run => measure([build, 'check', ...input.specs, '--trace', input.trace]);
  const isWrong = ({ code, output }: Run): boolean => code !== input.code || !output.includes(input.text);
  const [parsing, own, other]: [Run[], Run[], Run[]] = [[], [], []];
  for (let round = 0; round < rounds; round++) {
    parsing.push(measure(input.baseline));
    const run = check('dist/asdrawn.js');
    if (isWrong(run)) throw new Error(`expected exit code ${input.code} and "${input.text}":\n${run.output}`);
    own.push(run);
    if (OTHER_BUILD !== undefined && !other.some(isWrong)) other.push(check(OTHER_BUILD));
  }
  const wrong = other.find(isWrong);
  const usage = other.length === 0 ? undefined : mediansOf(other);
  return { parsing: mediansOf(parsing), own: mediansOf(own), other: wrong === undefined ? usage : describe(wrong) };
}

const describe = ({ code, seconds, megabytes }: Run): string =>
  `cannot check it: another result (exit code ${code}) after ${seconds.toFixed(2)} s and ${megabytes} MB`;

const cellsOf = ({ seconds, megabytes }: Usage, { parsing }: Row): string[] => [
  (seconds / parsing.seconds).toFixed(1),
  seconds.toFixed(2),
  String(megabytes),
];

function otherCellsOf(row: Row): string[] {
  const { own, other } = row;
  if (other === undefined) return [];
  if (typeof other === 'string') return [other, '', '', ''];
  return [...cellsOf(other, row), (own.seconds / other.seconds).toFixed(2)];
}

const figuresOf = (name: string, { seconds, megabytes }: Usage, { parsing }: Row): Figure[] => [
  { name: `${name}: CPU time / baseline`, value: seconds / parsing.seconds, unit: '×' },
  { name: `${name}: CPU time`, value: seconds, unit: 's' },
  { name: `${name}: peak memory`, value: megabytes, unit: 'MB' },
];

function printRow(cells: readonly string[]): void {
  console.log(`| ${cells.join(' | ')} |`);
}
