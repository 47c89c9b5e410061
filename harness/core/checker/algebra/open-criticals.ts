import { PairMemo } from '../base/pair-memo.ts';
import { foldTerm, mapChildren, PENDING, type Need } from './fold.ts';
import { NONE, type OccurrenceSet } from './occurrence-sets.ts';
import { messageOf, type Occurrence } from './occurrence.ts';
import type { Relation } from './ordering.ts';
import type { TermAlgebra } from './term-algebra.ts';
import { EMPTY, FAIL, type Term, type TermTable } from './terms.ts';

/**
 * `sequenceAfterStep` tries every subset of the classes that `#classifyBySuccessors` finds, but only up to this many
 * classes.
 */
const PREDECESSOR_CLASSES_MAX = 5;

/** Operations on critical fragments that have been entered, and so block the parts concurrent with them. */
export class OpenCriticals {
  readonly #algebra: TermAlgebra;
  readonly #terms: TermTable;
  readonly #closeCache = new Map<Term, Term>();
  readonly #avoidCache = new PairMemo();

  constructor(algebra: TermAlgebra) {
    this.#algebra = algebra;
    this.#terms = algebra.terms;
  }

  /** Whether a critical fragment is open in some run of `term`. */
  isOpen(term: Term): boolean {
    return this.#terms.openAlphabet(term) !== NONE;
  }

  /** Restricts `term` to the runs in which every open fragment ends now. */
  close(term: Term): Term {
    return foldTerm(term, {
      lookup: (part) => (this.isOpen(part) ? (this.#closeCache.get(part) ?? PENDING) : part),
      compute: (part, need) => this.#mapOpen(part, need, (open) => (this.#terms.isNullable(open) ? EMPTY : FAIL)),
      store: (part, result) => {
        this.#algebra.countStep();
        this.#closeCache.set(part, result);
      },
    });
  }

  /** Unwraps the open fragments of `term`, so that they no longer block anything. */
  release(term: Term): Term {
    if (!this.isOpen(term)) return term;
    const shape = this.#terms.shape(term);
    const release = (part: Term): Term => this.release(part);
    return shape.kind === 'open' ? release(shape.body) : this.#mapOpen(term, release, release);
  }

  /**
   * Rebuilds a sequence after a step in `part`. If that left a critical fragment open, the `earlier` parts wait for it.
   * An earlier message and its `ordered` successor in the fragment would then deadlock, so each resulting alternative
   * keeps only one of them.
   */
  sequenceAfterStep(relation: Relation, earlier: readonly Term[], part: Term, rest: Term): Term {
    const { sets } = this.#terms;
    const parts = [...earlier, part, rest];
    if (relation !== 'pairwise' || !this.isOpen(part)) return this.#terms.sequence(relation, parts);
    const before = this.#algebra.beforeAny(relation, this.#terms.openAlphabet(part));
    const present = earlier.reduce((all, other) => sets.union(all, this.#terms.alphabet(other)), NONE);
    const predecessors = sets.members(sets.intersection(before, present));
    const classes = this.#classifyBySuccessors(relation, predecessors, sets.members(this.#terms.openAlphabet(part)));
    const count = new Set(classes.values()).size;
    if (count > PREDECESSOR_CLASSES_MAX) return this.#terms.sequence(relation, parts);
    const states: Term[] = [];
    for (let chosen = 0; chosen < 1 << count; chosen++) {
      const isKept = (occurrence: Occurrence): boolean =>
        (chosen & (1 << (classes.get(messageOf(this.#algebra.untagged(occurrence))) ?? 0))) !== 0;
      const dropped = sets.of(predecessors.filter((occurrence) => !isKept(occurrence)));
      const without = earlier.map((other) => this.#algebra.avoid(other, dropped));
      const restricted = this.#avoidSuccessors(relation, part, sets.of(predecessors.filter(isKept)));
      states.push(this.#terms.sequence(relation, [...without, restricted, rest]));
    }
    return this.#terms.alt(states);
  }

  /** Gives each message of `earlier` a class number. Those with the same successors in `later` can be kept together. */
  #classifyBySuccessors(
    relation: Relation,
    earlier: readonly Occurrence[],
    later: readonly Occurrence[],
  ): ReadonlyMap<number, number> {
    const successors = new Map<number, Set<Occurrence>>();
    for (const occurrence of earlier) {
      const message = messageOf(this.#algebra.untagged(occurrence));
      const members = successors.getOrInsertComputed(message, () => new Set<Occurrence>());
      for (const other of later)
        if (this.#terms.sets.has(this.#algebra.before(relation, other), occurrence)) members.add(other);
    }
    const sets = new Map([...successors].map(([message, all]) => [message, [...all].sort((a, b) => a - b).join()]));
    const distinct = [...new Set(sets.values())];
    return new Map([...sets].map(([message, key]) => [message, distinct.indexOf(key)]));
  }

  /** Restricts the open fragments of `term` to their runs without successors of `earlier`. */
  #avoidSuccessors(relation: Relation, term: Term, earlier: OccurrenceSet): Term {
    const { sets } = this.#terms;
    const successors = sets.of(
      sets
        .members(this.#terms.openAlphabet(term))
        .filter((occurrence) => sets.intersects(this.#algebra.before(relation, occurrence), earlier)),
    );
    return foldTerm(term, {
      lookup: (part) => {
        const affected = sets.intersection(this.#terms.openAlphabet(part), successors);
        return affected === NONE ? part : this.#avoidCache.get(part, affected);
      },
      compute: (part, need) => this.#mapOpen(part, need, (open) => this.#algebra.avoid(open, successors)),
      store: (part, result) => {
        this.#algebra.countStep();
        this.#avoidCache.set(part, sets.intersection(this.#terms.openAlphabet(part), successors), result);
      },
    });
  }

  /** One level of a traversal that applies `change` to each open fragment. */
  #mapOpen(term: Term, need: Need, change: (open: Term) => Term): Term {
    const shape = this.#terms.shape(term);
    if (shape.kind === 'open') return change(term);
    if (shape.kind !== 'seq' || shape.relation !== 'always') return mapChildren(this.#terms, term, need);
    // In an `always` sequence only the first part has started, so critical fragments in the later parts are not open
    // yet.
    const first = need(shape.first);
    return first === PENDING ? PENDING : this.#terms.seq('always', first, shape.rest);
  }
}
