// `npm run mutants [-- --save] [NAME...]`: fuzzes each mutant from a fixed seed. --save updates the scenarios that `npm test` replays.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { scenarioLines } from '../../harness/cli/scenario-view.ts';
import { fuzz, sizeOf } from '../../harness/fuzzing/scenario-search/index.ts';
import { readScenario, type Scenario } from '../../harness/fuzzing/scenario-runner/index.ts';
import { MUTANTS } from '../../reference-impl/mutants.ts';
import { system } from '../../reference-impl/simulation/index.ts';
import { CAUGHT_FILE, readCaughtMutants, withDefaultSchedule, type CaughtMutant } from './caught-mutants.ts';
import { failedProperties, loadAllContracts } from './simulation.ts';

const SEED = 1;
const RUNS_MAX = 2000;

const contracts = loadAllContracts();
const conformance = parseScenario(readFileSync(join(import.meta.dirname, '../conformance.scenario.json'), 'utf8'));
const { values, positionals } = parseArgs({ options: { save: { type: 'boolean' } }, allowPositionals: true });
const names = positionals.length > 0 ? positionals : MUTANTS.map(({ name }) => name);

const caught = new Map<string, CaughtMutant>();
for (const name of names) {
  const result = await hunt(name);
  if (result !== undefined) caught.set(name, result);
}
const sizes = [...caught.values()].map(({ scenario }) => sizeOf(scenario));
console.log(`caught ${caught.size} of ${names.length} mutants with seed ${SEED}`);
console.log(
  `${[...caught.values()].filter((one) => one.passesDefaultSchedule).length} of them pass the default schedule`,
);
console.log(
  `median shrunk scenario: ${median(sizes.map((size) => size.operations))} operations, ${median(sizes.map((size) => size.disturbances))} faults or choices`,
);
if (values.save === true)
  writeFileSync(CAUGHT_FILE, `${JSON.stringify({ ...readCaughtMutants(), ...Object.fromEntries(caught) })}\n`);
process.exitCode = caught.size === names.length ? 0 : 1;

async function hunt(name: string): Promise<CaughtMutant | undefined> {
  const { failure, explored } = await fuzz({
    contracts,
    system,
    seed: SEED,
    runs: RUNS_MAX,
    start: { mutants: [name] },
  });
  if (failure?.isMinimal !== true) {
    console.log(`${name}: ${failure === undefined ? `SURVIVED ${explored.runs} runs` : 'NOT FULLY SHRUNK'}\n`);
    return undefined;
  }
  const scenario = parseScenario(JSON.stringify(failure.scenario));
  if (!(await passes(scenario, []))) {
    console.log(`${name}: FAILS WITHOUT THE MUTANT TOO: ${JSON.stringify(scenario)}\n`);
    return undefined;
  }
  const passesDefaultSchedule =
    (await passes(withDefaultSchedule(scenario), [name])) && (await passes(conformance, [name]));
  const caughtBy = failure.findings.map((finding) => finding.name);
  console.log(
    `${name}: caught in run ${explored.runs}, shrunk in ${failure.shrinkRuns} runs${passesDefaultSchedule ? '; passes the default schedule' : ''}`,
  );
  console.log(`  by ${caughtBy.join(', ')}\n    ${scenarioLines(scenario).join('\n    ')}\n`);
  return { caughtBy, passesDefaultSchedule, scenario };
}

async function passes(scenario: Scenario, mutants: readonly string[]): Promise<boolean> {
  return (await failedProperties(contracts, scenario, mutants)).length === 0;
}

function parseScenario(text: string): Scenario {
  const scenario = readScenario(text);
  if (typeof scenario === 'string') throw new Error(scenario);
  return scenario;
}

function median(numbers: readonly number[]): number {
  return numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)] ?? 0;
}
