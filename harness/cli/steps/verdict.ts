/** Step 4: checks a recording against the diagrams, and applies the rules of the gate. */
import { pick } from '../../core/base/collections/index.ts';
import { hasErrors, type Diagnostic, type Read } from '../../core/base/diagnostics/index.ts';
import { checkRuns, checkCalls, withCheckedArrows } from '../../checking/driver/index.ts';
import type { PartitionOptions } from '../../core/checker/index.ts';
import { judgeRun, type RunVerdict, type SpecVerdict } from '../../core/verdict/index.ts';
import type { Lifeline } from '../../core/contract/index.ts';
import { LIMIT_NAMES, limitOptions, type LimitFlags } from '../commands/limit-options.ts';
import { concludeSpecs } from '../gate/conclude-specs.ts';
import { adjustedVerdicts } from '../input/conclude.ts';
import type { LoadedSpecs } from '../input/specs.ts';
import { contractsOf } from './diagrams.ts';
import type { Recorded } from './recording.ts';

/** The options that decide the exit code, given the verdicts. */
export interface Gate {
  /** The percentage of arrows, branches and loop counts that must be seen. */
  readonly minCoverage?: number;
  /** A pass becomes inconclusive if something was assumed. */
  readonly sure?: boolean;
  /** Applies the config file's rules. `hasErrors`: some diagrams may have no verdict. */
  readonly policy?: (
    verdicts: readonly SpecVerdict[],
    hasErrors: boolean,
    lifelines?: readonly Lifeline[],
  ) => Read<readonly SpecVerdict[]>;
  /** The policy needs every instance listed in the verdicts. */
  readonly listAll?: boolean;
  /** The trace is only a part of the traffic, so it need not take every arrow that the binding lists as checked. */
  readonly partial?: boolean;
}

/** How to check, and what passes. */
export interface VerdictSettings extends Gate, LimitFlags {
  /** Only this diagram was asked for, so others that were skipped do not count. */
  readonly diagram?: string | undefined;
  /** For incomplete instances, find the shortest sequence of messages that would complete them. */
  readonly finish?: boolean;
  /** Keep the events of each listed instance. */
  readonly timelines?: boolean;
  /** False if no result is saved. */
  readonly keepsMarks?: boolean;
}

/** The settings that can change a result. The others add details to it. */
export const GATE_KEYS = ['policy', 'listAll', 'minCoverage', 'sure', 'diagram', 'partial', ...LIMIT_NAMES] as const;

/** Diagrams with their result. `verdicts` and `run.specs` are in the order of `loaded.specs`. */
export interface Result {
  readonly loaded: LoadedSpecs;
  /** Before the config's rules and the lists of checked arrows. */
  readonly verdicts: readonly SpecVerdict[];
  readonly run: RunVerdict;
  /** What is wrong with the config's rules. */
  readonly ruleDiagnostics: readonly Diagnostic[];
}

/** Checks a recording that is in memory. `streamed-verdict.ts` does the same for one of any size. */
export function checkRecorded(loaded: LoadedSpecs, recorded: Recorded, settings: VerdictSettings): Result {
  const { trace, diagnostics } = recorded;
  const contracts = contractsOf(loaded);
  const options = checkerOptions(recorded, settings);
  const plain =
    checkCalls(contracts, trace, options) ?? contracts.map((contract) => checkRuns(contract, trace, options));
  return applyGate(loaded, adjustedVerdicts(loaded, plain, diagnostics), settings);
}

/** The checker's options for a recording. */
export const checkerOptions = ({ isOver }: Pick<Recorded, 'isOver'>, settings: VerdictSettings): PartitionOptions => ({
  ...limitOptions(settings),
  complete: isOver && settings.partial !== true,
  listAll: settings.listAll === true,
  ...pick(settings, ['finish', 'timelines', 'keepsMarks']),
});

/** Applies the config's rules, the lists of checked arrows, the notes and `--sure`. */
export function applyGate(loaded: LoadedSpecs, verdicts: readonly SpecVerdict[], settings: VerdictSettings): Result {
  const lifelines = loaded.specs.flatMap(({ contract }) => contract.lifelines);
  const gated = settings.policy?.(verdicts, hasErrors(loaded.diagnostics), lifelines);
  const limited = (gated?.value ?? verdicts).map((verdict, at) => {
    const contract = loaded.specs[at]?.contract;
    return contract === undefined ? verdict : withCheckedArrows(verdict, contract, settings.partial === true);
  });
  const run = judgeRun(concludeSpecs(limited, loaded, settings), undefined, settings.minCoverage);
  return { loaded, verdicts, run, ruleDiagnostics: gated?.diagnostics ?? [] };
}

/** The errors in the diagrams, in `others` and in the config's rules. Any of them makes the exit code 2. */
export const errorsOf = ({ loaded, ruleDiagnostics }: Result, others: readonly Diagnostic[] = []): Diagnostic[] =>
  [...loaded.diagnostics, ...others, ...ruleDiagnostics].filter(({ severity }) => severity === 'error');
