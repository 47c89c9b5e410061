import { holdsConcurrent } from '../../contract/index.ts';
import { receiptOf, sendOf, type Occurrence } from '../algebra/occurrence.ts';
import type { PartialOrder } from '../automaton/letters.ts';
import { candidatesOf, occurrencesOf, type Letter, type Machine } from '../automaton/step.ts';
import { countWhile } from '../../base/collections/index.ts';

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

/** Whether consuming this letter before all other enabled letters preserves every outcome. */
export type IndependenceTest = (letter: number, positions: readonly number[]) => boolean;

/** Computes the dependence relation once per class of letters with the same candidates and ends. */
export function independenceTest(machine: Machine, order: PartialOrder): IndependenceTest {
  const { messages, term } = machine.contract;
  // Concurrent loops, guards and critical fragments depend on which event comes first, so the language is not closed
  // under swapping adjacent independent letters.
  if (messages.some(({ entry }) => entry !== undefined) || holdsConcurrent(term)) return () => false;
  const classes = order.letters.map((letter) => `${letter.end} ${candidatesOf(letter).join()}`);
  const examples = new Map(classes.map((name, index) => [name, order.letters[index]]));
  const dependence = new Map<string, boolean>();
  const areClassesDependent = (a = '', b = ''): boolean =>
    dependence.getOrInsertComputed(`${a}/${b}`, () => areDependent(machine, examples.get(a), examples.get(b)));
  /** For each chain and class, the ascending offsets of the class's letters in the chain. */
  const offsetsByChain = order.chains.map((chain) =>
    Map.groupBy([...chain.keys()], (offset) => classes[chain[offset] ?? -1]),
  );
  /** For each chain, the offset of the last dependent letter that may precede this one, or -1. */
  const findLastDependent = (letter: number): readonly number[] =>
    offsetsByChain.map((offsetsByClass, chain) => {
      if (chain === order.chainOf(letter)) return -1;
      const limit = order.firstAfter(letter, chain);
      let last = -1;
      for (const [other, offsets] of offsetsByClass) {
        const offset = lastBelow(offsets, limit);
        if (offset > last && areClassesDependent(classes[letter], other)) last = offset;
      }
      return last;
    });
  const lastDependent: (readonly number[])[] = [];
  return (letter, positions) =>
    (lastDependent[letter] ??= findLastDependent(letter)).every((offset, chain) => (positions[chain] ?? 0) > offset);
}

function areDependent(machine: Machine, a: Letter | undefined, b: Letter | undefined): boolean {
  if (a === undefined || b === undefined) return true;
  // An unobserved end can happen anywhere, so it may depend on any letter.
  if (a.end.startsWith('only') || b.end.startsWith('only')) return true;
  const { contract, deriver, relations, terms } = machine;
  const precedes = (one: Occurrence, other: Occurrence): boolean =>
    [contract.order, relations.between].some((relation) => terms.sets.has(deriver.before(relation, other), one));
  const others = candidateOccurrences(machine, b);
  return candidateOccurrences(machine, a).some((one) =>
    others.some((other) => one >> 1 === other >> 1 || precedes(one, other) || precedes(other, one)),
  );
}

/** The greatest value below the limit, or -1. */
const lastBelow = (ascending: readonly number[], limit: number): number =>
  ascending[countWhile(ascending, (one) => one < limit) - 1] ?? -1;
