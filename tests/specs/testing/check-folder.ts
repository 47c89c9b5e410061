/** Checks the reference control plane against every diagram in a folder, with a separate result for each. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { renderDiagnostic, type Diagnostic } from '../../../harness/core/base/diagnostics/index.ts';
import { counted } from '../../../harness/core/base/text/index.ts';
import { NEEDS_REVIEW, type Contract } from '../../../harness/core/contract/index.ts';
import { runOf } from '../../../harness/checking/gate/index.ts';
import { skippedDiagrams } from '../../../harness/cli/gate/project-of.ts';
import { defaultScenario } from '../../../harness/cli/input/shipped-specs.ts';
import type { Io } from '../../../harness/cli/io.ts';
import { loadSpecs, type LoadedSpec, type LoadedSpecs } from '../../../harness/cli/input/specs.ts';
import { report, type JudgedReport } from '../../../harness/cli/output/write-reports.ts';
import { controlPlane } from '../../../harness/control-plane/cli/index.ts';
import { brokenLines, gridLines, gridReport } from '../../../harness/control-plane/cli/grid/report-input.ts';
import { gridProgress } from '../../../harness/control-plane/cli/grid/progress.ts';
import type { Simulator } from '../../../harness/control-plane/grid/index.ts';
import { readScenario, type Scenario } from '../../../harness/control-plane/scenario-runner/index.ts';
import { withUniqueNames } from '../../../harness/report/wording/unique-names.ts';
import { specsText } from '../../../harness/report/index.ts';
import { withBriefDifferences } from './brief-differences.ts';
import { withSpecsGate } from './gate.ts';
import { playChanged } from './play-changed.ts';
import { StoredPlays } from './stored-plays.ts';

/** The diagrams of a folder, and their tests. */
export interface Folder {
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
  /** The report. */
  readonly html: string;
  /** Default: the stored plays. */
  readonly simulator?: Simulator;
  /** The number of random schedules for each row, and of generated scenarios for each diagram. */
  readonly randomCount: number;
  /** Makes each channel slow at every replica count, which takes about three times as long. */
  readonly isFull?: boolean;
  /** Selects tests by their titles, as Jest's `-t` does. Default: all. */
  readonly pattern?: RegExp;
  /** A folder with the results of earlier runs of the same code. */
  readonly cache?: string | undefined;
  readonly printProgress?: (line: string) => void;
}

const INVARIANTS_TEST = 'the simulated scenarios end, and the invariants hold';
const DIFFERS = 'The diagram differs from what the reference control plane does';
const UNCHECKED = 'No scenario contradicts the diagram, but not all of it could be checked';
const REFERENCE = {
  options: {},
  command: 'npm run -s asdrawn --',
  systemFlags: ' --system reference-impl/simulation/index.ts',
  systemName: 'the reference control plane',
};

/** Names a test for each diagram, one for each other file that cannot be read, and one for the scenarios themselves. */
export async function loadFolder(folder: string): Promise<Folder> {
  // A search of the package's `specs` leaves out `lifecycle` unless it is named.
  const paths = [folder, ...[join(folder, 'lifecycle')].filter(existsSync)];
  const loaded = await loadSpecs(paths, { vocabulary: true, bindsShippedCopies: true });
  const named = withUniqueNames(loaded.specs.map((spec) => ({ name: nameOf(spec.diagram), spec })));
  const titles = new Map([
    ...named.map(({ name, spec }) => [name, `${name} (${factsOf(spec.contract, loaded).join(', ')})`] as const),
    ...[...unreadable(loaded).keys(), INVARIANTS_TEST].map((name) => [name, name] as const),
  ]);
  return { loaded, titles, diagrams: new Map(named.map(({ name, spec }) => [name, spec])) };
}

/** Plays the grid of the selected diagrams on the simulation, and writes the HTML report. */
export async function checkFolder(folder: Folder, options: FolderOptions): Promise<FolderResult> {
  if (options.simulator !== undefined) return checkOn(options.simulator, folder, options);
  const plays = await StoredPlays.open();
  return checkOn(plays, folder, options).finally(() => plays.close());
}

async function checkOn(simulator: Simulator, folder: Folder, options: FolderOptions): Promise<FolderResult> {
  const { html, randomCount, pattern = /^/, printProgress = () => undefined } = options;
  rmSync(html, { force: true });
  const { loaded, diagrams, titles } = select(folder, pattern);
  if (titles.size === 0) return { failures: new Map(), summary: '' };
  const grid = {
    contracts: loaded.specs.map(({ contract }) => contract),
    general: generalScenario(),
    randomSchedules: randomCount,
    generated: randomCount,
    quick: options.isFull !== true,
    onProgress: gridProgress(ioOf(printProgress)).update,
  };
  const result = await playChanged(grid, simulator, options.cache);
  const context = { ...REFERENCE, loaded };
  const input = await gridReport(
    result,
    result.diagrams.map(({ verdict }) => withSpecsGate(verdict)),
    // A skipped file fails a test of its own, and so blocks no diagram.
    { contracts: grid.contracts, sure: true },
    context,
  );
  const failures = new Map([...diagrams.keys()].map((name, at) => [name, failureText(input, at)]));
  for (const [name, text] of unreadable(loaded)) failures.set(name, text + (failures.get(name) ?? ''));
  failures.set(INVARIANTS_TEST, brokenLines(result, context).join('\n'));
  const shown = titles.size < folder.titles.size ? asPartial(input, folder, pattern) : input;
  const summary = (await writeReport(loaded, shown, html)) + reuseLine(diagrams.size, result.reusedCount);
  return { failures: attributeToSelected(failures, titles), summary };
}

