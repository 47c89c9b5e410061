/** The reports of a run that fails or is interrupted before it has a verdict, or that fails after it. */
import { stat } from 'node:fs/promises';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { runOf } from '../../checking/gate/index.ts';
import { decide } from '../../core/verdict/index.ts';
import { renderBadge } from '../../report/index.ts';
import { problem } from '../files/files.ts';
import type { Io } from '../io.ts';
import { findOrigin } from '../origin/find-origin.ts';
import { appendJobSummary, render, type JudgedReport, type ReportFiles } from '../output/write-reports.ts';
import { repositoryPath } from './repository-path.ts';
import { findConfig, loadConfigFor, type Invocation } from './load-config.ts';
import {
  FILE_REPORTS,
  outputPath,
  removeStaleReports,
  reportFiles,
  VERDICT_COMMANDS,
  type ReportPaths,
} from './report-files.ts';
import { writeOutput } from './write-output.ts';

/** What a run printed to the error stream. */
export interface Failure {
  readonly errors: readonly Diagnostic[];
  /** The last text, which is the error if there are no diagnostics. */
  readonly lastText: string;
  /** The arguments could not be parsed, so the command never started. */
  readonly isUsageError: boolean;
  /** A verdict was printed before the error, as when the lock cannot be written. */
  readonly isReported: boolean;
  /** The command line, if it could be parsed. */
  readonly invocation: Invocation | undefined;
}

/**
 * Removes stale reports, and writes the errors to the requested ones, except HTML and SVG. It reads the raw
 * arguments, because the failure may be that they cannot be parsed.
 */
export async function reportFailedRun(io: Io, args: readonly string[], failure: Failure): Promise<void> {
  const [name = ''] = args;
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  const valuesOf = (flag: string): string[] =>
    own.flatMap((arg, index) => {
      if (arg === `--${flag}`) return own[index + 1] ?? [];
      return arg.startsWith(`--${flag}=`) ? arg.slice(arg.indexOf('=') + 1) : [];
    });
  const outputs = FILE_REPORTS.flatMap((report) => valuesOf(report).map((path) => outputPath(report, path)));
  await removeStaleReports(outputs);
  if (!VERDICT_COMMANDS.has(name)) return;
  const usesConfig = !own.some((arg) => /^--(?:no-config|config-participants-only)$/.test(arg));
  // Any argument that could not be parsed may name an input.
  const {
    invocation = { named: args.slice(1), flags: { config: valuesOf('config')[0], replay: valuesOf('replay')[0] } },
  } = failure;
  const configured = usesConfig ? await reportsOfConfig(io, invocation, name) : {};
  await removeStaleReports(reportFiles(configured));

  const errors = failure.errors.length > 0 ? [...failure.errors] : [usageError(failure.lastText)];
  const [result] = name === 'check' || name === 'listen' ? valuesOf('save-result') : [];
  if (result !== undefined && !result.startsWith('-')) {
    const { markUnfinished, explainUnfinished } = await import('../shards/save-result.ts');
    if (failure.isUsageError) await markUnfinished(result, { keepsEarlier: name === 'listen' });
    await explainUnfinished(io, result, errors);
  }
  const { outcome } = decide([{ kind: 'partly-checked', text: 'the command failed before it had a verdict' }]);
  const input = {
    run: { ...runOf([]), outcome },
    diagrams: [],
    sources: new Map(),
    errors,
    repositoryPath,
  };
  const pathOf = (report: keyof ReportPaths): string | undefined => valuesOf(report)[0] ?? configured[report];
  for (const report of ['junit', 'sarif', 'markdown'] as const)
    await writeIfFree(io, pathOf(report), async (file) => {
      const origin = await findOrigin({ diagrams: [], outputs: [...outputs, ...reportFiles(configured), file] });
      return render(report, { ...input, origin });
    });
  // Without a new badge, a site that is published by copying files would keep the green one.
  await writeIfFree(io, pathOf('badge'), () => renderBadge(input));
  await printFailure(
    io,
    input,
    { json: own.includes('--json'), github: own.includes('--github') || configured.github === true },
    failure,
  );
}

async function reportsOfConfig(io: Io, invocation: Invocation, command: string): Promise<ReportFiles> {
  const file = findConfig(invocation.flags.config);
  if (file === undefined) return {};
  const { loaded, reportPaths } = await loadConfigFor({ ...io, err: () => undefined }, file, invocation);
  // Without that section, the config and its reports are those of `check`.
  if (command === 'conformance' && loaded?.config.conformance === undefined) return {};
  return loaded === null ? reportPaths : (await import('./merge-config.ts')).reportOptions(loaded);
}

/** With `--json`, standard output holds one document and nothing else. */
async function printFailure(
  io: Io,
  input: JudgedReport,
  { json, github }: ReportFiles,
  { isReported }: Failure,
): Promise<void> {
  if (json === true) io.out(isReported ? '' : render('json', input));
  else if (github === true) {
    io.annotate(render('github', input));
    await appendJobSummary(input);
  }
}

/** A path that cannot be written has been reported already, or will be by the next run. */
async function writeIfFree(io: Io, file: string | undefined, textOf: (file: string) => Promise<string>): Promise<void> {
  if (file !== undefined && (await isFree(file)))
    await writeOutput(io, file, { kind: 'report', content: await textOf(file) });
}

/**
 * Whether the file is absent or empty. Any other file is never replaced, because a mistyped path may be what ended the
 * run.
 */
const isFree = async (file: string): Promise<boolean> =>
  !file.startsWith('-') && ((await stat(file).catch(() => null))?.size ?? 0) === 0;

function usageError(text: string): Diagnostic {
  const [message = '', hint = 'see the error output'] = text.trim().split('\nhint: ');
  return problem('CLI418', '<arguments>', message.replace(/^(?:asdrawn[ \w]*|error): /, ''), hint).problem;
}
