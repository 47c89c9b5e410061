// `node tests/specs/mutation/run-mutants.ts [--seed N] [--save] [NAME...]`: runs the default search on each mutant.
// --save also shrinks the failures, and updates the scenarios that `npm test` replays.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { scenarioLines } from '../../../harness/control-plane/cli/scenario-view.ts';
import { fuzz, type FuzzFailure } from '../../../harness/control-plane/scenario-search/index.ts';
import { readScenario, type Scenario } from '../../../harness/control-plane/scenario-runner/index.ts';
import { MUTANTS } from '../../../reference-impl/mutants.ts';
import { system } from '../../../reference-impl/simulation/index.ts';
import { CAUGHT_FILE, readCaughtMutants, withDefaultSchedule, type CaughtMutant } from '../testing/caught-mutants.ts';
import { failedProperties, loadAllContracts } from '../testing/simulation.ts';

const contracts = loadAllContracts();
const conformance = parseScenario(
  readFileSync(join(import.meta.dirname, '../../../specs/conformance.scenario.json'), 'utf8'),
);
const { values, positionals } = parseArgs({
  options: { save: { type: 'boolean', default: false }, seed: { type: 'string', default: '1' } },
  allowPositionals: true,
});
const names = positionals.length > 0 ? positionals : MUTANTS.map(({ name }) => name);

let survivors = 0;
for (const name of names) {
  const { failure, explored } = await fuzz({
    contracts,
    system,
    seed: Number(values.seed),
    shrinkRunsMax: values.save ? undefined : 0,
    start: { mutants: [name] },
  });
  const result = failure === undefined ? `SURVIVED ${explored.runs} runs` : `caught in run ${explored.runs}`;
  console.log(`${name}: ${result}${failure === undefined ? '' : `, by ${failure.findings[0]?.name ?? ''}`}`);
  const caught = failure && (await describe(name, failure));
  if (caught === undefined) survivors++;
  else if (values.save) writeFileSync(CAUGHT_FILE, `${JSON.stringify({ ...readCaughtMutants(), [name]: caught })}\n`);
}
console.log(`caught ${names.length - survivors} of ${names.length} mutants with seed ${values.seed}`);
process.exitCode = survivors === 0 ? 0 : 1;

/** Undefined if the failure is not due to the mutant. */
async function describe(name: string, failure: FuzzFailure): Promise<CaughtMutant | undefined> {
  const scenario = parseScenario(JSON.stringify(failure.scenario));
  if (!(await passes(scenario, []))) {
    console.log(`${name}: FAILS WITHOUT THE MUTANT TOO: ${JSON.stringify(scenario)}\n`);
    return undefined;
  }
  const passesDefaultSchedule =
    values.save && (await passes(withDefaultSchedule(scenario), [name])) && (await passes(conformance, [name]));
  if (values.save) console.log(`  ${scenarioLines(scenario).join('\n  ')}`);
  return { caughtBy: failure.findings.map((finding) => finding.name), passesDefaultSchedule, scenario };
}

async function passes(scenario: Scenario, mutants: readonly string[]): Promise<boolean> {
  return (await failedProperties(contracts, scenario, mutants)).length === 0;
}

function parseScenario(text: string): Scenario {
  const scenario = readScenario(text);
  if (typeof scenario === 'string') throw new Error(scenario);
  return scenario;
}
