import type { Contract } from '../../../diagrams/contract/index.ts';
import type { Alignment, InstanceVerdict } from '../../verdict/index.ts';
import { LimitExceeded } from '../algebra/terms.ts';
import { candidatesOf, type Letter, type Machine } from '../automaton/step.ts';
import type { AlignmentStep, SearchBudget } from './a-star.ts';
import { alignmentOf } from './edits.ts';
import { hasKeyOf, type FailedRun, type FailedRuns } from './failed-runs.ts';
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
export function alignRuns(
  { runs, others }: FailedRuns,
  compile: (contract: Contract, termsMax: number) => Machine,
  bounds: AlignmentBounds = ALIGNMENT_BOUNDS,
): ReadonlyMap<InstanceVerdict, Alignment> {
  const alignments = new Map<InstanceVerdict, Alignment>();
  const aligner = new Aligner(compile, bounds);
  for (const run of runs) {
    const alignment = aligner.align(run);
    if (alignment !== null) alignments.set(run.verdict, alignment);
  }
  for (const verdict of others)
    alignments.set(verdict, notComputed(`${bounds.instancesMax} failing instances of one diagram are aligned`));
  return alignments;
}

class Aligner {
  readonly #compile: (contract: Contract, termsMax: number) => Machine;
  readonly #bounds: AlignmentBounds;
  #machine: Machine | null = null;
  #statesLeft: number;
  #stepsLeft: number;

  constructor(compile: (contract: Contract, termsMax: number) => Machine, bounds: AlignmentBounds) {
    this.#compile = compile;
    this.#bounds = bounds;
    this.#statesLeft = TOTAL_BUDGET_FACTOR * bounds.statesMax;
    this.#stepsLeft = TOTAL_BUDGET_FACTOR * bounds.stepsMax;
  }

  align(run: FailedRun): Alignment | null {
    const letters = run.letters.filter((letter) => candidatesOf(letter).length > 0);
    if (letters.length > this.#bounds.lettersMax)
      return notComputed(`${this.#bounds.lettersMax} events of one instance`);
    const statesMax = Math.min(this.#bounds.statesMax, this.#statesLeft);
    const stepsMax = Math.min(this.#bounds.stepsMax, this.#stepsLeft);
    if (statesMax <= 0 || stepsMax <= 0) return notComputed('the states of all instances together');
    const budget: SearchBudget = { statesLeft: statesMax };
    try {
      const machine = this.#machineOf(run.contract);
      machine.deriver.allowSteps(stepsMax);
      const hasFullKey = hasKeyOf(run.verdict);
      if (run.isSurplus === true) return alignmentOf(run, letters, skipAll(letters, hasFullKey));
      const { mustComplete, isValidPrefix = false } = run;
      const steps = cheapestAlignment({ machine, letters, mustComplete, isValidPrefix, hasFullKey }, budget);
      return alignmentOf(run, letters, steps);
    } catch (error) {
      if (!(error instanceof LimitExceeded)) throw error;
      return notComputed(budget.statesLeft < 0 ? `${statesMax} states of the search` : error.bound);
    } finally {
      this.#statesLeft -= statesMax - Math.max(0, budget.statesLeft);
      this.#stepsLeft -= stepsMax - Math.max(0, this.#machine?.deriver.stepsLeft ?? stepsMax);
    }
  }

  /** Instances share one compiled contract, except that `each` loops are expanded per instance. */
  #machineOf(contract: Contract): Machine {
    if (this.#machine?.contract !== contract) this.#machine = this.#compile(contract, SEARCH_TERMS_MAX);
    return this.#machine;
  }
}

/** The alignment that removes the whole run: one `skip` step for each event with the full key. */
const skipAll = (letters: readonly Letter[], hasFullKey: (letter: Letter) => boolean): readonly AlignmentStep[] =>
  letters.flatMap((letter, offset) =>
    letter.end !== 'receive' && hasFullKey(letter) ? [{ kind: 'skip', offset } as const] : [],
  );

const notComputed = (bound: string): Alignment => ({ kind: 'not-computed', reason: `limit exceeded: ${bound}` });
