/** The reports of a run that fails or is interrupted before it has a verdict. */
import { stat } from 'node:fs/promises';
import type { Diagnostic } from '../../base/diagnostics/index.ts';
import { judgeRun } from '../../checking/verdict/index.ts';
import { renderBadge } from '../../report/index.ts';
import { problem, writeText } from '../files.ts';
import type { Io } from '../io.ts';
import { findOrigin } from '../origin/find-origin.ts';
import { render } from '../write-reports.ts';
import { findConfig, loadConfig } from './load-config.ts';
import {
  FILE_REPORTS,
  outputPath,
  removeStaleReports,
  reportFiles,
  VERDICT_COMMANDS,
  type ReportPaths,
} from './report-files.ts';

/** What a run printed to the error stream. */
export interface Failure {
  readonly errors: readonly Diagnostic[];
  /** The last text, which is the error if there are no diagnostics. */
  readonly lastText: string;
  /** The arguments could not be parsed, so the command never started. */
  readonly isUsageError: boolean;
}

/**
 * Removes stale reports, and writes the errors to JSON, JUnit, the badge and the result file if those were requested. It reads the raw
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
  const usesConfig =
    name !== 'conformance' && !own.some((arg) => /^--(?:no-config|config-participants-only)$/.test(arg));
  const config = usesConfig ? findConfig(valuesOf('config')[0]) : undefined;
  const configured =
    config === undefined ? {} : (await loadConfig({ ...io, err: () => undefined }, config)).reportPaths;
  await removeStaleReports(reportFiles(configured));

  const errors = failure.errors.length > 0 ? [...failure.errors] : [usageError(failure.lastText)];
  const [result] = name === 'check' || name === 'listen' ? valuesOf('save-result') : [];
  if (result !== undefined && !result.startsWith('-')) {
    const { markUnfinished, explainUnfinished } = await import('../live/save-result.ts');
    if (failure.isUsageError) await markUnfinished(result, { keepsEarlier: name === 'listen' });
    await explainUnfinished(result, errors);
  }
  const input = {
    run: { ...judgeRun([]), outcome: 'inconclusive' as const },
    diagrams: [],
    sources: new Map(),
    errors,
  };
  const pathOf = (report: keyof ReportPaths): string | undefined => valuesOf(report)[0] ?? configured[report];
  await writeIfFree(pathOf('junit'), async (junit) => {
    const origin = await findOrigin({ diagrams: [], outputs: [...outputs, ...reportFiles(configured), junit] });
    return render('junit', { ...input, origin });
  });
  // Without a new badge, a site that is published by copying files would keep the green one.
  await writeIfFree(pathOf('badge'), () => renderBadge(input));
  if (own.includes('--json')) io.out(render('json', input));
}

/** A path that cannot be written has been reported already, or will be by the next run. */
async function writeIfFree(file: string | undefined, textOf: (file: string) => Promise<string>): Promise<void> {
  if (file !== undefined && (await isFree(file))) await writeText(file, await textOf(file));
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
