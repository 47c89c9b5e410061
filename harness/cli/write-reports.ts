import { withCheckedArrows } from '../checking/checker/index.ts';
import type { Lifeline } from '../diagrams/contract/index.ts';
import { appendFile } from 'node:fs/promises';
import { hasErrors, type Diagnostic, type Read } from '../base/diagnostics/index.ts';
import {
  renderBadge,
  renderSvg,
  reporters,
  reportExitCode,
  type Origin,
  type ReportInput,
  type Suggestion,
} from '../report/index.ts';
import type { Trace } from '../traces/trace/index.ts';
import { judgeRun, neverSeen, type RunVerdict, type SpecVerdict } from '../checking/verdict/index.ts';
import { projectFolder } from './gate/load-config.ts';
import { outputProblem, problem, reasonOf, type Problem } from './files.ts';
import { FILE_REPORTS, isSvgFolder, removeStaleReports, reportFiles, type ReportPaths } from './gate/report-files.ts';
import { repositoryPath } from './gate/repository-path.ts';
import { applySure } from './gate/sure.ts';
import { writeOutput } from './gate/write-output.ts';
import { sourceReader } from './input/source-lines.ts';
import { EXIT_AUTHOR_ERROR, type Io } from './io.ts';
import { nextCommands } from './next-commands.ts';
import { findOrigin } from './origin/find-origin.ts';
import type { LoadedSpecs, SpecOptions } from './specs.ts';
import { printHeldWarnings, printHeldWarningsBriefly, printDiagnostics } from './print-diagnostics.ts';
import type { TraceOptions } from './trace-input.ts';

export { reportFiles };

/** The options that decide the exit code, given the verdicts. */
export interface Gate {
  /** The percentage of arrows, branches and loop counts that must be seen. */
  readonly minCoverage?: number;
  /** A pass becomes inconclusive if something was not checked. */
  readonly sure?: boolean;
  /** Applies the config file's rules. `hasErrors`: some diagrams may have no verdict. */
  readonly policy?: (
    verdicts: readonly SpecVerdict[],
    hasErrors: boolean,
    lifelines?: readonly Lifeline[],
  ) => Read<readonly SpecVerdict[]>;
  /** The policy needs every instance listed in the verdicts. */
  readonly listAll?: boolean;
  /** The trace is only a part of the traffic, so it need not take every arrow that the binding lists as checked. */
  readonly partial?: boolean;
}

export interface ReportFiles extends ReportPaths {
  readonly verbose?: boolean;
  readonly json?: boolean;
  readonly github?: boolean;
  readonly traceUrl?: string;
}

interface Conclusion {
  readonly verdicts: readonly SpecVerdict[];
  readonly sources: ReadonlyMap<string, string>;
  /** The trace or a sample of it, from which binding entries are suggested. */
  readonly example?: () => Promise<Trace>;
  /** Adds remedies to the diagrams that fail. */
  readonly addRemedies?: ((run: RunVerdict) => Promise<RunVerdict>) | undefined;
  /** For the trace of a control plane. */
  readonly addInvariants?: ((run: RunVerdict) => Pick<ReportInput, 'run' | 'scenario'>) | undefined;
  /** Errors other than those in the specs, already printed. They make the exit code 2. */
  readonly errors?: readonly Diagnostic[];
}

/** Applies the gate to the verdicts, writes the reports and returns the exit code. */
export async function conclude(
  io: Io,
  loaded: LoadedSpecs,
  { verdicts, sources, example, addRemedies, addInvariants, errors: otherErrors = [] }: Conclusion,
  options: SpecOptions & TraceOptions & ReportFiles & Gate & { readonly isFromConfig?: boolean },
): Promise<number> {
  const specErrors = loaded.diagnostics.filter(({ severity }) => severity === 'error');
  const gated = applyGate(loaded, verdicts, options);
  printDiagnostics(io, gated.diagnostics, sources);
  const run = gated.value;
  const errors = [...specErrors, ...otherErrors, ...gated.diagnostics.filter(({ severity }) => severity === 'error')];
  const diagrams = loaded.specs.map(({ diagram }) => diagram);
  const canSuggest = options.json !== true && errors.length === 0 && example !== undefined;
  const text = {
    isGate: options.isFromConfig === true,
    commandsFor: nextCommands(io, run.specs, { loaded, sources }, options),
    suggestions: canSuggest ? await suggestionsFor(io, loaded, { run, example }, options) : [],
  };
  const remedied = run.exitCode !== 0 && errors.length === 0 ? await addRemedies?.(run) : undefined;
  const input = { run: remedied ?? run, diagrams, sources, errors, text, ...addInvariants?.(run) };
  return report(io, { ...input, excerptsAt: sourceReader(projectFolder(options)) }, options);
}

