/** Splits the events of overlapping runs, when nothing in them says which run they belong to. */
import { FAIL, type Term } from '../algebra/terms.ts';
import { sendOf } from '../algebra/occurrence.ts';
import { requiresMoreThanLoops } from '../automaton/loop-runs.ts';
import { baseOf, occurrencesOf, stepTerm, type End, type Machine } from '../automaton/step.ts';

/** An event, or one of its ends. */
export interface SplitStep {
  readonly messages: readonly number[];
  readonly end: End;
  /** The steps of one group are linked, as by `replyTo`, and so belong to one run. */
  readonly group: number;
  /** It may be the reply to a call that is drawn without one. */
  readonly isOptional: boolean;
  /** The value of the diagram's placeholder, if the event has it. */
  readonly key: string | undefined;
}

/** The best split that was found. `fits`: every run follows the diagram. `unknown`: the search was not exhaustive. */
export interface Split {
  readonly result: 'fits' | 'fails' | 'unknown';
  /** The number of each group's run. */
  readonly runs: ReadonlyMap<number, number>;
}

interface Run {
  readonly number: number;
  readonly term: Term;
  readonly key: string | undefined;
  /** Its groups that have further steps. */
  readonly groups: readonly number[];
  /** A later run of its key has taken a step. That run may have ended since. */
  readonly isOvertaken?: true;
}

interface Choice {
  readonly group: number;
  readonly run: number;
  readonly earlier: Choice | undefined;
}

interface State {
  /** The runs that can still take a step, the longest idle first. */
  readonly runs: readonly Run[];
  readonly started: number;
  readonly hasOverlap: boolean;
  readonly choices: Choice | undefined;
}

/** The most splits that are followed at once. */
export const SPLITS_MAX = 200;
/** After this many runs were visited, only the best split is followed. */
const VISITS_MAX = 2_000_000;
/** The most runs that are kept only because they may continue with an `opt` or a `loop`. */
const FINISHED_MAX = 100;

/** A breadth-first search. Returns undefined if runs that follow each other explain the steps as well as any. */
export function splitRuns(machine: Machine, steps: readonly SplitStep[], isComplete: boolean): Split | undefined {
  const search = new SplitSearch(machine, steps);
  for (const step of steps) search.take(step);
  return search.finish(isComplete);
}

class SplitSearch {
  readonly #machine: Machine;
  readonly #lastSteps: ReadonlyMap<number, SplitStep>;
  #states: readonly State[] = [{ runs: [], started: 0, hasOverlap: false, choices: undefined }];
  #result: Split['result'] = 'fits';
  #isExhaustive = true;
  #visits = 0;

  constructor(machine: Machine, steps: readonly SplitStep[]) {
    this.#machine = machine;
    this.#lastSteps = new Map(steps.map((step) => [step.group, step]));
  }

  take(step: SplitStep): void {
    const distinct = new Map<string, State>();
    for (const state of this.#states.flatMap((before) => this.#successors(before, step))) {
      const name = `${state.hasOverlap} ${state.runs.map(nameOf).sort().join()}`;
      this.#visits += state.runs.length;
      if (!distinct.has(name)) distinct.set(name, state);
    }
    if (distinct.size === 0) {
      this.#fail();
      this.#states = this.#states.slice(0, 1).map((state) => this.#force(state, step));
      return;
    }
    const sequentialFirst = [...distinct.values()].sort((a, b) => Number(a.hasOverlap) - Number(b.hasOverlap));
    this.#states = sequentialFirst.slice(0, this.#visits > VISITS_MAX ? 1 : SPLITS_MAX);
    this.#isExhaustive &&= this.#states.length === distinct.size;
  }

