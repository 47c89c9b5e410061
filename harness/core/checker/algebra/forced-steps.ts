import { PairMemo } from '../base/pair-memo.ts';
import { mapChildren, PENDING } from './fold.ts';
import { NONE } from './occurrence-sets.ts';
import { messageOf, type Occurrence } from './occurrence.ts';
import type { OpenCriticals } from './open-criticals.ts';
import { waitsForCriticals, type Relation } from './ordering.ts';
import type { ReceiptTagger } from './receipt-tagger.ts';
import type { TermAlgebra } from './term-algebra.ts';
import { EMPTY, FAIL, type Shape, type Term, type TermTable } from './terms.ts';

/** The result of consuming an occurrence out of order: the required occurrences it overtook, and the residual term. */
export interface ForcedStep {
  readonly blockers: readonly Occurrence[];
  readonly next: Term;
}

/** Terms share subterms, so each search caches its results by term. */
interface SearchCache {
  readonly forced: Map<Term, ForcedStep | null>;
  readonly conflicts: Map<Relation, Map<Term, readonly Occurrence[]>>;
}

const newCache = (): SearchCache => ({ forced: new Map(), conflicts: new Map() });

const shortest = (lists: readonly (readonly Occurrence[])[]): readonly Occurrence[] =>
  lists.reduce((best, list) => (list.length < best.length ? list : best));

/**
 * Derivatives that ignore order, used to explain a violation and continue after it. They recurse over the term, whose
 * depth is limited by `NESTING_MAX`.
 */
export class ForcedSteps {
  readonly #algebra: TermAlgebra;
  readonly #terms: TermTable;
  readonly #tagger: ReceiptTagger;
  readonly #criticals: OpenCriticals;
  readonly #anywhere = new PairMemo();

  constructor(algebra: TermAlgebra, tagger: ReceiptTagger, criticals: OpenCriticals) {
    this.#algebra = algebra;
    this.#terms = algebra.terms;
    this.#tagger = tagger;
    this.#criticals = criticals;
  }

