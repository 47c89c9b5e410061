import { parseArgs } from 'node:util';
import { compareJudges } from './oracle/compare-judges.ts';
import { describeCase } from './oracle/describe-case.ts';
import { judgedCase, seedOf } from './oracle/judged-case.ts';
import { shrinkCase } from './oracle/shrink-case.ts';
import { Tally } from './oracle/tally.ts';

/**
 * `node harness/testing/oracle-naive.ts --cases N --seed S [--from N] [--shard i/n] [--only N]`
 *
 * Compares the checker with the naive oracle on random cases, and prints the disagreements and trait statistics.
 * `--only` runs one case and shrinks it, which can take minutes. Exits with 1 if there is a disagreement.
 */
const { values } = parseArgs({
  options: {
    cases: { type: 'string', default: '20000' },
    from: { type: 'string', default: '0' },
    seed: { type: 'string', default: '20260101' },
    shard: { type: 'string', default: '1/1' },
    only: { type: 'string' },
  },
});
const PROGRESS_INTERVAL = 10_000;
const PRINTED_MAX = 20;

function run(): number {
  const [cases, seed, from] = [values.cases, values.seed, values.from].map(Number) as [number, number, number];
  const [shard = 1, shards = 1] = values.shard.split('/').map(Number);
  if (![cases, seed, from, shard, shards].every(Number.isInteger) || shard < 1 || shard > shards)
    throw new Error('usage: node harness/testing/oracle-naive.ts --cases N --seed S [--from N] [--shard i/n]');
  const tally = new Tally();
  const startMs = performance.now();
  let [done, differing] = [0, 0];
  const wanted = values.only === undefined ? null : Number(values.only);
  for (let index = wanted ?? from + shard - 1; index < cases; index += wanted === null ? shards : cases) {
    if (compareAndReport(seedOf(seed, index), index, tally, differing < PRINTED_MAX)) differing += 1;
    done += 1;
    if (done % PROGRESS_INTERVAL === 0) console.log(progress(done, differing, startMs));
  }
  console.log(`${progress(done, differing, startMs)}\nof seed ${seed}, shard ${values.shard}:\n${tally.print(done)}`);
  return differing === 0 ? 0 : 1;
}

function progress(done: number, differing: number, startMs: number): string {
  const rate = Math.round(done / ((performance.now() - startMs) / 1000));
  return `${done} cases, ${differing} differences, ${rate} cases/s`;
}

function compareAndReport(seed: number, index: number, tally: Tally, shouldPrint: boolean): boolean {
  const testCase = judgedCase(seed);
  const { traits, difference } = compareJudges(testCase);
  for (const trait of traits) tally.add(trait);
  if (difference === null) return false;
  if (!shouldPrint) return true;
  console.log(`\ncase ${index}: ${difference}\n`);
  if (values.only === undefined) return true;
  const kind = firstLineOf(difference);
  const small = shrinkCase(testCase, (smaller) => firstLineOf(differenceOf(smaller)) === kind);
  console.log(`small:\n${describeCase(small)}\n`);
  return true;
}

/** Shrinking may produce an unsupported case, which does not count as a disagreement. */
function differenceOf(...compared: Parameters<typeof compareJudges>): string | null {
  try {
    return compareJudges(...compared).difference;
  } catch {
    return null;
  }
}

function firstLineOf(difference: string | null): string | null {
  return difference?.split('\n')[0] ?? null;
}

process.exitCode = run();
