import type { Deriver } from '../algebra/derivative.ts';
import { foldTerm, PENDING, type Need } from '../algebra/fold.ts';
import { NONE, type OccurrenceSet } from '../algebra/occurrence-sets.ts';
import type { Occurrence, Relation } from '../algebra/ordering.ts';
import type { Term, TermTable } from '../algebra/terms.ts';
import { PairMemo } from '../base/pair-memo.ts';

/** A static analysis for partial-order reduction: the occurrences that a term may force to precede another. */
export class ForcedBefore {
  readonly #terms: TermTable;
  readonly #deriver: Deriver;
  readonly #cache = new PairMemo();

  constructor(terms: TermTable, deriver: Deriver) {
    this.#terms = terms;
    this.#deriver = deriver;
  }

  /** The occurrences that come before `later` under an operator that orders the two. */
  find(term: Term, later: Occurrence): OccurrenceSet {
    const known = this.#known(term, later);
    if (known !== PENDING) return known;
    return foldTerm(term, {
      lookup: (part) => this.#known(part, later),
      compute: (part, need) => this.#compute(part, later, need),
      store: (part, predecessors) => {
        this.#cache.set(part, later, predecessors);
      },
    });
  }

  #known(term: Term, later: Occurrence): number {
    return this.#terms.sets.has(this.#terms.alphabet(term), later) ? this.#cache.get(term, later) : NONE;
  }

  #compute(term: Term, later: Occurrence, need: Need): number {
    const { sets } = this.#terms;
    const shape = this.#terms.shape(term);
    switch (shape.kind) {
      case 'fail':
      case 'empty':
      case 'occurrence':
        return NONE;
      case 'alt': {
        const inner = shape.choices.map(need);
        return inner.includes(PENDING) ? PENDING : inner.reduce((all, other) => sets.union(all, other), NONE);
      }
      case 'loop':
      case 'power': {
        // Predecessors may also come from an earlier iteration.
        const inner = need(shape.body);
        const earlier = this.#orderedBefore(shape.relation, this.#terms.alphabet(shape.body), later);
        return inner === PENDING ? PENDING : sets.union(inner, earlier);
      }
      case 'open':
        return need(shape.body);
      case 'seq':
        return this.#inSequence(shape.relation, term, later, need);
    }
  }

  #inSequence(relation: Relation, term: Term, later: Occurrence, need: Need): number {
    const { sets } = this.#terms;
    let predecessors: OccurrenceSet = NONE;
    let earlier: OccurrenceSet = NONE;
    let isPending = false;
    for (const part of this.#terms.parts(relation, term)) {
      const alphabet = this.#terms.alphabet(part);
      if (sets.has(alphabet, later)) {
        const inner = need(part);
        if (inner === PENDING) isPending = true;
        else predecessors = sets.union(predecessors, sets.union(inner, this.#orderedBefore(relation, earlier, later)));
      }
      earlier = sets.union(earlier, alphabet);
    }
    return isPending ? PENDING : predecessors;
  }

  #orderedBefore(relation: Relation, earlier: OccurrenceSet, later: Occurrence): OccurrenceSet {
    return this.#terms.sets.intersection(earlier, this.#deriver.before(relation, later));
  }
}
