import type { Occurrence } from '../algebra/occurrence.ts';
import { LimitExceeded, FAIL, type Term } from '../algebra/terms.ts';
import type { PartialOrder } from '../automaton/letters.ts';
import {
  breaksRule,
  InstanceTransitions,
  type OrderOutcome,
  type TransitionContext,
  type InstanceState,
} from '../automaton/run-state.ts';
import type { Letter } from '../automaton/step.ts';
import { candidateOccurrences, LetterClasses, dependenceRelations } from './independence.ts';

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
  const budget = new Budget(statesMax);
  if (!order.letters.some(needsMultiRunModel)) {
    const isSingleRun = mustBeSingleRun(setting, order, steps);
    const found = new LinearizationSearch(
      order,
      budget,
      new SingleRunModel(setting, order, { steps, isSingleRun }),
    ).search();
    if (found !== null) return { found, mayHaveSeveralRuns: false };
  }
  const found = new LinearizationSearch(order, budget, new MultiRunModel(steps)).search();
  if (found === null) throw new Error('The multi-run model decides every letter.');
  return { found, mayHaveSeveralRuns: true };
}

/**
 * Whether the letter needs `MultiRunModel`: it breaks a rule, ends the run or has a wrong status, so the residual term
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

class Budget {
  readonly #max: number;
  #left: number;

  constructor(max: number) {
    this.#max = max;
    this.#left = max;
  }

  spend(): void {
    if (--this.#left < 0) throw new LimitExceeded(`${this.#max} states in the search over unordered events`);
  }
}

/** The transition system to search. `unknown` means that this model cannot decide the letter. */
interface Model<S> {
  readonly initial: S;
  keyOf(state: S): string;
  take(state: S, letter: Letter): S | OrderOutcome | 'unknown';
  end(state: S): OrderOutcome;
  /** Whether consuming this letter before all other enabled letters preserves every outcome. */
  isIndependent(letter: number, positions: readonly number[]): boolean;
}

interface SearchNode<S> {
  readonly positions: readonly number[];
  readonly state: S;
  readonly parent: SearchNode<S> | null;
  /** The letter that led here; -1 at the start. */
  readonly letter: number;
}

class LinearizationSearch<S> {
  readonly #order: PartialOrder;
  readonly #budget: Budget;
  readonly #model: Model<S>;
  readonly #visited = new Set<string>();
  readonly #found = new Map<OrderOutcome, Linearization>();

  constructor(order: PartialOrder, budget: Budget, model: Model<S>) {
    this.#order = order;
    this.#budget = budget;
    this.#model = model;
  }

