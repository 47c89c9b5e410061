/** The settings of the config file that change what a diagram requires. */
import { withFormerName } from '../../core/base/text/index.ts';
import { pathMatcher, type Config } from '../../checking/config/index.ts';
import type { CompileOptions } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type { NativeTraceFlags } from '../input/trace-flags.ts';
import type { Io } from '../io.ts';
import type { SpecOptions } from '../input/specs.ts';
import { findConfig, loadConfig, type LoadedConfig } from './load-config.ts';
import { relativePath } from './repository-path.ts';

/** The participant names and rules that a config sets for all diagrams. */
export function compileOptionsOf({
  participants,
  errors,
  unawaited,
  retry,
  retryOn,
  closed,
  accept,
  skew,
}: Config): CompileOptions {
  const rules = Object.entries({ errors, unawaited, retry, retryOn, closed, accept, skew }).filter(
    ([, rule]) => rule !== undefined,
  );
  return {
    ...(participants === undefined ? {} : { participants }),
    ...(rules.length === 0 ? {} : { rules: Object.fromEntries(rules) }),
  };
}

/** The config's `fields`. A `--field` replaces only the entry for its own role. */
export const fieldOptionOf = ({ fields }: Config, { field }: FieldOption): FieldOption =>
  fields === undefined ? {} : { field: { ...fields, ...field } };

type FieldOption = Pick<NativeTraceFlags, 'field'>;

/** Whether a file matches a path or glob of the config. */
export function fileMatcher({ folder, locate }: LoadedConfig, pattern: string): (file: string) => boolean {
  const matches = pathMatcher(relativePath(folder, locate(pattern)));
  return (file) => matches(relativePath(folder, file));
}

/** Leaves out the files that `exclude` lists. */
export function fileFilter(loaded: LoadedConfig): (file: string) => boolean {
  const excludes = [loaded.config.exclude ?? []].flat().map((pattern) => fileMatcher(loaded, pattern));
  return (file) => !excludes.some((matches) => matches(file));
}

/** Leaves out the diagrams and scenarios that `exclude` lists as `FILE#NAME`, unless `--diagram` names one. */
export function diagramFilter(
  { config, folder, locate }: LoadedConfig,
  { diagram }: SpecOptions,
): (one: Pick<Diagram, 'file' | 'name'>) => boolean {
  const excluded = [config.exclude ?? []].flat().map((entry) => relativePath(folder, locate(entry)));
  return ({ file, name }) =>
    name === diagram || !withFormerName(name).some((one) => excluded.includes(relativePath(folder, `${file}#${one}`)));
}

/** Adds these settings, and `calls` if asked, to the options of a command that uses no other part of the config. Returns null after printing errors. */
export async function withProjectSettings<Options extends SpecOptions & FieldOption>(
  io: Io,
  options: Options,
  withCalls = false,
): Promise<Options | null> {
  const file = findConfig(options.config);
  if (file === undefined) return options;
  const { loaded } = await loadConfig(io, file);
  const calls = withCalls && loaded?.config.calls === true && { calls: true };
  return (
    loaded && {
      ...compileOptionsOf(loaded.config),
      includesFile: fileFilter(loaded),
      includesDiagram: diagramFilter(loaded, options),
      ...calls,
      ...options,
      ...fieldOptionOf(loaded.config, options),
    }
  );
}
