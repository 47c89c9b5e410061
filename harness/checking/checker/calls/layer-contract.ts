/** Builds the contract of one run: the arrows inside its entry, without those that the run could not show. */
import { childrenOf, mapChildren, messagesIn, type Contract, type Node } from '../../../diagrams/contract/index.ts';
import type { Demands } from './demands.ts';
import type { CallDiagram } from './diagram.ts';
import { ancestorsOf } from './layers.ts';

const EMPTY: Node = { kind: 'seq', items: [] };

/** The contract for these demands. Its messages are matched beforehand, so they keep only their place and their ends. */
export function layerContract(diagram: CallDiagram, entry: number | undefined, demands: Demands): Contract {
  const { v, spec, binding, order, lifelines, drawn, fragments, messages, term, unordered, bridged } = diagram.contract;
  const isShown = (message: number): boolean => ['required', 'optional'].includes(demands.get(message) ?? '');
  const ordered = diagram.contract.ordered?.filter((pair) => pair.every(isShown)) ?? [];
  const leaf = (node: Node & { readonly kind: 'message' }): Node => {
    const demand = demands.get(node.message);
    return demand === 'required' ? node : demand === 'optional' ? optional(node) : EMPTY;
  };
  return {
    ...{ v, spec, binding, order, lifelines, drawn, unordered, bridged, ...(fragments && { fragments }) },
    ...{ parameters: [], key: [], standing: [], notes: [], closed: false, ...(ordered.length > 0 && { ordered }) },
    messages: messages.map(({ index, drawn: arrow, from, to }) => ({
      ...{ index, drawn: arrow, from, to, keyed: false },
      ...({ kind: 'send', match: { inside: { kind: 'free' } } } as const),
    })),
    term: prune(withEarlyExits(diagram, entry === undefined ? term : startingAt(term, entry)), leaf),
  };
}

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
function withEarlyExits(diagram: CallDiagram, node: Node): Node {
  const { layers } = diagram;
  const endedIn = (part: Node): number[] =>
    (part.kind === 'seq' ? part.items : [part]).flatMap((item) => {
      const layer = item.kind === 'message' ? layers.get(item.message) : undefined;
      return layer?.kind === 'return' ? [layer.parent] : [];
    });
  const items = node.kind === 'seq' ? node.items : [];
  for (const [at, item] of items.entries()) {
    if (item.kind !== 'alt' && item.kind !== 'opt') continue;
    const rest: Node = { kind: 'seq', items: items.slice(at + 1) };
    const endedLater = messagesIn(rest).filter((one) => layers.get(one)?.kind === 'return');
    const exitsOf = (branch: Node): number[] => [
      ...endedIn(branch).filter((call) => endedLater.some((one) => layers.get(one)?.parent === call)),
      ...endedByNote(diagram, item.fragment, branch),
    ];
    const exits = childrenOf(item).filter((branch) => exitsOf(branch).length > 0);
    if (exits.length === 0) continue;
    const others = childrenOf(item).filter((branch) => !exits.includes(branch));
    const after = (branch: Node): Node =>
      prune(rest, (one) =>
        ancestorsOf(layers, one.message).some((call) => exitsOf(branch).includes(call)) ? EMPTY : one,
      );
    const choice = { kind: 'alt', fragment: item.fragment, keyed: false } as const;
    const isSkippable = item.kind === 'opt' || item.optional;
    const stay: Node[] = others.length > 0 ? [{ ...choice, operands: others, optional: isSkippable }] : [];
    const operands = exits.map((branch): Node => ({ kind: 'seq', items: [branch, after(branch)] }));
    if (others.length > 0 || isSkippable) operands.push({ kind: 'seq', items: [...stay, ...rest.items] });
    const before = items.slice(0, at).map((child) => withEarlyExits(diagram, child));
    const fragment = { ...choice, operands: operands.map((one) => withEarlyExits(diagram, one)), optional: false };
    return { kind: 'seq', items: [...before, fragment] };
  }
  return mapChildren(node, (child) => withEarlyExits(diagram, child));
}

/** The call that the participant of a guard's last note is handling. */
function endedByNote({ contract, layers }: CallDiagram, fragment: number, branch: Node): number[] {
  const { fragments = [], lifelines, messages } = contract;
  const id = fragments[fragment]?.operands[0]?.exitOf;
  const open = id === undefined ? [] : ancestorsOf(layers, messagesIn(branch).at(-1));
  return open.filter((call) => lifelines[messages[call]?.to ?? -1]?.id === id).slice(0, 1);
}

/** Replaces each message, and removes the conditions on values, which calls do not record. */
function prune(node: Node, leaf: (message: Node & { readonly kind: 'message' }) => Node): Node {
  if (node.kind === 'message') return leaf(node);
  const pruned = mapChildren(node, (child) => prune(child, leaf));
  if (childrenOf(pruned).every((child) => child === EMPTY)) return EMPTY;
  switch (pruned.kind) {
    case 'message':
      return leaf(pruned);
    case 'guarded':
      return pruned.body;
    case 'seq':
      return { kind: 'seq', items: pruned.items.filter((item) => item !== EMPTY) };
    case 'critical': {
      const prefix = prune(pruned.body, optional);
      const options = pruned.options.map((option): Node => ({ kind: 'seq', items: [prefix, option] }));
      return {
        kind: 'alt',
        operands: [pruned.body, ...options],
        optional: false,
        fragment: pruned.fragment,
        keyed: false,
      };
    }
    case 'loop': {
      const { each, ...loop } = pruned;
      return { ...loop, keyed: false, ...(each !== undefined && { parallel: true }) };
    }
    case 'concurrent':
      return { kind: 'seq', items: pruned.loops };
    case 'alt':
    case 'opt':
    case 'break':
      return { ...pruned, keyed: false };
    case 'par':
      return pruned;
  }
}
