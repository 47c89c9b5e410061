/** Checks a project against a recording in memory, as `check` would, with edits that are not saved yet. */
import type { StepLimit } from '../../update/index.ts';
import { checkProjectStream } from '../../../checking/gate/index.ts';
import { pick } from '../../../core/base/collections/index.ts';
import type { PartitionOptions } from '../../../core/checker/index.ts';
import { sourceOfTrace } from '../../../core/trace/index.ts';
import { gateOutcome, type SpecVerdict } from '../../../core/verdict/index.ts';
import { adjustedVerdicts } from '../../../cli/input/conclude.ts';
import type { Rerun } from '../../../cli/hints/next-commands.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';
import { contractsOf, diagramsFor, loadDiagrams, type DiagramSettings } from '../../../cli/steps/diagrams.ts';
import type { Recorded } from '../../../cli/steps/recording.ts';
import type { Settings } from '../../../cli/steps/settings.ts';
import {
  applyGate,
  checkerOptions,
  checkRecorded,
  GATE_KEYS,
  type Result,
  type VerdictSettings,
} from '../../../cli/steps/verdict.ts';

/** A recording, and what is needed to check it again. `diagrams.editedTexts` has the unsaved edits. */
export interface Project extends Recorded {
  readonly diagrams: DiagramSettings;
  readonly gate: VerdictSettings;
  readonly rerun: Rerun;
  /** The recording is of the project's test command, and not a saved trace, which may be of other code. */
  readonly isOfCommand: boolean;
  /** The limit of a search, which each check of the project counts against. */
  readonly limit?: StepLimit | undefined;
}

/** A project with its result. */
export interface CheckedProject extends Project, Result {}

/** The project of a recording. Its checks leave out the details that only a report shows. */
export const projectOf = (recorded: Recorded, { diagrams, verdict, rerun, recording }: Settings): Project => ({
  ...recorded,
  diagrams,
  gate: pick(verdict, GATE_KEYS),
  rerun,
  isOfCommand: recording.command !== undefined,
});

/** The checker's options for a project. */
export const checkOptionsOf = (project: Project): PartitionOptions => checkerOptions(project, project.gate);

/** Loads the project's files, and checks the recording against them. */
export async function checkProject(project: Project): Promise<CheckedProject> {
  return { ...project, ...checkRecorded(await loadForCheck(project), project, project.gate) };
}

/** Like `checkProject`, but a large log is checked in partitions, and so each distinct run only once. */
export async function checkInPartitions(project: Project): Promise<CheckedProject> {
  const loaded = await loadForCheck(project);
  const source = sourceOfTrace(project.trace, 'trace');
  const { verdicts } = await checkProjectStream(contractsOf(loaded), source, checkOptionsOf(project));
  return { ...project, ...applyGate(loaded, adjustedVerdicts(loaded, verdicts, project.diagnostics), project.gate) };
}

async function loadForCheck(project: Project): Promise<LoadedSpecs> {
  const loaded = await diagramsFor(project.trace, await loadDiagrams(project.diagrams));
  for (const { contract } of loaded.specs) project.limit?.count(contract, project.trace);
  return loaded;
}

/** The project with other settings for its diagrams. */
export const withDiagrams = (project: Project, changes: Partial<DiagramSettings>): Project => ({
  ...project,
  diagrams: { ...project.diagrams, ...changes },
});

/** The project with new texts for some files. */
export const withTexts = (project: Project, texts: Iterable<readonly [file: string, text: string]>): Project =>
  withDiagrams(project, { editedTexts: new Map([...(project.diagrams.editedTexts ?? []), ...texts]) });

/** Whether a diagram fails the gate. */
export const fails = (verdict: SpecVerdict): boolean => (gateOutcome(verdict) ?? 'conforms') !== 'conforms';

/** The position of a diagram among the project's, or -1. Edits of other diagrams may change it. */
export const positionIn = ({ run }: CheckedProject, { file, name }: SpecVerdict['spec']): number =>
  run.specs.findIndex(({ spec }) => spec.file === file && spec.name === name);
