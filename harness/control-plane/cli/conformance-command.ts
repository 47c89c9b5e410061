import { hasErrors, printable } from '../../core/base/diagnostics/index.ts';
import { judge, type JudgedRun } from '../../checking/gate/index.ts';
import { maskData } from '../../core/base/secrets/index.ts';
import { counted } from '../../core/base/text/index.ts';
import { specWithMissingEvidence, withNotes, type SpecVerdict, type Note } from '../../core/verdict/index.ts';
import {
  checksInLevel,
  LEVELS,
  needsSimulation,
  skippedChecks,
  type Scenario,
  type SystemUnderTest,
} from '../scenario-runner/index.ts';
import type { ScenarioView } from '../../report/index.ts';
import { withExercises, withLack } from './conformance/exercise.ts';
import { decidesLevels, firstFailingLevel, levelLine, scenarioOfLevel, specsInLevel } from './conformance/levels.ts';
import {
  checkDiagrams,
  chooseSystem,
  loadScenario,
  passesLevel,
  playScenario,
  type Failure,
  type Run,
} from './conformance/run.ts';
import { shortFuzz, type Fuzzed } from './conformance/short-fuzz.ts';
import { stallText } from './conformance/stall.ts';
import { outputProblem, type Problem } from '../../cli/files/files.ts';
import { projectOf } from '../../cli/gate/project-of.ts';
import { settleVerdicts } from '../../cli/input/conclude.ts';
import { interruptibleWithDeadline, killable } from '../../cli/lifecycle/interrupt.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../../cli/io.ts';
import { heldInvariants, quotedHits, scenarioView, withInvariants } from './scenario-view.ts';
import { flagsText, shellWord } from '../../cli/hints/shell-word.ts';
import { stopOnErrors } from '../../cli/lifecycle/stop.ts';
import { loadSpecs, type LoadedSpecs } from '../../cli/input/specs.ts';
import { auditBindingHints } from './target/audit-hint.ts';
import { endpointHints } from './target/hints.ts';
import { targetFiles, targetFlags } from './target/options.ts';
import { judgementFlags } from '../../cli/hints/judgement-flags.ts';
import { withShippedSpecs } from './target/default-specs.ts';
import { printDiagnostics } from '../../cli/output/print-diagnostics.ts';
import { gridCommand, type GridFlags } from './grid/command.ts';
import { isAboutControlPlane, NO_CONTROL_PLANE } from './grid/subject.ts';
import { withConfig } from './server/config.ts';
import { serverArguments } from './server/options.ts';
import { withServer } from './server/start.ts';
import { withTrailingDiagrams } from './server/trailing-diagrams.ts';
import { report, reportFiles } from '../../cli/output/write-reports.ts';
import { savedTrace } from '../../cli/gate/saved-trace.ts';
import { writeOutput } from '../../cli/gate/write-output.ts';

export type ConformanceOptions = GridFlags;

interface Context {
  readonly io: Io;
  readonly options: ConformanceOptions;
  /** The diagrams of every level. `loaded` has those of the chosen one. */
  readonly all: LoadedSpecs;
  readonly loaded: LoadedSpecs;
  readonly system: SystemUnderTest;
  readonly replay: string;
}

/** The run to report, which is a generated one if that failed, or the reason why there is none. */
type Result = (
  | { readonly run: Run; readonly verdict: JudgedRun; readonly fuzzed?: Fuzzed }
  | { readonly failure: Failure | Problem; readonly hasStarted: boolean }
) & { readonly levels?: string };

const GRID_FLAGS = ['bail', 'quick', 'seed', 'slow', 'outage', 'keep-logs', 'replay'];
const keyOf = (flag: string): string => flag.replace(/-(.)/gu, (_, letter: string) => letter.toUpperCase());

