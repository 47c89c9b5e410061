// `node bench/exceptions.ts [RUNS] [SEED]`: counts the fuzzed runs of the lifecycle diagrams that need a named exception.
// It also swaps the neighboring steps of each pod in those runs, and counts how often the diagram then violates.
// It plays the scenarios of `npm run fuzz -- --runs RUNS --seed SEED`, and fails if they do not conform.
import { checkWithoutHints } from '../harness/checking/driver/index.ts';
import { loadSpecs } from '../harness/cli/input/specs.ts';
import { fuzz } from '../harness/control-plane/scenario-search/index.ts';
import type { Contract, Trace } from '../harness/index.ts';
import { system } from '../reference-impl/simulation/index.ts';
import { stepPairsOf, withSwapped } from '../tests/specs/testing/swap-steps.ts';

/** A large scenario has many equal runs, and each swap checks its whole trace again. */
const SWAPPED_RUNS_MAX = 3;
const OPTIONS = { complete: true, alignment: { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 } };

/** For each swap in the excused runs: whether the diagram notices it. */
const swapsIn = (contract: Contract, trace: Trace): boolean[] =>
  checkWithoutHints(contract, trace, { ...OPTIONS, timelines: true })
    .instances.filter(({ finding }) => finding?.kind === 'excused')
    .slice(0, SWAPPED_RUNS_MAX)
    .flatMap((run) => stepPairsOf(run, trace))
    .map((pair) => checkWithoutHints(contract, withSwapped(trace, pair), OPTIONS).outcome === 'violates');

const [runs = 500, seed = 21] = process.argv.slice(2).map(Number);
const { specs } = await loadSpecs(['specs', 'specs/lifecycle'], { vocabulary: true });
const all: { readonly diagram: string; readonly reason: string | undefined }[] = [];
const swaps: boolean[] = [];
const { outcome, failure } = await fuzz({
  contracts: specs.map(({ contract }) => contract),
  system,
  runs,
  seed,
  shrinkRunsMax: 0,
  onRun: ({ verdicts, trace }) => {
    for (const [at, { contract }] of specs.entries()) {
      const { spec, instances = [] } = verdicts[at] ?? {};
      if (spec?.file.includes('lifecycle') !== true) continue;
      all.push(...instances.map(({ reason }) => ({ diagram: spec.name, reason })));
      if (instances.some(({ reason }) => reason !== undefined)) swaps.push(...swapsIn(contract, trace));
    }
  },
});

const excused = all.filter(({ reason }) => reason !== undefined);
const share = (part: number, whole: number): string => `${((100 * part) / whole).toFixed(1)} % (${part} of ${whole})`;
console.log(`${share(excused.length, all.length)} of the runs need an exception`);
for (const name of new Set(all.map(({ diagram }) => diagram))) {
  const [part = 0, whole = 0] = [excused, all].map((list) => list.filter(({ diagram }) => diagram === name).length);
  console.log(`  ${name}: ${share(part, whole)}`);
}
for (const text of new Set(excused.map(({ reason }) => reason)))
  console.log(`  ${share(excused.filter(({ reason }) => reason === text).length, all.length)} ${text}`);
console.log(`${share(swaps.filter(Boolean).length, swaps.length)} of the swaps in those runs are noticed`);
console.log(outcome, ...(failure ? [JSON.stringify(failure.findings), JSON.stringify(failure.scenario)] : []));
process.exitCode = outcome === 'conforms' ? 0 : 1;