  finish(isComplete: boolean): Split | undefined {
    const fitting = this.#states.find(({ runs }) => !isComplete || runs.every(this.#isFinished));
    if (fitting === undefined) this.#fail();
    const best = fitting ?? this.#states[0];
    if (best?.hasOverlap !== true) return undefined;
    const runs = new Map<number, number>();
    for (let choice = best.choices; choice !== undefined; choice = choice.earlier) runs.set(choice.group, choice.run);
    return { result: this.#result, runs };
  }

  readonly #isFinished = ({ term }: Run): boolean => this.#machine.deriver.accepts(term);

  /** A run opens with a request of the first sender. */
  readonly #opensRun = (message: number): boolean => {
    const { contract, recurring } = this.#machine;
    if (contract.messages[message]?.from !== contract.messages[0]?.from) return false;
    return !recurring.has(baseOf(this.#machine, message)) || requiresMoreThanLoops(this.#machine);
  };

  #fail(): void {
    if (this.#result === 'fits') this.#result = this.#isExhaustive ? 'fails' : 'unknown';
  }

  #successors(state: State, step: SplitStep): readonly State[] {
    const machine = this.#machine;
    const next = this.#candidates(state, step).flatMap((run) => {
      const term = machine.terms.alt(
        step.messages.map((one) => stepTerm(machine, run.term, one, { end: step.end, tag: 0 })),
      );
      return term === FAIL ? [] : this.#advance(state, { ...run, term }, step);
    });
    return step.isOptional ? [...next, state] : next;
  }

  /** The runs that a step may belong to, a new one last. Of runs in the same state, the latest stands for all. */
  #candidates({ runs, started }: State, { group, key, messages }: SplitStep): readonly Run[] {
    const linked = runs.filter(({ groups }) => groups.includes(group));
    if (linked.length > 0) return linked;
    const possible = runs.filter((run) => key === undefined || (run.key ?? key) === key);
    const distinct = new Map(possible.map((run) => [nameOf(run), run]));
    if (!messages.some(this.#opensRun)) return [...distinct.values()];
    return [...distinct.values(), { number: started + 1, term: this.#machine.initial, key, groups: [] }];
  }

  /** Gives a step that fits no run to one that has it still to come, so that the rest can be split for the report. */
  #force(state: State, step: SplitStep): State {
    const { deriver } = this.#machine;
    for (const run of this.#candidates(state, step).filter(({ number }) => number <= state.started)) {
      const message = step.messages.find((one) => deriver.alphabet(run.term).has(sendOf(one)));
      if (message === undefined) continue;
      const term = occurrencesOf(message, step.end).reduce(
        (before, end) => deriver.force(before, end)?.next ?? before,
        run.term,
      );
      return this.#advance(state, { ...run, term }, step);
    }
    return { ...state, choices: { group: step.group, run: state.started, earlier: state.choices } };
  }

  #advance(state: State, run: Run, step: SplitStep): State {
    const { group } = step;
    const key = run.key ?? step.key;
    const groups = run.groups
      .filter((other) => other !== group)
      .concat(this.#lastSteps.get(group) === step ? [] : group);
    const isPassed = (other: Run): boolean => other.key === key && other.number < run.number;
    const others = state.runs
      .filter(({ number }) => number !== run.number)
      .map((other): Run => (isPassed(other) ? { ...other, isOvertaken: true } : other));
    const overlaps = (other: Run): boolean =>
      other.key === key && (other.number > run.number || !this.#isFinished(other));
    return {
      runs: this.#active([...others, { ...run, key, groups }]),
      started: Math.max(state.started, run.number),
      hasOverlap: state.hasOverlap || run.isOvertaken === true || others.some(overlaps),
      choices: { group, run: run.number, earlier: state.choices },
    };
  }

  #active(runs: readonly Run[]): readonly Run[] {
    const active = runs.filter(({ term, groups }) => groups.length + this.#machine.deriver.alphabet(term).size > 0);
    const stale = active.filter(this.#isFinished).slice(0, -FINISHED_MAX);
    return active.filter((run) => !stale.includes(run));
  }
}

const nameOf = ({ term, key = '', groups }: Run): string => `${term} ${key} ${groups.join(' ')}`;
