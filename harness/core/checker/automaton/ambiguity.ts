import { overtakenPairs, type Contract } from '../../contract/index.ts';
import { pathsOf } from '../algebra/paths.ts';

/** The set of messages that an event matches, as an index into `Ambiguity`. */
export type CandidateSet = number;

/**
 * Decides which events are indistinguishable, so that their receipts could be swapped while both are in flight, and
 * which of those the diagram requires to arrive in FIFO order.
 */
export class Ambiguity {
  readonly #contract: Contract;
  readonly #bases: readonly number[];
  /** The pairs that may or must be received out of sending order. */
  readonly #unordered: ReadonlySet<string>;
  readonly #sets: (readonly number[])[] = [];
  readonly #ids = new Map<string, CandidateSet>();
  readonly #cache = new Map<string, boolean>();

  constructor(contract: Contract, bases: readonly number[]) {
    this.#contract = contract;
    this.#bases = bases;
    this.#unordered = new Set(
      [...contract.unordered, ...overtakenPairs(contract)].map(([earlier, later]) => `${earlier}-${later}`),
    );
  }

  /** Interns the base messages of a list of candidates. */
  intern(messages: readonly number[]): CandidateSet {
    const [first] = messages;
    const bases = messages.length === 1 && first !== undefined ? [this.#baseOf(first)] : this.#basesOf(messages);
    return this.#ids.getOrInsertComputed(bases.join(), () => this.#sets.push(bases) - 1);
  }

  /** Whether the sets have a message in common. */
  overlap(a: CandidateSet, b: CandidateSet): boolean {
    return (
      a === b ||
      this.#cache.getOrInsertComputed(`alike ${a} ${b}`, () => this.#pairs(a, b).some(([one, other]) => one === other))
    );
  }

  /** Whether every message of `a` and every message of `b` must be received in sending order. */
  areFifo(a: CandidateSet, b: CandidateSet): boolean {
    return this.#cache.getOrInsertComputed(`queued ${a} ${b}`, () =>
      this.#pairs(a, b).every(([one, other]) => this.#isFifo(one, other)),
    );
  }

  #pairs(a: CandidateSet, b: CandidateSet): readonly (readonly [number, number])[] {
    return (this.#sets[a] ?? []).flatMap((one) => (this.#sets[b] ?? []).map((other) => [one, other] as const));
  }

  #basesOf(messages: readonly number[]): readonly number[] {
    return [...new Set(messages.map((message) => this.#baseOf(message)))].sort((a, b) => a - b);
  }

  #baseOf(message: number): number {
    return this.#bases[message] ?? message;
  }

  /**
   * Whether two messages must be received in the order of their sends. That holds for the same sender and receiver in
   * every ordering mode, unless the messages are concurrent, `unordered` or drawn as overtaking.
   */
  #isFifo(a: number, b: number): boolean {
    const [one, other] = [this.#contract.messages[a], this.#contract.messages[b]];
    if (one === undefined || other === undefined || one.from === null || one.to === null) return false;
    if (one.from !== other.from || one.to !== other.to) return false;
    return !this.#unordered.has(`${a}-${b}`) && !this.#unordered.has(`${b}-${a}`) && !this.#areConcurrent(a, b);
  }

  #areConcurrent(a: number, b: number): boolean {
    const [path = [], otherPath = []] = [a, b].map((message) => pathsOf(this.#contract.term).get(message));
    return path.some(({ node, child }, depth) => {
      const other = otherPath[depth];
      if (other?.node !== node) return false;
      const isSelfConcurrent = node.kind === 'concurrent' || (node.kind === 'loop' && node.each !== undefined);
      return isSelfConcurrent || (node.kind === 'par' && other.child !== child);
    });
  }
}

/** In-flight events that can share a tag, because their receipts cannot be confused. */
export class InFlightGroup {
  readonly #ambiguity: Ambiguity;
  /** The position of the latest receipt for each candidate set. */
  readonly #lastReceipts = new Map<CandidateSet, number>();

  constructor(ambiguity: Ambiguity) {
    this.#ambiguity = ambiguity;
  }

  /** Whether the receipt of an event, sent after all those in the group, could be confused with one of theirs. */
  wouldConfuse(set: CandidateSet, sent: number, received: number): boolean {
    for (const [other, lastReceipt] of this.#lastReceipts)
      if (lastReceipt >= sent && this.#ambiguity.overlap(set, other))
        if (lastReceipt >= received || !this.#ambiguity.areFifo(set, other)) return true;
    return false;
  }

  copy(): InFlightGroup {
    const copy = new InFlightGroup(this.#ambiguity);
    for (const [set, lastReceipt] of this.#lastReceipts) copy.add(set, lastReceipt);
    return copy;
  }

  add(set: CandidateSet, received: number): void {
    this.#lastReceipts.set(set, Math.max(received, this.#lastReceipts.get(set) ?? -Infinity));
  }
}
