/** Finds the branches of an `alt` that match the same events, for example because only unobservable arrows differ. */
import { messagesIn, nodesOf, type Contract, type Node } from '../../contract/index.ts';
import { perContract } from '../matching/per-contract.ts';

/** The branches that coverage cannot distinguish. The checker attributes their events to the first one. */
export interface IdenticalBranches {
  /** Each such branch, as its fragment index and operand index with a space between them. */
  readonly operands: ReadonlySet<string>;
  /** The fragments inside those branches, except inside the first of each group of identical branches. */
  readonly fragments: ReadonlySet<number>;
  /** For each of their arrows, the arrows at the same place in all of them. */
  readonly twins: ReadonlyMap<number, readonly number[]>;
}

/** The identical branches of a contract. */
export const identicalBranchesOf = perContract((contract): IdenticalBranches => {
  const found = { operands: new Set<string>(), fragments: new Set<number>(), twins: new Map<number, number[]>() };
  for (const alt of nodesOf(contract.term)) {
    if (alt.kind !== 'alt' || contract.guards?.some(({ fragment }) => fragment === alt.fragment) === true) continue;
    const sizes = alt.operands.map((node) => messagesIn(node).length);
    const hasEqualSize = (size = 0): boolean => size > 0 && sizes.indexOf(size) !== sizes.lastIndexOf(size);
    const branches = [...alt.operands.entries()].filter(([at]) => hasEqualSize(sizes[at]));
    for (const same of Map.groupBy(branches, ([, node]) => signatureOf(contract, node)).values()) {
      if (same.length < 2) continue;
      const arrows = same.map(([, node]) => messagesIn(node).map((message) => contract.messages[message]?.drawn ?? -1));
      for (const [at, arrow] of arrows.flatMap((own) => [...own.entries()]))
        found.twins.set(arrow, [...(found.twins.get(arrow) ?? []), ...arrows.flatMap((other) => other[at] ?? [])]);
      for (const [operand] of same) found.operands.add(`${alt.fragment} ${operand}`);
      for (const inner of same.slice(1).flatMap(([, node]) => nodesOf(node)))
        if ('fragment' in inner && inner.fragment !== null) found.fragments.add(inner.fragment);
    }
  }
  return found;
});

/** Equal for branches that differ only in their place in the diagram. */
function signatureOf({ messages }: Contract, branch: Node): string {
  const own = messagesIn(branch);
  const relative = (index: unknown): unknown =>
    typeof index === 'number' && own.includes(index) ? `#${own.indexOf(index)}` : index;
  return JSON.stringify([withoutEmptyParts(branch), own.map((index) => messages[index])], (field, value: unknown) => {
    if (field === 'fragment' || field === 'drawn') return undefined;
    if (field === 'calls' && Array.isArray(value)) return value.map(relative);
    return ['index', 'message', 'replyOf', 'call'].includes(field) ? relative(value) : value;
  });
}

/**
 * The structure of a branch, without its sequence nodes and empty parts. A removed message leaves an empty sequence
 * behind, which must not make branches differ.
 */
const withoutEmptyParts = (branch: Node): unknown[] =>
  nodesOf(branch).flatMap((node) => {
    const size = messagesIn(node).length;
    if (node.kind === 'seq' || size === 0) return [];
    return [node.kind === 'loop' ? [node.min, node.max, size] : [node.kind, size, 'optional' in node && node.optional]];
  });
