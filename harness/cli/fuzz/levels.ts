/** Finds the conformance levels that a control plane passes, after a search has failed. */
import { isStepInLevel, readScenario, type Level } from '../../fuzzing/scenario-runner/index.ts';
import { fuzz, FuzzError, isCustomSystem, type FuzzOptions } from '../../fuzzing/scenario-search/index.ts';
import { decidesLevels, firstFailingLevel, levelLine } from '../conformance/levels.ts';
import type { Io } from '../io.ts';
import type { LoadedSpecs } from '../specs.ts';
import { toFuzzOptions, type FuzzCommandOptions } from './setup.ts';

/** Each lower level gets a short search, so that the failure is reported soon. */
const RUNS_PER_LEVEL = 5;
const REPLICAS_MAX = 10;

/** Whether a search at this level may play the saved scenario. */
export function isInLevel(saved: unknown, level: Level = 'kubernetes'): boolean {
  const scenario = readScenario(JSON.stringify(saved));
  return typeof scenario === 'string' || scenario.steps.every((step) => isStepInLevel(step, level));
}

interface FailedSearch {
  readonly io: Io;
  /** The specs of all levels. */
  readonly all: LoadedSpecs;
  readonly options: FuzzCommandOptions;
  readonly system: FuzzOptions['system'];
  readonly scenario: unknown;
}

/** Says which levels pass, and what the next one needs. Undefined if the search does not decide that. */
export async function describeLevels(
  { io, all, options, system, scenario }: FailedSearch,
  signal: AbortSignal,
): Promise<string | undefined> {
  if (isCustomSystem(system) || options.replay !== undefined || options.json === true || !decidesLevels(all))
    return undefined;
  const passes = async (level: Level): Promise<boolean> => {
    const search = await toFuzzOptions(io, all, { ...options, level });
    const { outcome } = await fuzz({
      ...search,
      examples: isInLevel(scenario, level) ? [scenario] : [],
      runs: RUNS_PER_LEVEL,
      timeMs: undefined,
      replicasMax: Math.min(options.maxReplicas ?? Infinity, REPLICAS_MAX),
      shrinkRunsMax: 0,
      signal,
    });
    return outcome === 'conforms';
  };
  const next = await firstFailingLevel(options.level ?? 'kubernetes', (level) =>
    passes(level).catch((error: unknown) => {
      if (!(error instanceof FuzzError)) throw error;
      return false;
    }),
  );
  return signal.aborted ? undefined : levelLine(next);
}
