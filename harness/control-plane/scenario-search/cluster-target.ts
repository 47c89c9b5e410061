import {
  API_GOALS,
  CONDITIONS,
  desiredState,
  INVARIANTS,
  isInvariantInLevel,
  isStepInLevel,
  needsSimulation,
  play,
  readScenario,
  uncheckedParts,
  type Fault,
  type Level,
  type Scenario,
  type Step,
  type SystemUnderTest,
} from '../scenario-runner/index.ts';
import { boundSamples } from './bounds.ts';
import { clusterScenario, plainScenario } from './cluster-scenarios.ts';
import { enumerate } from './enumeration.ts';
import { eventPairs } from './event-kinds.ts';
import { exercisesFor, lackOf, scenarioOfExercise, type Exercise } from './exercises.ts';
import { requestScenario, SWEEPS } from './request-scenarios.ts';
import { simplerOrFaster, simplerScenarios, sizeOf } from './simplify.ts';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { Target } from './target.ts';
import { LARGE, themeOfLevel, THEMES, TIMING_THEMES, type Theme } from './themes.ts';
import type { FuzzOptions, FuzzRun, Sample } from './types.ts';

/** A kubelet's default limit of 110, halved to leave room for surge and terminating pods. */
const PODS_PER_NODE = 55;

/**
 * The index of the first run with more than 50 replicas, which is within the default 20 runs, and the interval between
 * such runs.
 */
const FIRST_LARGE_RUN = 17;
const LARGE_PERIOD = 100;
/** One in this many runs takes a theme of timings, which have far more combinations than the other themes. */
const TIMING_PERIOD = 3;

/** Fuzzes a control plane with the built-in scenarios and invariants. */
export function clusterTarget(system: SystemUnderTest, options: FuzzOptions): Target {
  const [isSimulated, isExternal] = [system.simulated === true, system.external === true];
  const {
    replicasMax = isExternal ? 10 : 100,
    nodesMax = 10,
    faults = true,
    level = 'kubernetes',
    signal,
    waitTimeoutMs,
  } = options;
  const hasAll = level === 'kubernetes';
  const space = {
    replicasMax,
    nodesMax: isExternal ? 1 : nodesMax,
    hasDelays: !isExternal,
    hasFaults: isSimulated && faults,
    isSimulated: isSimulated && hasAll,
  };
  const themes = new Map(
    Object.entries<Theme>(hasAll ? THEMES : { counts: themeOfLevel(level) }).filter(
      ([, theme]) => isSimulated || theme.needsSimulation !== true,
    ),
  );
  const timing = space.isSimulated ? Object.keys(TIMING_THEMES) : [];
  const prepare = (value: unknown): Scenario => {
    const scenario = readScenario(JSON.stringify(value));
    if (typeof scenario === 'string')
      throw new FuzzError(`invalid scenario: ${scenario}`, 'see docs/kubernetes/scenarios.md');
    const above = scenario.steps.findIndex((step) => !isStepInLevel(step, level));
    if (above >= 0)
      throw new FuzzError(
        `step ${above + 1} of "${scenario.name}" is above the level ${level}`,
        'choose a higher --level',
      );
    const nodes = Math.max(scenario.start.nodes, isSimulated || isExternal ? 1 : nodesNeeded(scenario));
    return { ...scenario, start: { ...scenario.start, nodes, ...options.start } };
  };
  const invariants = INVARIANTS.filter((name) => isInvariantInLevel(name, level));
  const unsimulated = invariants
    .filter((name) => !isSimulated && needsSimulation(name))
    .map((name) => ({ name, needs: ['a simulation'] }));
  const target: Target = {
    invariants,
    // Most conditions of interest need a fault or a deletion, which the lower levels do not have.
    ...(hasAll && { conditions: CONDITIONS }),
    isDeterministic: isSimulated,
    themes: [...themes.keys()],
    ...(space.isSimulated && { sweeps: [...SWEEPS.keys()], apiGoals: API_GOALS }),
    ...(space.isSimulated &&
      faults && { enumerate: () => enumerate(async (one) => (await target.play(one)).trace, options) }),
    fixedTheme: (index) => {
      if (index === 0) return 'plain';
      if (index % LARGE_PERIOD === FIRST_LARGE_RUN) return 'large';
      return index % TIMING_PERIOD === 2 ? timing[Math.floor(index / TIMING_PERIOD) % timing.length] : undefined;
    },
    generate: (seed, name = '', ancestors = []) => {
      const pair = SWEEPS.get(name);
      if (pair !== undefined) return requestScenario(space, pair, seed);
      const theme =
        name === 'large' ? { ...LARGE, ...(!hasAll && { kinds: themeOfLevel(level).kinds }) } : themes.get(name);
      const scenario =
        theme === undefined ? plainScenario(space, seed) : clusterScenario(space, theme, [...ancestors, seed]);
      return hasAll ? scenario : withinLevel(scenario, level);
    },
    exercise: (contract, reached) => playable(exercisesFor(contract, reached), system, { level, faults }),
    play: async (value) => {
      const scenario = prepare(value);
      // Outside a simulation, a rejected request more likely means a missing permission or feature than a bug.
      const played = await play(system, scenario, {
        areStepsValid: isSimulated,
        awaitTimeoutMs: waitTimeoutMs,
        level,
        ...(signal && { signal }),
      });
      if (played.kind === 'failed') throw new FuzzError(played.message, played.hint, played.isDuringSteps && scenario);
      // A real system that timed out may only be slow. An idle simulation is certain to do nothing more.
      const isComplete = played.trace.ended && (isSimulated || played.stuck === null);
      const samples = describeScenario(scenario, played.firedFaults).filter(
        ([name]) => !isExternal || name !== 'nodes',
      );
      // The diagrams draw one container, a scheduler and one namespace, and a request may ask for anything else.
      if (played.covered !== undefined)
        return { ...played, scenario, isComplete, samples, skipped: new Set(options.contracts) };
      const { notChecked, skipped, unrecorded } = uncheckedParts(options.contracts, played.trace);
      return {
        ...played,
        scenario,
        isComplete,
        samples,
        ...(space.isSimulated && measure(scenario, played.trace, samples)),
        skipped,
        unrecorded,
        notChecked: [...unsimulated, ...played.notChecked, ...notChecked],
      };
    },
    shrink: ({ scenario }, fails) =>
      shrinkGreedily(prepare(scenario), isSimulated ? simplerOrFaster : simplerScenarios, fails),
    stop: () => Promise.resolve(),
  };
  return target;
}

