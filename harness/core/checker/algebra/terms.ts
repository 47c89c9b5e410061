import { limitExceeded, type Limit, type LimitOption } from '../../verdict/index.ts';
import { PairMemo } from '../base/pair-memo.ts';
import { includes } from './inclusion.ts';
import { SequenceNormalizer } from './normal-form.ts';
import { NONE, OccurrenceSets, type OccurrenceSet } from './occurrence-sets.ts';
import type { Occurrence } from './occurrence.ts';
import { isParallel, type Relation, type Relations } from './ordering.ts';
import { Precedence } from './precedence.ts';
import { EMPTY, FAIL, type Shape, type Term } from './term-shape.ts';

export { EMPTY, FAIL, type Shape, type Term } from './term-shape.ts';

/** Thrown when a table or search exceeds its limit. The checker reports `inconclusive` and names the limit. */
export class LimitExceeded extends Error {
  readonly bound: string;
  readonly finding: Limit;

  constructor(bound: string, option?: LimitOption) {
    const finding = limitExceeded(bound, option);
    super(finding.text);
    this.bound = bound;
    this.finding = finding;
  }
}

/** The default limit on distinct terms for one contract. A term takes about 100 bytes. */
export const TERMS_MAX = 500_000;
/**
 * The limit on alternatives in one choice. A wider choice usually has one alternative for each possible number of
 * pending messages, and would keep growing.
 */
const CHOICES_MAX = 20_000;
/**
 * Hash-consed terms in normal form. No term contains `FAIL`, so every other term has a run, and a violation is detected
 * at the earliest possible event.
 *
 * If `relations` is given, independent neighbors in a sequence are sorted, so more equivalent states share a term.
 */
export class TermTable {
  readonly sets = new OccurrenceSets();
  readonly #shapes: Shape[] = [{ kind: 'fail' }, { kind: 'empty' }];
  readonly #alphabets: OccurrenceSet[] = [NONE, NONE];
  readonly #nullable: boolean[] = [false, true];
  readonly #weights: number[] = [0, 0];
  readonly #openAlphabets: OccurrenceSet[] = [NONE, NONE];
  readonly #relations: Relation[] = [];
  readonly #relationNumbers = new Map<Relation, number>();
  readonly #occurrences = new Map<Occurrence, Term>();
  /** This and the next list are indexed by relation number. */
  readonly #sequences: PairMemo[] = [];
  readonly #powers: PairMemo[] = [];
  readonly #loops = new PairMemo();
  readonly #choices = new Map<string, Term>();
  readonly #opened = new Map<Term, Term>();
  readonly #inclusions = new PairMemo();
  readonly #normalizer: SequenceNormalizer;
  readonly #termsMax: number;

