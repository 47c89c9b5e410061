/**
 * Chooses the message of each step of a run. A prose arrow fits every call between its participants, and a function may be
 * drawn twice. The calls that are not chosen are undrawn calls, or faults.
 */
import { receiptOf, sendOf } from '../../algebra/occurrence.ts';
import { FAIL, type Term } from '../../algebra/terms.ts';
import type { Machine } from '../../automaton/step.ts';
import type { DrawnCall, Step } from '../cut/run.ts';

/** The messages that a step may be. `outer` is the message of its own call for an end, and of its sender for a start. */
export type MessagesOf = (step: Step, outer: number | undefined) => readonly number[];

/** The message that each chosen step was taken as. */
export interface Selection {
  /** Undefined if no choice conforms. */
  readonly chosen: ReadonlyMap<Step, number> | undefined;
  /** The search left out choices, so a better selection may exist. */
  readonly isCut: boolean;
}

/** What the search for the closest selection uses. */
export interface Loose {
  /** It requires no message. */
  readonly machine: Machine;
  /** Whether the step's line of code is this message in runs that conform. */
  readonly isUsual: (step: Step, message: number) => boolean;
}

/** The most choices that are followed at the same time. */
export const CHOICES_MAX = 200;

interface Choice {
  readonly step: Step;
  readonly message: number;
  readonly before: Choice | undefined;
}

interface State {
  readonly term: Term;
  /** The term of the strict machine, which is `FAIL` after the first fault. */
  readonly strictTerm: Term;
  /** For each call that later steps depend on: its message, or null if it was left out. */
  readonly calls: ReadonlyMap<DrawnCall | undefined, number | null>;
  readonly last: Choice | undefined;
  readonly score: number;
}

/** A call that an arrow names outweighs those that only fit by their ends. Call sites break a tie, and then the later first fault. */
const SCORES = { named: 4, other: 1, usualSite: 2 ** -10, beforeFault: 2 ** -20 };

/** The term after a message. */
export const afterMessage = ({ deriver }: Machine, term: Term, message: number): Term =>
  term === FAIL ? FAIL : deriver.afterBoth(term, sendOf(message), receiptOf(message));

/**
 * Finds the selection with the most steps that conforms to `strict`. With `loose`, it
 * finds the closest selection instead, and may leave out any step.
 */
export function selectSteps(steps: readonly Step[], messagesOf: MessagesOf, strict: Machine, loose?: Loose): Selection {
  const search = new Search(steps, messagesOf, strict, loose);
  let states: State[] = [
    {
      term: (loose?.machine ?? strict).initial,
      strictTerm: strict.initial,
      calls: new Map(),
      last: undefined,
      score: 0,
    },
  ];
  let isCut = false;
  for (const step of steps) {
    states = distinct(states.flatMap((state) => search.after(state, step)));
    isCut ||= states.length > CHOICES_MAX;
    if (states.length > CHOICES_MAX) states = states.sort(byScore).slice(0, CHOICES_MAX);
  }
  const [best] = states.filter(({ term }) => loose !== undefined || strict.deriver.accepts(term)).sort(byScore);
  const chosen = new Map<Step, number>();
  for (let choice = best?.last; choice !== undefined; choice = choice.before) chosen.set(choice.step, choice.message);
  return { chosen: best && chosen, isCut };
}

class Search {
  readonly #messagesOf: MessagesOf;
  readonly #strict: Machine;
  readonly #loose: Loose | undefined;
  readonly #lastUse = new Map<DrawnCall | undefined, Step>();

  constructor(steps: readonly Step[], messagesOf: MessagesOf, strict: Machine, loose: Loose | undefined) {
    this.#messagesOf = messagesOf;
    this.#strict = strict;
    this.#loose = loose;
    for (const step of steps) this.#lastUse.set(step.call, step).set(step.call.sender, step);
  }

  /** The states after a step: one for each message that it may be, and one without it if it may be left out. */
  after(state: State, step: Step): State[] {
    const { call, isEnd } = step;
    const outer = state.calls.get(isEnd ? call : call.sender);
    const messages = outer === null ? [] : this.#messagesOf(step, outer);
    const taken = messages.map((message) => this.#take(state, step, message)).filter(({ term }) => term !== FAIL);
    const isSkippable = call.sender !== undefined && (call.isOptional || this.#loose !== undefined);
    const mayBeLeftOut = isEnd || messages.length === 0 || isSkippable;
    return mayBeLeftOut ? [...taken, { ...state, calls: this.#callsAfter(state, step, null) }] : taken;
  }

  #take(state: State, step: Step, message: number): State {
    const strictTerm = afterMessage(this.#strict, state.strictTerm, message);
    const gain = step.isEnd || step.call.isOptional ? SCORES.other : SCORES.named;
    const isUsual = this.#loose?.isUsual(step, message) === true;
    return {
      term: this.#loose === undefined ? strictTerm : afterMessage(this.#loose.machine, state.term, message),
      strictTerm,
      calls: this.#callsAfter(state, step, message),
      last: { step, message, before: state.last },
      score: state.score + gain + Number(isUsual) * SCORES.usualSite + Number(strictTerm !== FAIL) * SCORES.beforeFault,
    };
  }

  #callsAfter(state: State, step: Step, message: number | null): State['calls'] {
    const calls = new Map(state.calls);
    if (!step.isEnd) calls.set(step.call, message);
    for (const call of [step.call, step.call.sender]) if (this.#lastUse.get(call) === step) calls.delete(call);
    return calls;
  }
}

/** Of the states that allow the same future, the first with the best score. */
function distinct(states: readonly State[]): State[] {
  const best = new Map<string, State>();
  for (const state of states) {
    const key = `${state.term} ${state.strictTerm} ${[...state.calls.values()].join()}`;
    if (state.score > (best.get(key)?.score ?? -Infinity)) best.set(key, state);
  }
  return [...best.values()];
}

const byScore = (one: State, other: State): number => other.score - one.score;
