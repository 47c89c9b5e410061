import { caseCount, isDeepRun } from '../jest/case-count.ts';
import { compareJudges } from './compare-judges.ts';
import { judgedCase, seedOf } from './judged-case.ts';
import { Tally } from './tally.ts';

// The seed is fixed to keep the test deterministic. Use `node harness/testing/oracle-naive.ts` to try other seeds.
const SEED = 20_260_101;

/** The oracle test is split into two files, so that they run in parallel. This is the number of cases in each. */
export const GATE_CASES = Math.ceil(Number(process.env['ORACLE_CASES'] ?? caseCount(600, 20_000)) / 2);

/**
 * Runs one half of the oracle test. Returns the first disagreement, or else the traits that are too rare or too
 * frequent.
 */
export function gateFaults(part: 1 | 2): readonly string[] {
  const seen = new Tally();
  for (let index = 0; index < GATE_CASES; index++) {
    const number = 2 * index + part - 1;
    const { traits, difference } = compareJudges(judgedCase(seedOf(SEED, number)));
    for (const trait of traits) seen.add(trait);
    if (difference !== null) return [`case ${number}: ${difference}`];
  }
  // The shares vary too much in a small sample, so it only has to reach every outcome.
  if (!isDeepRun) return seen.rare({ conforms: 0.2, viable: 0.05, violates: 0.1 }, GATE_CASES);
  return [...seen.rare(SHARES_MIN, GATE_CASES), ...seen.frequent(SHARES_MAX, GATE_CASES)];
}

/** The minimum fraction of cases with each trait. */
const SHARES_MIN: Readonly<Record<string, number>> = {
  'core construct': 0.5,
  'four lifelines': 0.6,
  ...Object.fromEntries(
    ['strict', 'lifeline', 'causal'].flatMap((order) =>
      ['conforms', 'viable', 'violates'].map((found) => [`${order} ${found}`, 0.02]),
    ),
  ),
  conforms: 0.25,
  viable: 0.1,
  violates: 0.15,
  'self message': 0.05,
  'reply of a call': 0.05,
  'bounded loop': 0.05,
  'unbounded loop': 0.05,
  'loop with a minimum': 0.05,
  'nested loop': 0.05,
  each: 0.05,
  critical: 0.05,
  concurrent: 0.05,
  'critical with option': 0.05,
  break: 0.05,
  guarded: 0.05,
  keyed: 0.05,
  'not keyed': 0.05,
  'two instances': 0.05,
  'two runs': 0.05,
  alt: 0.05,
  opt: 0.05,
  par: 0.05,
  unordered: 0.05,
  ordered: 0.05,
  lifetime: 0.05,
  'two-ended': 0.05,
  overtaking: 0.05,
  'drawn overtaking': 0.03,
  'indistinguishable messages': 0.05,
  'unobserved end': 0.05,
  'lost event': 0.05,
  'found or lost end': 0.05,
  'crossed or lost': 0.05,
  bridged: 0.001,
};

/** The maximum fraction of cases with each trait. */
const SHARES_MAX: Readonly<Record<string, number>> = {
  'no matching event': 0.08,
  'reply before its call': 0.025,
  'unassigned event with a warning': 0.001,
  'another reading of a reply': 0.0005,
  'an earlier start of the next run': 0.003,
  inconclusive: 0.005,
  'overlapping runs': 0.05,
  'unsupported by the oracle': 0.0005,
  'earlier reply in a loop': 0.007,
  'oracle limit exceeded': 0.01,
  'inconclusive as a partial trace': 0.0005,
};
