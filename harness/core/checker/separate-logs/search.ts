import type { LimitOption } from '../../verdict/index.ts';
import type { Deriver } from '../algebra/derivative.ts';
import { NONE, type OccurrenceSet } from '../algebra/occurrence-sets.ts';
import { LimitExceeded, FAIL, type Term, type TermTable } from '../algebra/terms.ts';
import type { Interaction, LogMode, Log, LogEntry } from './logs.ts';
import { continuationsOf, type LogProgress } from './progress.ts';
import { ProjectionFilter } from './projections.ts';
import { StepBudget } from './step-budget.ts';
import { LogStepper } from './stepper.ts';

export interface LogBounds {
  /** Maximum number of search states, in addition to one per log entry. */
  readonly statesMax?: number;
  /** Maximum number of uncached term operations in each search. By default, all searches share one limit. */
  readonly stepsMax?: number;
}

const STATES_MAX = 100_000;

interface Limits {
  readonly bounds?: LogBounds;
  readonly budget?: StepBudget;
}

export type SearchResult =
  | { readonly outcome: 'conforms' }
  /** `furthest` has the position in each log after the longest conforming prefix found. */
  | { readonly outcome: 'violates'; readonly furthest: readonly number[] }
  | { readonly outcome: 'inconclusive'; readonly bound: string; readonly option?: LimitOption | undefined };

/** The residual terms that are reachable at one vector of log positions. */
interface State {
  readonly positions: readonly number[];
  readonly terms: Set<Term>;
}

/** Checks sets of logs against one interaction, reusing cached derivatives between checks. */
export class MultiTraceChecker {
  readonly #stepper: LogStepper;

  constructor(interaction: Interaction) {
    this.#stepper = new LogStepper(interaction);
  }

  /** Searches for an interleaving that conforms. The result is exact, or `inconclusive` if a limit was exceeded. */
  check(logs: readonly Log[], { mode, ...limits }: Limits & { mode: LogMode }): SearchResult {
    return this.#withinLimits(logs, limits, (statesMax) =>
      new Search(this.#stepper, logs, { mode, statesMax }).check(),
    );
  }

  /** Checks one log on its own. Returns null if a limit was exceeded. */
  progress(log: Log, bounds: LogBounds = {}, budget = new StepBudget()): LogProgress | null {
    const found = this.#withinLimits([log], { bounds, budget }, (statesMax) =>
      new Search(this.#stepper, [log], { mode: 'whole', statesMax }).progress(),
    );
    return 'bound' in found ? null : found;
  }

  #withinLimits<T>(
    logs: readonly Log[],
    { bounds = {}, budget = new StepBudget() }: Limits,
    find: (statesMax: number) => T,
  ): T | Extract<SearchResult, { outcome: 'inconclusive' }> {
    const { deriver } = this.#stepper.interaction;
    const entryCount = logs.reduce((sum, { entries }) => sum + entries.length, 0);
    const { statesMax = STATES_MAX, stepsMax = budget.allowance(entryCount) } = bounds;
    deriver.allowSteps(stepsMax);
    try {
      return find(statesMax);
    } catch (error) {
      if (!(error instanceof LimitExceeded)) throw error;
      const bound = deriver.stepsLeft < 0 ? `${stepsMax} ${error.bound}` : error.bound;
      return { outcome: 'inconclusive', bound, option: error.finding.option };
    } finally {
      budget.spend(stepsMax - deriver.stepsLeft);
      deriver.allowSteps(Infinity);
    }
  }
}

/**
 * A breadth-first search over vectors of log positions, with exact partial-order reduction. If no occurrence of another
 * log can be forced to precede a log's next entry, consuming that entry first loses no solution. Among such logs, the
 * one with the fewest successors goes first. This reads a receiver's log before the sender's, which resolves choices
 * that the search would otherwise have to guess.
 */
class Search {
  readonly #stepper: LogStepper;
  readonly #terms: TermTable;
  readonly #deriver: Deriver;
  readonly #logs: readonly Log[];
  readonly #mode: LogMode;
  readonly #statesMax: number;
  /** The occurrences that no log records. */
  readonly #unobservable: OccurrenceSet;
  /** The factors that encode a position vector as one number; null if it does not fit. */
  readonly #factors: readonly number[] | null;
  readonly #projections: ProjectionFilter;
  #statesLeft: number;

