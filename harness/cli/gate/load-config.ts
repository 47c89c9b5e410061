import { existsSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import type { ConfigFile } from '../../checking/config/index.ts';
import { setCustomSecrets } from '../../core/base/secrets/index.ts';
import { readText } from '../files/files.ts';
import { foldersAbove } from '../input/folders-above.ts';
import type { Io } from '../io.ts';
import { printDiagnostics } from '../output/print-diagnostics.ts';
import { FILE_REPORTS, type ReportPaths } from './report-files.ts';

/** Repeats `CONFIG_FILE`, so that a run without a config does not load the config module. */
const DEFAULT_FILE = 'asdrawn.config.yaml';
const ALTERNATIVE_FILE = 'asdrawn.config.yml';

export interface LoadedConfig extends ConfigFile {
  readonly folder: string;
  /** Converts a path in the config to one that is valid from the current folder. */
  readonly locate: (path: string) => string;
}

/** The config file to use, given `--config FILE` or `--no-config` (false). The default is the nearest one above. */
export const findConfig = (option: string | false | undefined): string | undefined =>
  option === false ? undefined : (option ?? foldersAbove('.').flatMap(configsIn)[0]);

/** The folder of the project's source and of its kept recording: that of the config that was found, or the current one. */
export const projectFolder = ({ config }: Invocation['flags']): string =>
  config === undefined ? dirname(findConfig(config) ?? '.') : '.';

/** A config runs a command, so one that another user has put in a shared parent, such as /tmp, is not used. */
function configsIn(folder: string): string[] {
  const files = [DEFAULT_FILE, ALTERNATIVE_FILE].map((name) => join(folder, name)).filter((file) => existsSync(file));
  const owners = [statSync('.').uid, process.getuid?.()];
  return files.filter((file) => folder === '.' || owners.includes(statSync(file).uid));
}

/** The paths and options of a command line. */
export interface Invocation {
  readonly named: readonly string[];
  readonly flags: { readonly config?: string | false | undefined; readonly replay?: string | undefined };
}

/** The options that replace the config's trace source or server. */
const SOURCE_OPTIONS = ['trace', 'logs', 'endpoint', 'listen', 'command', 'target', 'system', 'kubeconfig'];

/** Whether the verdict is not the one that the config's reports are for: a replay, or a command in a subfolder with its own input. */
function isSeparateRun({ named, flags }: Invocation): boolean {
  if (flags.replay !== undefined) return true;
  const sources = Object.entries(flags).filter(([name]) => SOURCE_OPTIONS.includes(name));
  const inputs = [...named, ...sources.flatMap(([, value]) => value ?? [])];
  return inputs.length > 0 && projectFolder(flags) !== '.';
}

/** Like `loadConfig`, but without the report files that this command must leave alone. */
export async function loadConfigFor(io: Io, file: string, invocation: Invocation): ReturnType<typeof loadConfig> {
  const { loaded, reportPaths } = await loadConfig(io, file);
  if (!isSeparateRun(invocation)) return { loaded, reportPaths };
  const reports = Object.fromEntries(
    Object.entries(loaded?.config.reports ?? {}).filter(([key]) => !FILE_REPORTS.some((name) => name === key)),
  );
  return { loaded: loaded && { ...loaded, config: { ...loaded.config, reports } }, reportPaths: {} };
}

/** Reads a config file, prints its errors and starts to mask its secrets. `reportPaths` is filled even if `loaded` is null because of errors. */
export async function loadConfig(
  io: Io,
  file: string,
): Promise<{
  readonly loaded: LoadedConfig | null;
  readonly reportPaths: ReportPaths;
}> {
  const text = await readText(file);
  if (typeof text !== 'string') {
    printDiagnostics(io, [text.problem], new Map());
    return { loaded: null, reportPaths: {} };
  }
  const { readConfig } = await import('../../checking/config/index.ts');
  const { value, diagnostics, reportPaths } = readConfig(text, file);
  printDiagnostics(io, diagnostics, new Map([[file, text]]));
  setCustomSecrets(value?.config.mask);
  const folder = dirname(file);
  const locate = (path: string): string => (isAbsolute(path) || path === '-' ? path : join(folder, path));
  return {
    loaded: value && { ...value, folder, locate },
    reportPaths: Object.fromEntries(Object.entries(reportPaths).map(([name, path]) => [name, locate(path)])),
  };
}
