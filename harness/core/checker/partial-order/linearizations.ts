import type { Occurrence } from '../algebra/occurrence.ts';
import { LimitExceeded, FAIL } from '../algebra/terms.ts';
import type { PartialOrder } from '../automaton/letters.ts';
import {
  breaksRule,
  InstanceTransitions,
  type OrderOutcome,
  type TransitionContext,
  type InstanceState,
} from '../automaton/run-state.ts';
import type { Letter } from '../automaton/step.ts';
import { candidateOccurrences, independenceTest, type IndependenceTest } from './independence.ts';

/** A total order of an instance's letters, as indexes, and its outcome. */
export interface Linearization {
  readonly ending: OrderOutcome;
  readonly letters: readonly number[];
}

export interface SearchResult {
  /** One linearization per outcome. The search stops once it has found two outcomes. */
  readonly found: readonly Linearization[];
  /** In some linearization, the instance may have several runs or skip events of other instances. */
  readonly mayHaveSeveralRuns: boolean;
}

/**
 * Finds the outcomes of all linearizations without enumerating them. A state is the number of letters consumed from
 * each clock domain plus the residual term, and equal states are merged. The result is exact unless `LimitExceeded` is
 * thrown.
 */
export function searchLinearizations(setting: TransitionContext, order: PartialOrder, statesMax: number): SearchResult {
  const steps = new InstanceTransitions(setting, order.letters);
  let statesLeft = statesMax;
  const countState = (): void => {
    if (--statesLeft < 0)
      throw new LimitExceeded(`${statesMax} states in the search over unordered events`, 'orderStatesMax');
  };
  if (!order.letters.some(needsMultiRunModel)) {
    const found = search(order, steps, singleRunModel(setting, order, steps), countState);
    if (found !== null) return { found, mayHaveSeveralRuns: false };
  }
  const found = search(order, steps, multiRunModel(steps), countState);
  if (found === null) throw new Error('The multi-run model decides every letter.');
  return { found, mayHaveSeveralRuns: true };
}

/**
 * Whether the letter needs `multiRunModel`: it breaks a rule, ends the run or has a wrong status, so the residual term
 * alone does not determine its effect.
 */
const needsMultiRunModel = (letter: Letter): boolean =>
  breaksRule(letter) || letter.matchedEvent.rules?.ends === true || letter.matchedEvent.messages.length === 0;

/** Whether a rejected letter is a violation in every order, because no second run or other instance can explain it. */
function mustBeSingleRun(setting: TransitionContext, order: PartialOrder, steps: InstanceTransitions): boolean {
  const { machine, begun, complete, hasFullKey } = setting;
  const { letters } = order;
  if (!letters.every(({ matchedEvent }) => hasFullKey(matchedEvent))) return false;
  const canBegin = (letter: Letter): boolean => steps.after(machine.initial, letter) !== FAIL;
  const first = order.next(order.chains.map(() => 0)).flatMap((index) => letters[index] ?? []);
  if (!begun && !first.every(canBegin)) return false;
  if (machine.contract.runs === 'once' || letters.filter(canBegin).length < 2) return true;
  if (!complete) return false;
  // If an occurrence that every run requires appears only once, there cannot be two complete runs.
  const counts = new Map<Occurrence, number>();
  for (const letter of letters)
    for (const occurrence of new Set(candidateOccurrences(machine, letter)))
      counts.set(occurrence, (counts.get(occurrence) ?? 0) + 1);
  return [...machine.deriver.required(machine.initial)].some((occurrence) => (counts.get(occurrence) ?? 0) < 2);
}

/** The transition system to search. `unknown` means that this model cannot decide the letter. */
interface Model {
  readonly take: (state: InstanceState, letter: Letter) => InstanceState | OrderOutcome | 'unknown';
  readonly isIndependent: IndependenceTest;
}

interface SearchNode {
  readonly positions: readonly number[];
  readonly state: InstanceState;
  /** The node before this one, and the letter that led here. Null at the start. */
  readonly from: { readonly node: SearchNode; readonly letter: number } | null;
}

/** Searches depth first, starting with the order of the trace. Returns null if the model cannot decide a letter. */
function search(
  order: PartialOrder,
  steps: InstanceTransitions,
  model: Model,
  countState: () => void,
): readonly Linearization[] | null {
  const visited = new Set<string>();
  const found = new Map<OrderOutcome, Linearization>();
  const record = (ending: OrderOutcome, last: SearchNode['from']): void => {
    if (!found.has(ending)) found.set(ending, { ending, letters: lettersThrough(order, last) });
  };
  const stack: SearchNode[] = [{ positions: order.chains.map(() => 0), state: steps.initial, from: null }];
  for (let node = stack.pop(); node !== undefined && found.size < 2; node = stack.pop()) {
    const { positions, state } = node;
    const enabled = order.next(positions);
    if (enabled.length === 0) record(steps.end(state), node.from);
    const independent = enabled.length < 2 ? undefined : enabled.find((index) => model.isIndependent(index, positions));
    for (const index of independent === undefined ? enabled.toSorted((a, b) => b - a) : [independent]) {
      const letter = order.letters[index];
      if (letter === undefined) continue;
      const next = model.take(state, letter);
      if (next === 'unknown') return null;
      const from = { node, letter: index };
      if (typeof next === 'string') {
        record(next, from);
        continue;
      }
      const chain = order.chainOf(index);
      const successor = { positions: positions.with(chain, (positions[chain] ?? 0) + 1), state: next, from };
      const key = keyOf(successor);
      if (visited.has(key)) continue;
      visited.add(key);
      countState();
      stack.push(successor);
    }
  }
  return [...found.values()];
}

const keyOf = ({ positions, state: { term, isFresh, isLaterRun, hasKeyedEvent, consumed } }: SearchNode): string =>
  `${positions.join()} ${term} ${Number(isFresh)}${Number(isLaterRun)}${Number(hasKeyedEvent)} ${consumed}`;

/** The letters consumed up to `last`, and then the remaining ones in trace order. */
function lettersThrough(order: PartialOrder, last: SearchNode['from']): number[] {
  const consumed: number[] = [];
  for (let from = last; from !== null; from = from.node.from) consumed.push(from.letter);
  return [...new Set([...consumed.reverse(), ...order.letters.keys()])];
}

/**
 * The full model of an instance, with repeated runs and skipped events. No letters are independent in it, so every
 * order is explored.
 */
const multiRunModel = (steps: InstanceTransitions): Model => ({
  take: (state, letter) => steps.consume(state, letter),
  isIndependent: () => false,
});

/**
 * Tests membership in the diagram's language, with partial-order reduction. The language is closed under swapping
 * adjacent independent letters. So once all dependent letters that could precede a letter are consumed, only that
 * letter needs to be explored.
 */
function singleRunModel(setting: TransitionContext, order: PartialOrder, steps: InstanceTransitions): Model {
  const rejected = mustBeSingleRun(setting, order, steps) ? 'violates' : 'unknown';
  return {
    take(state, letter) {
      const term = steps.after(state.term, letter);
      return term === FAIL ? rejected : { ...state, term };
    },
    isIndependent: independenceTest(setting.machine, order),
  };
}
