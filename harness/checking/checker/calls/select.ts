/**
 * Chooses which optional calls of a run are the drawn ones. A prose arrow fits every call between its participants, and
 * the others are undrawn calls, which are ignored.
 */
import { receiptOf, sendOf } from '../algebra/occurrence.ts';
import { FAIL, type Term } from '../algebra/terms.ts';
import type { Machine } from '../automaton/step.ts';
import type { DrawnCall, Step } from './steps.ts';

/** The messages that a step may be, given the message that its call was taken as. */
export type MessagesOf = (step: Step, call: number | undefined) => readonly number[];

/** The message that each chosen step was taken as. */
export interface Selection {
  readonly chosen: ReadonlyMap<Step, number>;
  /** The search left out choices, so a better selection may exist. */
  readonly isCut: boolean;
}

/** The most choices that are followed at the same time. */
export const CHOICES_MAX = 200;

interface Path {
  readonly step: Step;
  readonly message: number;
  readonly before: Path | undefined;
}

interface State {
  readonly term: Term;
  /** For each call that later steps depend on: its message, or null if it was left out. */
  readonly calls: ReadonlyMap<DrawnCall, number | null>;
  readonly path: Path | undefined;
  readonly score: number;
}

/**
 * Finds the selection with the most steps that the machine allows. If `isLenient`, any step may be left out and the run
 * need not be complete. Otherwise the result is undefined unless the run conforms.
 */
export function selectSteps(
  { deriver, initial }: Machine,
  steps: readonly Step[],
  messagesOf: MessagesOf,
  isLenient: boolean,
): Selection | { readonly chosen: undefined; readonly isCut: boolean } {
  const lastUse = new Map<DrawnCall | undefined, Step>();
  for (const step of steps) lastUse.set(step.call, step).set(step.call.sender, step);
  let states: State[] = [{ term: initial, calls: new Map(), path: undefined, score: 0 }];
  let isCut = false;
  for (const step of steps) {
    const { call, isEnd } = step;
    const next = new Map<string, State>();
    const add = (from: State, term: Term, message: number | null): void => {
      const calls = new Map(from.calls);
      if (!isEnd) calls.set(call, message);
      for (const one of [call, call.sender]) if (one !== undefined && lastUse.get(one) === step) calls.delete(one);
      const key = `${term} ${[...calls.values()].join()}`;
      // A call that an arrow names outweighs calls that only fit by their ends.
      const score = from.score + (message === null ? 0 : isEnd || call.isOptional ? 1 : 4);
      const path = message === null ? from.path : { step, message, before: from.path };
      if (score > (next.get(key)?.score ?? -1)) next.set(key, { term, calls, path, score });
    };
    for (const state of states) {
      const outer = isEnd ? state.calls.get(call) : call.sender && state.calls.get(call.sender);
      const isEntry = call.sender === undefined;
      if (outer !== null)
        for (const message of messagesOf(step, outer)) {
          const term = deriver.afterBoth(state.term, sendOf(message), receiptOf(message));
          if (term !== FAIL) add(state, term, message);
        }
      if (outer === null || isEnd || (!isEntry && (call.isOptional || isLenient))) add(state, state.term, null);
    }
    states = [...next.values()];
    isCut ||= states.length > CHOICES_MAX;
    if (states.length > CHOICES_MAX) states = states.sort(byScore).slice(0, CHOICES_MAX);
  }
  const [best] = states.filter(({ term }) => isLenient || deriver.accepts(term)).sort(byScore);
  if (best === undefined) return { chosen: undefined, isCut };
  const chosen = new Map<Step, number>();
  for (let { path } = best; path !== undefined; path = path.before) chosen.set(path.step, path.message);
  return { chosen, isCut };
}

const byScore = (one: State, other: State): number => other.score - one.score;