/** `asdrawn conformance`: runs a scenario on a control plane and checks its trace. Returns the exit code. */
export async function conformanceCommand(
  io: Io,
  named: readonly string[],
  given: Partial<ConformanceOptions>,
): Promise<number> {
  const { paths: specs, flags } = withTrailingDiagrams(named, given);
  const settings = await withConfig(io, specs, flags);
  const stray = settings.flags.grid === true ? undefined : GRID_FLAGS.find((name) => keyOf(name) in flags);
  if (stray !== undefined) return fail(io, { message: `--${stray} is an option of the grid`, hint: 'add --grid' });
  const { paths, options } = withShippedSpecs<ConformanceOptions>(settings.paths, {
    level: 'kubernetes',
    ...settings.flags,
  });
  const all = await loadSpecs(paths, options);
  stopOnErrors(io, settings.unmatchedGlobs());
  // As in `check`, a diagram with an error fails the run, but the others still get their verdicts.
  if (printDiagnostics(io, all.diagnostics, all.sources) && all.specs.length === 0) return EXIT_AUTHOR_ERROR;
  const loaded = specsInLevel(all, options.level);
  if (loaded.specs.length === 0 && all.specs.length > 0)
    return fail(io, { message: `every diagram is above the level ${options.level}`, hint: 'raise --level' });
  // A replay finds the config's diagrams again, whose globs are more than their folders.
  const replay = replayCommand(io, specs.length < settings.paths.length ? [] : paths, options);
  const inputs = { io, options, all, loaded, replay };
  return options.nodes === undefined ? runCommand(inputs, { isGridAlone: isGridAlone(flags) }) : playNodes(inputs);
}

async function playNodes({ io, loaded, options }: Omit<Context, 'system'>): Promise<number> {
  const blocked = await blockedOutput(loaded, options);
  return blocked === null ? gridCommand(io, loaded, options) : fail(io, blocked);
}

/** The scenario of `--level` or `--scenario` must pass before the grid is played. */
const isGridAlone = ({ grid, level, scenario, replay }: Partial<ConformanceOptions>): boolean =>
  grid === true && ((level ?? scenario) === undefined || replay !== undefined);

async function runCommand(inputs: Omit<Context, 'system'>, mode: { readonly isGridAlone: boolean }): Promise<number> {
  const { io, options, loaded } = inputs;
  if (options.grid === true && !loaded.specs.some(isAboutControlPlane)) return fail(io, NO_CONTROL_PLANE);
  const scenario = await loadScenario(io, options);
  if (!('steps' in scenario)) return fail(io, scenario);
  const blocked = await blockedOutput(loaded, options);
  if (blocked !== null) return fail(io, blocked);
  return withServer(io, options, async () => {
    if (mode.isGridAlone) return gridCommand(io, loaded, options, scenario);
    const system = await chooseSystem(io, loaded, options);
    return 'start' in system ? runLevel({ ...inputs, system }, scenario) : fail(io, system);
  });
}

async function runLevel(context: Context, scenario: Scenario): Promise<number> {
  const { io, options, loaded, system } = context;
  const { result, interrupted } = await interruptibleWithDeadline(io, async ({ signal, code }) => ({
    result: await withLevels(context, await playAndCheck(context, scenario, signal), signal),
    interrupted: code(),
  }));
  const playsGrid = options.grid === true && 'verdict' in result && result.verdict.exitCode === 0;
  if (interrupted === null) return playsGrid ? gridCommand(io, loaded, options, scenario) : publish(context, result);
  io.err(
    `asdrawn: interrupted; the ${system.external === true ? 'run' : 'system'} was stopped and nothing was checked\n`,
  );
  return interrupted;
}

async function blockedOutput({ sources }: LoadedSpecs, options: ConformanceOptions): Promise<Problem | null> {
  const inputs = [...sources.keys(), options.scenario ?? scenarioOfLevel(options.level), ...targetFiles(options)];
  const reports = reportFiles(options);
  return (
    (await outputProblem(reports, inputs)) ??
    outputProblem([options.saveTrace], [...inputs, ...reports, options.system ?? ''], { replaces: 'trace' })
  );
}

