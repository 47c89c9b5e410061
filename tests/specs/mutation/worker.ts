/** Runs the conformance scenario and a short fuzz against one mutant after another. `main.ts` starts it. */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { createTarget, fuzz, runScenario, type FuzzRun } from '../../../harness/control-plane/scenario-search/index.ts';
import type { SystemUnderTest } from '../../../harness/control-plane/scenario-runner/index.ts';
import { loadAllContracts } from '../testing/simulation.ts';
import { describeDifference, observe, type Behavior } from './observe.ts';

export interface Result {
  readonly outcome: 'caught' | 'accepted' | 'timing only' | 'no visible effect' | 'HTTP only' | 'never reached';
  readonly detail?: string;
}

/** The global through which instrumented code reads its switch and reports what it executed. */
interface StrykerState {
  activeMutant?: string;
  mutantCoverage: { static: Record<string, number>; perTest: object };
}

interface Reference {
  readonly simulated: SystemUnderTest;
  readonly real: SystemUnderTest;
}

interface Baseline {
  readonly scenario: unknown;
  readonly behavior: Behavior;
  readonly reached: ReadonlySet<string>;
}

const HTTP_WAIT_MS = 5_000;
const [bundle = '', runs = ''] = process.argv.slice(2);
const stryker: StrykerState = { mutantCoverage: { static: {}, perTest: {} } };
Reflect.set(globalThis, '__stryker__', stryker);
const contracts = loadAllContracts();
const conformance: unknown = JSON.parse(readFileSync('specs/conformance.scenario.json', 'utf8'));

const original = await load('');
const reachedOnLoad = takeReached();
const baselines = await recordBaselines();
await run(original.real, conformance);
const reachedOverHttp = takeReached();

process.on('message', (id: string) => {
  stryker.activeMutant = id;
  void tryMutant(id)
    .catch((error: unknown): Result => ({ outcome: 'caught', detail: String(error) }))
    .then((result) => process.send?.(result));
});
process.send?.('ready');

async function recordBaselines(): Promise<readonly Baseline[]> {
  const { system, behavior } = observe(original.simulated);
  const recorded: Baseline[] = [];
  const onRun = ({ scenario }: FuzzRun): void => {
    recorded.push({ scenario, behavior: behavior(), reached: takeReached() });
  };
  const { outcome } = await fuzz({ contracts, system, runs: Number(runs), examples: [conformance], onRun });
  if (outcome !== 'conforms') throw new Error(`the reference without mutants gets the outcome "${outcome}"`);
  return recorded.toSorted((a, b) => a.behavior.facts.size - b.behavior.facts.size);
}

/** The simulation is deterministic, so only the scenarios that execute the mutated code can behave differently. */
async function tryMutant(id: string): Promise<Result> {
  const reference = reachedOnLoad.has(id) ? await load(id) : original;
  const reaching = baselines.filter(({ reached }) => reached.has(id) || reachedOnLoad.has(id));
  if (reaching.length === 0) {
    if (!reachedOverHttp.has(id)) return { outcome: 'never reached' };
    return caughtBy(await run(reference.real, conformance)) ?? { outcome: 'HTTP only' };
  }
  const { system, behavior } = observe(reference.simulated);
  const target = createTarget({ contracts, system });
  let result: Result = { outcome: 'no visible effect' };
  for (const baseline of reaching) {
    const played = await target.play(baseline.scenario);
    if (played.broken.length === 0 && behavior().hash === baseline.behavior.hash) continue;
    const caught = caughtBy(await runScenario({ ...target, play: () => Promise.resolve(played) }, contracts, null));
    if (caught !== undefined) return caught;
    if (result.outcome === 'accepted') continue;
    const detail = describeDifference(baseline.behavior, behavior());
    result = detail === undefined ? { outcome: 'timing only' } : { outcome: 'accepted', detail };
  }
  return result;
}

function run(system: SystemUnderTest, scenario: unknown): Promise<FuzzRun> {
  return runScenario(createTarget({ contracts, system, waitTimeoutMs: HTTP_WAIT_MS }), contracts, scenario);
}

function caughtBy({ findings: [finding], verdicts }: FuzzRun): Result | undefined {
  if (finding !== undefined) return { outcome: 'caught', detail: `${finding.name}: ${finding.message}` };
  const doubtful = verdicts.find(({ outcome }) => outcome === 'inconclusive');
  return doubtful && { outcome: 'caught', detail: `${doubtful.spec.name}: inconclusive` };
}

/** Evaluates the bundle anew for each `version`, because some mutants take effect when their module loads. */
async function load(version: string): Promise<Reference> {
  return (await import(`${pathToFileURL(bundle).href}?${version}`)) as Reference;
}

function takeReached(): ReadonlySet<string> {
  const reached = new Set(Object.keys(stryker.mutantCoverage.static));
  stryker.mutantCoverage.static = {};
  return reached;
}
