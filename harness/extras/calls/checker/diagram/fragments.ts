/** Says which fragments a message is drawn in, and so which messages exclude or may overlap each other. */
import { childrenOf, messagesIn, nodesOf, type Contract, type Node } from '../../../../core/contract/index.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';

/** A fragment around a message, and the operand that the message is in. */
export interface Turn {
  readonly node: Node;
  readonly operand: number;
}

/** By message: the drawn fragments around it, the outermost first. */
export function turnsOf(root: Node): ReadonlyMap<number | undefined, readonly Turn[]> {
  const found = new Map<number, readonly Turn[]>();
  const pending: { readonly node: Node; readonly turns: readonly Turn[] }[] = [{ node: root, turns: [] }];
  for (const { node, turns } of pending) {
    if (node.kind === 'message') found.set(node.message, turns);
    for (const [operand, child] of childrenOf(node).entries())
      pending.push({ node: child, turns: isDrawnFragment(node) ? [...turns, { node, operand }] : turns });
  }
  return found;
}

/** The loop that `times` generates around one arrow is not drawn. */
const isDrawnFragment = (node: Node): boolean =>
  node.kind !== 'seq' && !(node.kind === 'loop' && node.fragment === null);

const turnsByMessage = perContract(({ term }) => turnsOf(term));

/** Whether the contract's term has the message. */
export const isInTerm = (contract: Contract, message: number): boolean => turnsByMessage(contract).has(message);

/** The fragments around a message, without those that are also around `outer`. */
export function fragmentsAround(contract: Contract, message: number, outer?: number): readonly Turn[] {
  const turns = turnsByMessage(contract);
  const shared = new Set(turns.get(outer)?.map(({ node }) => node));
  return (turns.get(message) ?? []).filter(({ node }) => !shared.has(node));
}

/** Whether a run may pass by the operand. */
export const isBranch = ({ node }: Turn): boolean => ['alt', 'opt', 'break'].includes(node.kind);

/** Whether two messages are in different branches of an `alt`. */
export function areExclusive(contract: Contract, one: number, other: number): boolean {
  const operands = new Map(fragmentsAround(contract, other).map(({ node, operand }) => [node, operand]));
  return fragmentsAround(contract, one).some(
    ({ node, operand }) => node.kind === 'alt' && (operands.get(node) ?? operand) !== operand,
  );
}

const overlapping = perContract(({ term, unordered }): readonly (readonly number[])[] => {
  const parallel = nodesOf(term).filter((node) => node.kind === 'par' || (node.kind === 'loop' && node.parallel));
  return [...parallel.map(messagesIn), ...unordered];
});

/** The messages that the diagram or the binding allows to overlap with this one. */
export const concurrentWith = (contract: Contract, message: number): number[] =>
  overlapping(contract)
    .filter((group) => group.includes(message))
    .flat();

/** The outermost fragment around an arrow, which may be a plain box. */
export function sectionOf({ fragments = [] }: Contract, arrow: number): number | undefined {
  let at = fragments.findIndex(({ operands }) => operands.some(({ arrows }) => arrows.includes(arrow)));
  for (let outer = fragments[at]?.outer; outer; outer = fragments[at]?.outer) at = outer.fragment;
  return at < 0 ? undefined : at;
}
