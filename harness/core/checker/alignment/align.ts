import type { Alignment } from '../../verdict/index.ts';
import { machineOf, withinLimits } from '../automaton/compile.ts';
import { candidatesOf, type Letter, type Machine } from '../automaton/step.ts';
import { LimitExceeded } from '../algebra/terms.ts';
import type { AlignmentStep, SearchBudget } from './a-star.ts';
import { alignmentOf } from './edits.ts';
import { hasKeyOf, type FailedRun } from './failed-runs.ts';
import { cheapestAlignment } from './lower-bound.ts';

/** Limits of the search for the smallest fix. An instance that exceeds one gets the reason instead of an alignment. */
export interface AlignmentBounds {
  /** Maximum number of failing instances to align per contract. */
  readonly instancesMax: number;
  /** Maximum number of events in an instance. An event with two positions counts twice. */
  readonly lettersMax: number;
  /** Maximum number of search states, and of derivatives, for one instance. */
  readonly statesMax: number;
  readonly stepsMax: number;
}

export const ALIGNMENT_BOUNDS: AlignmentBounds = {
  instancesMax: 20,
  lettersMax: 5_000,
  statesMax: 20_000,
  stepsMax: 20_000,
};

/** The budget for all instances of a contract, as a multiple of the budget for one. */
const TOTAL_BUDGET_FACTOR = 2;
/** Maximum number of distinct terms in all searches of one contract. */
const SEARCH_TERMS_MAX = 200_000;

/**
 * Computes the fewest edits that make each run conform, or the shortest completion of an unfinished run. A run that
 * breaks only `forbid`, a time limit or a lifetime gets no alignment.
 *
 * The contract is compiled again, so that the search does not use up the term limit of the check.
 */
export function alignRuns(runs: readonly FailedRun[], bounds: AlignmentBounds): ReadonlyMap<FailedRun, Alignment> {
  let [statesLeft, stepsLeft] = [TOTAL_BUDGET_FACTOR * bounds.statesMax, TOTAL_BUDGET_FACTOR * bounds.stepsMax];
  let machine: Machine | undefined;
  const align = (run: FailedRun): Alignment | null => {
    const letters = run.letters.filter((letter) => candidatesOf(letter).length > 0);
    if (letters.length > bounds.lettersMax) return notComputed(`${bounds.lettersMax} events of one instance`);
    const [statesMax, stepsMax] = [Math.min(bounds.statesMax, statesLeft), Math.min(bounds.stepsMax, stepsLeft)];
    if (statesMax <= 0 || stepsMax <= 0) return notComputed('the states of all instances together');
    const budget: SearchBudget = { statesLeft: statesMax };
    const steps = withinLimits(() => {
      // Instances share one compiled contract, except that `each` loops are expanded per instance.
      if (machine?.contract !== run.contract) machine = machineOf(run.contract, SEARCH_TERMS_MAX);
      machine.deriver.allowSteps(stepsMax);
      const { mustComplete, isValidPrefix = false } = run;
      const hasFullKey = hasKeyOf(run.verdict);
      if (run.isSurplus === true) return skipAll(letters, hasFullKey);
      return cheapestAlignment({ machine, letters, mustComplete, isValidPrefix, hasFullKey }, budget);
    });
    statesLeft -= statesMax - Math.max(0, budget.statesLeft);
    stepsLeft -= stepsMax - Math.max(0, machine?.deriver.stepsLeft ?? stepsMax);
    if (!(steps instanceof LimitExceeded)) return alignmentOf(run, letters, steps);
    return budget.statesLeft < 0
      ? notComputed(`${statesMax} states of the search`)
      : { kind: 'not-computed', reason: steps.message };
  };
  const alignments = new Map<FailedRun, Alignment>();
  for (const run of runs) {
    const alignment = align(run);
    if (alignment !== null) alignments.set(run, alignment);
  }
  return alignments;
}

/** The alignment that removes the whole run: one `skip` step for each event with the full key. */
const skipAll = (letters: readonly Letter[], hasFullKey: (letter: Letter) => boolean): readonly AlignmentStep[] =>
  letters.flatMap((letter, offset) =>
    letter.end !== 'receive' && hasFullKey(letter) ? [{ kind: 'skip', offset } as const] : [],
  );

const notComputed = (bound: string): Alignment => ({ kind: 'not-computed', reason: `limit exceeded: ${bound}` });
