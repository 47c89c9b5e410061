/** `conformance --fuzz`: a few generated scenarios that vary replica counts and timings. */
import { counted } from '../../../core/base/text/index.ts';
import {
  INVARIANTS,
  isDiagramInLevel,
  type Condition,
  type Scenario,
  type SystemUnderTest,
} from '../../scenario-runner/index.ts';
import {
  fuzz,
  FuzzError,
  isSimulated,
  phaseLimitMs,
  withShrinkLimit,
  type Exploration,
  type FuzzFailure,
  type FuzzOptions,
} from '../../scenario-search/index.ts';
import type { ScenarioView } from '../../../report/index.ts';
import { createFuzzProgress } from '../fuzz/progress.ts';
import type { Io } from '../../../cli/io.ts';
import { scenarioLines } from '../scenario-view.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';
import type { Failure, Run, RunOptions } from './run.ts';

/** Both limits keep the search short. `fuzz` goes further. */
const REPLICAS_MAX = 10;
const SHRINK_RUNS_MAX = 20;

/** The generated scenarios that passed, and the situations in them that put an invariant to the test. */
export type Fuzzed = NonNullable<ScenarioView['fuzzed']> & { readonly reached: readonly Condition[] };

/** Returns what was varied, or the smallest failing run. */
export async function shortFuzz(
  io: Io,
  system: SystemUnderTest,
  { specs }: LoadedSpecs,
  options: RunOptions & { readonly runs: number; readonly signal: AbortSignal },
): Promise<Fuzzed | Run | Failure> {
  // Below `kubernetes`, a scenario only creates, scales and waits.
  const level = options.level === 'kubernetes' ? 'deployment' : options.level;
  const scenarios: string[][] = [];
  const reached: Condition[] = [];
  const limitMs = phaseLimitMs({ system });
  const shrinking = isSimulated(system) ? undefined : { limitMs };
  const progress = createFuzzProgress(io, { runs: options.runs, shrinking }, () => performance.now());
  const search: FuzzOptions<Scenario> = {
    contracts: specs.map(({ contract }) => contract).filter(({ spec }) => isDiagramInLevel(spec, level)),
    system,
    level,
    onRun: (run) => {
      progress.endRun(run.findings[0]);
      scenarios.push(scenarioLines(run.scenario));
      reached.push(...(run.reached ?? []));
    },
    runs: options.runs,
    replicasMax: REPLICAS_MAX,
    shrinkRunsMax: SHRINK_RUNS_MAX,
    waitTimeoutMs: options.waitTimeout,
    signal: options.signal,
  };
  try {
    const { failure, explored, outcome } = await withShrinkLimit(limitMs, search, fuzz).finally(progress.end);
    if (failure !== undefined) return runOf(failure);
    // Any further run is the exercise of a diagram, and is not random.
    const { runs } = options;
    if (outcome !== 'inconclusive')
      return {
        summary: summaryOf({ ...explored, runs }),
        scenarios: scenarios.slice(0, runs),
        varied: variedIn(explored),
        reached,
      };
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

const DELAY = 'reply and watch delay (ms)';

function variedIn({ ranges }: Exploration): NonNullable<Fuzzed['varied']> {
  const isVaried = (name: string): boolean => ranges[name]?.min !== ranges[name]?.max;
  return { replicas: isVaried('replicas'), timings: isVaried(DELAY) };
}

/** `5 random scenarios: 0 to 9 replicas, 1 to 4 nodes, 0 to 20 ms of delay`. */
function summaryOf({ runs, ranges }: Exploration): string {
  const units = { replicas: 'replicas', nodes: 'nodes', [DELAY]: 'ms of delay' };
  const varied = Object.entries(units).flatMap(([name, unit]) => {
    const { min, max } = ranges[name] ?? {};
    return min === max ? [] : `${min} to ${max} ${unit}`;
  });
  return [counted(runs, 'random scenario'), ...varied].join(', ');
}
