/** Builds the contract of one run: the arrows inside its entry, without those that the run could not show. */
import {
  childrenOf,
  mapChildren,
  messagesIn,
  withEntries,
  type Contract,
  type Node,
} from '../../../../core/contract/index.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';
import type { Demands } from '../cut/demands.ts';
import { ancestorsOf, layersOf } from '../diagram/layers.ts';

const EMPTY: Node = { kind: 'seq', items: [] };

/** The contract for these demands. Its messages are matched beforehand, so they keep only their place and their ends. */
export function runContract(contract: Contract, entry: number | undefined, demands: Demands): Contract {
  const { v, spec, binding, order, lifelines, drawn, fragments, messages, term, unordered, bridged } = contract;
  const isShown = (message: number): boolean => ['required', 'optional'].includes(demands.get(message) ?? '');
  const ordered = contract.ordered?.filter((pair) => pair.every(isShown)) ?? [];
  const leaf = (node: Node & { readonly kind: 'message' }): Node => {
    const demand = demands.get(node.message);
    return demand === 'required' ? node : demand === 'optional' ? optional(node) : EMPTY;
  };
  const pruned = prune(withEarlyExits(contract, entry === undefined ? term : startingAt(term, entry)), leaf);
  const plain = messages.map(({ index, drawn: arrow, from, to }) => ({
    ...{ index, drawn: arrow, from, to, keyed: false },
    ...({ kind: 'send', match: { inside: { kind: 'free' } } } as const),
  }));
  return {
    ...{ v, spec, binding, order, lifelines, drawn, unordered, bridged, ...(fragments && { fragments }) },
    ...{ parameters: [], key: [], standing: [], notes: [], closed: false, ...(ordered.length > 0 && { ordered }) },
    messages: withEntries(plain, pruned),
    term: pruned,
  };
}

const entryCopies = perContract(({ messages }) => Map.groupBy(messages, ({ entry }) => entry?.of));

/** A message of a run's contract, and its copies that enter a `critical` fragment. */
export const withEntryCopies = (contract: Contract, message: number): number[] => [
  message,
  ...(entryCopies(contract).get(message) ?? []).map(({ index }) => index),
];

const optional = (body: Node): Node => ({ kind: 'loop', body, min: 0, max: 1, fragment: null, keyed: false });

/** Removes the fragments around the entry: a run takes the entry's branch, once. */
function startingAt(node: Node, entry: number): Node {
  const inner = childrenOf(node).find((child) => messagesIn(child).includes(entry));
  if (inner === undefined) return node;
  const started = startingAt(inner, entry);
  if (node.kind !== 'seq' && node.kind !== 'par') return started;
  return mapChildren(node, (child) => (child === inner ? started : child));
}

/**
 * A branch that ends a call leaves out what that call does below the fragment. A note may say that it does. So does a
 * reply, if the call has a later reply too.
 */
function withEarlyExits(contract: Contract, node: Node): Node {
  const items = node.kind === 'seq' ? node.items : [];
  const inner = (child: Node): Node => withEarlyExits(contract, child);
  for (const [at, item] of items.entries()) {
    const choice =
      item.kind === 'alt' || item.kind === 'opt' ? withRest(contract, item, items.slice(at + 1)) : undefined;
    if (choice !== undefined)
      return { kind: 'seq', items: [...items.slice(0, at).map(inner), mapChildren(choice, inner)] };
  }
  return mapChildren(node, inner);
}

/** One `alt` for a fragment and the items below it. Undefined if none of its branches ends a call. */
function withRest(
  contract: Contract,
  item: Node & { readonly kind: 'alt' | 'opt' },
  items: readonly Node[],
): Node | undefined {
  const rest: Node = { kind: 'seq', items };
  const endedLater = callsEndedBy(contract, messagesIn(rest));
  const exitsOf = (branch: Node): number[] => {
    const own = (branch.kind === 'seq' ? branch.items : [branch]).flatMap((one) =>
      one.kind === 'message' ? one.message : [],
    );
    return [
      ...callsEndedBy(contract, own).filter((call) => endedLater.includes(call)),
      ...endedByNote(contract, item.fragment, branch),
    ];
  };
  const exits = childrenOf(item).filter((branch) => exitsOf(branch).length > 0);
  if (exits.length === 0) return undefined;
  const after = (branch: Node): Node =>
    prune(rest, (one) =>
      ancestorsOf(contract, one.message).some((call) => exitsOf(branch).includes(call)) ? EMPTY : one,
    );
  const others = childrenOf(item).filter((branch) => !exits.includes(branch));
  const choice = { kind: 'alt', fragment: item.fragment, keyed: false } as const;
  const isSkippable = item.kind === 'opt' || item.optional;
  const stay: Node[] = others.length > 0 ? [{ ...choice, operands: others, optional: isSkippable }] : [];
  const operands = exits.map((branch): Node => ({ kind: 'seq', items: [branch, after(branch)] }));
  if (others.length > 0 || isSkippable) operands.push({ kind: 'seq', items: [...stay, ...items] });
  return { ...choice, operands, optional: false };
}

const callsEndedBy = (contract: Contract, messages: readonly number[]): number[] =>
  messages
    .flatMap((one) => layersOf(contract).get(one) ?? [])
    .filter(({ kind }) => kind === 'reply')
    .flatMap(({ parent }) => parent ?? []);

/** The call that the participant of a guard's last note is handling. */
function endedByNote(contract: Contract, fragment: number, branch: Node): number[] {
  const { fragments = [], lifelines, messages } = contract;
  const lifeline = lifelines.findIndex(({ id }) => id === fragments[fragment]?.operands[0]?.exitOf);
  return ancestorsOf(contract, messagesIn(branch).at(-1))
    .filter((call) => messages[call]?.to === lifeline)
    .slice(0, 1);
}

/** Replaces each message, and removes the conditions on values, which calls do not record. */
function prune(node: Node, leaf: (message: Node & { readonly kind: 'message' }) => Node): Node {
  if (node.kind === 'message') return leaf(node);
  const pruned = mapChildren(node, (child) => prune(child, leaf));
  return childrenOf(pruned).every((child) => child === EMPTY) ? EMPTY : withoutValues(pruned);
}

function withoutValues(pruned: Node): Node {
  switch (pruned.kind) {
    case 'guarded':
      return pruned.body;
    case 'seq':
      return { kind: 'seq', items: pruned.items.filter((item) => item !== EMPTY) };
    case 'loop':
      return withoutEach(pruned);
    case 'concurrent':
      return { kind: 'seq', items: pruned.loops };
    case 'alt':
    case 'opt':
    case 'break':
      return { ...pruned, keyed: false };
    case 'critical':
    case 'par':
    case 'message':
      return pruned;
  }
}

/** Iterations for different values may overlap. */
function withoutEach({ each, ...loop }: Node & { readonly kind: 'loop' }): Node {
  return { ...loop, keyed: false, ...(each !== undefined && { parallel: true }) };
}
