/** The one way from checked verdicts to an exit code. */
import type { Diagnostic, Read } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import {
  conclude,
  judgeRun,
  withNotes,
  type Note,
  type RunVerdict,
  type Scope,
  type SpecVerdict,
} from '../../core/verdict/index.ts';
import { withCheckedArrows } from '../driver/checked-arrows.ts';
import { withoutWritesOfOthers } from './other-diagrams.ts';

declare const JUDGED: unique symbol;

/** Only this folder makes a value of this type, so a command that skips the gate does not compile. */
interface Judged {
  readonly [JUDGED]: true;
}

/** The verdict of a diagram after its notes have taken effect. */
export type JudgedSpec = SpecVerdict & Judged;

/** The verdict of a project, which a report may show and a command may exit with. */
export interface JudgedRun extends RunVerdict, Judged {
  readonly specs: readonly JudgedSpec[];
}

/** The diagrams that are checked together, and what a pass demands of them. */
export interface Project extends Scope {
  readonly contracts: readonly Contract[];
  /** The notes on the diagrams and bindings that were found, but not read. */
  readonly skipped?: readonly Note[];
  /** Applies the config's exceptions for diagrams. */
  readonly policy?: ((verdicts: readonly SpecVerdict[]) => Read<readonly SpecVerdict[]> | undefined) | undefined;
  /** The percentage of arrows, branches and loop counts that must be seen. */
  readonly minCoverage?: number | undefined;
}

/** The result of `judge`. */
export interface Judgement {
  readonly run: JudgedRun;
  /** What is wrong with the config's exceptions. */
  readonly ruleDiagnostics: readonly Diagnostic[];
}

/** Judges verdicts that are in the order of the project's contracts. */
export function judge(project: Project, checked: readonly SpecVerdict[]): Judgement {
  const { contracts, skipped = [], policy, minCoverage } = project;
  const { value: verdicts, diagnostics } = policy?.(checked) ?? { value: checked, diagnostics: [] };
  const carrier = carrierOfSkipped(verdicts);
  const specs = contracts.flatMap((contract, at) => {
    const verdict = verdicts[at];
    if (verdict === undefined) return [];
    return judgeDiagram(project, contract, at === carrier ? withNotes(verdict, skipped) : verdict);
  });
  return { run: runOf(specs, minCoverage), ruleDiagnostics: diagnostics };
}

/**
 * A skipped file blocks one diagram, so that one line settles it. Beside a violation it blocks none, unless that
 * violation is expected and so does not fail the run.
 */
function carrierOfSkipped(verdicts: readonly SpecVerdict[]): number {
  const isFailing = verdicts.some(({ outcome, waiver }) => outcome === 'violates' && waiver === undefined);
  return isFailing ? -1 : verdicts.findIndex(({ outcome }) => outcome === 'conforms');
}

/** The part of `judge` for one diagram. A grid needs it before the other diagrams have their verdicts. */
export function judgeDiagram(project: Project, contract: Contract, checked: SpecVerdict): JudgedSpec {
  const own = withoutWritesOfOthers(checked, contract, project.contracts);
  return conclude(withCheckedArrows(own, contract, project.partial === true), contract, project) as JudgedSpec;
}

/** The run that consists of these diagrams. */
export const runOf = (specs: readonly JudgedSpec[], minCoverage?: number): JudgedRun =>
  judgeRun(specs, undefined, minCoverage) as JudgedRun;
