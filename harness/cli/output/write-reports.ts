import { appendFile } from 'node:fs/promises';
import {
  renderBadge,
  renderSvg,
  reporters,
  reportExitCode,
  type Origin,
  type ReportInput,
} from '../../report/index.ts';
import type { JudgedRun } from '../../checking/gate/index.ts';
import { outputProblem, problem, reasonOf, type Problem } from '../files/files.ts';
import { FILE_REPORTS, isSvgFolder, removeStaleReports, reportFiles, type ReportPaths } from '../gate/report-files.ts';
import { repositoryPath } from '../gate/repository-path.ts';
import { writeOutput } from '../gate/write-output.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../io.ts';
import { findOrigin } from '../origin/find-origin.ts';
import { printHeldWarnings, printHeldWarningsBriefly, printDiagnostics } from './print-diagnostics.ts';

export { reportFiles };

export interface ReportFiles extends ReportPaths {
  readonly verbose?: boolean;
  readonly json?: boolean;
  readonly github?: boolean;
  readonly traceUrl?: string;
  readonly junitNames?: 'fixed' | 'diagram';
}

/** A command reports only what the gate has judged. */
export interface JudgedReport extends ReportInput {
  readonly run: JudgedRun;
}

/** Writes the requested reports, then prints the verdict. Returns the exit code. */
export async function report(io: Io, verdict: JudgedReport, options: ReportFiles): Promise<number> {
  const { traceUrl, junitNames } = options;
  const origin = await originOf(verdict, options);
  const text = { ...verdict.text, warnings: io.warnings?.count ?? 0 };
  const input = {
    ...verdict,
    text,
    origin,
    repositoryPath,
    junitNames,
    ...(traceUrl === undefined ? {} : { traceUrl }),
  };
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

function printText(io: Io, input: JudgedReport, options: ReportFiles): void {
  const verbose = options.verbose === true;
  const sharesScreen = io.warnings?.isHolding === true;
  if (verbose || reportExitCode(input) === 0) printHeldWarnings(io);
  else printHeldWarningsBriefly(io);
  if (options.github === true) io.annotate(render('github', input));
  const files = FILE_REPORTS.flatMap((name) => (options[name] === undefined ? [] : [`${name}: ${options[name]}`]));
  const text = {
    ...input.text,
    verbose,
    hasWholeTexts: verbose || io.ask !== undefined,
    otherLines: LATER_LINES + (sharesScreen ? io.warnings.errorLines : 0),
    footer: [...(input.text?.footer ?? []), ...files],
  };
  (io.printReport ?? io.out)(render('text', { ...input, colour: io.isColour, text }));
}

async function writeFiles(io: Io, input: JudgedReport, paths: ReportPaths): Promise<Problem | null> {
  const blocked = await outputProblem(reportFiles(paths), input.sources.keys());
  if (blocked !== null) return blocked;
  for (const name of FILE_REPORTS) {
    const file = paths[name];
    const failed = file === undefined ? null : await writeReport(io, name, file, input);
    if (failed !== null) return failed;
  }
  return null;
}

async function writeReport(
  io: Io,
  name: keyof ReportPaths,
  path: string,
  input: JudgedReport,
): Promise<Problem | null> {
  if (name === 'svg' && isSvgFolder(path))
    return (await import('../gate/svg-folder.ts')).writeSvgFolder(io, path, input);
  const content = name === 'badge' ? await renderBadge(input) : name === 'svg' ? renderSvg(input) : render(name, input);
  return writeOutput(io, path, { kind: 'report', content });
}

/** Does nothing outside a GitHub job. */
export async function appendJobSummary(input: JudgedReport): Promise<Problem | null> {
  const file = jobSummaryFile();
  if (file === '') return null;
  return appendFile(file, `\n${render('markdown', input)}`).then(
    () => null,
    (error: unknown) =>
      problem('CLI900', file, `cannot write the job summary: ${reasonOf(error)}`, 'check GITHUB_STEP_SUMMARY'),
  );
}

/** Renders a report by the name of its reporter. */
export function render(name: string, input: JudgedReport): string {
  const reporter = reporters.find((row) => row.name === name);
  if (reporter === undefined) throw new Error(`there is no reporter "${name}" in the table of reporters`);
  return reporter.render(input);
}
