import { lateMessages, overtakenPairs, type Contract, type Order } from '../../contract/index.ts';
import { criticalsOf } from './criticals.ts';
import type { LifetimePair } from './lifetimes.ts';
import { isReceipt, messageOf, receiptOf, sendOf, type Occurrence } from './occurrence.ts';
import { pairConstraintsOf, type PairConstraints } from './ordered-pairs.ts';

export { isReceipt, messageOf, receiptOf, sendOf, type Occurrence };

/** Lifeline order, except on the listed lifelines (ascending, separated by commas). Only HIBOU's terms have it. */
export type Coregion = `coregion:${string}`;

/**
 * How the parts of a sequence are ordered:
 * - `never`: parallel composition.
 * - `atomic`: parallel, but a critical fragment that is open in one part blocks the others.
 * - `pairwise`: like `atomic`, and also enforces `ordered` pairs and lifetimes.
 * - `always`: unconditional sequencing, as between a message's send and its receipt.
 * - `strict`, `lifeline`, `causal`: the ordering modes in docs/reference/semantics.md.
 * - `iteration`: the contract's mode, between iterations or concurrent loops that have their own participants.
 */
export type Relation =
  | 'never'
  | 'atomic'
  | 'pairwise'
  | 'always'
  | 'strict'
  | 'lifeline'
  | 'causal'
  | 'iteration'
  | Coregion;

/** Whether the relation orders no occurrences at all. */
export function isParallel(relation: Relation): relation is 'never' | 'atomic' {
  return relation === 'never' || relation === 'atomic';
}

/** Whether a critical fragment that is open in one part blocks the other parts. */
export function waitsForCriticals(relation: Relation): boolean {
  return relation === 'atomic' || relation === 'pairwise';
}

/** The meaning of each relation for the occurrences of one contract. */
export interface Relations {
  readonly occurrences: number;
  /** The relation between the iterations of a loop. */
  readonly between: Relation;
  /** The relation between concurrent loops. */
  readonly pipeline: Relation;
  /**
   * Whether `earlier` must precede `later`, given that it comes first in the term. `isHidden` means that the receipt
   * `later` is not recorded, so it may never have happened.
   */
  mustPrecede(relation: Relation, earlier: Occurrence, later: Occurrence, isHidden?: boolean): boolean;
  /**
   * The receipt that follows a send. An entry copy (`ContractMessage.entry`) shares the receipt of its base message.
   */
  receiptOf(send: Occurrence): Occurrence;
  /** By message: its 1-based rank among the guarded entry copies of its base message, or 0 if it is not one. */
  readonly guardedCopyRanks: readonly number[];
  /** Whether the diagram places other messages between this send and its receipt. */
  mayBeOvertaken(send: Occurrence): boolean;
}

/**
 * The relation between the iterations of a loop. `causal` would let iterations mix freely, so `lifeline` replaces it
 * (docs/reference/semantics.md, "loop"). `iteration` is used instead if the binding declares a pair `unordered` that a
 * participant's lifetime orders within each iteration.
 */
export function betweenIterations({ order, unordered }: Contract, { lifetime }: PairConstraints): Relation {
  if (order === 'causal') return 'lifeline';
  const isUnordered = ({ earlier, later, isRenewed = false }: LifetimePair): boolean =>
    isRenewed && unordered.some(([one, other]) => one === messageOf(earlier) && other === messageOf(later));
  return lifetime.some(isUnordered) ? 'iteration' : order;
}

/** The relation between concurrent loops, which are ordered only by causality. */
export const betweenLoops = ({ order }: Contract, { lifetime }: PairConstraints): Relation =>
  order === 'causal' && lifetime.length > 0 ? 'iteration' : 'causal';

/** The relations of a contract. They are not symmetric: the order in the diagram matters. */
export function relationsOf(contract: Contract, constraints: PairConstraints = pairConstraintsOf(contract)): Relations {
  const baseOf = (occurrence: Occurrence): number => baseMessage(contract, messageOf(occurrence));
  const isOrderedPair = pairTest(contract, constraints.structural);
  const isLifetimePair = lifetimeOrder(contract, constraints);
  const precedes = modeOrder(contract);
  const criticals = criticalsOf(contract);
  const late = lateMessages(contract);
  // The send and the receipt of an overtaken message are separate parts of a sequence, with no `always` node above
  // them, so the relation must order them. That also orders the receipt after the sends of earlier iterations, which
  // the sender's lifeline already implies.
  const isOwnReceipt = (earlier: Occurrence, later: Occurrence): boolean =>
    late.size > 0 &&
    isReceipt(later) &&
    !isReceipt(earlier) &&
    messageOf(later) === baseOf(earlier) &&
    late.has(messageOf(later));
  return {
    occurrences: 2 * contract.messages.length,
    between: betweenIterations(contract, constraints),
    pipeline: betweenLoops(contract, constraints),
    receiptOf: (send) => receiptOf(baseOf(send)),
    guardedCopyRanks: guardedCopies(contract),
    mayBeOvertaken: (send) => late.has(messageOf(send)),
    mustPrecede(relation, earlier, later, isHidden = false) {
      if (isParallel(relation)) return false;
      // An `ordered` pair relates only its two messages, so it is tested here, before the order is extended to whole
      // critical fragments.
      if (relation === 'always' || isOrderedPair(messageOf(earlier), messageOf(later))) return true;
      if (isLifetimePair(relation, earlier, later, isHidden)) return true;
      if (relation === 'pairwise') return false;
      if (isOwnReceipt(earlier, later)) return true;
      if (criticals === null) return precedes(relation, earlier, later);
      return criticals.related(relation, earlier, later, precedes);
    },
  };
}

