import { holdsConcurrent } from '../../../diagrams/contract/index.ts';
import { receiptOf, sendOf, type Occurrence } from '../algebra/occurrence.ts';
import type { Relation } from '../algebra/ordering.ts';
import type { PartialOrder } from '../automaton/letters.ts';
import { candidatesOf, occurrencesOf, type Letter, type Machine } from '../automaton/step.ts';
import { countWhile } from '../base/binary-search.ts';
import { groupBy } from '../base/group-by.ts';

/**
 * All occurrences that a letter can match. An entry copy (`ContractMessage.entry`) has its own send, but shares its
 * message's receipt.
 */
export function candidateOccurrences({ bases }: Machine, letter: Letter): readonly Occurrence[] {
  return candidatesOf(letter).flatMap((message) =>
    occurrencesOf(message, letter.end).map((end) =>
      end === sendOf(message) ? end : receiptOf(bases[message] ?? message),
    ),
  );
}

/**
 * The relations that sequence a diagram, or null if its language is not closed under swapping adjacent independent
 * letters. Concurrent loops, guards and critical fragments depend on which event comes first.
 */
export function dependenceRelations({
  contract: { order, messages, term },
  relations,
}: Machine): readonly Relation[] | null {
  if (messages.some(({ entry }) => entry !== undefined) || holdsConcurrent(term)) return null;
  return [...new Set([order, relations.between])];
}

/** The dependence relation between letters, computed once per class of letters with the same candidates and ends. */
export class LetterClasses {
  readonly #machine: Machine;
  readonly #relations: readonly Relation[];
  readonly #classOf: readonly number[];
  readonly #representatives: Letter[] = [];
  /** For each chain and class, the ascending offsets of the class's letters in the chain. */
  readonly #offsets: readonly ReadonlyMap<number, readonly number[]>[];
  readonly #cache = new Map<string, boolean>();

  constructor(machine: Machine, order: PartialOrder, relations: readonly Relation[]) {
    this.#machine = machine;
    this.#relations = relations;
    const classIds = new Map<string, number>();
    this.#classOf = order.letters.map((letter) => {
      const key = `${letter.end} ${candidatesOf(letter).join()}`;
      let classId = classIds.get(key);
      if (classId === undefined) classIds.set(key, (classId = this.#representatives.push(letter) - 1));
      return classId;
    });
    this.#offsets = order.chains.map((chain) =>
      groupBy([...chain.keys()], (offset) => this.#classOf[chain[offset] ?? -1] ?? 0),
    );
  }

  /** The last offset below `limit` at which the chain has a letter dependent on this one, or -1. */
  lastDependent(letter: number, chain: number, limit: number): number {
    let last = -1;
    for (const [other, offsets] of this.#offsets[chain] ?? []) {
      const offset = lastBelow(offsets, limit);
      if (offset > last && this.#areDependent(this.#classOf[letter] ?? 0, other)) last = offset;
    }
    return last;
  }

  #areDependent(a: number, b: number): boolean {
    const key = a < b ? `${a} ${b}` : `${b} ${a}`;
    let cached = this.#cache.get(key);
    if (cached === undefined)
      this.#cache.set(key, (cached = this.#computeDependence(this.#representatives[a], this.#representatives[b])));
    return cached;
  }

  #computeDependence(a: Letter | undefined, b: Letter | undefined): boolean {
    if (a === undefined || b === undefined) return true;
    // An unobserved end can happen anywhere, so it may depend on any letter.
    if (a.end.startsWith('only') || b.end.startsWith('only')) return true;
    const others = candidateOccurrences(this.#machine, b);
    return candidateOccurrences(this.#machine, a).some((one) =>
      others.some((other) => this.#mustKeepOrder(one, other)),
    );
  }

  #mustKeepOrder(one: Occurrence, other: Occurrence): boolean {
    const { deriver, terms } = this.#machine;
    if (one >> 1 === other >> 1) return true;
    return this.#relations.some(
      (relation) =>
        terms.sets.has(deriver.before(relation, one), other) || terms.sets.has(deriver.before(relation, other), one),
    );
  }
}

/** The greatest value below the limit, or -1. */
const lastBelow = (ascending: readonly number[], limit: number): number =>
  ascending[countWhile(ascending, (one) => one < limit) - 1] ?? -1;
