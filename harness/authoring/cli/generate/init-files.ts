/** Writes the bindings, config and lock of a new gate. It replaces no binding and no config. */
import { printable } from '../../../core/base/diagnostics/index.ts';
import { CONFIG_FILE } from '../../../checking/config/index.ts';
import { hasContent, problem, reasonOf, type Problem } from '../../../cli/files/files.ts';
import { addToLock } from '../../../extras/calls/cli/write-lock.ts';
import { isInside } from '../../../cli/input/project.ts';
import type { Io } from '../../../cli/io.ts';
import { replaceFile } from '../../../cli/files/replace-file.ts';
import { configPath, configText } from './init-config.ts';
import type { Plan } from './init-plan.ts';
import { withoutRules, type Rules } from './init-rules.ts';
import type { Search } from './init-search.ts';
import type { SampleOptions } from '../../../cli/steps/sample.ts';
import { bindingFileOf } from '../../../core/verdict/index.ts';

/** The contents of a gate. */
export interface NewGate {
  readonly search: Search;
  readonly plans: readonly Plan[];
  /** The rules of the config, which the bindings leave out. */
  readonly rules: Rules;
  readonly source: SampleOptions;
}

/** Prints a line for each file. The config comes last, so that an interrupted `init` leaves no gate without its lock. */
export async function writeGate(io: Io, gate: NewGate): Promise<Problem | null> {
  for (const [file, text] of bindingFilesOf(gate)) {
    const failed = await create(io, file, text);
    if (failed !== null) return failed;
  }
  const entries = gate.plans.flatMap(({ locked }) => locked ?? []);
  return (await addToLock(io, entries, { config: false })) ?? create(io, CONFIG_FILE, configOf(gate));
}

function bindingFilesOf({ plans, rules }: NewGate): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const { diagram, binding } of plans.map((plan) => withoutRules(plan, rules))) {
    const file = bindingFileOf(diagram.file);
    if (binding !== undefined) files.set(file, [files.get(file) ?? [], binding].flat().join('---\n'));
  }
  return files;
}

function configOf({ plans, search, rules, source }: NewGate): string {
  // Top-level folders, so that diagrams added later are checked too.
  const specs =
    search.paths.length > 0
      ? search.paths.map(configPath)
      : plans.map(({ diagram }) => configPath(diagram.file).replace(/\/.*/su, ''));
  // The binding of a scenario says itself that no test covers it.
  const unexercised = plans.flatMap(({ diagram, binding, address, isUntested }) =>
    isUntested && (binding === undefined || diagram.scenario === undefined) ? address : [],
  );
  return configText(
    [...new Set(specs)],
    [...new Set(unexercised)],
    { ...source, rules },
    {
      unreadable: search.unreadable.map(({ address }) => address),
      ignored: search.ignored.filter((path) => specs.some((spec) => isInside(path, spec))),
      unnamed: search.unnamed,
    },
  );
}

async function create(io: Io, file: string, text: string): Promise<Problem | null> {
  const isKept = await hasContent(file);
  try {
    if (!isKept) await replaceFile(file, text);
  } catch (error) {
    return problem(
      'CLI102',
      file,
      `cannot be written: ${reasonOf(error)}`,
      'run init in a folder that you can write to',
    );
  }
  io.out(`${isKept ? 'kept, already exists' : 'written'}: ${printable(file)}\n`);
  return null;
}