async function playAndCheck(context: Context, scenario: Scenario, signal: AbortSignal): Promise<Result> {
  const { io, system, loaded, options } = context;
  const fixed = await playScenario(system, scenario, options, signal);
  const run = 'played' in fixed ? await withExercises(context, fixed, signal) : fixed;
  if (!('played' in run)) return { failure: run, hasStarted: run.isDuringSteps === true };
  const verdict = await killable(() => verdictOf(context, run));
  if (verdict.exitCode !== 0 || options.fuzz === undefined || options.grid === true) return { run, verdict };
  const fuzzed = await shortFuzz(io, system, loaded, { ...options, runs: options.fuzz, signal });
  if ('hint' in fuzzed) return { failure: fuzzed, hasStarted: true };
  return 'played' in fuzzed ? { run: fuzzed, verdict: verdictOf(context, fuzzed) } : { run, verdict, fuzzed };
}

/** Adds which levels pass. After a failure, that takes a run of each lower level. */
async function withLevels({ io, all, options }: Context, result: Result, signal: AbortSignal): Promise<Result> {
  const { level, scenario, json } = options;
  if (scenario !== undefined || json === true || !decidesLevels(all) || signal.aborted) return result;
  if ('verdict' in result && result.verdict.exitCode === 0) {
    const next = LEVELS[LEVELS.indexOf(level) + 1];
    return next === undefined ? result : { ...result, levels: levelLine(next) };
  }
  if ('run' in result && !needsLowerLevels(result.run)) return result;
  const next = await firstFailingLevel(level, (lower) => passesLevel(io, all, { ...options, level: lower }, signal));
  // A system that starts at no level has another problem than a missing feature.
  const isUnusable = next === LEVELS[0] && 'failure' in result && !result.hasStarted;
  return isUnusable ? result : { ...result, levels: levelLine(next) };
}

/** A generated scenario runs only after the fixed one has passed, and an unusable trace is reported without levels. */
const needsLowerLevels = ({ isGenerated, played }: Run): boolean => !isGenerated && !hasErrors(played.diagnostics);

function verdictOf({ io, loaded, options, replay }: Context, run: Run): JudgedRun {
  const { scenario, played, omissions, isGenerated } = run;
  const { trace, stuck, diagnostics } = played;
  const checked = checkDiagrams(loaded, played, { timelines: options.html !== undefined });
  const verdicts = settleVerdicts(io, loaded, checked.verdicts, diagnostics);
  const noted = verdicts
    .map((verdict, at) => withLack(verdict, loaded.specs[at]?.contract, run))
    .map((verdict) => withRunNotes(verdict, omissions, stuck));
  // A stuck system may only be slow, so its final state does not count as a violation. Events always do.
  const broken = played.broken.filter(({ events }) => stuck === null || events !== undefined);
  const skipped = checksInLevel(
    played.broken.length === 0 && !isGenerated ? skippedChecks(played) : played.notChecked,
    options.level,
  );
  const notChecked = [...skipped.filter(({ name }) => !needsSimulation(name)), ...checked.notChecked];
  const gated = isGenerated ? noted.map(excuseUnexercised) : noted;
  const judged = judge(projectOf(loaded, { ...options, partial: true }), gated).run;
  return {
    ...withInvariants({ ...judged, replay }, { broken, notChecked }, trace),
    ...(stuck !== null && { stuck: stallText(scenario.steps, stuck, played.stall) }),
  };
}

/** The fixed scenario has passed, and the smallest failing one need not reach every diagram. */
const excuseUnexercised = (verdict: SpecVerdict): SpecVerdict =>
  verdict.outcome === 'vacuous'
    ? { ...verdict, waiver: { kind: 'unexercised', reason: 'the failing random scenario does not reach it' } }
    : verdict;

