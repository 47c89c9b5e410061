import { messagesIn, type Contract, type Node } from '../../contract/index.ts';
import { lifetimePairs, type LifetimePair, type Originals } from './lifetimes.ts';
import { messageOf } from './occurrence.ts';
import { forkOf, mayRepeat, type PathStep } from './paths.ts';

/** Two contract messages that must happen in this order. */
type Pair = readonly [earlier: number, later: number];

/** The binding's `ordered` pairs, grouped by how they are enforced, and the pairs that lifetimes imply. */
export interface PairConstraints {
  /**
   * Enforced by the term, because the messages are in diagram order or in different branches of a `par`. Within one
   * iteration of their common ancestor, every event of the first precedes every event of the second.
   */
  readonly structural: readonly Pair[];
  /**
   * Enforced by counting: the nth event of the first precedes the nth event of the second. The messages are in
   * concurrent loops, or the diagram has them in the opposite order.
   */
  readonly counted: readonly Pair[];
  /** The lifetime pairs that the term enforces. */
  readonly lifetime: readonly LifetimePair[];
}

/** Decides which ordered pairs the term can enforce. Lifetime pairs are included only if `originals` is given. */
export function pairConstraintsOf(contract: Contract, originals: Originals | null = null): PairConstraints {
  const { ordered = [], term } = contract;
  const structural: Pair[] = [];
  const counted: Pair[] = [];
  const pairs = originals === null ? [] : lifetimePairs(contract, originals);
  if (ordered.length + pairs.length === 0) return { structural, counted, lifetime: [] };
  const operands = new OperandOrder();
  const isStructural = (earlier: number, later: number): boolean => canOrder(...forkOf(term, earlier, later), operands);
  for (const pair of ordered) (isStructural(...pair) ? structural : counted).push(pair);
  const lifetime = pairs.filter(({ earlier, later }) => isStructural(messageOf(earlier), messageOf(later)));
  return { structural, counted, lifetime };
}

/** Sorts parallel branches topologically by `pairs`. Returns null if no pair links two branches. */
export function sortOperands(operands: readonly Node[], pairs: readonly Pair[]): readonly Node[] | null {
  if (pairs.length === 0) return null;
  const operandMessages = operands.map((operand) => new Set(messagesIn(operand)));
  const precedes = (source: number, other: number): boolean =>
    source !== other &&
    pairs.some(([a, b]) => operandMessages[source]?.has(a) === true && operandMessages[other]?.has(b) === true);
  let rest = [...operands.keys()];
  if (!rest.some((source) => rest.some((other) => precedes(source, other)))) return null;
  const sorted: Node[] = [];
  while (rest.length > 0) {
    const next = rest.find((source) => !rest.some((other) => precedes(other, source))) ?? rest[0];
    rest = rest.filter((source) => source !== next);
    const operand = next === undefined ? undefined : operands[next];
    if (operand !== undefined) sorted.push(operand);
  }
  return sorted;
}

/** Whether the node at which these paths to two messages diverge can order them. */
function canOrder(toEarlier: readonly PathStep[], toLater: readonly PathStep[], operands: OperandOrder): boolean {
  const [earlier, later] = [toEarlier[0], toLater[0]];
  if (earlier === undefined || later === undefined) return true;
  const { node } = earlier;
  if (node.kind === 'seq' || node.kind === 'critical') return earlier.child < later.child;
  if (node.kind !== 'par') return node.kind !== 'concurrent';
  const bothRepeat = [toEarlier, toLater].every((path) => path.some((step) => mayRepeat(step.node)));
  return !bothRepeat && operands.add(node, earlier.child, later.child);
}

/** An acyclic order on the branches of each node. `add` rejects an edge that would close a cycle. */
class OperandOrder {
  readonly #edges = new Map<Node, (readonly [number, number])[]>();

  add(node: Node, earlier: number, later: number): boolean {
    const edges = this.#edges.get(node) ?? [];
    const reached = new Set([later]);
    // The loop also visits the branches that it adds.
    for (const operand of reached) for (const [source, other] of edges) if (source === operand) reached.add(other);
    if (reached.has(earlier)) return false;
    this.#edges.set(node, [...edges, [earlier, later]]);
    return true;
  }
}

/** The pairs of messages that stay ordered even in different branches of a `par`. */
export const orderedPairsOf = ({ structural, lifetime }: PairConstraints): PairConstraints['structural'] => [
  ...structural,
  ...lifetime.map(({ earlier, later }) => [messageOf(earlier), messageOf(later)] as const),
];
