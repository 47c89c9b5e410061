/** Plays one scenario on the system that the options select, and checks its trace. */
import { hasErrors } from '../../../core/base/diagnostics/index.ts';
import { checkTogether, judge } from '../../../checking/gate/index.ts';
import { projectOf } from '../../../cli/gate/project-of.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import { adaptScenario } from '../../kubernetes/index.ts';
import {
  isStepInLevel,
  loadSystem,
  play,
  readScenario,
  uncheckedParts,
  type Level,
  type NotChecked,
  type Played,
  type Scenario,
  type SystemUnderTest,
} from '../../scenario-runner/index.ts';
import type { Exercise } from '../../scenario-search/index.ts';
import { readText, type Problem } from '../../../cli/files/files.ts';
import { warnOfIgnoredKeys } from '../ignored-keys.ts';
import { hasLostEvents } from '../../../cli/input/conclude.ts';
import type { Io } from '../../../cli/io.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';
import { requestHint } from '../target/hints.ts';
import type { TargetOptions } from '../target/options.ts';
import { targetSystem } from '../target/target-system.ts';
import { withAttributeCauses } from '../target/unrecorded-attributes.ts';
import { scenarioOfLevel, specsInLevel } from './levels.ts';

/** The options that decide what is played, and on which system. */
export interface RunOptions extends TargetOptions {
  readonly level: Level;
  readonly system?: string;
  readonly scenario?: string;
  /** In milliseconds. */
  readonly waitTimeout?: number;
}

/** Why there is no run to check. */
export interface Failure {
  readonly message: string;
  readonly hint: string;
}

/** A scenario that was played. */
export interface Run {
  readonly scenario: Scenario;
  readonly played: Extract<Played, { kind: 'played' }>;
  /** The parts of the scenario that the system could not perform. */
  readonly omissions: readonly string[];
  /** For each operation that a diagram needs, why it could not be added to the scenario. */
  readonly lacks?: ReadonlyMap<Exercise, string | undefined>;
  /** The scenario is one that `--fuzz` found to fail. Only its failures are known. */
  readonly isGenerated?: true;
}

/** Reads the scenario of `--scenario`, or else that of the level. */
export async function loadScenario(
  io: Io,
  { level, scenario: file = scenarioOfLevel(level) }: RunOptions,
): Promise<Scenario | Failure | Problem> {
  const text = await readText(file);
  if (typeof text !== 'string') return text;
  const scenario = readScenario(text);
  if (typeof scenario === 'string')
    return { message: `${file}: ${scenario}`, hint: 'see docs/kubernetes/scenarios.md' };
  warnOfIgnoredKeys(io, file, text);
  const above = scenario.steps.findIndex((step) => !isStepInLevel(step, level));
  if (above >= 0)
    return {
      message: `${file}: steps[${above}] is above the level ${level}`,
      hint: 'remove the step, or raise --level',
    };
  return level === 'kubernetes' ? scenario : { name: scenario.name, start: scenario.start, steps: scenario.steps };
}

/** Loads the module of `--system`, or connects to the target. */
export async function chooseSystem(
  io: Io,
  { specs }: LoadedSpecs,
  options: RunOptions,
): Promise<SystemUnderTest | Failure | Problem> {
  if (options.system === undefined) {
    const hint = 'add --system MODULE, --target URL or --kubeconfig FILE';
    const contracts = specs.map(({ contract }) => contract);
    return (await targetSystem(io, options, contracts)) ?? { message: 'no system was given', hint };
  }
  const system = await loadSystem(options.system);
  return typeof system === 'string'
    ? { message: system, hint: 'pass a module that exports `system`; see docs/kubernetes/scenarios.md' }
    : system;
}

/** Plays the parts of the scenario that the system can perform. */
export async function playScenario(
  system: SystemUnderTest,
  written: Scenario,
  { level, waitTimeout }: RunOptions,
  signal: AbortSignal,
): Promise<Run | Extract<Played, { kind: 'failed' }>> {
  const isExternal = system.external === true;
  const { scenario, omissions } = isExternal ? adaptScenario(written) : { scenario: written, omissions: [] };
  const played = await play(system, scenario, { signal, level, awaitTimeoutMs: waitTimeout });
  if (played.kind === 'played') return { scenario, played, omissions: [...omissions, ...(played.unmetFaults ?? [])] };
  return isExternal ? { ...played, hint: requestHint(played.message) } : played;
}

/** The verdict of each diagram, and the parts of them that the trace gives no means to check. */
export function checkDiagrams(
  { specs }: LoadedSpecs,
  { trace, stuck, diagnostics }: Run['played'],
  { timelines = false } = {},
): {
  readonly verdicts: readonly SpecVerdict[];
  readonly notChecked: readonly NotChecked[];
  readonly skipped: ReadonlySet<Contract>;
} {
  const complete = stuck === null && trace.ended && !hasLostEvents(diagnostics);
  const contracts = specs.map(({ contract }) => contract);
  const { skipped, notChecked, unrecorded } = uncheckedParts(contracts, trace);
  // These attributes are listed with what they would check, so they need no note that suspects a typo.
  const knownMissing = notChecked.flatMap(({ needs }) => needs);
  const verdicts = checkTogether(contracts, trace, { complete, timelines, unobserved: skipped, knownMissing });
  return { verdicts: withAttributeCauses(verdicts, contracts, unrecorded, trace), notChecked, skipped };
}

/** Runs the level of `options` without any output. */
export async function passesLevel(
  io: Io,
  all: LoadedSpecs,
  options: RunOptions,
  signal: AbortSignal,
): Promise<boolean> {
  const loaded = specsInLevel(all, options.level);
  const [scenario, system] = [await loadScenario(io, options), await chooseSystem(io, loaded, options)];
  if (!('steps' in scenario && 'start' in system)) return false;
  const run = await playScenario(system, scenario, options, signal);
  if (!('played' in run) || run.played.broken.length > 0 || hasErrors(run.played.diagnostics)) return false;
  return judge(projectOf(loaded, { partial: true }), checkDiagrams(loaded, run.played).verdicts).run.exitCode === 0;
}
