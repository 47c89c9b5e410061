import type { Deriver } from '../algebra/derivative.ts';
import { foldTerm, PENDING, type Need } from '../algebra/fold.ts';
import { NONE, type OccurrenceSet } from '../algebra/occurrence-sets.ts';
import type { Relation } from '../algebra/ordering.ts';
import type { Term, TermTable } from '../algebra/terms.ts';
import { PairMemo } from '../base/pair-memo.ts';

const INTO_HIDDEN = 1;
const OUT_OF_HIDDEN = 2;

/**
 * Detects ordering constraints that pass through hidden occurrences. That takes a constraint from an observed
 * occurrence to a hidden one, and another in the opposite direction. Without both, the hidden occurrences can be
 * erased, which is much cheaper than taking weak derivatives.
 */
export class HiddenLinks {
  readonly #terms: TermTable;
  readonly #deriver: Deriver;
  readonly #cache = new PairMemo();

  constructor(terms: TermTable, deriver: Deriver) {
    this.#terms = terms;
    this.#deriver = deriver;
  }

  canErase(term: Term, hidden: OccurrenceSet): boolean {
    return this.#links(term, hidden) !== (INTO_HIDDEN | OUT_OF_HIDDEN);
  }

  #links(term: Term, hidden: OccurrenceSet): number {
    return foldTerm(term, {
      lookup: (part) => this.#known(part, hidden),
      compute: (part, need) => this.#compute(part, hidden, need),
      store: (part, links) => {
        this.#cache.set(part, this.#hiddenIn(part, hidden), links);
      },
    });
  }

  #known(term: Term, hidden: OccurrenceSet): number {
    const relevant = this.#hiddenIn(term, hidden);
    return relevant === NONE || relevant === this.#terms.alphabet(term) ? 0 : this.#cache.get(term, relevant);
  }

  #hiddenIn(term: Term, hidden: OccurrenceSet): OccurrenceSet {
    return this.#terms.sets.intersection(this.#terms.alphabet(term), hidden);
  }

  #compute(term: Term, hidden: OccurrenceSet, need: Need): number {
    const shape = this.#terms.shape(term);
    switch (shape.kind) {
      case 'fail':
      case 'empty':
      case 'occurrence':
        return 0;
      case 'open':
        return need(shape.body);
      case 'alt':
        return union(shape.choices.map(need));
      case 'loop':
      case 'power': {
        const alphabet = this.#terms.alphabet(shape.body);
        return union([need(shape.body), this.#between(shape.relation, alphabet, alphabet, hidden)]);
      }
      case 'seq': {
        let earlier: OccurrenceSet = NONE;
        const links = this.#terms.parts(shape.relation, term).map((part) => {
          const alphabet = this.#terms.alphabet(part);
          const here = this.#between(shape.relation, earlier, alphabet, hidden);
          earlier = this.#terms.sets.union(earlier, alphabet);
          return union([need(part), here]);
        });
        return union(links);
      }
    }
  }

  #between(relation: Relation, earlier: OccurrenceSet, later: OccurrenceSet, hidden: OccurrenceSet): number {
    const { sets } = this.#terms;
    const [hiddenEarlier, hiddenLater] = [sets.intersection(earlier, hidden), sets.intersection(later, hidden)];
    const [observedEarlier, observedLater] = [sets.difference(earlier, hidden), sets.difference(later, hidden)];
    const into = sets.intersects(this.#deriver.beforeAny(relation, hiddenLater), observedEarlier);
    const outOf = sets.intersects(this.#deriver.beforeAny(relation, observedLater), hiddenEarlier);
    return (into ? INTO_HIDDEN : 0) | (outOf ? OUT_OF_HIDDEN : 0);
  }
}

const union = (links: readonly number[]): number =>
  links.includes(PENDING) ? PENDING : links.reduce((all, other) => all | other, 0);
