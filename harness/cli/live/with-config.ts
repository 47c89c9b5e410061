import type { CheckOptions } from '../check-command.ts';
import { findConfig, loadConfig } from '../gate/load-config.ts';
import { mergeConfig } from '../gate/merge-config.ts';
import { removeStaleReports, reportFiles } from '../gate/report-files.ts';
import type { Io } from '../io.ts';

/** The options that `listen` and `merge` share with `check`. */
export interface ConfigurableOptions extends CheckOptions {
  readonly config?: string | false;
}

/** Adds the config file's settings to the flags, as `check` does. Returns null after printing errors in the config. */
export async function withConfig<Flags extends ConfigurableOptions>(
  io: Io,
  named: readonly string[],
  flags: Flags,
): Promise<{ readonly paths: readonly string[]; readonly options: Flags } | null> {
  const file = findConfig(flags.config);
  if (file === undefined) return { paths: named, options: flags };
  const { loaded, reportFiles: configured } = await loadConfig(io, file);
  const merged = loaded === null ? null : mergeConfig(loaded, named, { ...flags, logs: [] });
  await removeStaleReports(merged === null ? configured : reportFiles(merged.options));
  return merged && { paths: merged.paths, options: { ...merged.options, ...flags } };
}
