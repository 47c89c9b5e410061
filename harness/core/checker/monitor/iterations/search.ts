/**
 * Divides the events of a loop into iterations, so that each iteration is a run of the loop's body with one value for each
 * placeholder. An event belongs to the iteration of its call or parent. For the others, a beam search tries the iterations
 * that can consume them.
 */
import { EMPTY, FAIL, type Term } from '../../algebra/terms.ts';
import { stepTerm } from '../../automaton/step.ts';
import { areSameValue, type PlaceholderValue } from '../../matching/placeholder-values.ts';
import type { Scope, Step } from './scope.ts';

/** A value, with the event that has it. */
interface Occurrence {
  readonly step: Step;
  readonly message: number;
  readonly value: PlaceholderValue;
}

/** Two values for one placeholder in one iteration. */
export interface Conflict {
  readonly earlier: Occurrence;
  readonly later: Occurrence;
}

/** The best division of the events into iterations that was found. */
export interface Division {
  /** For each iteration, the `Step.root` of each of its events. */
  readonly iterations: readonly (readonly number[])[];
  readonly conflicts: readonly Conflict[];
  /** Every iteration is a run of the loop's body, if the placeholder values are ignored. */
  readonly followsBody: boolean;
  /** The search dropped alternatives, so a division without conflicts may exist. */
  readonly isTruncated: boolean;
}

/** The limit on the alternative divisions that are kept after each event. */
export const DIVISIONS_MAX = 64;
/**
 * The same limit for the second search, which allows faults. It only has to describe a fault, so fewer alternatives are
 * enough.
 */
const FAULTY_DIVISIONS_MAX = 8;
/** An event that does not fit the body costs more than a wrong value, so that a wrong value is reported as one. */
const MISFIT_COST = 1.5;

interface Iteration {
  readonly term: Term;
  readonly roots: readonly number[];
  readonly values: readonly Occurrence[];
  /** Equal for iterations that allow the same future events. */
  readonly key: string;
}

interface State {
  readonly active: readonly Iteration[];
  readonly finished: { readonly roots: readonly number[]; readonly previous: State['finished'] } | null;
  readonly conflicts: readonly Conflict[];
  readonly misfits: number;
}

/**
 * Finds the best division of the steps into iterations. With `isComplete`, no further events will come, so every
 * iteration must be finished.
 */
export function divide(scope: Scope, steps: readonly Step[], isComplete: boolean): Division {
  const search = new Search(scope, steps, isComplete);
  const exact = search.run(false);
  const { isTruncated } = search;
  const { active, finished, conflicts, misfits } = exact ?? search.run(true) ?? START;
  const iterations = active.map(({ roots }) => roots);
  for (let next = finished; next !== null; next = next.previous) iterations.push(next.roots);
  return {
    iterations: iterations.sort(([a = 0], [b = 0]) => a - b),
    conflicts,
    followsBody: misfits === 0,
    isTruncated,
  };
}

const START: State = { active: [], finished: null, conflicts: [], misfits: 0 };
const costOf = ({ conflicts, misfits }: State): number => conflicts.length + MISFIT_COST * misfits;

class Search {
  readonly #scope: Scope;
  readonly #steps: readonly Step[];
  readonly #isComplete: boolean;
  readonly #fresh: Iteration;
  /** How many events have each value. */
  readonly #frequencies = new Map<string | undefined, number>();
  isTruncated = false;

  constructor(scope: Scope, steps: readonly Step[], isComplete: boolean) {
    this.#scope = scope;
    this.#steps = steps;
    this.#isComplete = isComplete;
    this.#fresh = iterationOf(scope.machine.initial, [], []);
    for (const { forms } of steps.flatMap(({ readings }) => readings[0]?.values ?? []))
      this.#frequencies.set(forms[0], (this.#frequencies.get(forms[0]) ?? 0) + 1);
  }

