import { PairMemo } from '../base/pair-memo.ts';
import { foldTerm, PENDING, type Need } from './fold.ts';
import { NONE, type OccurrenceSet } from './occurrence-sets.ts';
import type { Occurrence } from './occurrence.ts';
import type { TermAlgebra } from './term-algebra.ts';
import type { Term, TermTable } from './terms.ts';

/** Finds the occurrences that a term cannot finish without. */
export class RequiredOccurrences {
  readonly #algebra: TermAlgebra;
  readonly #terms: TermTable;
  readonly #counts = new PairMemo();
  readonly #sets = new Map<Term, OccurrenceSet>();

  constructor(algebra: TermAlgebra) {
    this.#algebra = algebra;
    this.#terms = algebra.terms;
  }

  /** The minimum number of times that `occurrence` happens in a run of `term`. */
  minCount(term: Term, occurrence: Occurrence): number {
    if (!this.#algebra.contains(term, occurrence)) return 0;
    const cached = this.#counts.get(term, occurrence);
    if (cached !== PENDING) return cached;
    const found = this.#count(term, occurrence);
    this.#counts.set(term, occurrence, found);
    return found;
  }

  #count(term: Term, occurrence: Occurrence): number {
    const shape = this.#terms.shape(term);
    switch (shape.kind) {
      case 'fail':
      case 'empty':
      case 'loop':
        return 0;
      case 'occurrence':
        return 1;
      case 'power':
        return shape.count * this.minCount(shape.body, occurrence);
      case 'open':
        return this.minCount(shape.body, occurrence);
      case 'alt':
        return Math.min(...shape.choices.map((choice) => this.minCount(choice, occurrence)));
      case 'seq':
        return this.#terms.parts(shape.relation, term).reduce((sum, part) => sum + this.minCount(part, occurrence), 0);
    }
  }

  /** The occurrences that are in every run of `term`. */
  of(term: Term): OccurrenceSet {
    return foldTerm(term, {
      lookup: (part) => this.#sets.get(part) ?? PENDING,
      compute: (part, need) => this.#collect(part, need),
      store: (part, found) => void this.#sets.set(part, found),
    });
  }

  #collect(term: Term, need: Need): OccurrenceSet {
    const { sets } = this.#terms;
    const shape = this.#terms.shape(term);
    switch (shape.kind) {
      case 'fail':
      case 'empty':
      case 'loop':
        return NONE;
      case 'occurrence':
        return this.#terms.alphabet(term);
      case 'power':
      case 'open':
        return need(shape.body);
      case 'alt': {
        const required = shape.choices.map(need);
        return required.includes(PENDING)
          ? PENDING
          : required.reduce((common, other) => sets.intersection(common, other));
      }
      case 'seq': {
        const required = this.#terms.parts(shape.relation, term).map(need);
        return required.includes(PENDING) ? PENDING : required.reduce((all, other) => sets.union(all, other));
      }
    }
  }
}
