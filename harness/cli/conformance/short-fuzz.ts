/** `conformance --fuzz`: a few generated scenarios that vary replica counts and timings. */
import { counted } from '../../base/text/index.ts';
import {
  INVARIANTS,
  isDiagramInLevel,
  type Scenario,
  type SystemUnderTest,
} from '../../fuzzing/scenario-runner/index.ts';
import { fuzz, FuzzError, type Exploration, type FuzzFailure } from '../../fuzzing/scenario-search/index.ts';
import type { ScenarioView } from '../../report/index.ts';
import { scenarioLines } from '../scenario-view.ts';
import type { LoadedSpecs } from '../specs.ts';
import type { Failure, Run, RunOptions } from './run.ts';

/** Both limits keep the search short. `fuzz` goes further. */
const REPLICAS_MAX = 10;
const SHRINK_RUNS_MAX = 20;

/** Returns what was varied, or the smallest failing run. */
export async function shortFuzz(
  system: SystemUnderTest,
  { specs }: LoadedSpecs,
  options: RunOptions & { readonly runs: number },
  signal: AbortSignal,
): Promise<NonNullable<ScenarioView['fuzzed']> | Run | Failure> {
  // Below `kubernetes`, a scenario only creates, scales and waits.
  const level = options.level === 'kubernetes' ? 'deployment' : options.level;
  const scenarios: string[][] = [];
  try {
    const { failure, explored, outcome } = await fuzz<Scenario>({
      contracts: specs.map(({ contract }) => contract).filter(({ spec }) => isDiagramInLevel(spec, level)),
      system,
      level,
      onRun: ({ scenario }) => scenarios.push(scenarioLines(scenario)),
      runs: options.runs,
      replicasMax: REPLICAS_MAX,
      shrinkRunsMax: SHRINK_RUNS_MAX,
      waitTimeoutMs: options.waitTimeout,
      signal,
    });
    if (failure !== undefined) return runOf(failure);
    if (outcome !== 'inconclusive') return { summary: summaryOf(explored), scenarios };
    const message = `a generated scenario could not be decided: ${explored.firstInconclusive?.reason ?? ''}`;
    return { message, hint: `run fuzz --level ${level}, which reports the scenario` };
  } catch (error) {
    if (error instanceof FuzzError) return { message: error.message, hint: error.hint };
    throw error;
  }
}

function runOf({ scenario, trace, findings, isComplete }: FuzzFailure<Scenario>): Run {
  const broken = findings.flatMap(({ name, message, events }) =>
    INVARIANTS.filter((one) => one === name).map((invariant) => ({ invariant, message, ...(events && { events }) })),
  );
  const stuck = isComplete ? null : findings.map(({ message }) => message).join('; ');
  const unknown = { diagnostics: [], notChecked: [], held: [], reached: [], firedFaults: [] };
  return {
    scenario: { ...scenario, name: 'the smallest failing random scenario' },
    isGenerated: true,
    omissions: [],
    played: { kind: 'played', trace, broken, stuck, ...unknown },
  };
}

/** `5 random scenarios: 0 to 9 replicas, 1 to 4 nodes, 0 to 20 ms of delay`. */
function summaryOf({ runs, ranges }: Exploration): string {
  const units = { replicas: 'replicas', nodes: 'nodes', 'reply and watch delay (ms)': 'ms of delay' };
  const varied = Object.entries(units).flatMap(([name, unit]) => {
    const { min, max } = ranges[name] ?? {};
    return min === max ? [] : `${min} to ${max} ${unit}`;
  });
  return [counted(runs, 'random scenario'), ...varied].join(', ');
}