  constructor(stepper: LogStepper, logs: readonly Log[], { mode, statesMax }: { mode: LogMode; statesMax: number }) {
    this.#stepper = stepper;
    ({ terms: this.#terms, deriver: this.#deriver } = stepper.interaction);
    this.#logs = logs;
    this.#mode = mode;
    this.#statesMax = statesMax;
    this.#statesLeft = logs.reduce((sum, { entries }) => sum + entries.length, statesMax);
    const { sets } = this.#terms;
    const alphabet = this.#terms.alphabet(stepper.interaction.initial);
    const observed = logs.reduce((all, log) => sets.union(all, log.observable), NONE);
    this.#unobservable = sets.difference(alphabet, observed);
    this.#factors = factorsOf(logs);
    this.#projections = new ProjectionFilter(stepper, logs, mode);
  }

  check(): SearchResult {
    const start = this.#logs.map(() => 0);
    if (!this.#logs.every((log) => log.entries.every((entry) => this.#isInAlphabet(entry))))
      return { outcome: 'violates', furthest: start };
    const first: State = { positions: start, terms: new Set<Term>() };
    let terms: readonly Term[] = [this.#stepper.interaction.initial];
    this.#logs.forEach((log, index) => {
      if (log.entries.length === 0) terms = this.#endLog(terms, index, start);
    });
    for (const term of terms) this.#add(first, term);
    return this.#search(first);
  }

  /** Consumes as much as possible of the search's only log. */
  progress(): LogProgress {
    const [log] = this.#logs;
    if (log === undefined || this.#logs.length > 1) throw new Error('progress() requires exactly one log');
    let state: State = { positions: [0], terms: new Set<Term>() };
    this.#add(state, this.#stepper.interaction.initial);
    for (const [position, entry] of log.entries.entries()) {
      const next: State = { positions: [position + 1], terms: new Set<Term>() };
      for (const residual of this.#stepper.after(state.terms, entry, this.#unobservable)) this.#add(next, residual);
      if (next.terms.size === 0) break;
      state = next;
    }
    const continuations = continuationsOf(this.#stepper, [...state.terms], log, this.#unobservable);
    return { position: state.positions[0] ?? 0, ...continuations };
  }

  #search(first: State): SearchResult {
    let layer: State[] = first.terms.size > 0 ? [first] : [];
    let furthest = first.positions;
    while (layer.length > 0) {
      const next = new Map<number | string, State>();
      for (const state of layer) {
        furthest = state.positions;
        const unfinished = this.#unfinishedLogs(state.positions);
        if (unfinished.length === 0) {
          if (this.#isAccepted(state)) return { outcome: 'conforms' };
          continue;
        }
        for (const successor of this.#expand(state, unfinished)) this.#merge(next, successor);
      }
      layer = [...next.values()];
    }
    return { outcome: 'violates', furthest };
  }

  /** Advances one log if the reduction allows it, and otherwise each unfinished log. */
  #expand(state: State, unfinished: readonly number[]): readonly State[] {
    const hidden = this.#hidden(state.positions);
    let simplest: State | null = null;
    for (const log of unfinished) {
      if (!this.#mayGoFirst(state, log, unfinished, hidden)) continue;
      const successor = this.#successor(state, log, hidden);
      if (simplest === null || this.#isSimpler(successor, simplest)) simplest = successor;
      // Stop looking at other logs once this one is a dead end, or gives a simpler state than the current one.
      if (simplest.terms.size === 0 || this.#isSimpler(simplest, state)) break;
    }
    if (simplest !== null) return simplest.terms.size === 0 ? [] : [simplest];
    return unfinished.map((log) => this.#successor(state, log, hidden)).filter(({ terms }) => terms.size > 0);
  }

  /** Compares by the number of terms, then by their weight, which measures the unresolved choices. */
  #isSimpler(a: State, b: State): boolean {
    const difference = a.terms.size - b.terms.size;
    return difference < 0 || (difference === 0 && this.#weightOf(a) < this.#weightOf(b));
  }

  #weightOf({ terms }: State): number {
    let sum = 0;
    for (const term of terms) sum += this.#terms.weight(term);
    return sum;
  }

  #merge(layer: Map<number | string, State>, state: State): void {
    const key = this.#keyOf(state.positions);
    const known = layer.get(key);
    if (known === undefined) layer.set(key, state);
    else for (const term of state.terms) known.terms.add(term);
  }

  #successor(state: State, log: number, hidden: OccurrenceSet): State {
    const { entries } = this.#logs[log] ?? { entries: [] };
    const position = state.positions[log] ?? 0;
    const entry = entries[position];
    if (entry === undefined) throw new Error(`log ${log} has no entry at position ${position}`);
    const positions = state.positions.map((at, index) => (index === log ? at + 1 : at));
    const found: State = { positions, terms: new Set<Term>() };
    const isLast = position + 1 === entries.length;
    const after = this.#stepper.after(state.terms, entry, hidden);
    for (const residual of isLast ? this.#endLog(after, log, positions) : after) this.#add(found, residual);
    return found;
  }

  /** After a log's last entry, its occurrences are impossible (`whole`) or unobserved (the other modes). */
  #endLog(terms: readonly Term[], log: number, positions: readonly number[]): readonly Term[] {
    const observable = this.#logs[log]?.observable ?? NONE;
    switch (this.#mode) {
      case 'whole':
        return terms.map((term) => this.#deriver.avoid(term, observable));
      case 'elimination':
        return terms.map((term) => this.#deriver.erase(term, observable));
      case 'cut': {
        const hidden = this.#hidden(positions);
        return terms.map((term) =>
          this.#stepper.order.canErase(term, hidden) ? this.#deriver.erase(term, hidden) : term,
        );
      }
    }
  }

  /** Adds each alternative separately, which keeps terms small and lets duplicates merge. */
  #add(state: State, term: Term): void {
    if (term === FAIL || state.terms.has(term)) return;
    const shape = this.#terms.shape(term);
    for (const choice of shape.kind === 'alt' ? shape.choices : [term]) {
      if (state.terms.has(choice) || !this.#projections.allows(choice, state.positions)) continue;
      if (--this.#statesLeft < 0) throw new LimitExceeded(`${this.#statesMax} states of the search`);
      state.terms.add(choice);
    }
  }

  #hidden(positions: readonly number[]): OccurrenceSet {
    if (this.#mode !== 'cut') return this.#unobservable;
    return this.#logs.reduce(
      (hidden, log, index) =>
        positions[index] === log.entries.length ? this.#terms.sets.union(hidden, log.observable) : hidden,
      this.#unobservable,
    );
  }

  #mayGoFirst(state: State, log: number, unfinished: readonly number[], hidden: OccurrenceSet): boolean {
    if (unfinished.length === 1) return true;
    const entry = this.#logs[log]?.entries[state.positions[log] ?? 0];
    const { sets } = this.#terms;
    for (const term of state.terms)
      for (const option of entry?.options ?? [])
        for (const occurrence of option) {
          const forced = this.#stepper.forcedBefore(term, occurrence, hidden);
          if (
            unfinished.some((other) => other !== log && sets.intersects(forced, this.#logs[other]?.observable ?? NONE))
          )
            return false;
        }
    return true;
  }

  #unfinishedLogs(positions: readonly number[]): number[] {
    const unfinished: number[] = [];
    for (let log = 0; log < this.#logs.length; log++)
      if ((positions[log] ?? 0) < (this.#logs[log]?.entries.length ?? 0)) unfinished.push(log);
    return unfinished;
  }

  #isInAlphabet(entry: LogEntry): boolean {
    const alphabet = this.#terms.alphabet(this.#stepper.interaction.initial);
    return (
      entry.isOptional === true ||
      entry.options.some((option) => option.every((occurrence) => this.#terms.sets.has(alphabet, occurrence)))
    );
  }

  #isAccepted({ positions, terms }: State): boolean {
    if (this.#mode !== 'whole') return true;
    const hidden = this.#hidden(positions);
    return [...terms].some((term) => this.#deriver.accepts(this.#deriver.erase(term, hidden)));
  }

  #keyOf(positions: readonly number[]): number | string {
    const factors = this.#factors;
    if (factors === null) return positions.join();
    return positions.reduce((key, position, index) => key + position * (factors[index] ?? 0), 0);
  }
}

/** Mixed-radix factors for position vectors; null if the encoding would exceed the safe integers. */
function factorsOf(logs: readonly Log[]): readonly number[] | null {
  let factor = 1;
  const factors = logs.map((log) => {
    const current = factor;
    factor *= log.entries.length + 1;
    return current;
  });
  return factor <= Number.MAX_SAFE_INTEGER ? factors : null;
}
