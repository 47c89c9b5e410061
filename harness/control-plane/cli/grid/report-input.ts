/** Turns the result of a grid into the input of the reports. `npm test` uses it too. */
import { counted } from '../../../core/base/text/index.ts';
import { judge, type JudgedRun, type Project } from '../../../checking/gate/index.ts';
import type { JudgedReport } from '../../../cli/output/write-reports.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { withScenarioCounts, type RunGrid, type ScenarioView } from '../../../report/index.ts';
import { judgementFlags } from '../../../cli/hints/judgement-flags.ts';
import { flagsText, shellWord } from '../../../cli/hints/shell-word.ts';
import type { LoadedSpec, LoadedSpecs, SpecOptions } from '../../../cli/input/specs.ts';
import { countsOf, delaysText, GENERAL_ID, type AnyCell, type DiagramGrid, type GridResult } from '../../grid/index.ts';
import { heldInvariants, scenarioView, withInvariants } from '../scenario-view.ts';
import { gridTotals, variedIn } from './totals.ts';
import { failureLines, faultLinesOf } from './failure-lines.ts';
import { logLines, tellingCell } from './node-logs.ts';
import { slowLinksOf } from './slow-links.ts';

/** What was checked, and how to check it again. */
export interface GridContext {
  readonly loaded: LoadedSpecs;
  readonly options: SpecOptions;
  /** Such as `npx asdrawn`. */
  readonly command: string;
  /** The flags that select the system, each after a space. */
  readonly systemFlags: string;
  readonly systemName: string;
  /** The folder in which the logs of nodes are kept. */
  readonly project?: string | undefined;
  /** The arguments that start the server, after a space. They come last. */
  readonly serverArguments?: string;
}

/** Each diagram of a grid beside its spec. */
function withSpecs({ diagrams }: GridResult, { specs }: LoadedSpecs): readonly (readonly [DiagramGrid, LoadedSpec])[] {
  return specs.map((spec, at) => {
    const diagram = diagrams[at];
    if (diagram === undefined) throw new Error('a grid has a result for each contract');
    return [diagram, spec];
  });
}

export const cellsOf = ({ rows }: DiagramGrid): readonly AnyCell[] => rows.flatMap(({ cells }) => cells);

/** The command that plays one scenario again, and checks it against one diagram. */
function replayCommand({ diagram: { file, name } }: LoadedSpec, { id, lateMs }: AnyCell, context: GridContext): string {
  const { loaded, options, command, systemFlags, serverArguments = '' } = context;
  const hasSiblings = loaded.diagrams.filter((other) => other.file === file).length > 1;
  const selection = judgementFlags({ ...options, ...(hasSiblings && { diagram: name }) });
  const quiet = lateMs === undefined ? undefined : `${Math.ceil(lateMs / 1000) + 1}s`;
  const square = flagsText({ 'quiet-period': quiet, replay: id });
  return `${command} conformance ${shellWord(file)}${selection} --grid${systemFlags}${square}${serverArguments}`;
}

/** The lines about the scenario that got stuck or broke an invariant. None if there is no such scenario. */
export function brokenLines(result: GridResult, context: GridContext): readonly string[] {
  const { broken } = result;
  const replay = replayOfBroken(result, context);
  if (broken === undefined || replay === undefined) return [];
  return [`in the scenario "${broken.scenario.name}":`, ...broken.problems, `replay: ${replay}`];
}

function replayOfBroken({ broken }: GridResult, context: GridContext): string | undefined {
  const spec = context.loaded.specs.find(({ contract }) => contract.spec === broken?.verdict.spec);
  return broken && spec && replayCommand(spec, broken, context);
}

/** For a diagram without a failing scenario: the logs of the one that shows why it does not pass, and its faults. */
export async function tellingLines(diagram: DiagramGrid, context: GridContext): Promise<readonly string[]> {
  const cell = tellingCell(diagram);
  const logs = await logLines(cell, diagram.verdict, context);
  const spec = context.loaded.specs.find(({ contract }) => contract.spec === diagram.verdict.spec);
  if (cell?.faultCount === undefined || spec === undefined) return logs;
  return [...faultLinesOf(cell), ...logs, `replay: ${replayCommand(spec, cell, context)}`];
}

/** The notes of a grid as text, with the command that replays its smallest failure. */
export const gridLines = ({ notes, scenario }: RunGrid): readonly string[] =>
  scenario === undefined ? notes : [...notes, `replay: ${scenario.replay}`];

