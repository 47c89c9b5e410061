import { childrenOf, overtakenPairs, type Contract, type Node } from '../../../diagrams/contract/index.ts';
import { getOrCompute } from '../base/get-or-compute.ts';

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
  #branches: readonly ReadonlyMap<number, ReadonlySet<number>>[] | undefined;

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
    return getOrCompute(this.#ids, bases.join(), () => this.#sets.push(bases) - 1);
  }

  /** Whether the sets have a message in common. */
  overlap(a: CandidateSet, b: CandidateSet): boolean {
    return (
      a === b ||
      getOrCompute(this.#cache, `alike ${a} ${b}`, () => this.#pairs(a, b).some(([one, other]) => one === other))
    );
  }

  /** Whether every message of `a` and every message of `b` must be received in sending order. */
  areFifo(a: CandidateSet, b: CandidateSet): boolean {
    return getOrCompute(this.#cache, `queued ${a} ${b}`, () =>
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
    this.#branches ??= branchesOf(this.#contract);
    const [one, other] = [this.#branches[a], this.#branches[b]];
    if (one === undefined || other === undefined) return false;
    return [...one].some(([node, operands]) => {
      const all = new Set([...operands, ...(other.get(node) ?? [])]);
      return other.has(node) && (all.size > 1 || all.has(SELF_CONCURRENT));
    });
  }
}

/** Marks a branch that can run concurrently with itself. */
const SELF_CONCURRENT = -1;

/** By message, then by enclosing parallel node: the branches that contain the message. */
function branchesOf({ messages, term }: Contract): readonly ReadonlyMap<number, ReadonlySet<number>>[] {
  const branches = messages.map(() => new Map<number, Set<number>>());
  type Enclosing = { readonly node: number; readonly operand: number; readonly outer: Enclosing } | null;
  const pending: { readonly node: Node; readonly enclosing: Enclosing }[] = [{ node: term, enclosing: null }];
  let nodes = 0;
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, enclosing } = next;
    if (node.kind === 'message')
      for (let at = enclosing; at !== null; at = at.outer) {
        const operands = branches[node.message]?.get(at.node);
        if (operands === undefined) branches[node.message]?.set(at.node, new Set([at.operand]));
        else operands.add(at.operand);
      }
    const id = nodes++;
    const isSelfConcurrent = node.kind === 'concurrent' || (node.kind === 'loop' && node.each !== undefined);
    const hasOperands = node.kind === 'par' || isSelfConcurrent;
    childrenOf(node).forEach((child, index) => {
      const operand = isSelfConcurrent ? SELF_CONCURRENT : index;
      pending.push({ node: child, enclosing: hasOperands ? { node: id, operand, outer: enclosing } : enclosing });
    });
  }
  return branches;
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

  /** Whether every event of the group has been received by this position. */
  isReceivedBy(received: number): boolean {
    return [...this.#lastReceipts.values()].every((lastReceipt) => lastReceipt <= received);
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
