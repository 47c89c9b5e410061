/** Checks the reference control plane against every diagram in a folder, with a separate result for each. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { renderDiagnostic, type Diagnostic } from '../../../harness/core/base/diagnostics/index.ts';
import { counted } from '../../../harness/core/base/text/index.ts';
import { NEEDS_REVIEW, type Contract } from '../../../harness/core/contract/index.ts';
import { judgeRun } from '../../../harness/core/verdict/index.ts';
import { skippedDiagrams } from '../../../harness/cli/gate/sure.ts';
import { defaultScenario } from '../../../harness/cli/input/shipped-specs.ts';
import { shellWord } from '../../../harness/cli/shell-word.ts';
import { loadSpecs, type LoadedSpec, type LoadedSpecs } from '../../../harness/cli/specs.ts';
import { report } from '../../../harness/cli/write-reports.ts';
import { controlPlane } from '../../../harness/control-plane/cli/index.ts';
import { heldInvariants, scenarioView, withInvariants } from '../../../harness/control-plane/cli/scenario-view.ts';
import { readScenario, type Scenario } from '../../../harness/control-plane/scenario-runner/index.ts';
import { withUniqueNames } from '../../../harness/report/unique-names.ts';
import { checkDiagram, replayCommand, saveScenario, type Context, type DiagramResult } from './check-diagram.ts';
import { problemsOf, Simulator, type Run } from './simulator.ts';

/** The diagrams of a folder, and their tests. */
export interface Folder {
  readonly paths: readonly string[];
  readonly loaded: LoadedSpecs;
  /** By the name of their test. */
  readonly diagrams: ReadonlyMap<string, LoadedSpec>;
  /** The title of each test, by its name. */
  readonly titles: ReadonlyMap<string, string>;
}

export interface FolderResult {
  /** By the name of the test. Empty for one that passes. */
  readonly failures: ReadonlyMap<string, string>;
  readonly summary: string;
}

export interface FolderOptions {
  /** The report. The scenarios of failures are saved beside it. */
  readonly html: string;
  /** The number of random schedules for an operation on one or two pods. */
  readonly randomCount: number;
}

const INVARIANTS_TEST = 'the simulated runs end, and the invariants hold';

/** Names a test for each diagram, one for each other file that cannot be read, and one for the runs themselves. */
export async function loadFolder(folder: string): Promise<Folder> {
  // A search of the package's `specs` leaves out `lifecycle` unless it is named.
  const paths = [folder, ...[join(folder, 'lifecycle')].filter(existsSync)];
  const loaded = await loadSpecs(paths, { vocabulary: true, bindsShippedCopies: true });
  const named = withUniqueNames(loaded.specs.map((spec) => ({ name: nameOf(spec.diagram), spec })));
  const titles = new Map([
    ...named.map(({ name, spec }) => [name, `${name} (${factsOf(spec.contract, loaded).join(', ')})`] as const),
    ...[...unreadable(loaded).keys(), INVARIANTS_TEST].map((name) => [name, name] as const),
  ]);
  return { paths, loaded, titles, diagrams: new Map(named.map(({ name, spec }) => [name, spec])) };
}

/** Plays each diagram's operations on the simulation, and writes the HTML report. */
export async function checkFolder(folder: Folder, { html, randomCount }: FolderOptions): Promise<FolderResult> {
  const { loaded, diagrams, paths } = folder;
  const scenarioFolder = join(dirname(html), 'failed-scenarios');
  for (const stale of [html, scenarioFolder]) rmSync(stale, { force: true, recursive: true });
  const context = { loaded, scenarioFolder, randomCount, simulator: new Simulator(), general: generalScenario() };
  const general = await context.simulator.run(context.general);
  const results = new Map<string, DiagramResult>();
  for (const [name, spec] of diagrams) results.set(name, await checkDiagram(name, spec, context));
  const failures = new Map([...results].map(([name, { failure }]) => [name, failure]));
  for (const [name, text] of unreadable(loaded)) failures.set(name, text + (failures.get(name) ?? ''));
  const runs = await context.simulator.runs();
  const broken = runs.find(({ played }) => problemsOf(played).length > 0);
  failures.set(INVARIANTS_TEST, broken === undefined ? '' : runFailure(broken, paths, context));
  return {
    failures,
    summary: await writeReport(loaded, [...results.values()], { runs, shown: broken ?? general }, html),
  };
}

