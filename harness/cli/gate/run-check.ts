import { EXIT_AUTHOR_ERROR, type Io } from '../io.ts';
import { shippedSpecs } from '../input/shipped-specs.ts';
import type { CheckFlags } from './check-flags.ts';
import { findConfig, loadConfig } from './load-config.ts';
import { compileOptionsOf } from './project-settings.ts';
import { removeStaleReports, reportFiles } from './report-files.ts';

/** Runs `asdrawn check` with the settings of the config file, if there is one. */
export async function runCheck(io: Io, named: readonly string[], flags: CheckFlags): Promise<number> {
  const project = await projectOf(io, named, flags, removeStaleReports);
  return project === null ? EXIT_AUTHOR_ERROR : dispatch(io, project.paths, project.options);
}

/** The diagrams and options that the command line and the config give. Null after printing the config's errors. */
export async function projectOf(
  io: Io,
  named: readonly string[],
  flags: CheckFlags,
  onReports?: (files: readonly string[]) => Promise<unknown>,
): Promise<{ readonly paths: readonly string[]; readonly options: CheckFlags } | null> {
  const file = findConfig(flags.config);
  if (file === undefined) return { paths: named, options: flags };
  const { loaded, reportPaths } = await loadConfig(io, file);
  if (flags.configParticipantsOnly === true)
    return loaded && { paths: named, options: { ...flags, ...compileOptionsOf(loaded.config) } };
  const project = loaded && (await import('./merge-config.ts')).mergeConfig(loaded, named, flags);
  await onReports?.(reportFiles(project?.options ?? reportPaths));
  return project;
}

async function dispatch(io: Io, named: readonly string[], options: CheckFlags): Promise<number> {
  const paths = named.length === 0 && options.endpoint !== undefined ? [shippedSpecs()] : named;
  if (paths.length === 0) {
    io.err(
      "asdrawn check: missing required argument 'diagram'\n" +
        `hint: name a file or folder with diagrams, or list "specs" in asdrawn.config.yaml ("${io.command} init" writes it)\n`,
    );
    return EXIT_AUTHOR_ERROR;
  }
  return options.logs.length > 0 || options.cut === true
    ? (await import('../check-logs-command.ts')).checkLogsCommand(io, paths, options)
    : (await import('../check-command.ts')).checkCommand(io, paths, options);
}