async function publish(context: Context, result: Result): Promise<number> {
  const { io, options, loaded } = context;
  if ('failure' in result) {
    const code = fail(io, result.failure);
    if (result.levels !== undefined) io.err(`${result.levels}\n`);
    return code;
  }
  const { run, verdict, fuzzed, levels } = result;
  const { scenario, played, omissions } = run;
  const unsaved =
    options.saveTrace === undefined
      ? null
      : await writeOutput(io, options.saveTrace, savedTrace(played.trace, loaded.specs));
  if (unsaved !== null) return fail(io, unsaved);
  if (printDiagnostics(io, played.diagnostics, loaded.sources)) return EXIT_AUTHOR_ERROR;
  for (const line of omissions) io.err(`${printable(line)}\n`);
  const view: ScenarioView = {
    ...scenarioView(scenario, scenario.name, omissions, quotedHits(played.hits ?? [], played.trace)),
    ...heldInvariants(played, fuzzed?.reached),
    subject: subjectOf(context),
    fuzzed,
    levels,
  };
  const diagrams = loaded.specs.map(({ diagram }) => diagram);
  const errors = loaded.diagnostics.filter(({ severity }) => severity === 'error');
  const code = await report(io, { run: verdict, errors, diagrams, sources: loaded.sources, scenario: view }, options);
  if (code !== 0) for (const hint of hintsFor(context, played, verdict)) io.err(`hint: ${printable(hint)}\n`);
  return code;
}

function subjectOf({ system, loaded, all, options }: Context): string {
  const level = options.scenario === undefined && decidesLevels(all) ? `, at the level ${options.level}` : '';
  const diagrams = counted(loaded.specs.length, 'sequence diagram');
  return `Testing the message order of "${system.name.replace(/^the run on /, '')}" against ${diagrams}${level}`;
}

function hintsFor({ io, loaded, options }: Context, played: Run['played'], { specs }: JudgedRun): readonly string[] {
  // A reply that was a refusal is not missing from the trace.
  const isRefusal = played.broken.some(({ invariant }) => invariant === 'failures-respected');
  const contracts = loaded.specs.map(({ contract }) => contract).filter((_, at) => specs[at]?.outcome !== 'conforms');
  const mayLackEvents = options.endpoint !== undefined && !isRefusal && contracts.length > 0;
  return [
    ...auditBindingHints(played.trace, options),
    ...(mayLackEvents ? maskData(endpointHints(io.command, contracts, played, options.level)) : []),
  ];
}

/** Adds notes on the omitted parts of the scenario. If the scenario did not finish, the diagram cannot conform. */
function withRunNotes(verdict: SpecVerdict, omissions: readonly string[], stuck: string | null): SpecVerdict {
  const note: Note = { kind: 'untried', text: omissions.join('; '), skipped: 'not played: steps of the scenario' };
  const noted = withNotes(verdict, omissions.length === 0 ? [] : [note]);
  if (stuck === null || verdict.outcome !== 'conforms') return noted;
  return specWithMissingEvidence(noted, `the scenario got stuck: ${stuck}`);
}

function replayCommand(io: Io, paths: readonly string[], options: ConformanceOptions): string {
  const { system, scenario, level, fuzz, minCoverage, waitTimeout, sure } = options;
  return [
    [`${io.command} conformance`, ...paths.map(shellWord)].join(' '),
    targetFlags(options),
    flagsText({ system, scenario, 'wait-timeout': waitTimeout === undefined ? undefined : `${waitTimeout}ms` }),
    flagsText({ level: level === 'kubernetes' ? undefined : level, fuzz }),
    judgementFlags(options),
    flagsText({ 'min-coverage': minCoverage, sure }),
    serverArguments(options),
  ].join('');
}

function fail(io: Io, failure: Failure | Problem): number {
  if ('problem' in failure) printDiagnostics(io, [failure.problem], new Map());
  else io.err(`asdrawn: ${printable(failure.message)}\nhint: ${failure.hint}\n`);
  return EXIT_AUTHOR_ERROR;
}
