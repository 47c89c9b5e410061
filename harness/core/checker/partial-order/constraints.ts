import type { ProvenOrder } from '../../trace/index.ts';
import { isReceipt } from '../algebra/occurrence.ts';
import { endOfLetter, unorderedNeighbours } from '../automaton/letters.ts';
import { baseOf, candidatesOf, occurrencesOf, unique, type Letter, type Machine } from '../automaton/step.ts';

/** A constraint that depends on unordered events. `neighbours` are two such events, for the verdict to name. */
interface UnorderedConstraint {
  readonly reason: string;
  readonly neighbours: readonly [Letter, Letter] | null;
}

/**
 * Finds a constraint (`ordered` pair or lifetime) that may depend on the linearization.
 * The monitor checks only one linearization. Its result holds for all if the constraint's events are totally ordered
 * and each matches a single message.
 */
export function findUnorderedConstraint(
  machine: Machine,
  order: ProvenOrder,
  letters: readonly Letter[],
): UnorderedConstraint | null {
  for (const { reason, includes } of scopesOf(machine)) {
    const relevant = letters.filter((letter) => candidatesOf(letter).some((message) => includes(message, letter)));
    const isAmbiguous = !relevant.every((letter) => hasOneCandidate(machine.bases, letter));
    const neighbours = unorderedNeighbours(order, relevant);
    if (neighbours !== null || (isAmbiguous && unorderedNeighbours(order, letters) !== null))
      return { reason, neighbours };
  }
  return null;
}

/**
 * Whether the letter matches at most one message. An entry copy (`ContractMessage.entry`) counts as the message that it
 * copies.
 */
const hasOneCandidate = (bases: readonly number[], letter: Letter): boolean =>
  unique(candidatesOf(letter).map((message) => bases[message] ?? message)).length < 2;

interface ConstraintScope {
  readonly reason: string;
  readonly includes: (message: number, letter: Letter) => boolean;
}

function scopesOf(machine: Machine): ConstraintScope[] {
  const { constraints, contract } = machine;
  if (constraints === null) return [];
  return [
    ...constraints.ordered.map(({ earlier, later }): ConstraintScope => {
      const isEither = (message: number): boolean => [earlier, later].includes(baseOf(machine, message));
      return { reason: 'the binding lists them under "ordered"', includes: isEither };
    }),
    ...constraints.lifetimes.map(({ lifeline }): ConstraintScope => {
      const name = contract.lifelines[lifeline]?.id ?? '';
      const isOn = (message: number, { end }: Letter): boolean =>
        occurrencesOf(message, end).some(
          (one) => contract.messages[message]?.[isReceipt(one) ? 'to' : 'from'] === lifeline,
        );
      return { reason: `${name} is created or destroyed`, includes: isOn };
    }),
  ];
}

/** Finds a precondition that may come either before or after a letter that depends on it. */
export function findUnorderedPrecondition(
  { contract, bases }: Machine,
  order: ProvenOrder,
  letters: readonly Letter[],
  preconditions: ReadonlyMap<number, readonly number[]>,
): { readonly message: number; readonly letter: Letter } | null {
  for (const { message, before } of contract.standing) {
    if (before === null) continue;
    const firsts = firstOfEachDomain(order, preconditions.get(message) ?? []);
    const dependents = letters.filter(
      (letter) => letter.end !== 'receive' && candidatesOf(letter).some((one) => (bases[one] ?? one) === before),
    );
    const states = dependents.map((letter) => {
      const end = endOfLetter(order, letter);
      if (firsts.some((first) => order.isBefore(first, end))) return 'met';
      return firsts.every((first) => order.isBefore(end, first)) ? 'unmet' : 'unordered';
    });
    const [letter] = dependents;
    const isChain =
      unorderedNeighbours(order, dependents) === null && dependents.every((one) => hasOneCandidate(bases, one));
    const isDecided = !states.includes('unordered') && (isChain || states.every((state) => state === states[0]));
    if (letter !== undefined && !isDecided) {
      const at = states.findIndex((state) => state !== 'met');
      return { message, letter: dependents[at] ?? letter };
    }
  }
  return null;
}

/** The earliest end in each clock domain, which precedes all the others there. `positions` are ranks. */
function firstOfEachDomain(order: ProvenOrder, positions: readonly number[]): readonly number[] {
  const firsts = new Map<number, number>();
  for (const position of [...positions].sort((a, b) => a - b)) {
    const end = order.endAt(position);
    if (!firsts.has(order.domainOf(end))) firsts.set(order.domainOf(end), end);
  }
  return [...firsts.values()];
}
