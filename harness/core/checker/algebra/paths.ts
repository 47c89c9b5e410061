/** Says which nodes of a contract's term are around each message. A message occurs once in a term. */
import { childrenOf, type Node } from '../../contract/index.ts';

export type Loop = Extract<Node, { kind: 'loop' }>;

/** A node that contains a message, and the position of the child that does. */
export interface PathStep {
  readonly node: Node;
  readonly child: number;
}

type Paths = ReadonlyMap<number, readonly PathStep[]>;
const pathsByRoot = new WeakMap<Node, Paths>();

/** For each message, from the last to the first: the steps from the root. */
export const pathsOf = (root: Node): Paths => pathsByRoot.getOrInsertComputed(root, () => findPaths(root));

function findPaths(root: Node): Paths {
  const paths = new Map<number, readonly PathStep[]>();
  const visit = (node: Node, path: readonly PathStep[]): void => {
    if (node.kind === 'message') paths.set(node.message, path);
    for (const [child, part] of [...childrenOf(node).entries()].reverse()) visit(part, [...path, { node, child }]);
  };
  visit(root, []);
  return paths;
}

/** The paths to two messages, both starting at their lowest common ancestor. They are empty if there is none. */
export function forkOf(root: Node, one: number, other: number): [readonly PathStep[], readonly PathStep[]] {
  const [path = [], otherPath = []] = [one, other].map((message) => pathsOf(root).get(message));
  const depth = path.findIndex(({ child }, at) => child !== otherPath[at]?.child);
  return depth < 0 || depth >= otherPath.length ? [[], []] : [path.slice(depth), otherPath.slice(depth)];
}

/** By message: the enclosing loops, outermost first. */
export const enclosingLoops = (root: Node): ReadonlyMap<number, readonly Loop[]> =>
  new Map([...pathsOf(root)].map(([message, path]) => [message, path.map(({ node }) => node).filter(isLoop)]));

const isLoop = (node: Node): node is Loop => node.kind === 'loop';

/** Whether the node is a loop that can repeat. */
export const mayRepeat = (node: Node): boolean => node.kind === 'loop' && node.max !== 1;

/** The messages inside any node that satisfies the test. */
export const messagesUnder = (root: Node, test: (node: Node) => boolean): ReadonlySet<number> =>
  new Set([...pathsOf(root)].flatMap(([message, path]) => (path.some(({ node }) => test(node)) ? [message] : [])));
