/** Computes the relative positions of messages in a contract's term. */
import { childrenOf, type Contract, type Node } from '../../../diagrams/contract/index.ts';
import { perContract } from './per-contract.ts';

/** A node that contains a message, and the position of the child that does. */
interface Step {
  readonly node: Node;
  readonly child: number;
}

/** For each message, the steps from the root of the term. */
const pathsOf = perContract(({ term }) => {
  const paths = new Map<number, readonly Step[]>();
  const pending = [{ node: term, path: [] as readonly Step[] }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, path } = next;
    if (node.kind === 'message') paths.set(node.message, path);
    childrenOf(node).forEach((part, child) => pending.push({ node: part, path: [...path, { node, child }] }));
  }
  return paths;
});

/** The messages that an event may count as. A relation between two events must hold for all of them. */
export type Arrows = readonly number[];

/** Whether the first is drawn before the second, in one pass through the diagram. */
export const isDrawnBefore = (contract: Contract, first: Arrows, second: Arrows): boolean =>
  holdsForAll(first, second, (one, other) => relationOf(contract, one, other) === 'before');

/** Whether no pass through the diagram has both, because they are in different branches. */
export const areExclusive = (contract: Contract, first: Arrows, second: Arrows): boolean =>
  holdsForAll(first, second, (one, other) => relationOf(contract, one, other) === 'exclusive');

/** Whether the inner message may be in a loop that does not contain the call. */
export function repeatsWithin(contract: Contract, inner: Arrows, call: Arrows): boolean {
  const loopsOf = (messages: Arrows): Node[] =>
    messages.flatMap((one) => pathsOf(contract).get(one) ?? []).flatMap(({ node }) => (mayRepeat(node) ? [node] : []));
  const shared = loopsOf(call);
  return loopsOf(inner).some((loop) => !shared.includes(loop));
}

const mayRepeat = (node: Node): boolean => node.kind === 'loop' && node.max !== 1;

const holdsForAll = (first: Arrows, second: Arrows, test: (one: number, other: number) => boolean): boolean =>
  first.length > 0 && second.length > 0 && first.every((one) => second.every((other) => test(one, other)));

function relationOf(contract: Contract, one: number, other: number): 'before' | 'exclusive' | undefined {
  const [path = [], otherPath = []] = [one, other].map((message) => pathsOf(contract).get(message));
  const depth = path.findIndex(({ child }, at) => child !== otherPath[at]?.child);
  const [own, others] = [path[depth], otherPath[depth]];
  if (own === undefined || others === undefined) return undefined;
  if (own.node.kind === 'alt') return 'exclusive';
  if (own.node.kind !== 'seq') return undefined;
  const isFirst = own.child < others.child;
  if (breaksOut((isFirst ? path : otherPath).slice(depth))) return 'exclusive';
  return isFirst ? 'before' : undefined;
}

/** Whether the path leads into a `break` that no loop or `par` on the path confines. */
const breaksOut = (path: readonly Step[]): boolean =>
  path.find(({ node }) => ['break', 'loop', 'par'].includes(node.kind))?.node.kind === 'break';