  /** The cheapest final state. Unless `allowsFaults`, only one without any cost counts. */
  run(allowsFaults: boolean): State | undefined {
    const width = allowsFaults ? FAULTY_DIVISIONS_MAX : DIVISIONS_MAX;
    let states: readonly State[] = [this.#scope.repeats === 'never' ? { ...START, active: [this.#fresh] } : START];
    for (const step of this.#steps) {
      const next = distinct(states.flatMap((state) => this.#successors(state, step, allowsFaults)));
      this.isTruncated ||= next.length > width;
      states = next.slice(0, width);
      if (states.length === 0) return undefined;
    }
    const { deriver } = this.#scope.machine;
    const [best] = distinct(
      states.map((state) => {
        const unfinished = this.#isComplete ? state.active.filter(({ term }) => !deriver.accepts(term)).length : 0;
        return { ...state, misfits: state.misfits + unfinished };
      }),
    );
    return best !== undefined && (allowsFaults || costOf(best) === 0) ? best : undefined;
  }

  #successors(state: State, step: Step, allowsFaults: boolean): readonly State[] {
    const { machine, repeats } = this.#scope;
    const isLinked = step.root !== step.event.index || step.end === 'receive';
    const own =
      repeats === 'never' ? 0 : isLinked ? state.active.findIndex(({ roots }) => roots.includes(step.root)) : -1;
    const positions = isLinked || repeats === 'never' ? [own] : [...state.active.keys(), state.active.length];
    const moves: Move[] = [];
    const tried = new Set<string>();
    for (const at of positions) {
      const iteration = at < 0 ? undefined : (state.active[at] ?? this.#fresh);
      if (iteration === undefined || (tried.has(iteration.key) && repeats === 'in-parallel')) continue;
      tried.add(iteration.key);
      for (const reading of step.readings) {
        const term = stepTerm(machine, iteration.term, reading.message, { end: step.end, tag: 0 });
        if (term !== FAIL) moves.push(moveOf(at, iteration, term, step, reading));
      }
    }
    const exact = moves.filter(({ conflicts }) => conflicts.length === 0);
    const chosen = allowsFaults ? [...exact, ...this.#likeliestConflicts(moves)] : exact;
    const successors = chosen.flatMap((move) => this.#apply(state, step, move) ?? []);
    if (successors.length > 0 || !allowsFaults) return successors;
    // The event does not fit the body. Assign it to the iteration of its cause or its values, so that its values are
    // compared.
    const [misfit, [reading]] = [{ ...state, misfits: state.misfits + 1 }, step.readings];
    if ((isLinked && own < 0) || reading === undefined) return [misfit];
    const sharesValue = ({ values }: Iteration): boolean =>
      values.some((known) => reading.values.some((value) => areSameValue(known.value, value)));
    const at = [own, state.active.findIndex(sharesValue)].find((one) => one >= 0) ?? state.active.length;
    const iteration = state.active[at] ?? this.#fresh;
    return [this.#apply(misfit, step, moveOf(at, iteration, iteration.term, step, reading)) ?? misfit];
  }

  /**
   * The two moves with a conflict that most likely show the real fault: those whose expected value occurs least often.
   * An event with a wrong value leaves the right value one occurrence short.
   */
  #likeliestConflicts(moves: readonly Move[]): readonly Move[] {
    const frequency = ({ conflicts }: Move): number => this.#frequencies.get(conflicts[0]?.earlier.value.forms[0]) ?? 0;
    return moves
      .filter(({ conflicts }) => conflicts.length > 0)
      .sort((a, b) => frequency(a) - frequency(b))
      .slice(0, 2);
  }

  /**
   * The state after a move. Returns undefined if the move starts a later iteration of a sequential loop while the first
   * sender still has to send in an earlier one.
   */
  #apply(state: State, { end }: Step, { at, iteration, message, conflicts }: Move): State | undefined {
    const { machine, repeats, drivenMessages, drivenSends } = this.#scope;
    const endsEarlier = repeats === 'in-sequence' && drivenMessages.has(message) && !end.endsWith('receive');
    const active: Iteration[] = [];
    let { finished } = state;
    for (const [position, one] of state.active.toSpliced(at, 1, iteration).entries()) {
      const term = endsEarlier && position < at ? machine.deriver.avoid(one.term, drivenSends) : one.term;
      if (term === FAIL) return undefined;
      if (term === EMPTY && repeats !== 'never') finished = { roots: one.roots, previous: finished };
      else active.push(term === one.term ? one : iterationOf(term, one.roots, one.values));
    }
    const all = conflicts.length === 0 ? state.conflicts : [...state.conflicts, ...conflicts];
    return { active, finished, conflicts: all, misfits: state.misfits };
  }
}

/** The iteration at position `at` after it has consumed a step as `message`. */
interface Move {
  readonly at: number;
  readonly iteration: Iteration;
  readonly message: number;
  readonly conflicts: readonly Conflict[];
}

function moveOf(at: number, before: Iteration, term: Term, step: Step, reading: Step['readings'][number]): Move {
  const { message } = reading;
  const values = [...before.values];
  const conflicts: Conflict[] = [];
  for (const value of step.end === 'receive' ? [] : reading.values) {
    const earlier = values.find((known) => known.value.placeholder === value.placeholder);
    if (earlier === undefined) values.push({ step, message, value });
    else if (!areSameValue(earlier.value, value)) conflicts.push({ earlier, later: { step, message, value } });
  }
  const roots = before.roots.includes(step.root) ? before.roots : [...before.roots, step.root];
  return { at, iteration: iterationOf(term, roots, values), message, conflicts };
}

function iterationOf(term: Term, roots: readonly number[], values: readonly Occurrence[]): Iteration {
  const known = values.map(({ value }) => `${value.placeholder}=${value.forms[0] ?? ''}`);
  return { term, roots, values, key: `${term} ${known.join('\0')}` };
}

/** The cheapest first, without states that allow the same future events as a cheaper one. */
function distinct(states: readonly State[]): readonly State[] {
  if (states.length < 2) return states;
  const seen = new Set<string>();
  return states
    .toSorted((a, b) => costOf(a) - costOf(b))
    .filter(({ active }) => {
      const name = active.map(({ key, roots }) => `${key} ${roots.at(-1) ?? ''}`).join('\n');
      return !seen.has(name) && seen.add(name).size > 0;
    });
}