/** What only a simulation adds to a run: the values of the bounds, and the pairs of events that steer the search. */
function measure({ steps }: Scenario, trace: Trace, samples: readonly Sample[]): Pick<FuzzRun, 'samples' | 'pairs'> {
  const events = trace.events.map(({ event }) => event);
  return { samples: [...samples, ...boundSamples({ steps, events })], pairs: eventPairs(trace) };
}

function playable(
  exercises: readonly Exercise[],
  system: SystemUnderTest,
  { level, faults }: { readonly level: Level; readonly faults: boolean },
): { readonly scenarios: readonly Scenario[]; readonly lacks: readonly string[] } {
  const lack = (one: Exercise): string | undefined =>
    faults || one.steps.every((step) => step.do !== 'fault')
      ? lackOf(one, system, level)
      : `${one.operation}, which --no-faults leaves out`;
  return {
    scenarios: exercises.filter((one) => lack(one) === undefined).map(scenarioOfExercise),
    lacks: exercises.flatMap((one) => lack(one) ?? []),
  };
}

const withinLevel = ({ name, start, steps }: Scenario, level: Level): Scenario => ({
  name,
  start,
  steps: steps.filter((step) => isStepInLevel(step, level)),
});

const nodesNeeded = ({ steps }: Scenario): number =>
  Math.ceil(desiredState(steps).reduce((sum, { creationsMax }) => sum + creationsMax, 0) / PODS_PER_NODE);

/**
 * Shrinks the scenario until no simpler one fails. fast-check's shrinker does not retry a removal that did not work
 * earlier, so its result need not be minimal.
 */
async function shrinkGreedily(
  scenario: Scenario,
  simplify: (scenario: Scenario) => Iterable<Scenario>,
  fails: (scenario: Scenario) => Promise<boolean>,
  tried = new Set([keyOf(scenario)]),
): Promise<void> {
  for (const simpler of simplify(scenario)) {
    if (tried.has(keyOf(simpler))) continue;
    tried.add(keyOf(simpler));
    if (await fails(simpler)) return shrinkGreedily(simpler, simplify, fails, tried);
  }
}

function keyOf({
  start: { nodes, replyDelaysMs, watchDelaysMs, latencyMs = {}, choices = [] },
  steps,
}: Scenario): string {
  return JSON.stringify([nodes, replyDelaysMs, watchDelaysMs, latencyMs, choices, steps]);
}

/** Requests are counted as operation and state pairs instead. */
const isOperation = (step: Step): boolean => step.do !== 'request' && ('kind' in step || 'node' in step);

function describeScenario(scenario: Scenario, fired: readonly Fault[]): readonly Sample[] {
  const { start, steps } = scenario;
  const named = (name: string, values: readonly Sample[1][]): Sample[] => values.map((value) => [name, value]);
  return [
    ['nodes', start.nodes],
    ['operations per scenario', sizeOf(scenario).operations],
    ...named(
      'replicas',
      steps.flatMap((step) => ('replicas' in step && typeof step.replicas === 'number' ? [step.replicas] : [])),
    ),
    ...named('reply and watch delay (ms)', [...start.replyDelaysMs, ...start.watchDelaysMs]),
    ...named('channel latency (ms)', Object.values(start.latencyMs ?? {})),
    ...named('delivery choice', start.choices ?? []),
    ...named(
      'operations',
      steps.flatMap((step) => (isOperation(step) ? [step.do] : [])),
    ),
    ...named(
      'faults that occurred',
      fired.map(({ fault }) => fault),
    ),
  ];
}
