import { existsSync, statSync } from 'node:fs';
import picomatch from 'picomatch';
import { pick } from '../../core/base/collections/index.ts';
import { applyPolicy } from '../../checking/config/index.ts';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import type { Flags } from '../steps/flags.ts';
import type { Gate } from './project-of.ts';
import { shellCommand } from '../hints/shell-word.ts';
import type { TraceOptions } from '../trace-sources/types.ts';
import type { ReportFiles } from '../output/write-reports.ts';
import { projectFolder, type LoadedConfig } from './load-config.ts';
import { compileOptionsOf, diagramFilter, fieldOptionOf, fileFilter, fileMatcher } from './project-settings.ts';
import { FILE_REPORTS } from './report-files.ts';
import { relativePath } from './repository-path.ts';

/** Combines a config with the command line, which takes precedence. */
export function mergeConfig(
  loaded: LoadedConfig,
  named: readonly string[],
  flags: Flags,
): { readonly paths: readonly string[]; readonly options: Flags } {
  const { alternatives = [] } = loaded.config;
  const { paths, includesFile, unmatchedGlobs } = selectSpecs(loaded, named);
  const policy: Gate['policy'] = (verdicts, hasErrors, lifelines) => {
    const { value, diagnostics } = applyPolicy(verdicts, loaded, {
      relativePath: (file) => relativePath(loaded.folder, file),
      lifelines,
      isSubset: hasErrors || named.length > 0 || flags.diagram !== undefined,
    });
    return { value, diagnostics: [...unmatchedGlobs(), ...diagnostics] };
  };
  const hasLogs = (flags.logs ?? []).length > 0;
  // --listen receives the spans of the configured command, but replaces a configured trace or endpoint.
  const isListening = flags.listen !== undefined && loaded.config.command === undefined;
  const hasSource = hasLogs || isListening || (flags.trace ?? flags.endpoint ?? flags.command) !== undefined;
  const source = hasSource ? {} : traceSource(loaded, flags);
  const options = {
    ...source,
    ...((flags.command ?? source.command) === undefined ? {} : captureOptions(loaded)),
    ...reportOptions(loaded),
    ...pick(loaded.config, ['minCoverage', 'sure']),
    ...(!hasLogs && pick(loaded.config, ['partial'])),
    ...compileOptionsOf(loaded.config),
    listAll: alternatives.length > 0,
    isFromConfig: named.length === 0 && !hasSource && typeof flags.config !== 'string',
    hasAllSpecs: named.length === 0,
    includesFile,
    includesDiagram: diagramFilter(loaded, flags),
    policy,
    ...flags,
    ...fieldOptionOf(loaded.config, flags),
  };
  return { paths, options };
}

interface SpecSelection {
  readonly paths: readonly string[];
  readonly includesFile: (file: string) => boolean;
  /** Errors for the globs that matched none of the files passed to `includesFile`. */
  readonly unmatchedGlobs: () => readonly Diagnostic[];
}

/** A glob becomes its base folder and a filter, so its files are treated like any others found in a folder. */
export function selectSpecs(loaded: LoadedConfig, named: readonly string[]): SpecSelection {
  const { config, locate, errorAt } = loaded;
  const isAllowed = fileFilter(loaded);
  if (named.length > 0) return { paths: named, includesFile: isAllowed, unmatchedGlobs: () => [] };

  const entries = [config.specs ?? []].flat().map((pattern, index) => {
    const scanned = picomatch.scan(pattern);
    const isGlob = scanned.isGlob && !existsSync(locate(pattern));
    return {
      pattern,
      index,
      isGlob,
      path: locate(isGlob ? scanned.base : pattern),
      matches: fileMatcher(loaded, pattern),
    };
  });
  const unmatched = new Set(entries.filter(({ isGlob }) => isGlob));
  const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();
  return {
    paths: [...new Set(entries.map(({ path }) => path))].filter((path) => isAllowed(path) || !isFile(path)),
    includesFile: (file) => {
      const matching = entries.filter(({ matches }) => matches(file));
      for (const entry of matching) unmatched.delete(entry);
      return matching.length > 0 && isAllowed(file);
    },
    unmatchedGlobs: () =>
      [...unmatched].map(({ pattern, index }) =>
        errorAt(['specs', index], {
          code: 'CFG107',
          message: `"${pattern}" matches no file`,
          hint: 'correct or remove the glob; it is relative to the config file',
        }),
      ),
  };
}

/** The options that repeat the config's trace source. */
export const sourceOptionsOf = (loaded: LoadedConfig, flags: Pick<Flags, 'config'>): TraceOptions => ({
  ...traceSource(loaded, flags),
  ...fieldOptionOf(loaded.config, {}),
  ...(loaded.config.command === undefined ? {} : captureOptions(loaded)),
});

function traceSource(
  { config: { trace, endpoint, command }, locate }: LoadedConfig,
  flags: Pick<Flags, 'config'>,
): TraceOptions {
  if (trace !== undefined) return { trace: [trace].flat().map(locate) };
  if (endpoint !== undefined) return { endpoint };
  if (command === undefined) return {};
  return {
    command: typeof command === 'string' ? shellCommand(command) : command,
    commandFolder: projectFolder(flags),
  };
}

function captureOptions({ config }: LoadedConfig): TraceOptions {
  const targets = Object.entries(config.proxy ?? {}).map(([variable, url]) => ({ variable, url }));
  return {
    ...pick(config, ['calls', 'capture']),
    ...(targets.length === 0 ? {} : { proxy: targets }),
  };
}

/** The reports that the config asks for. */
export function reportOptions({ config: { reports = {} }, locate }: LoadedConfig): ReportFiles {
  const options = { ...reports, github: reports.github === true && process.env['GITHUB_ACTIONS'] === 'true' };
  for (const name of FILE_REPORTS) if (options[name] !== undefined) options[name] = locate(options[name]);
  return options;
}
