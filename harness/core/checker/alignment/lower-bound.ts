import { receiptOf, sendOf } from '../algebra/occurrence.ts';
import { withinLimits } from '../automaton/compile.ts';
import { baseOf } from '../automaton/step.ts';
import { alignmentCandidates } from '../matching/matcher.ts';
import { LimitExceeded } from '../algebra/terms.ts';
import { AlignmentSearch, type AlignmentStep, type LowerBound, type RunToAlign, type SearchBudget } from './a-star.ts';

type Messages = ReadonlySet<number>;

/**
 * The steps of an optimal alignment. Throws `LimitExceeded`. If events without the full key (shared events) recur, it
 * first aligns the run without their messages. That is fast, and its cost is a lower bound for the real search, which
 * would otherwise try adding or skipping a shared event before every letter. `subsets` are the sets of messages to keep
 * in those first alignments, each contained in the next. They affect only the speed.
 */
export function cheapestAlignment(
  run: RunToAlign,
  budget: SearchBudget,
  subsets: readonly Messages[] = defaultSubsets(run),
): readonly AlignmentStep[] {
  const candidates = candidatesByLetter(run);
  let lowerBound: LowerBound | undefined;
  let previousSize = 0;
  for (const subset of subsets) {
    const covered = largestClosedSubset(subset, candidates);
    if (covered.size === previousSize) continue;
    previousSize = covered.size;
    const cost = costWithHalfBudget(project(run, covered), budget, lowerBound);
    if (cost !== null) lowerBound = { cost, covers: (message) => covered.has(message) };
  }
  return new AlignmentSearch(run, budget, lowerBound).find();
}

/** Two sets of the messages that no shared event matches: first those that carry the key, and then all of them. */
function defaultSubsets(run: RunToAlign): readonly Messages[] {
  const { machine, letters, hasFullKey, isValidPrefix = false } = run;
  const candidates = candidatesByLetter(run);
  const shared = new Set(letters.flatMap((letter, offset) => (hasFullKey(letter) ? [] : (candidates[offset] ?? []))));
  const isRecurring = (message: number): boolean => machine.recurring.has(baseOf(machine, message));
  if (isValidPrefix || ![...shared].some(isRecurring)) return [];
  // Messages with unobserved sends are left out too. The monitor assumes the fewest such sends that enable a letter,
  // and removing other messages would change which sends those are.
  for (const { unobservedSends } of letters) for (const message of unobservedSends?.keys() ?? []) shared.add(message);
  const { messages } = machine.contract;
  const unshared = messages.map(({ index }) => index).filter((message) => !shared.has(message));
  const keyed = unshared.filter((message) => messages[baseOf(machine, message)]?.keyed === true);
  return [keyed, unshared].map((subset) => new Set(subset));
}

/**
 * Removes messages until no event has candidates both inside and outside the set. Only then is the projection of a run
 * a run of the projected contract.
 */
function largestClosedSubset(subset: Messages, candidates: readonly (readonly number[])[]): Messages {
  const kept = new Set(subset);
  for (let previousSize = -1; previousSize !== kept.size;) {
    previousSize = kept.size;
    for (const group of candidates)
      if (!group.every((message) => kept.has(message))) for (const message of group) kept.delete(message);
  }
  return kept;
}

/** The candidates of each letter, with all their entry copies (`ContractMessage.entry`). */
function candidatesByLetter({ machine, letters }: RunToAlign): readonly (readonly number[])[] {
  return letters.map(({ matchedEvent }) => {
    const bases = new Set(alignmentCandidates(matchedEvent).map((message) => baseOf(machine, message)));
    return machine.contract.messages.map(({ index }) => index).filter((index) => bases.has(baseOf(machine, index)));
  });
}

/** Projects the run onto these messages. None is receipt-only, so the letters need no data on unobserved sends. */
function project(run: RunToAlign, covered: Messages): RunToAlign {
  const { machine, letters } = run;
  const { contract, deriver, terms } = machine;
  const others = contract.messages.map(({ index }) => index).filter((index) => !covered.has(index));
  const erased = terms.sets.of(others.flatMap((index) => [sendOf(index), receiptOf(index)]));
  return {
    ...run,
    machine: { ...machine, initial: deriver.erase(machine.initial, erased) },
    letters: letters
      .filter(({ matchedEvent }) => alignmentCandidates(matchedEvent).every((message) => covered.has(message)))
      .map(({ matchedEvent, end, position, tag }) => ({ matchedEvent, end, position, tag })),
  };
}

/** The cost of the alignment, or null if half of the remaining budget is not enough to find it. */
function costWithHalfBudget(run: RunToAlign, budget: SearchBudget, lowerBound: LowerBound | undefined): number | null {
  const { deriver } = run.machine;
  const { stepsLeft } = deriver;
  const [states, steps] = [Math.floor(budget.statesLeft / 2), Math.floor(stepsLeft / 2)];
  const half: SearchBudget = { statesLeft: states };
  deriver.allowSteps(steps);
  const found = withinLimits(() => new AlignmentSearch(run, half, lowerBound).find());
  budget.statesLeft -= states - Math.max(0, half.statesLeft);
  // An unlimited budget stays unlimited.
  deriver.allowSteps(stepsLeft === Infinity ? Infinity : stepsLeft - (steps - Math.max(0, deriver.stepsLeft)));
  return found instanceof LimitExceeded ? null : costOf(found);
}

const EDIT_KINDS: ReadonlySet<AlignmentStep['kind']> = new Set(['skip', 'add', 'wrong-status', 'wrong-guard']);

const costOf = (steps: readonly AlignmentStep[]): number => steps.filter(({ kind }) => EDIT_KINDS.has(kind)).length;