  /** Searches depth first, starting with the order of the trace. Returns null if the model cannot decide a letter. */
  search(): readonly Linearization[] | null {
    const positions = this.#order.chains.map(() => 0);
    const stack: SearchNode<S>[] = [{ positions, state: this.#model.initial, parent: null, letter: -1 }];
    for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
      const successors = this.#expand(node);
      if (successors === null) return null;
      stack.push(...successors);
      if (this.#found.size > 1) break;
    }
    return [...this.#found.values()];
  }

  #expand(node: SearchNode<S>): SearchNode<S>[] | null {
    const { positions, state } = node;
    const enabled = this.#order.next(positions);
    if (enabled.length === 0) this.#record(this.#model.end(state), node);
    const independent =
      enabled.length < 2 ? undefined : enabled.find((letter) => this.#model.isIndependent(letter, positions));
    const ample = independent === undefined ? [...enabled].sort((a, b) => b - a) : [independent];
    const successors: SearchNode<S>[] = [];
    for (const letterIndex of ample) {
      const letter = this.#order.letters[letterIndex];
      if (letter === undefined) continue;
      const next = this.#model.take(state, letter);
      if (next === 'unknown') return null;
      const chain = this.#order.chainOf(letterIndex);
      const moved = positions.with(chain, (positions[chain] ?? 0) + 1);
      const at = { positions: moved, parent: node, letter: letterIndex };
      if (isEnding(next)) this.#record(next, { ...at, state });
      else if (this.#isNew(moved, next)) successors.push({ ...at, state: next });
    }
    return successors;
  }

  #isNew(positions: readonly number[], state: S): boolean {
    const key = `${positions.join()} ${this.#model.keyOf(state)}`;
    if (this.#visited.has(key)) return false;
    this.#visited.add(key);
    this.#budget.spend();
    return true;
  }

  /**
   * Records an order with this outcome: the letters consumed up to `last`, and then the remaining ones in trace order.
   */
  #record(ending: OrderOutcome, last: SearchNode<S>): void {
    if (this.#found.has(ending)) return;
    const consumed = new Set<number>();
    for (let node: SearchNode<S> | null = last; node !== null; node = node.parent)
      if (node.letter >= 0) consumed.add(node.letter);
    const path = [...consumed].reverse();
    const rest = this.#order.letters.flatMap((_, index) => (consumed.has(index) ? [] : [index]));
    this.#found.set(ending, { ending, letters: [...path, ...rest] });
  }
}

const ENDINGS: readonly unknown[] = [
  'conforms',
  'incomplete',
  'begun-before',
  'violates',
] satisfies readonly OrderOutcome[];
const isEnding = (next: unknown): next is OrderOutcome => ENDINGS.includes(next);

/**
 * The full model of an instance, with repeated runs and skipped events. No letters are independent in it, so every
 * order is explored.
 */
class MultiRunModel implements Model<InstanceState> {
  readonly #steps: InstanceTransitions;
  readonly initial: InstanceState;

  constructor(steps: InstanceTransitions) {
    this.#steps = steps;
    this.initial = steps.initial;
  }

  keyOf({ term, isFresh, isLaterRun, hasKeyedEvent, consumed }: InstanceState): string {
    return `${term} ${Number(isFresh)}${Number(isLaterRun)}${Number(hasKeyedEvent)} ${consumed}`;
  }

  take(state: InstanceState, letter: Letter): InstanceState | OrderOutcome {
    return this.#steps.consume(state, letter);
  }

  end(state: InstanceState): OrderOutcome {
    return this.#steps.end(state);
  }

  isIndependent(): boolean {
    return false;
  }
}

/**
 * Tests membership in the diagram's language, with partial-order reduction. The language is closed under swapping
 * adjacent independent letters. So once all dependent letters that could precede a letter are consumed, only that
 * letter needs to be explored.
 */
class SingleRunModel implements Model<{ readonly term: Term }> {
  readonly #setting: TransitionContext;
  readonly #order: PartialOrder;
  readonly #steps: InstanceTransitions;
  /** A rejected letter is certainly a violation. */
  readonly #isSingleRun: boolean;
  readonly #classes: LetterClasses | null;
  /** For each letter and chain, the offset of the last dependent letter that may precede it, or -1. */
  readonly #lastDependent = new Map<number, readonly number[]>();
  readonly initial: { readonly term: Term };

  constructor(
    setting: TransitionContext,
    order: PartialOrder,
    { steps, isSingleRun }: { readonly steps: InstanceTransitions; readonly isSingleRun: boolean },
  ) {
    this.#setting = setting;
    this.#order = order;
    this.#steps = steps;
    this.#isSingleRun = isSingleRun;
    const relations = dependenceRelations(setting.machine);
    this.#classes = relations === null ? null : new LetterClasses(setting.machine, order, relations);
    this.initial = { term: setting.machine.initial };
  }

  keyOf({ term }: { readonly term: Term }): string {
    return String(term);
  }

  take({ term }: { readonly term: Term }, letter: Letter): { readonly term: Term } | OrderOutcome | 'unknown' {
    const next = this.#steps.after(term, letter);
    if (next !== FAIL) return { term: next };
    return this.#isSingleRun ? 'violates' : 'unknown';
  }

  end({ term }: { readonly term: Term }): OrderOutcome {
    if (this.#setting.machine.deriver.accepts(term)) return 'conforms';
    return this.#setting.complete ? 'violates' : 'incomplete';
  }

  isIndependent(letter: number, positions: readonly number[]): boolean {
    if (this.#classes === null) return false;
    let last = this.#lastDependent.get(letter);
    if (last === undefined) this.#lastDependent.set(letter, (last = this.#findLastDependent(letter, this.#classes)));
    return last.every((offset, chain) => (positions[chain] ?? 0) > offset);
  }

  #findLastDependent(letter: number, classes: LetterClasses): readonly number[] {
    const ownChain = this.#order.chainOf(letter);
    return this.#order.chains.map((_, chain) =>
      chain === ownChain ? -1 : classes.lastDependent(letter, chain, this.#order.firstAfter(letter, chain)),
    );
  }
}
