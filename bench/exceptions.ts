// `npx tsx bench/exceptions.ts [RUNS] [SEED]`: counts the fuzzed runs of the lifecycle diagrams that need a named exception.
// It plays the scenarios of `npm run fuzz -- --runs RUNS --seed SEED`, and fails if they do not conform.
import { loadSpecs } from '../harness/cli/specs.ts';
import { fuzz } from '../harness/control-plane/scenario-search/index.ts';
import { system } from '../reference-impl/simulation/index.ts';

const [runs = 500, seed = 21] = process.argv.slice(2).map(Number);
const { specs } = await loadSpecs(['specs', 'specs/lifecycle'], { vocabulary: true });
const all: { readonly diagram: string; readonly reason: string | undefined }[] = [];
const { outcome, failure } = await fuzz({
  contracts: specs.map(({ contract }) => contract),
  system,
  runs,
  seed,
  shrinkRunsMax: 0,
  onRun: ({ verdicts }) => {
    for (const { spec, instances } of verdicts.filter((one) => one.spec.file.includes('lifecycle')))
      all.push(...instances.map(({ reason }) => ({ diagram: spec.name, reason })));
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
console.log(outcome, ...(failure ? [JSON.stringify(failure.findings), JSON.stringify(failure.scenario)] : []));
process.exitCode = outcome === 'conforms' ? 0 : 1;
