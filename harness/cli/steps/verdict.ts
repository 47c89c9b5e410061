/** Step 4: checks a recording against the diagrams, and applies the rules of the gate. */
import { pick } from '../../core/base/collections/index.ts';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { checkProject, judge, type Judgement } from '../../checking/gate/index.ts';
import type { PartitionOptions } from '../../core/checker/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { LIMIT_NAMES, limitOptions, type LimitFlags } from '../commands/limit-options.ts';
import { projectOf, type Gate } from '../gate/project-of.ts';
import { adjustedVerdicts } from '../input/conclude.ts';
import type { LoadedSpecs } from '../input/specs.ts';
import { contractsOf } from './diagrams.ts';
import type { Recorded } from './recording.ts';

/** How to check, and what passes. */
export interface VerdictSettings extends Gate, LimitFlags {
  /** For incomplete instances, find the shortest sequence of messages that would complete them. */
  readonly finish?: boolean;
  /** Keep the events of each listed instance. */
  readonly timelines?: boolean;
  /** False if no result is saved. */
  readonly keepsMarks?: boolean;
}

/** The settings that can change a result. The others add details to it. */
export const GATE_KEYS = ['policy', 'listAll', 'minCoverage', 'sure', 'partial', ...LIMIT_NAMES] as const;

/** Diagrams with their result. `verdicts` and `run.specs` are in the order of `loaded.specs`. */
export interface Result extends Judgement {
  readonly loaded: LoadedSpecs;
  /** Before the config's rules and the lists of checked arrows. */
  readonly verdicts: readonly SpecVerdict[];
}

/** Checks a recording that is in memory. `streamed-verdict.ts` does the same for one of any size. */
export function checkRecorded(loaded: LoadedSpecs, recorded: Recorded, settings: VerdictSettings): Result {
  const { trace, diagnostics } = recorded;
  const checked = checkProject(contractsOf(loaded), trace, checkerOptions(recorded, settings));
  return applyGate(loaded, adjustedVerdicts(loaded, checked, diagnostics), settings);
}

/** The checker's options for a recording. */
export const checkerOptions = ({ isOver }: Pick<Recorded, 'isOver'>, settings: VerdictSettings): PartitionOptions => ({
  ...limitOptions(settings),
  complete: isOver && settings.partial !== true,
  listAll: settings.listAll === true,
  ...pick(settings, ['finish', 'timelines', 'keepsMarks']),
});

/** Judges the verdicts, and keeps them beside the diagrams for the later steps. */
export const applyGate = (
  loaded: LoadedSpecs,
  verdicts: readonly SpecVerdict[],
  settings: VerdictSettings,
): Result => ({
  loaded,
  verdicts,
  ...judge(projectOf(loaded, settings), verdicts),
});

/** The errors in the diagrams, in `others` and in the config's rules. Any of them makes the exit code 2. */
export const errorsOf = ({ loaded, ruleDiagnostics }: Result, others: readonly Diagnostic[] = []): Diagnostic[] =>
  [...loaded.diagnostics, ...others, ...ruleDiagnostics].filter(({ severity }) => severity === 'error');