  constructor(termsMax: number = TERMS_MAX, relations: Relations | null = null) {
    this.#termsMax = termsMax;
    const precedence = relations === null ? null : new Precedence(this.sets, relations);
    this.#normalizer = new SequenceNormalizer(this, precedence, (relation, first, rest) =>
      this.#cons(relation, first, rest),
    );
  }

  get size(): number {
    return this.#shapes.length;
  }

  shape(term: Term): Shape {
    const shape = this.#shapes[term];
    if (shape === undefined) throw new Error(`term ${term} is not in this table: a term of another contract was used`);
    return shape;
  }

  /** The occurrences that are in some run of `term`. */
  alphabet(term: Term): OccurrenceSet {
    return this.#alphabets[term] ?? NONE;
  }

  /** Whether `term` allows the empty run. */
  isNullable(term: Term): boolean {
    return this.#nullable[term] ?? false;
  }

  /** Whether any term so far contains a critical fragment that blocks concurrent parts. */
  get hasOpen(): boolean {
    return this.#opened.size > 0;
  }

  /** The occurrences in the open critical fragments of `term`, or `NONE` if no fragment is open. */
  openAlphabet(term: Term): OccurrenceSet {
    return this.#openAlphabets[term] ?? NONE;
  }

  /** The number of leaves, with powers expanded. A step that resolves no choice lowers it by exactly one. */
  weight(term: Term): number {
    return this.#weights[term] ?? 0;
  }

  /** The relations used so far. */
  get relations(): readonly Relation[] {
    return this.#relations;
  }

  /** A small integer that identifies the relation in memo tables. */
  relationNumber(relation: Relation): number {
    const cached = this.#relationNumbers.get(relation);
    if (cached !== undefined) return cached;
    const number = this.#relations.push(relation) - 1;
    this.#relationNumbers.set(relation, number);
    return number;
  }

  occurrence(occurrence: Occurrence): Term {
    return this.#occurrences.getOrInsertComputed(occurrence, () =>
      this.#add({ kind: 'occurrence', occurrence }, this.sets.singleton(occurrence), false),
    );
  }

  seq(relation: Relation, first: Term, rest: Term): Term {
    if (first === FAIL || rest === FAIL) return FAIL;
    if (first === EMPTY) return rest;
    if (rest === EMPTY) return first;
    if (isParallel(relation)) return this.#normalizer.parallel(relation, [first, rest]);
    const shape = this.shape(first);
    // Right-nested: (a ; b) ; c = a ; (b ; c) for one relation.
    if (shape.kind === 'seq' && shape.relation === relation)
      return this.parts(relation, first).reduceRight(
        (tail, part) => this.#normalizer.prepend(relation, part, tail),
        rest,
      );
    return this.#normalizer.prepend(relation, first, rest);
  }

  sequence(relation: Relation, parts: readonly Term[]): Term {
    if (parts.includes(FAIL)) return FAIL;
    if (isParallel(relation)) return this.#normalizer.parallel(relation, parts);
    return parts.reduceRight((rest, part) => this.seq(relation, part, rest), EMPTY);
  }

  alt(choices: readonly Term[]): Term {
    if (choices.length <= 1) return choices[0] ?? FAIL;
    const flat = new Set<Term>();
    for (const choice of choices) {
      const shape = this.shape(choice);
      if (shape.kind === 'alt') for (const inner of shape.choices) flat.add(inner);
      else if (choice !== FAIL) flat.add(choice);
    }
    if (flat.has(EMPTY)) for (const choice of flat) if (choice !== EMPTY && this.isNullable(choice)) flat.delete(EMPTY);
    if (flat.size > CHOICES_MAX) throw new LimitExceeded(`${CHOICES_MAX} alternatives of one state`);
    const sorted = [...flat].sort((a, b) => a - b);
    const [only] = sorted;
    if (only === undefined) return FAIL;
    return sorted.length === 1 ? only : this.#choice(sorted);
  }

  opt(body: Term): Term {
    return this.alt([EMPTY, body]);
  }

  loop(relation: Relation, body: Term): Term {
    if (body === FAIL || body === EMPTY) return EMPTY;
    const simpler = this.#simplifyLoopBody(relation, body);
    if (simpler !== body) return this.loop(relation, simpler);
    if (this.loopBody(relation, body) !== null) return body;
    const cached = this.#loops.get(this.relationNumber(relation), body);
    if (cached >= 0) return cached;
    const term = this.#add({ kind: 'loop', relation, body }, this.alphabet(body), true);
    this.#loops.set(this.relationNumber(relation), body, term);
    return term;
  }

  /** An entered critical fragment whose remainder is `body`. */
  open(body: Term): Term {
    if (body === FAIL || body === EMPTY || this.shape(body).kind === 'open') return body;
    const alphabet = this.alphabet(body);
    return this.#opened.getOrInsertComputed(body, () =>
      this.#add({ kind: 'open', body }, alphabet, this.isNullable(body), alphabet),
    );
  }

  /** The term that repeats `body` `count` times. */
  power(relation: Relation, body: Term, count: number): Term {
    if (count === 0 || body === EMPTY) return EMPTY;
    if (count === 1 || body === FAIL || this.loopBody(relation, body) !== null) return body;
    const shape = this.shape(body);
    // Two runs of the sequence `a ; b` are stored as `a ; b ; a ; b`. Building them step by step gives that term, and
    // equal terms must have equal indexes.
    if (shape.kind === 'seq' && shape.relation === relation) return this.#unroll(relation, body, count);
    if (shape.kind === 'power' && shape.relation === relation)
      return this.power(relation, shape.body, count * shape.count);
    const memo = (this.#powers[this.relationNumber(relation)] ??= new PairMemo());
    const cached = memo.get(body, count);
    if (cached >= 0) return cached;
    const term = this.#add(
      { kind: 'power', relation, body, count },
      this.alphabet(body),
      this.isNullable(body),
      this.openAlphabet(body),
    );
    memo.set(body, count, term);
    return term;
  }

  /** Flattens a sequence under one relation into its parts. */
  parts(relation: Relation, term: Term): Term[] {
    const parts: Term[] = [];
    let rest = term;
    for (let shape = this.shape(rest); shape.kind === 'seq' && shape.relation === relation; shape = this.shape(rest)) {
      parts.push(shape.first);
      rest = shape.rest;
    }
    parts.push(rest);
    return parts;
  }

  /** loop(x or nothing) = loop x; loop(x or loop y) = loop(x or y). */
  #simplifyLoopBody(relation: Relation, body: Term): Term {
    const shape = this.shape(body);
    if (shape.kind !== 'alt') return body;
    const choices = shape.choices.filter((choice) => choice !== EMPTY);
    return this.alt(choices.map((choice) => this.loopBody(relation, choice) ?? choice));
  }

  /** The body of `term` if it is a loop under `relation`, or else null. */
  loopBody(relation: Relation, term: Term): Term | null {
    const shape = this.shape(term);
    return shape.kind === 'loop' && shape.relation === relation ? shape.body : null;
  }

  #unroll(relation: Relation, body: Term, count: number): Term {
    let term = EMPTY;
    for (let remaining = count; remaining > 0; remaining--) term = this.seq(relation, body, term);
    return term;
  }

  /** Whether every run of `inner` is a run of `outer`. The test is sound but incomplete. */
  includes(outer: Term, inner: Term): boolean {
    if (outer === inner) return true;
    if (!this.sets.isSubset(this.alphabet(inner), this.alphabet(outer))) return false;
    const cached = this.#inclusions.get(outer, inner);
    if (cached >= 0) return cached === 1;
    const found = includes(this, outer, inner);
    this.#inclusions.set(outer, inner, found ? 1 : 0);
    return found;
  }

  #cons(relation: Relation, first: Term, rest: Term): Term {
    if (first === EMPTY) return rest;
    if (rest === EMPTY) return first;
    const memo = (this.#sequences[this.relationNumber(relation)] ??= new PairMemo());
    const cached = memo.get(first, rest);
    if (cached >= 0) return cached;
    const alphabet = this.sets.union(this.alphabet(first), this.alphabet(rest));
    const term = this.#add(
      { kind: 'seq', relation, first, rest },
      alphabet,
      this.isNullable(first) && this.isNullable(rest),
      // In an `always` sequence, `rest` cannot start before `first` ends, so a critical fragment in `rest` is not open
      // yet.
      relation === 'always'
        ? this.openAlphabet(first)
        : this.sets.union(this.openAlphabet(first), this.openAlphabet(rest)),
    );
    memo.set(first, rest, term);
    return term;
  }

  #choice(sorted: readonly Term[]): Term {
    const key = sorted.join();
    const cached = this.#choices.get(key);
    if (cached !== undefined) return cached;
    const alphabet = sorted.reduce((union, choice) => this.sets.union(union, this.alphabet(choice)), NONE);
    const isNullable = sorted.some((choice) => this.isNullable(choice));
    const openAlphabet = sorted.reduce((union, choice) => this.sets.union(union, this.openAlphabet(choice)), NONE);
    const term = this.#add({ kind: 'alt', choices: sorted }, alphabet, isNullable, openAlphabet);
    this.#choices.set(key, term);
    return term;
  }

  #weightOf(shape: Shape): number {
    switch (shape.kind) {
      case 'fail':
      case 'empty':
        return 0;
      case 'occurrence':
        return 1;
      case 'seq':
        return this.weight(shape.first) + this.weight(shape.rest);
      case 'alt':
        return shape.choices.reduce((sum, choice) => sum + this.weight(choice), 0);
      case 'loop':
      case 'open':
        return this.weight(shape.body);
      case 'power':
        return this.weight(shape.body) * shape.count;
    }
  }

  #add(shape: Shape, alphabet: OccurrenceSet, isNullable: boolean, openAlphabet: OccurrenceSet = NONE): Term {
    if (this.#shapes.length >= this.#termsMax)
      throw new LimitExceeded(`${this.#termsMax} distinct states of the contract`, 'termsMax');
    this.#alphabets.push(alphabet);
    this.#nullable.push(isNullable);
    this.#weights.push(this.#weightOf(shape));
    this.#openAlphabets.push(openAlphabet);
    return this.#shapes.push(shape) - 1;
  }
}
