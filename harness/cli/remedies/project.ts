/** Checks a project against a recording in memory, as `check` would, with edits that are not saved yet. */
import type { Diagnostic } from '../../base/diagnostics/index.ts';
import { check, checkCalls, type PartitionOptions } from '../../checking/checker/index.ts';
import { gateOutcome, type RunVerdict, type SpecVerdict } from '../../checking/verdict/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import type { KeptFlags } from '../commands/kept-flags.ts';
import { limitOptions, type LimitFlags } from '../commands/limit-options.ts';
import type { ScopeOptions } from '../gate/gone-diagrams.ts';
import { settleVerdicts } from '../input/conclude.ts';
import type { Io } from '../io.ts';
import { loadSpecs, type LoadedSpecs, type SpecOptions } from '../specs.ts';
import type { TraceOptions } from '../trace-input.ts';
import { applyGate, type Gate } from '../write-reports.ts';

/** The diagrams, settings and recording of one check. `options.editedTexts` has the unsaved edits. */
export interface Project {
  readonly io: Io;
  readonly paths: readonly string[];
  readonly options: SpecOptions &
    TraceOptions &
    Gate &
    LimitFlags &
    KeptFlags &
    ScopeOptions & { readonly isFromConfig?: boolean };
  readonly trace: Trace;
  /** What was wrong with the recording. */
  readonly diagnostics: readonly Diagnostic[];
  /** No further event can follow. */
  readonly isOver: boolean;
}

/** A project with its result. `verdicts` and `run.specs` are in the order of `loaded.specs`. */
export interface CheckedProject extends Project {
  readonly loaded: LoadedSpecs;
  /** Before the config's rules and the lists of checked arrows. */
  readonly verdicts: readonly SpecVerdict[];
  readonly run: RunVerdict;
  readonly errors: readonly Diagnostic[];
}

/** The checker's options for a project. */
export const checkOptionsOf = ({ options, isOver }: Project): PartitionOptions => ({
  ...limitOptions(options),
  complete: isOver && options.partial !== true,
  listAll: options.listAll === true,
});

/** Loads the project's files, and checks the recording against them. */
export async function checkProject(project: Project): Promise<CheckedProject> {
  const { io, paths, options, trace, diagnostics } = project;
  const loaded = await loadSpecs(paths, options);
  const contracts = loaded.specs.map(({ contract }) => contract);
  const limits = checkOptionsOf(project);
  const plain = checkCalls(contracts, trace, limits) ?? contracts.map((contract) => check(contract, trace, limits));
  const verdicts = settleVerdicts(io, { ...loaded, passedOver: [] }, plain, diagnostics);
  const gated = applyGate(loaded, verdicts, options);
  const errors = [...loaded.diagnostics, ...gated.diagnostics].filter(({ severity }) => severity === 'error');
  return { ...project, loaded, verdicts, run: gated.value, errors };
}

/** The project with new texts for some files. */
export const withTexts = (project: Project, texts: Iterable<readonly [file: string, text: string]>): Project => ({
  ...project,
  options: { ...project.options, editedTexts: new Map([...(project.options.editedTexts ?? []), ...texts]) },
});

/** Whether a diagram fails the gate. */
export const fails = (verdict: SpecVerdict): boolean => (gateOutcome(verdict) ?? 'conforms') !== 'conforms';

/** The position of a diagram among the project's, or -1. Edits of other diagrams may change it. */
export const positionIn = ({ run }: CheckedProject, { file, name }: SpecVerdict['spec']): number =>
  run.specs.findIndex(({ spec }) => spec.file === file && spec.name === name);
