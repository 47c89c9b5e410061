/** Combines the command line of `conformance` with the config. */
import { dirname } from 'node:path';
import { pick } from '../../../core/base/collections/index.ts';
import type { Diagnostic } from '../../../core/base/diagnostics/index.ts';
import type { Config } from '../../../checking/config/index.ts';
import { findConfig, loadConfigFor, projectFolder } from '../../../cli/gate/load-config.ts';
import { compileOptionsOf, diagramFilter, fieldOptionOf } from '../../../cli/gate/project-settings.ts';
import { Stopped, type Io } from '../../../cli/io.ts';
import { shellCommand } from '../../../cli/hints/shell-word.ts';
import type { GridFlags } from '../grid/command.ts';

type Flags = Partial<GridFlags>;

interface Settings {
  readonly paths: readonly string[];
  readonly flags: Flags;
  /** Call it after the diagrams are loaded. */
  readonly unmatchedGlobs: () => readonly Diagnostic[];
}

/** A config without the section `conformance` is meant for `check`, and only its `accept` applies. Stops at an error in it. */
export async function withConfig(io: Io, named: readonly string[], flags: Flags): Promise<Settings> {
  const file = findConfig(flags.config);
  const loaded = file === undefined ? undefined : (await loadConfigFor(io, file, { named, flags })).loaded;
  if (loaded === null) throw new Stopped();
  if (loaded?.config.conformance === undefined)
    return { paths: named, flags: { ...acceptedBy(loaded?.config), ...flags }, unmatchedGlobs: () => [] };
  const { config } = loaded;
  const { reportOptions, selectSpecs } = await import('../../../cli/gate/merge-config.ts');
  const { paths, includesFile, unmatchedGlobs } = selectSpecs(loaded, named);
  const merged = {
    ...serverOf(loaded.config.conformance, flags, dirname(file ?? '.')),
    ...reportOptions(loaded),
    ...pick(config, ['minCoverage', 'sure']),
    ...compileOptionsOf(config),
    // Without any paths, the package's diagrams are checked, which the config's filter does not know.
    ...(paths.length > 0 && { includesFile }),
    includesDiagram: diagramFilter(loaded, flags),
    ...flags,
    ...fieldOptionOf(config, flags),
  };
  return { paths, flags: merged, unmatchedGlobs };
}

/** The line that settles a finding of a shipped diagram goes into the config, whichever sections that has. */
const acceptedBy = (config: Config | undefined): Flags =>
  config?.accept === undefined ? {} : { rules: { accept: config.accept } };

/** A system on the command line replaces the whole server, whose command would start something else. */
function serverOf(
  { command, nodes, client, ...others }: NonNullable<Config['conformance']>,
  flags: Flags,
  folder: string,
): Flags {
  if ((flags.target ?? flags.system ?? flags.kubeconfig) !== undefined) return {};
  if (nodes !== undefined && client !== undefined) return { grid: true, nodes: { ...others, nodes, client, folder } };
  const server = pick(others, flags.trace === undefined ? ['target', 'endpoint'] : ['target']);
  if (command === undefined || flags.command !== undefined) return server;
  const words = typeof command === 'string' ? shellCommand(command) : command;
  return { ...server, command: words, commandFolder: projectFolder(flags) };
}
