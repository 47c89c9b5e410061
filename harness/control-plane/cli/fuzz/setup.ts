import { assertSystem, FuzzError, isCustomSystem, type FuzzOptions } from '../../scenario-search/index.ts';
import { importSystem } from '../../scenario-runner/index.ts';
import { judgementFlags } from '../../../cli/hints/judgement-flags.ts';
import { specsInLevel } from '../conformance/levels.ts';
import { toFuzzError } from '../../../cli/fuzz/output-files.ts';
import type { SearchOptions } from '../../../cli/fuzz/options.ts';
import { withProjectSettings } from '../../../cli/gate/project-settings.ts';
import type { Io } from '../../../cli/io.ts';
import { shellWord } from '../../../cli/hints/shell-word.ts';
import { loadSpecs, type LoadedSpecs } from '../../../cli/input/specs.ts';
import { targetFlags, type TargetOptions } from '../target/options.ts';

export interface FuzzCommandOptions extends SearchOptions, TargetOptions {
  readonly system?: string;
  readonly jobs?: number;
  readonly waitTimeout?: number;
  readonly maxInconclusive?: number;
  readonly maxReplicas?: number;
  readonly maxNodes?: number;
  readonly verbose?: boolean;
  readonly faults: boolean;
  readonly free?: boolean;
  readonly mutant?: readonly string[];
}

/** The parsed command line. Worker processes receive it as JSON. */
export interface Invocation {
  readonly paths: readonly string[];
  readonly options: FuzzCommandOptions;
}

/** `hasFilters`: the config has chosen among the diagrams. */
export interface WorkerInvocation extends Invocation {
  readonly hasFilters: boolean;
}

export const specsOfLevel = (all: LoadedSpecs, { level = 'kubernetes' }: FuzzCommandOptions): LoadedSpecs =>
  specsInLevel(all, level);

/** Loads a worker's specs. The config's filters are functions, which JSON has dropped, so it reads them again. */
export async function loadWorkerSpecs(io: Io, { paths, options, hasFilters }: WorkerInvocation): Promise<LoadedSpecs> {
  const filtered = hasFilters ? await withProjectSettings({ ...io, err: () => undefined }, options) : options;
  return specsOfLevel(await loadAllSpecs({ paths, options: filtered ?? options }), options);
}

/** Loads the specs of every level. A custom system has its own labels, so the vocabulary does not apply to it. */
export async function loadAllSpecs({ paths, options }: Invocation): Promise<LoadedSpecs> {
  const loaded = await loadSpecs(paths, options);
  if (options.system === undefined || loaded.specs.every(({ contract }) => contract.flow === undefined)) return loaded;
  const imported = await importSystem(options.system);
  const isCustom = typeof imported !== 'string' && isCustomSystem(imported.system);
  return isCustom ? loadSpecs(paths, { ...options, vocabulary: false }) : loaded;
}

/** Loads the system and translates the flags to library options. Throws `FuzzError`. */
export async function toFuzzOptions(io: Io, { specs }: LoadedSpecs, options: FuzzCommandOptions): Promise<FuzzOptions> {
  const { mutant, free, replay } = options;
  const contracts = specs.map(({ contract }) => contract);
  const system = await loadFuzzSystem(io, options, contracts);
  rejectUnusableFlags(system, options);
  return {
    contracts,
    system,
    seed: options.seed,
    runs: replay === undefined ? options.runs : 0,
    timeMs: options.time,
    shrinkRunsMax: options.maxShrinkRuns ?? (replay === undefined ? undefined : 0),
    waitTimeoutMs: options.waitTimeout,
    inconclusivePercentMax: options.maxInconclusive,
    replicasMax: options.maxReplicas,
    nodesMax: options.maxNodes,
    faults: options.faults,
    level: options.level,
    start: {
      // A saved failure runs as a regression test with the current flags. Only `--replay` keeps the settings in its
      // file.
      ...(replay === undefined && { dispatch: 'respond-first', mutants: [] }),
      ...(free === true && { dispatch: 'free' }),
      ...(mutant && { mutants: mutant }),
    },
  };
}

async function loadFuzzSystem(
  io: Io,
  options: FuzzCommandOptions,
  contracts: FuzzOptions['contracts'],
): Promise<FuzzOptions['system']> {
  if (options.system === undefined) return loadTarget(io, options, contracts);
  const loaded = await importSystem(options.system);
  if (typeof loaded === 'string')
    throw new FuzzError(loaded, 'check the path, and that the module runs with node or tsx');
  const { system } = loaded;
  assertSystem(system, options.system);
  if (Number(options.jobs) > 1 && isCustomSystem(system) && (system.otlpPort ?? 0) !== 0)
    throw new FuzzError('parallel jobs cannot share one `otlpPort`', 'remove --jobs or `otlpPort`');
  return system;
}

async function loadTarget(
  io: Io,
  options: FuzzCommandOptions,
  contracts: FuzzOptions['contracts'],
): Promise<FuzzOptions['system']> {
  const { targetSystem } = await import('../target/target-system.ts');
  const target = await targetSystem(io, options, contracts);
  if (target === undefined)
    throw new FuzzError(
      'no system to fuzz was given',
      'add --system MODULE, --target URL or --kubeconfig FILE; for your own tests, use fuzz DIAGRAM -- COMMAND',
    );
  if ('problem' in target) throw toFuzzError(target);
  if (Number(options.jobs) > 1)
    throw new FuzzError('parallel jobs would share one cluster and its trace', 'remove --jobs');
  return target;
}

/** Ignoring a flag would make the run look like a test of something that it did not test. */
function rejectUnusableFlags(
  system: FuzzOptions['system'],
  { mutant, free, maxNodes, maxReplicas, level }: FuzzCommandOptions,
): void {
  if (!isCustomSystem(system) && system.external !== true) return;
  const flags = {
    '--mutant': mutant,
    '--free': free,
    '--max-nodes': maxNodes,
    '--max-replicas': isCustomSystem(system) ? maxReplicas : undefined,
    '--level': isCustomSystem(system) ? level : undefined,
  };
  const [flag] = Object.entries(flags).find(([, value]) => value !== undefined) ?? [];
  if (flag !== undefined) throw new FuzzError(`${flag} does not apply to ${system.name}`, `remove ${flag}`);
}

/** The command line that runs a saved scenario again. */
export function replayCommand(program: string, { paths, options }: Invocation, file: string): string {
  const { system, level, waitTimeout, out } = options;
  const words = [
    ...paths,
    ...(system === undefined ? [] : ['--system', system]),
    ...(level === undefined ? [] : ['--level', level]),
    ...(waitTimeout === undefined ? [] : ['--wait-timeout', `${waitTimeout}ms`]),
    ...['--out', out, '--replay', file],
  ];
  return `${program} fuzz ${words.map(shellWord).join(' ')}${targetFlags(options)}${judgementFlags(options)}`;
}