/** The result of a run, after the config's rules, the lists of checked arrows and `--sure`. */
export function applyGate(
  loaded: LoadedSpecs,
  verdicts: readonly SpecVerdict[],
  options: SpecOptions & Gate,
): Read<RunVerdict> {
  const lifelines = loaded.specs.flatMap(({ contract }) => contract.lifelines);
  const gated = options.policy?.(verdicts, hasErrors(loaded.diagnostics), lifelines);
  const limited = (gated?.value ?? verdicts).map((verdict, at) => {
    const contract = loaded.specs[at]?.contract;
    return contract === undefined ? verdict : withCheckedArrows(verdict, contract, options.partial === true);
  });
  const run = judgeRun(applySure(limited, loaded, options), undefined, options.minCoverage);
  return { value: run, diagnostics: gated?.diagnostics ?? [] };
}

async function suggestionsFor(
  io: Io,
  loaded: LoadedSpecs,
  { run, example }: { readonly run: RunVerdict; readonly example: () => Promise<Trace> },
  options: SpecOptions & TraceOptions,
): Promise<readonly Suggestion[]> {
  if (run.specs.every((spec) => neverSeen(spec).length === 0)) return [];
  const { suggestBindings } = await import('./unmatched.ts');
  const isEnforced = (_: unknown, index: number): boolean => run.specs[index]?.waiver === undefined;
  return suggestBindings(
    io,
    { ...loaded, specs: loaded.specs.filter(isEnforced) },
    { run: { ...run, specs: run.specs.filter(isEnforced) }, trace: await example() },
    options,
  );
}

/** Writes the requested reports, then prints the verdict. Returns the exit code. */
export async function report(io: Io, verdict: ReportInput, options: ReportFiles): Promise<number> {
  const { traceUrl } = options;
  const origin = await originOf(verdict, options);
  const input = { ...verdict, origin, repositoryPath, ...(traceUrl === undefined ? {} : { traceUrl }) };
  const failed =
    (await writeFiles(io, input, options)) ?? (options.github === true ? await appendJobSummary(input) : null);
  if (failed !== null) {
    // The reports written so far would contradict the exit code.
    await removeStaleReports(reportFiles(options));
    printDiagnostics(io, [failed.problem], input.sources);
    return EXIT_AUTHOR_ERROR;
  }
  if (options.json === true) {
    printHeldWarnings(io);
    io.out(render('json', input));
  } else printText(io, input, options);
  io.onReported?.(reportExitCode(input));
  return reportExitCode(input);
}

/** Only files and the job summary show the origin, so other checks do not wait for git. */
async function originOf({ run }: ReportInput, options: ReportFiles): Promise<Origin | undefined> {
  const outputs = reportFiles(options);
  const hasJobSummary = options.github === true && jobSummaryFile() !== '';
  if (outputs.length === 0 && !hasJobSummary) return undefined;
  return findOrigin({ diagrams: run.specs.map(({ spec }) => spec.file), outputs });
}

const jobSummaryFile = (): string => process.env['GITHUB_STEP_SUMMARY'] ?? '';

/** Lines that a command may print after its report, such as the hint to raise a limit. */
const LATER_LINES = 1;

function printText(io: Io, input: ReportInput, options: ReportFiles): void {
  const verbose = options.verbose === true;
  const sharesScreen = io.warnings?.isHolding === true;
  if (verbose || reportExitCode(input) === 0) printHeldWarnings(io);
  else printHeldWarningsBriefly(io);
  if (options.github === true) io.out(render('github', input));
  const text = {
    ...input.text,
    verbose,
    warnings: io.warnings?.count ?? 0,
    otherLines: LATER_LINES + (sharesScreen ? io.warnings.errorLines : 0),
    footer: FILE_REPORTS.flatMap((name) => (options[name] === undefined ? [] : [`${name}: ${options[name]}`])),
  };
  io.out(render('text', { ...input, colour: io.isColour, text }));
}

async function writeFiles(io: Io, input: ReportInput, paths: ReportPaths): Promise<Problem | null> {
  const blocked = await outputProblem(reportFiles(paths), input.sources.keys());
  if (blocked !== null) return blocked;
  for (const name of FILE_REPORTS) {
    const file = paths[name];
    const failed = file === undefined ? null : await writeReport(io, name, file, input);
    if (failed !== null) return failed;
  }
  return null;
}

async function writeReport(io: Io, name: keyof ReportPaths, path: string, input: ReportInput): Promise<Problem | null> {
  if (name === 'badge') return writeOutput(io, path, await renderBadge(input));
  if (name !== 'svg') return writeOutput(io, path, render(name, input));
  if (!isSvgFolder(path)) return writeOutput(io, path, renderSvg(input));
  return (await import('./gate/svg-folder.ts')).writeSvgFolder(path, input);
}

/** Does nothing outside a GitHub job. */
export async function appendJobSummary(input: ReportInput): Promise<Problem | null> {
  const file = jobSummaryFile();
  if (file === '') return null;
  return appendFile(file, `\n${render('markdown', input)}`).then(
    () => null,
    (error: unknown) =>
      problem('CLI900', file, `cannot write the job summary: ${reasonOf(error)}`, 'check GITHUB_STEP_SUMMARY'),
  );
}

/** Renders a report by the name of its reporter. */
export function render(name: string, input: ReportInput): string {
  const reporter = reporters.find((row) => row.name === name);
  if (reporter === undefined) throw new Error(`there is no reporter "${name}" in the table of reporters`);
  return reporter.render(input);
}