  /**
   * Consumes `occurrence` where it overtakes the fewest required occurrences. Those are returned as `blockers`, with
   * their tags. Returns null if the term does not contain `occurrence`.
   */
  force(term: Term, occurrence: Occurrence): ForcedStep | null {
    const forced = this.#force(term, occurrence, newCache());
    if (forced === null || this.#algebra.hiddenIn(term) === NONE) return forced;
    return { ...forced, blockers: this.#observableBlockers(term, forced.blockers) };
  }

  /** Replaces each hidden blocker by its own blockers. */
  #observableBlockers(term: Term, blockers: readonly Occurrence[]): readonly Occurrence[] {
    const all = new Set(blockers);
    for (const blocker of all)
      if (this.#algebra.isHidden(blocker))
        for (const other of this.#force(term, blocker, newCache())?.blockers ?? []) all.add(other);
    return [...all].filter((blocker) => !this.#algebra.isHidden(blocker));
  }

  #force(term: Term, occurrence: Occurrence, cache: SearchCache): ForcedStep | null {
    if (!this.#algebra.contains(term, occurrence)) return null;
    return cache.forced.getOrInsertComputed(term, () => this.#computeForce(term, occurrence, cache));
  }

  #computeForce(term: Term, occurrence: Occurrence, cache: SearchCache): ForcedStep | null {
    const shape = this.#terms.shape(term);
    switch (shape.kind) {
      case 'fail':
      case 'empty':
        return null;
      case 'occurrence':
        return shape.occurrence === this.#algebra.storedForm(occurrence) ? { blockers: [], next: EMPTY } : null;
      case 'alt':
        return this.#cheapest(shape.choices.map((choice) => this.#force(choice, occurrence, cache)));
      case 'loop': {
        const inner = this.#force(shape.body, occurrence, cache);
        return inner && { ...inner, next: this.#terms.seq(shape.relation, inner.next, term) };
      }
      case 'power': {
        const inner = this.#force(shape.body, occurrence, cache);
        return inner && { ...inner, next: this.#terms.seq(shape.relation, inner.next, this.#decrement(shape)) };
      }
      case 'open': {
        const inner = this.#force(shape.body, occurrence, cache);
        return inner && { ...inner, next: this.#terms.open(inner.next) };
      }
      case 'seq':
        return this.#forceInSequence(shape.relation, term, occurrence, cache);
    }
  }

  /** Consumes `occurrence` at any position, ignoring its predecessors. This is used for unobserved ends. */
  anywhere(term: Term, occurrence: Occurrence): Term {
    if (!this.#algebra.contains(term, occurrence)) return FAIL;
    const cached = this.#anywhere.get(term, occurrence);
    if (cached !== PENDING) return cached;
    const found = this.#computeAnywhere(term, occurrence);
    this.#anywhere.set(term, occurrence, found);
    return found;
  }

  #computeAnywhere(term: Term, occurrence: Occurrence): Term {
    const shape = this.#terms.shape(term);
    switch (shape.kind) {
      case 'fail':
      case 'empty':
        return FAIL;
      case 'occurrence':
        return shape.occurrence === this.#algebra.storedForm(occurrence) ? EMPTY : FAIL;
      case 'loop':
        return this.#terms.seq(shape.relation, this.anywhere(shape.body, occurrence), term);
      case 'power':
        // The repetitions are interchangeable when order is ignored, so the first represents them all.
        return this.#terms.seq(shape.relation, this.anywhere(shape.body, occurrence), this.#decrement(shape));
      case 'alt':
      case 'open':
        return mapChildren(this.#terms, term, (child) => this.anywhere(child, occurrence));
      case 'seq': {
        const parts = this.#terms.parts(shape.relation, term);
        const replaced = parts.map((part, index) =>
          this.#replace(shape.relation, parts, { index, replacement: this.anywhere(part, occurrence), occurrence }),
        );
        return this.#terms.alt(replaced);
      }
    }
  }

  #replace(
    relation: Relation,
    parts: readonly Term[],
    {
      index,
      replacement,
      occurrence,
    }: { readonly index: number; readonly replacement: Term; readonly occurrence: Occurrence },
  ): Term {
    if (!this.#tagger.isTaggedSend(relation, occurrence, replacement)) {
      // If another part is already inside a critical fragment, two open fragments would wait for each other. So this
      // part's fragment stops blocking.
      const wouldDeadlock =
        waitsForCriticals(relation) && parts.some((part, at) => at !== index && this.#criticals.isOpen(part));
      return this.#terms.sequence(
        relation,
        parts.with(index, wouldDeadlock ? this.#criticals.release(replacement) : replacement),
      );
    }
    const tail = this.#terms.sequence(relation, parts.slice(index + 1));
    return this.#terms.sequence(relation, [...parts.slice(0, index), this.#tagger.withReceiptTagged(tail, occurrence)]);
  }

  #forceInSequence(relation: Relation, term: Term, occurrence: Occurrence, cache: SearchCache): ForcedStep | null {
    const parts = this.#terms.parts(relation, term);
    const blockersByPart = waitsForCriticals(relation)
      ? parts.map((part) => this.#criticalBlockers(part, occurrence, cache))
      : [];
    const before: Occurrence[] = [];
    const found: (ForcedStep | null)[] = [];
    parts.forEach((part, index) => {
      const inner = this.#force(part, occurrence, cache);
      if (inner !== null) {
        const concurrent = blockersByPart.filter((_, at) => at !== index).flat();
        const predecessors = this.#orderedPredecessors(relation, parts.slice(0, index), inner.next);
        // If the fragment was entered before its `ordered` predecessors, it stops blocking, so that they can still be
        // consumed when they arrive.
        const replacement = predecessors.length === 0 ? inner.next : this.#criticals.release(inner.next);
        const next = this.#replace(relation, parts, { index, replacement, occurrence });
        found.push({ blockers: [...new Set([...before, ...concurrent, ...predecessors, ...inner.blockers])], next });
      }
      before.push(...this.#conflicts(part, relation, occurrence, cache));
    });
    return this.#cheapest(found);
  }

  /** The first of the options that are blocked by the fewest messages. */
  #cheapest(options: readonly (ForcedStep | null)[]): ForcedStep | null {
    const found = options.filter((option) => option !== null);
    const cost = (forced: ForcedStep): number =>
      new Set(forced.blockers.map((occurrence) => messageOf(this.#algebra.untagged(occurrence)))).size;
    const best = found.reduce<ForcedStep | null>(
      (least, other) => (least === null || cost(other) < cost(least) ? other : least),
      null,
    );
    if (best === null || found.length === 1) return best;
    // Keep every unblocked option: later events decide between them.
    const isFree = best.blockers.length === 0;
    const free = found.filter(({ blockers }) => blockers.length === 0);
    return isFree ? { ...best, next: this.#terms.alt(free.map(({ next }) => next)) } : best;
  }

  /** The unavoidable occurrences of `earlier` that are `ordered` before a critical fragment that is open in `part`. */
  #orderedPredecessors(relation: Relation, earlier: readonly Term[], part: Term): readonly Occurrence[] {
    if (relation !== 'pairwise' || !this.#criticals.isOpen(part)) return [];
    return this.#terms.sets.members(this.#terms.openAlphabet(part)).flatMap((later) => {
      const cache = newCache();
      return earlier.flatMap((other) => this.#conflicts(other, relation, later, cache));
    });
  }

  /**
   * The fewest occurrences needed to finish the open critical fragments of `term`, which block a concurrent `later`.
   */
  #criticalBlockers(term: Term, later: Occurrence, cache: SearchCache): readonly Occurrence[] {
    if (!this.#criticals.isOpen(term)) return [];
    const shape = this.#terms.shape(term);
    if (shape.kind === 'open') return this.#conflicts(shape.body, 'always', later, cache);
    return this.#fewest(term, (part) => this.#criticalBlockers(part, later, cache));
  }

  /** The fewest occurrences of `term` that must precede `later` and cannot be avoided. */
  #conflicts(term: Term, relation: Relation, later: Occurrence, cache: SearchCache): readonly Occurrence[] {
    const byTerm = cache.conflicts.getOrInsertComputed(relation, () => new Map<Term, readonly Occurrence[]>());
    return byTerm.getOrInsertComputed(term, () => {
      const shape = this.#terms.shape(term);
      if (shape.kind !== 'occurrence')
        return this.#fewest(term, (part) => this.#conflicts(part, relation, later, cache));
      return this.#terms.sets.has(this.#algebra.before(relation, later), shape.occurrence) ? [shape.occurrence] : [];
    });
  }

  /** The shortest list for a run of `term`, given that of each subterm. A loop can be skipped, so its list is empty. */
  #fewest(term: Term, listOf: (part: Term) => readonly Occurrence[]): readonly Occurrence[] {
    const shape = this.#terms.shape(term);
    if (shape.kind === 'alt') return shortest(shape.choices.map(listOf));
    if (shape.kind === 'seq') return this.#terms.parts(shape.relation, term).flatMap(listOf);
    return shape.kind === 'power' || shape.kind === 'open' ? listOf(shape.body) : [];
  }

  #decrement({ relation, body, count }: Extract<Shape, { kind: 'power' }>): Term {
    return this.#terms.power(relation, body, count - 1);
  }
}