/**
 * Maps an entry copy (a message as the first event of a guarded branch or critical fragment) to the message it copies.
 * Any other message maps to itself.
 */
export const baseMessage = ({ messages }: Contract, message: number): number => messages[message]?.entry?.of ?? message;

/** A membership test for pairs of messages. An entry copy is ordered like its base message. */
function pairTest(
  contract: Contract,
  pairs: readonly (readonly [number, number, ...unknown[]])[],
): (a: number, b: number) => boolean {
  const { length } = contract.messages;
  const keys = new Set(pairs.map(([a, b]) => a * length + b));
  return (a, b) => keys.size > 0 && keys.has(baseMessage(contract, a) * length + baseMessage(contract, b));
}

type Mode = Order | Coregion | 'iteration';

/** The order that each mode requires, adjusted by the contract's `unordered` and `bridged` pairs. */
function modeOrder(contract: Contract): (relation: Mode, earlier: Occurrence, later: Occurrence) => boolean {
  const ends = contract.messages.map((message) => [message.from, message.to] as const);
  const isUnordered = pairTest(contract, contract.unordered);
  const isBridged = pairTest(contract, contract.bridged);
  const isOvertaken = pairTest(contract, overtakenPairs(contract));
  const lifelineOf = (occurrence: Occurrence): number | null => ends[messageOf(occurrence)]?.[occurrence & 1] ?? null;
  const shareLifeline = (a: Occurrence, b: Occurrence): boolean => {
    const lifeline = lifelineOf(a);
    return lifeline !== null && lifeline === lifelineOf(b);
  };
  const sameChannel = (a: number, b: number): boolean => {
    const [fromA, toA] = ends[a] ?? [null, null];
    const [fromB, toB] = ends[b] ?? [null, null];
    return fromA !== null && toA !== null && fromA === fromB && toA === toB;
  };
  const isNestedCall = (earlier: number, later: number): boolean => {
    const [call, reply] = [contract.messages[earlier], contract.messages[later]];
    if (call?.kind !== 'call' || reply?.kind !== 'reply' || reply.replyOf === undefined) return false;
    // A call sent while the request was still in flight is not part of handling it.
    if (isOvertaken(reply.replyOf, earlier)) return false;
    // Look for calls between the request and its reply. Compare arrows, not message indexes, because the copies made
    // for an `each` loop are numbered after all other messages.
    return call.drawn > (contract.messages[reply.replyOf]?.drawn ?? Infinity) && call.drawn < reply.drawn;
  };
  const isCausal = (earlier: Occurrence, later: Occurrence): boolean => {
    const [a, b] = [messageOf(earlier), messageOf(later)];
    if (isReceipt(earlier) === isReceipt(later) && sameChannel(a, b)) return true;
    if (isReceipt(later) || !shareLifeline(earlier, later)) return false;
    return isReceipt(earlier) || isNestedCall(a, b);
  };
  return (relation, earlier, later) => {
    const [a, b] = [messageOf(earlier), messageOf(later)];
    if (isUnordered(a, b)) return false;
    if (isReceipt(earlier) && !isReceipt(later) && isBridged(a, b)) return true;
    const mode = relation === 'iteration' ? contract.order : relation;
    return mode === 'strict' || (mode === 'causal' ? isCausal(earlier, later) : shareLifeline(earlier, later));
  };
}

/** The order that lifetimes add. Between iterations, only the pairs that span iterations apply. */
function lifetimeOrder(contract: Contract, constraints: PairConstraints): Relations['mustPrecede'] {
  if (constraints.lifetime.length === 0) return () => false;
  const keyOf = (earlier: Occurrence, later: Occurrence): number => earlier * 2 * contract.messages.length + later;
  const baseOf = (end: Occurrence): Occurrence => 2 * baseMessage(contract, messageOf(end)) + (end & 1);
  const pairsByKey = Map.groupBy(constraints.lifetime, ({ earlier, later }) => keyOf(earlier, later));
  const between = betweenIterations(contract, constraints);
  return (relation, earlier, later, isHidden = false) => {
    const pairs = pairsByKey.get(keyOf(baseOf(earlier), baseOf(later)));
    // A receipt that the trace does not record may never have happened, so it need not wait for the participant's
    // creation. It must wait if it also destroys the participant.
    if (pairs === undefined || (isHidden && pairs.every((pair) => pair.isCreation === true))) return false;
    if (relation === 'pairwise') return true;
    const spansIterations = pairs.some((pair) => pair.spansIterations === true);
    // Only causality orders the iterations of different concurrent loops.
    if (relation === 'causal' || contract.order === 'causal')
      return relation === 'lifeline' ? spansIterations : relation === contract.order;
    if (relation === 'iteration') return spansIterations;
    if (relation !== 'lifeline' && relation !== 'strict') return false;
    return spansIterations || (between === 'iteration' && pairs.some((pair) => pair.isRenewed === true));
  };
}

function guardedCopies({ messages }: Contract): readonly number[] {
  const counts = new Map<number, number>();
  return messages.map(({ entry }) => {
    if (entry === undefined || entry.guards.length === 0) return 0;
    const rank = (counts.get(entry.of) ?? 0) + 1;
    counts.set(entry.of, rank);
    return rank;
  });
}
