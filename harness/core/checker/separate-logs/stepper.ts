import type { Deriver } from '../algebra/derivative.ts';
import { NONE, type OccurrenceSet } from '../algebra/occurrence-sets.ts';
import type { Occurrence } from '../algebra/ordering.ts';
import { FAIL, type Term, type TermTable } from '../algebra/terms.ts';
import type { Interaction, LogEntry } from './logs.ts';
import { OrderAnalysis } from './order-analysis.ts';
import { WeakDeriver } from './weak-derivative.ts';

/** Takes derivatives by log entries, and holds the caches that all searches on one interaction share. */
export class LogStepper {
  readonly interaction: Interaction;
  readonly order: OrderAnalysis;
  readonly #terms: TermTable;
  readonly #deriver: Deriver;
  readonly #weakDerivers = new Map<OccurrenceSet, WeakDeriver>();

  constructor(interaction: Interaction) {
    const { terms, deriver } = interaction;
    this.interaction = interaction;
    this.order = new OrderAnalysis(deriver);
    this.#terms = terms;
    this.#deriver = deriver;
  }

  /** The derivatives of the terms by every interpretation of the entry. */
  after(terms: Iterable<Term>, entry: LogEntry, hidden: OccurrenceSet): readonly Term[] {
    const found: Term[] = [];
    for (const term of terms) {
      if (entry.isOptional === true) found.push(term);
      for (const option of entry.options) this.#afterOption(term, option, hidden, found);
    }
    return found;
  }

  #afterOption(term: Term, option: readonly Occurrence[], hidden: OccurrenceSet, found: Term[]): void {
    let terms: Term[] = [term];
    for (const occurrence of option) {
      const next: Term[] = [];
      for (const current of terms) this.#afterOccurrence(current, occurrence, hidden, next);
      terms = next;
    }
    for (const residual of terms) found.push(residual);
  }

  #afterOccurrence(term: Term, occurrence: Occurrence, hidden: OccurrenceSet, found: Term[]): void {
    const relevant = hidden === NONE ? NONE : this.#terms.sets.intersection(hidden, this.#terms.alphabet(term));
    if (relevant === NONE) {
      const next = this.#deriver.after(term, occurrence);
      if (next !== FAIL) found.push(next);
      return;
    }
    const weak = this.#weakDerivers.getOrInsertComputed(
      relevant,
      () => new WeakDeriver(this.#terms, this.#deriver, relevant),
    );
    for (const next of weak.after(term, occurrence)) found.push(next);
  }

  /** The possible predecessors of an occurrence, followed transitively through hidden occurrences. */
  forcedBefore(term: Term, occurrence: Occurrence, hidden: OccurrenceSet): OccurrenceSet {
    const { sets } = this.#terms;
    let forced = this.order.forcedBefore(term, occurrence);
    let done: OccurrenceSet = NONE;
    for (;;) {
      const frontier = sets.difference(sets.intersection(forced, hidden), done);
      if (frontier === NONE) return forced;
      done = sets.union(done, frontier);
      for (const through of sets.members(frontier)) forced = sets.union(forced, this.order.forcedBefore(term, through));
    }
  }
}