/** The conformance scenario. */
export function generalScenario(): Scenario {
  const scenario = readScenario(readFileSync(defaultScenario(), 'utf8'));
  if (typeof scenario === 'string') throw new Error(`${defaultScenario()}: ${scenario}`);
  return scenario;
}

const nameOf = ({ file, name }: { readonly file: string; readonly name: string }): string =>
  name === basename(file) ? file : `${file}: ${name}`;

/** `9 arrows`, `1 outside the trace`, and so on. */
function factsOf({ drawn, notes, spec }: Contract, { borrowed }: LoadedSpecs): readonly string[] {
  const unchecked = notes.filter(({ kind }) => kind === 'unobservable' || kind === 'absent');
  const unread = unchecked.filter(({ reason }) => reason === NEEDS_REVIEW).length;
  const binding = borrowed?.get(spec.file);
  return [
    counted(drawn.length, spec.dialect === 'steps' ? 'step' : 'arrow'),
    `${unchecked.length - unread} outside the trace`,
    ...(unread === 0 ? [] : [`${unread} unread`]),
    ...(binding === undefined ? [] : [`with the binding ${binding}`]),
  ];
}

function runFailure({ scenario, played }: Run, paths: readonly string[], context: Context): string {
  const replay = replayCommand(paths.map(shellWord), saveScenario('invariants', scenario, context));
  return [`in the run "${scenario.name}":`, ...problemsOf(played), `replay: ${replay}`].join('\n');
}

/** Returns the text of the report for a terminal. `shown` is the run whose invariants are reported. */
async function writeReport(
  loaded: LoadedSpecs,
  results: readonly DiagramResult[],
  { runs, shown: { scenario, played } }: { readonly runs: readonly Run[]; readonly shown: Run },
  html: string,
): Promise<string> {
  const output: string[] = [];
  const print = (text: string): void => void output.push(text);
  const subject = `Testing the reference control plane against ${counted(results.length, 'sequence diagram')}`;
  const fuzzed = { summary: `${counted(runs.length, 'simulated run')} of their operations`, scenarios: [] };
  const reached = runs.flatMap((run) => run.played.reached);
  const input = {
    run: withInvariants(judgeRun(results.map(({ verdict }) => verdict)), { ...played, notChecked: [] }, played.trace),
    grids: results.map(({ grid }) => grid),
    diagrams: loaded.specs.map(({ diagram }) => diagram),
    errors: loaded.diagnostics.filter(({ severity }) => severity === 'error'),
    sources: loaded.sources,
    scenario: { ...scenarioView(scenario, scenario.name), ...heldInvariants(played, reached), subject, fuzzed },
  };
  const io = {
    out: print,
    err: print,
    controlPlane,
    openStdin: () => [],
    isColour: false,
    command: 'npm run -s asdrawn --',
  };
  // Each failing test has printed its own explanation.
  const isPass = (await report(io, input, { html })) === 0;
  const skipped = loaded.passedOver.map((file) => `${file} has no test, because its numbered list has no binding\n`);
  return skipped.join('') + (isPass ? output.join('') : `${subject}, in ${fuzzed.summary}\nhtml: ${html}\n`);
}

/** The problems of the files and diagrams that have no verdict, by the name of their test. */
function unreadable(loaded: LoadedSpecs): ReadonlyMap<string, string> {
  const problems = [...loaded.diagnostics.filter(({ severity }) => severity === 'error'), ...skippedDiagrams(loaded)];
  const textOf = (problem: Diagnostic): string => renderDiagnostic(problem, loaded.sources.get(problem.file));
  const texts = new Map<string, string>();
  for (const problem of problems) {
    const owner = [...(loaded.refused ?? [])].find(([, own]) => own.map(textOf).includes(textOf(problem)));
    const name = owner === undefined ? problem.file : nameOf(owner[0]);
    texts.set(name, `${texts.get(name) ?? ''}${textOf(problem)}\n`);
  }
  return texts;
}
