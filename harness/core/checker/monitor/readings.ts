/**
 * Searches for the reading of a run: the message that each step counts as, and the steps that the diagram does not draw.
 * A prose arrow may fit several events, and only the order can say which of them it means.
 */
import { FAIL, type Term } from '../algebra/terms.ts';
import type { Machine } from '../automaton/step.ts';

/** By event or call: the message that it counts as, or null if it is left out. */
type Decisions<Unit> = ReadonlyMap<Unit, number | null>;

/** What a step may be. A unit is an event or a call, and has a step for each of its ends. */
export interface ReadingRules<Step, Unit> {
  /** The unit whose message this step decides. Undefined for a later end. */
  readonly decides: (step: Step) => Unit | undefined;
  /** The step's own unit, and those whose messages `choicesOf` reads. */
  readonly unitsOf: (step: Step) => readonly Unit[];
  /** The messages that the step may count as. Null: it may be left out. */
  readonly choicesOf: (step: Step, decisions: Decisions<Unit>) => readonly (number | null)[];
  readonly termAfter: (machine: Machine, term: Term, step: Step, message: number) => Term;
  /** The reading with the highest sum is the best. */
  readonly scoreOf: (step: Step, message: number) => number;
  /** The most readings that are followed at the same time. */
  readonly readingsMax: number;
}

/** The message of each step that a reading does not leave out. */
export type Reading<Step> = ReadonlyMap<Step, number>;

/** The best readings of a run. Each is undefined if there is none. */
export interface Readings<Step> {
  /** It reaches an end of the diagram. */
  readonly finished: Reading<Step> | undefined;
  /** It may stop anywhere. */
  readonly partial: Reading<Step> | undefined;
  /** The search reached `readingsMax`, so a better reading may exist. */
  readonly isCut: boolean;
}

interface Choice<Step> {
  readonly step: Step;
  readonly message: number;
  readonly before: Choice<Step> | undefined;
}

interface State<Step, Unit> {
  readonly term: Term;
  /** The term of the strict machine, which is `FAIL` after the first fault. */
  readonly strictTerm: Term;
  /** Only those that later steps depend on. */
  readonly decisions: Decisions<Unit>;
  readonly last: Choice<Step> | undefined;
  readonly score: number;
}

/** Breaks a tie in favor of the later first fault. */
const SCORE_BEFORE_FAULT = 2 ** -20;

/** Finds the best readings that `strict` allows. With `loose`, which requires no message, it finds the closest instead. */
export function findReadings<Step, Unit>(
  steps: readonly Step[],
  rules: ReadingRules<Step, Unit>,
  strict: Machine,
  loose = strict,
): Readings<Step> {
  const search = new Search(steps, rules, strict, loose);
  let states: State<Step, Unit>[] = [
    { term: loose.initial, strictTerm: strict.initial, decisions: new Map(), last: undefined, score: 0 },
  ];
  let isCut = false;
  for (const step of steps) {
    states = distinct(states.flatMap((state) => search.after(state, step)));
    isCut ||= states.length > rules.readingsMax;
    if (states.length > rules.readingsMax) states = states.sort(byScore).slice(0, rules.readingsMax);
  }
  const [best] = states.sort(byScore);
  const finished = states.find(({ term }) => loose.deriver.accepts(term));
  return { finished: finished && readingOf(finished.last), partial: best && readingOf(best.last), isCut };
}

function readingOf<Step>(last: Choice<Step> | undefined): Reading<Step> {
  const reading = new Map<Step, number>();
  for (let choice = last; choice !== undefined; choice = choice.before) reading.set(choice.step, choice.message);
  return reading;
}

class Search<Step, Unit> {
  readonly #rules: ReadingRules<Step, Unit>;
  readonly #strict: Machine;
  readonly #loose: Machine;
  readonly #lastUse = new Map<Unit, Step>();

  constructor(steps: readonly Step[], rules: ReadingRules<Step, Unit>, strict: Machine, loose: Machine) {
    this.#rules = rules;
    this.#strict = strict;
    this.#loose = loose;
    for (const step of steps) for (const unit of rules.unitsOf(step)) this.#lastUse.set(unit, step);
  }

  /** The states after a step, one for each of its choices that the diagram allows. */
  after(state: State<Step, Unit>, step: Step): State<Step, Unit>[] {
    return this.#rules
      .choicesOf(step, state.decisions)
      .map((message) =>
        message === null
          ? { ...state, decisions: this.#decisionsAfter(state, step, null) }
          : this.#take(state, step, message),
      )
      .filter(({ term }) => term !== FAIL);
  }

  #take(state: State<Step, Unit>, step: Step, message: number): State<Step, Unit> {
    const { termAfter, scoreOf } = this.#rules;
    const strictTerm = state.strictTerm === FAIL ? FAIL : termAfter(this.#strict, state.strictTerm, step, message);
    return {
      term: this.#loose === this.#strict ? strictTerm : termAfter(this.#loose, state.term, step, message),
      strictTerm,
      decisions: this.#decisionsAfter(state, step, message),
      last: { step, message, before: state.last },
      score: state.score + scoreOf(step, message) + Number(strictTerm !== FAIL) * SCORE_BEFORE_FAULT,
    };
  }

  #decisionsAfter(state: State<Step, Unit>, step: Step, message: number | null): Decisions<Unit> {
    const decisions = new Map(state.decisions);
    const decided = this.#rules.decides(step);
    if (decided !== undefined) decisions.set(decided, message);
    for (const unit of this.#rules.unitsOf(step)) if (this.#lastUse.get(unit) === step) decisions.delete(unit);
    return decisions;
  }
}

/** Of the states that allow the same future, the first with the best score. */
function distinct<Step, Unit>(states: readonly State<Step, Unit>[]): State<Step, Unit>[] {
  const best = new Map<string, State<Step, Unit>>();
  for (const state of states) {
    const key = `${state.term} ${state.strictTerm} ${[...state.decisions.values()].join()}`;
    if (state.score > (best.get(key)?.score ?? -Infinity)) best.set(key, state);
  }
  return [...best.values()];
}

const byScore = (one: { readonly score: number }, other: { readonly score: number }): number => other.score - one.score;
