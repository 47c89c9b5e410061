/** Finds the conformance levels that a control plane passes, after a search has failed. */
import { isStepInLevel, readScenario, type Level } from '../../scenario-runner/index.ts';
import {
  fuzz,
  FuzzError,
  isCustomSystem,
  isSimulated,
  phaseLimitMs,
  TimeLimit,
  type FuzzOptions,
} from '../../scenario-search/index.ts';
import { decidesLevels, firstFailingLevel, levelLine, undecidedLevelLine } from '../conformance/levels.ts';
import type { Io } from '../../../cli/io.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';
import { limitText } from './progress.ts';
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
export async function describeLevels(failed: FailedSearch, interruption: AbortSignal): Promise<string | undefined> {
  const { io, all, options, system } = failed;
  if (isCustomSystem(system) || options.replay !== undefined || options.json === true || !decidesLevels(all))
    return undefined;
  const limit = new TimeLimit(phaseLimitMs({ system, timeMs: options.time }), interruption);
  limit.start();
  const next = await firstFailingLevel(options.level ?? 'kubernetes', async (level) => {
    if (limit.signal.aborted) return false;
    if (!isSimulated(system)) io.err(`fuzz: trying the lower level ${level}${limitText(limit.leftMs())}\n`);
    return passesLevel(failed, level, limit.signal);
  }).finally(() => {
    limit.stop();
  });
  if (interruption.aborted) return undefined;
  return limit.hasExpired() ? undecidedLevelLine(next) : levelLine(next);
}

async function passesLevel(
  { io, all, options, scenario }: FailedSearch,
  level: Level,
  signal: AbortSignal,
): Promise<boolean> {
  try {
    const { outcome } = await fuzz({
      ...(await toFuzzOptions(io, all, { ...options, level })),
      examples: isInLevel(scenario, level) ? [scenario] : [],
      runs: RUNS_PER_LEVEL,
      timeMs: undefined,
      replicasMax: Math.min(options.maxReplicas ?? Infinity, REPLICAS_MAX),
      shrinkRunsMax: 0,
      signal,
    });
    return outcome === 'conforms';
  } catch (error) {
    if (!(error instanceof FuzzError)) throw error;
    return false;
  }
}
