/**
 * The CPU time and memory of `init` and `check` with `--calls`, beside the bare tests, a coverage tool and AppMap.
 * Usage, on Linux: npm run build && node bench/calls.ts SUITES.json [ROUNDS [NAME...]]
 *
 * SUITES.json is a list of `Suite`s, whose projects and tools must be installed. A suite without a folder is the hot
 * loop of `calls/`, in a temporary folder.
 */
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { measure, type Cost } from './calls/measure.ts';

/** Paths are relative to SUITES.json. Commands are shell lines that run in `folder`. */
interface Suite {
  readonly name: string;
  readonly folder?: string;
  readonly diagram?: string;
  readonly tests: string;
  /** The same tests under c8 or coverage.py, and under AppMap. */
  readonly coverage?: string;
  readonly appMap?: string;
}

const VARIANTS = { check: '`check`', init: '`init`', coverage: 'Coverage', appMap: 'AppMap' } as const;
type Round = Partial<Record<'tests' | keyof typeof VARIANTS, Cost>>;

const CLI = `'${process.execPath}' '${join(import.meta.dirname, '../dist/asdrawn.js')}'`;
const HOT_LOOP = join(import.meta.dirname, 'calls/hot-loop');
/** A variant is stopped after this many times the elapsed time of the tests. */
const SLOWDOWN_MAX = 4;

const [file, rounds = '1', ...names] = process.argv.slice(2);
if (file === undefined) throw new Error('usage: node bench/calls.ts SUITES.json [ROUNDS [NAME...]]');
const base = dirname(resolve(file));
const suites = JSON.parse(readFileSync(file, 'utf8')) as readonly Suite[];

const rows = [['Suite', 'Tests alone', ...Object.values(VARIANTS)]];
rows.push(rows.flat().map(() => '---'));
for (const suite of suites.filter(({ name }) => names.length === 0 || names.some((one) => name.includes(one)))) {
  const results: Round[] = [];
  while (results.length < Number(rounds)) results.push(await measureRound(suite));
  rows.push(rowOf(suite.name, results));
}
console.log(rows.map((cells) => `| ${cells.join(' | ')} |`).join('\n'));

/** Runs each variant once, and then removes what they added to the top of the project. `check` uses what `init` wrote. */
async function measureRound({ name, folder, diagram, tests, coverage, appMap }: Suite): Promise<Round> {
  const cwd = folder === undefined ? mkdtempSync(join(tmpdir(), 'hot-loop-')) : resolve(base, folder);
  if (folder === undefined) cpSync(HOT_LOOP, cwd, { recursive: true });
  if (existsSync(join(cwd, 'asdrawn.config.yaml'))) throw new Error(`${cwd} already has asdrawn.config.yaml`);
  const before = new Set(readdirSync(cwd));
  const source = diagram === undefined ? join(HOT_LOOP, 'route.mmd') : resolve(base, diagram);
  const run = async (command: string, timeoutMs?: number): Promise<Cost> => {
    const cost = await measure(command, cwd, timeoutMs);
    console.error(`${name}: ${cost.cpuSeconds.toFixed(1)} s, exit code ${cost.exitCode}: ${command}`);
    return cost;
  };
  try {
    cpSync(source, join(cwd, 'bench-diagram', basename(source)));
    const round: Round = { tests: await run(tests) };
    const timeoutMs = SLOWDOWN_MAX * (round.tests?.elapsedMs ?? 0);
    // `check` needs what `init` writes, so that gets more time.
    round.init = await run(`${CLI} init bench-diagram --calls -- ${tests}`, 2 * timeoutMs);
    const check = await run(`${CLI} check`, timeoutMs);
    // Exit code 1 is a verdict on the diagram, which was checked in full.
    round.check = check.exitCode === 1 ? { ...check, exitCode: 0 } : check;
    if (coverage !== undefined) round.coverage = await run(coverage, timeoutMs);
    if (appMap !== undefined) round.appMap = await run(appMap, timeoutMs);
    return round;
  } finally {
    for (const entry of readdirSync(cwd)) if (!before.has(entry)) rmSync(join(cwd, entry), { recursive: true });
    if (folder === undefined) rmSync(cwd, { recursive: true });
  }
}

/** Each ratio compares runs of one round. The table has the median of the rounds. */
function rowOf(name: string, results: readonly Round[]): string[] {
  const median = (value: (round: Round) => number): number =>
    results.map(value).sort((one, other) => one - other)[results.length >> 1] ?? NaN;
  const cellOf = (variant: keyof Round): string => {
    const costs = results.flatMap((round) => round[variant] ?? []);
    if (costs.length === 0) return 'not run';
    if (costs.some(({ exitCode, isStopped }) => exitCode !== 0 && !isStopped)) return 'fails';
    const of = (round: Round, field: 'cpuSeconds' | 'peakMb', key = variant): number => round[key]?.[field] ?? NaN;
    if (variant === 'tests')
      return `${median((round) => of(round, 'cpuSeconds')).toFixed(1)} s, ${median((round) => of(round, 'peakMb')).toFixed(0)} MB`;
    if (costs.some(({ isStopped }) => isStopped)) return 'stopped';
    const ratio = (field: 'cpuSeconds' | 'peakMb'): number =>
      median((round) => of(round, field) / of(round, field, 'tests'));
    const moreMb = median((round) => of(round, 'peakMb') - of(round, 'peakMb', 'tests'));
    return `${ratio('cpuSeconds').toFixed(2)} / ${ratio('peakMb').toFixed(1)} (${moreMb < 0 ? '' : '+'}${moreMb.toFixed(0)} MB)`;
  };
  return [name, ...(['tests', 'check', 'init', 'coverage', 'appMap'] as const).map(cellOf)];
}