/** Judges `verdicts`, which are those of the result's diagrams with the caller's notes. */
export async function gridReport(
  result: GridResult,
  verdicts: readonly SpecVerdict[],
  project: Project,
  context: GridContext,
): Promise<JudgedReport & { readonly grids: readonly RunGrid[] }> {
  const { loaded } = context;
  const timing = result.fixedTiming === undefined ? [] : [`timing was not varied: ${result.fixedTiming}`];
  const grids: RunGrid[] = [];
  for (const [diagram, spec] of withSpecs(result, loaded)) {
    const notPlayed = diagram.notPlayed.map((line) => `not played: ${line}`);
    const failure = await failureLines(diagram, spec, {
      source: loaded.sources.get(spec.diagram.file) ?? '',
      project: context.project,
      command: context.command,
      replayOf: (cell) => replayCommand(spec, cell, context),
    });
    const notes = [...notPlayed, ...timing, ...failure];
    grids.push({
      ...gridTotals(diagram, result),
      summary: diagram.summary,
      notes,
      notPlayed: [...notPlayed, ...(diagram.skippedStages ?? []).map((name) => `left out: ${name}`)],
      steadyFailure: steadyFailureOf(diagram, spec, context),
      rows: rowsOf(diagram, spec, context),
      scenario: failureView(diagram.smallestFailure, spec, context),
    });
  }
  const withCounts = verdicts.map((verdict, at) => withScenarioCounts(verdict, grids[at]));
  return {
    run: {
      ...(await withBroken(judge(project, withCounts).run, result)),
      varied: variedIn(withCounts),
    },
    grids,
    diagrams: loaded.specs.map(({ diagram }) => diagram),
    errors: loaded.diagnostics.filter(({ severity }) => severity === 'error'),
    sources: loaded.sources,
    scenario: {
      ...(await shownScenario(result)),
      replay: replayOfBroken(result, context),
      subject: `Testing ${context.systemName} against ${counted(grids.length, 'sequence diagram')}`,
      fuzzed: { summary: totals(result), scenarios: [], varied: variedIn(withCounts), fixedTiming: result.fixedTiming },
    },
  };
}

function steadyFailureOf(
  { smallestFailure, repeatingFailure: cell }: DiagramGrid,
  spec: LoadedSpec,
  context: GridContext,
): RunGrid['steadyFailure'] {
  if (cell?.plays === undefined || cell === smallestFailure) return undefined;
  return { replay: replayCommand(spec, cell, context), plays: cell.plays.total };
}

function rowsOf({ rows, smallestFailure }: DiagramGrid, spec: LoadedSpec, context: GridContext): RunGrid['rows'] {
  // Repeats of one schedule have the same ID.
  const smallest = rows
    .flatMap(({ cells }) => cells)
    .find(({ id, verdict }) => id === smallestFailure?.id && verdict.outcome === smallestFailure.verdict.outcome);
  return rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell) => ({
      schedule: cell.schedule.name,
      result: cell.result,
      aliases: [cell.id, cell.scenario.name, delaysText(cell.schedule)],
      slowLinks: slowLinksOf(cell),
      plays: cell.plays,
      hasFaults: cell.faultCount !== undefined,
      isSmallest: cell === smallest,
      verdict: cell.verdict,
      replay: replayCommand(spec, cell, context),
      notes: [...cell.problems, ...descriptionOf(cell)],
    })),
  }));
}

async function withBroken(run: JudgedRun, { broken }: GridResult): Promise<JudgedRun> {
  if (broken === undefined) return run;
  const { played } = await broken.recording();
  return withInvariants(run, { broken: played.broken, notChecked: [] }, played.trace);
}

/** The scenario that the report describes: the first failure, or else the fixed scenario. */
export function shownCell({ diagrams, broken }: GridResult): AnyCell | undefined {
  const [failure = broken] = diagrams.flatMap(({ smallestFailure }) => smallestFailure ?? []);
  return failure ?? diagrams.flatMap(cellsOf).find(({ id }) => id === GENERAL_ID);
}

async function shownScenario(result: GridResult): Promise<ScenarioView> {
  // Each failing diagram has its own scenario in its grid.
  const cell = result.broken ?? shownCell(result);
  if (cell === undefined) return { note: 'see the grid of each diagram', warnings: [], settings: [], steps: [] };
  const { scenario, played } = await cell.recording();
  if (cell.id !== GENERAL_ID || !('held' in played)) return { ...viewOf(scenario), settings: settingsOf(cell) };
  return { ...viewOf(scenario), ...heldInvariants(played, result.reached) };
}

function viewOf(scenario: AnyCell['scenario']): ScenarioView {
  if ('start' in scenario) return scenarioView(scenario, scenario.name);
  const { name, steps, struck = [], answers } = scenario;
  const faults = struck.map((text) => ({ text, effect: '' }));
  const all = [...steps.map((text) => ({ text })), ...faults, ...(answers === undefined ? [] : [{ text: answers }])];
  return { note: name, warnings: [], settings: [], steps: all };
}

const failureView = (cell: AnyCell | undefined, spec: LoadedSpec, context: GridContext): ScenarioView | undefined =>
  cell && {
    ...viewOf(cell.scenario),
    settings: settingsOf(cell),
    replay: replayCommand(spec, cell, context),
  };

function descriptionOf(cell: AnyCell): readonly string[] {
  const steps = viewOf(cell.scenario).steps.map(({ text }) => text);
  return [`Steps: ${steps.join('; ')}`, ...settingsOf(cell).map((setting) => setting.join(': '))];
}

const settingsOf = ({ schedule }: AnyCell): ScenarioView['settings'] => [['Delays', delaysText(schedule) || 'none']];

/** `312 scenarios, with 0 to 12 replicas (seed 1)`. Each square counts, as in the HTML report. */
function totals({ diagrams, seed }: GridResult): string {
  const cells = diagrams.flatMap(cellsOf);
  const counts = new Set(cells.flatMap(({ scenario }) => countsOf(scenario)));
  const range = counts.size > 1 ? `, with ${Math.min(...counts)} to ${Math.max(...counts)} replicas` : '';
  return `${counted(cells.length, 'scenario')}${range} (seed ${seed})`;
}
