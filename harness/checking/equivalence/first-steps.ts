import { combine, foldTerm, PENDING, type Need } from '../../core/checker/algebra/fold.ts';
import { NONE, type OccurrenceSet } from '../../core/checker/algebra/occurrence-sets.ts';
import type { Occurrence } from '../../core/checker/algebra/occurrence.ts';
import type { TermAlgebra } from '../../core/checker/algebra/term-algebra.ts';
import { FAIL, type Shape, type Term } from '../../core/checker/algebra/terms.ts';

/**
 * Finds the occurrences that can begin the next step of a term, without deriving it. The states of a search share their
 * tails, so the cost of a state does not depend on the length of the diagram. The result may include an occurrence that
 * an open critical fragment blocks.
 */
export class FirstSteps {
  readonly #algebra: TermAlgebra;
  readonly #stepOf: (first: Occurrence) => readonly Occurrence[];
  readonly #found = new Map<Term, OccurrenceSet>();

  /** `stepOf` gives all occurrences of the step that begins with one. It gives none if no step does. */
  constructor(algebra: TermAlgebra, stepOf: (first: Occurrence) => readonly Occurrence[]) {
    this.#algebra = algebra;
    this.#stepOf = stepOf;
  }

  /** In ascending order. */
  of(term: Term): readonly Occurrence[] {
    const found = foldTerm(term, {
      lookup: (part) => this.#found.get(part) ?? PENDING,
      compute: (part, need) => this.#compute(part, need),
      store: (part, result) => this.#found.set(part, result),
    });
    return this.#algebra.terms.sets.members(found);
  }

  #compute(term: Term, need: Need): OccurrenceSet {
    const { terms } = this.#algebra;
    const shape = terms.shape(term);
    if (shape.kind === 'occurrence') return this.#stepOf(shape.occurrence).length > 0 ? terms.alphabet(term) : NONE;
    if (shape.kind === 'alt') return combine(shape.choices.map(need), (one, other) => terms.sets.union(one, other));
    if (shape.kind === 'seq')
      return combine([need(shape.first), need(shape.rest)], (own, later) =>
        terms.sets.union(own, this.#overtaking(shape, later)),
      );
    return 'body' in shape ? need(shape.body) : NONE;
  }

  /** The steps of a sequence's rest that need not wait for its first part, because that can avoid their predecessors. */
  #overtaking({ first, relation }: Extract<Shape, { kind: 'seq' }>, later: OccurrenceSet): OccurrenceSet {
    const algebra = this.#algebra;
    if (algebra.terms.isNullable(first)) return later;
    const avoiding = (term: Term, occurrence: Occurrence): Term =>
      algebra.avoid(term, algebra.before(relation, occurrence));
    const { sets } = algebra.terms;
    return sets.of(sets.members(later).filter((step) => this.#stepOf(step).reduce(avoiding, first) !== FAIL));
  }
}