/** The part of a folder that the matching tests need. The test of the invariants needs every diagram's scenarios. */
function select(folder: Folder, pattern: RegExp): Folder {
  if (pattern.test(INVARIANTS_TEST)) return folder;
  const { loaded } = folder;
  const titles = new Map([...folder.titles].filter(([, title]) => pattern.test(title)));
  const diagrams = new Map([...folder.diagrams].filter(([name]) => titles.has(name)));
  // A problem without an owner, such as a misnamed binding, may concern any diagram.
  const diagnostics = loaded.diagnostics.filter((problem) => {
    const owner = ownerOf(problem, loaded);
    return owner === undefined || titles.has(owner);
  });
  return { titles, diagrams, loaded: { ...loaded, diagnostics, specs: [...diagrams.values()] } };
}

/** A failure whose own test is skipped, such as a broken invariant, fails the selected tests instead. */
function attributeToSelected(failures: FolderResult['failures'], titles: Folder['titles']): FolderResult['failures'] {
  const ofSkipped = [...failures].flatMap(([name, text]) => (titles.has(name) ? [] : [text])).join('');
  return new Map([...failures].filter(([name]) => titles.has(name)).map(([name, text]) => [name, text + ofSkipped]));
}

function asPartial(input: JudgedReport, { loaded }: Folder, pattern: RegExp): JudgedReport {
  const { run, scenario, grids = [] } = input;
  if (scenario === undefined) throw new Error("a grid's report has a scenario");
  const share = `${run.specs.length} of ${counted(loaded.diagrams.length, 'sequence diagram')}`;
  const subject = `Partial run (-t ${pattern.source}): testing ${REFERENCE.systemName} against ${share}`;
  return {
    ...input,
    scenario: { ...scenario, subject },
    // The report of a failure does not show the subject.
    grids: grids.map((grid) => ({ ...grid, notes: [subject, ...grid.notes] })),
  };
}

function reuseLine(total: number, reusedCount: number): string {
  if (reusedCount === 0) return '';
  return `played ${counted(total - reusedCount, 'diagram')}, and reused the results of ${reusedCount} that did not change\n`;
}

/** Empty if the diagram passes. */
function failureText({ run, grids = [], sources }: JudgedReport, at: number): string {
  const [verdict, grid] = [run.specs[at], grids[at]];
  if (verdict === undefined || grid === undefined) throw new Error('each diagram has a verdict and a grid');
  if (verdict.outcome === 'conforms') return '';
  const heading = verdict.outcome === 'violates' ? `${DIFFERS}.\n${grid.summary}` : `${UNCHECKED}.`;
  const text = specsText({ run: runOf([verdict]), sources, isOfScenario: true, text: { hasOwnNextStep: true } });
  return `${heading}\n\n${text}\n${gridLines(grid).join('\n')}\n`;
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

/** Returns the text of the report for a terminal. */
async function writeReport(loaded: LoadedSpecs, input: JudgedReport, html: string): Promise<string> {
  const output: string[] = [];
  const { subject, fuzzed } = input.scenario ?? {};
  const io = ioOf((text) => void output.push(text));
  // Each failing test has printed its own explanation.
  const isPass = (await report(io, input, { html })) === 0;
  const skipped = loaded.passedOver.map((file) => `${file} has no test, because its numbered list has no binding\n`);
  const text = isPass ? withBriefDifferences(output.join('')) : `${subject}, in ${fuzzed?.summary}\nhtml: ${html}\n`;
  return skipped.join('') + text;
}

const ioOf = (print: (text: string) => void): Io => ({
  out: print,
  err: print,
  annotate: print,
  controlPlane,
  openStdin: () => [],
  isColour: false,
  command: REFERENCE.command,
});

/** The problems of the files and diagrams that have no verdict, by the name of their test. */
function unreadable(loaded: LoadedSpecs): ReadonlyMap<string, string> {
  const problems = [...loaded.diagnostics.filter(({ severity }) => severity === 'error'), ...skippedDiagrams(loaded)];
  const texts = new Map<string, string>();
  for (const problem of problems) {
    const name = ownerOf(problem, loaded) ?? problem.file;
    texts.set(name, `${texts.get(name) ?? ''}${textOf(problem, loaded)}\n`);
  }
  return texts;
}

/** The name of the diagram that has no verdict because of this problem. */
function ownerOf(problem: Diagnostic, loaded: LoadedSpecs): string | undefined {
  const text = textOf(problem, loaded);
  const owner = [...(loaded.refused ?? [])].find(([, own]) => own.some((one) => textOf(one, loaded) === text));
  return owner && nameOf(owner[0]);
}

const textOf = (problem: Diagnostic, { sources }: LoadedSpecs): string =>
  renderDiagnostic(problem, sources.get(problem.file));
