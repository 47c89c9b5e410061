import { childrenOf, messagesIn, type Contract, type Node } from '../../../diagrams/contract/index.ts';
import { lifetimePairs, type LifetimePair, type Originals } from './lifetimes.ts';
import { messageOf } from './occurrence.ts';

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
  const messages = [...ordered, ...pairs.map(({ earlier, later }) => [messageOf(earlier), messageOf(later)])];
  const paths = pathsTo(new Set(messages.flat()), term);
  const operands = new OperandOrder();
  const isStructural = (earlier: number, later: number): boolean => {
    const ancestor = commonAncestor(paths.get(earlier) ?? [], paths.get(later) ?? []);
    return ancestor === null || canOrderAt(ancestor, operands);
  };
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

/** A node on the path to a message, and the index of the child in which the path continues. */
interface Step {
  readonly node: Node;
  readonly part: number;
}

/** The node where the paths to two messages diverge. `bothRepeat`: each message is in a loop below that node. */
interface CommonAncestor {
  readonly node: Node;
  readonly earlier: number;
  readonly later: number;
  readonly bothRepeat: boolean;
}

function canOrderAt({ node, earlier, later, bothRepeat }: CommonAncestor, operands: OperandOrder): boolean {
  switch (node.kind) {
    case 'seq':
    case 'critical':
      return earlier < later;
    case 'par':
      return !bothRepeat && operands.add(node, earlier, later);
    case 'concurrent':
      return false;
    case 'alt':
    case 'opt':
    case 'loop':
    case 'guarded':
    case 'break':
    case 'message':
      return true;
  }
}

function commonAncestor(earlierPath: readonly Step[], laterPath: readonly Step[]): CommonAncestor | null {
  const at = earlierPath.findIndex((step, index) => step.part !== laterPath[index]?.part);
  const [earlierStep, laterStep] = [earlierPath[at], laterPath[at]];
  if (earlierStep === undefined || laterStep === undefined || earlierStep.node !== laterStep.node) return null;
  const repeats = (steps: readonly Step[]): boolean =>
    steps.slice(at + 1).some(({ node }) => node.kind === 'loop' && node.max !== 1);
  return {
    node: earlierStep.node,
    earlier: earlierStep.part,
    later: laterStep.part,
    bothRepeat: repeats(earlierPath) && repeats(laterPath),
  };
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

/** The path from the root to each of the messages. */
function pathsTo(messages: ReadonlySet<number>, root: Node): ReadonlyMap<number, readonly Step[]> {
  interface LinkedStep extends Step {
    readonly parent: LinkedStep | null;
  }
  const found = new Map<number, readonly Step[]>();
  const pending: { readonly node: Node; readonly path: LinkedStep | null }[] = [{ node: root, path: null }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, path } = next;
    if (node.kind === 'message' && messages.has(node.message)) {
      const steps: Step[] = [];
      for (let at = path; at !== null; at = at.parent) steps.unshift(at);
      found.set(node.message, steps);
    }
    childrenOf(node).forEach((child, part) => pending.push({ node: child, path: { node, part, parent: path } }));
  }
  return found;
}
