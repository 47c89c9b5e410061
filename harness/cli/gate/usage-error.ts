import type { Io } from '../io.ts';
import { findConfig, loadConfig } from './load-config.ts';
import { FILE_REPORTS, removeStaleReports } from './report-files.ts';

/** Removes the stale reports of a command line that could not be parsed. */
export async function removeReportsAfterUsageError(io: Io, args: readonly string[]): Promise<void> {
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  const valuesOf = (name: string): string[] =>
    own.flatMap((arg, index) => {
      if (arg === `--${name}`) return own[index + 1] ?? [];
      return arg.startsWith(`--${name}=`) ? arg.slice(arg.indexOf('=') + 1) : [];
    });
  await removeStaleReports(FILE_REPORTS.flatMap(valuesOf));
  const config = own[0] !== 'check' || own.includes('--no-config') ? undefined : findConfig(valuesOf('config')[0]);
  if (config !== undefined) await removeStaleReports((await loadConfig(io, config)).reportFiles);
}
