import {
  flatItems,
  mapChildren,
  messagesIn,
  type Contract,
  type ContractMessage,
  type Node,
} from '../../contract/index.ts';

const NOTHING: Node = { kind: 'seq', items: [] };
const IMPOSSIBLE: Node = { kind: 'alt', operands: [], optional: false, fragment: -1, keyed: false };

/**
 * If the status of a reply R selects a branch of a later fragment (`Guard.reply`), moves R into that choice:
 * `R ; x ; alt(A, B)` becomes `alt(R1 ; x ; A, R2 ; x ; B)`. R1 and R2 are copies of R (see `ContractMessage.entry`)
 * that match only if the guard of A or of B holds. So consuming the reply already selects the branch. If R is inside a
 * `par`, the whole `par` is moved.
 */
export function withDecidedFragments({ term, messages, guards = [] }: Contract): Node {
  const copies = messages.filter(({ entry }) => guards[entry?.guards[0] ?? -1]?.reply !== undefined);
  if (copies.length === 0) return term;
  const copiesOf = Map.groupBy(copies, ({ entry }) => entry?.of);
  const operandOf = ({ entry }: ContractMessage, item: Node): number | undefined =>
    entry?.guards.map((guard) => guards[guard]).find((guard) => 'fragment' in item && guard?.fragment === item.fragment)
      ?.operand;
  const replyIn = (item: Node, items: readonly Node[]): number | undefined =>
    (item.kind === 'message' || item.kind === 'par' ? messagesIn(item) : []).find((message) =>
      copiesOf.get(message)?.some((copy) => items.some((other) => operandOf(copy, other) !== undefined)),
    );
  const decide = (items: readonly Node[]): readonly Node[] => {
    const first = items.findIndex((item) => replyIn(item, items) !== undefined);
    const holder = items[first];
    const reply = holder && replyIn(holder, items);
    if (reply === undefined) return items;
    const ways = copiesOf.get(reply) ?? [];
    const end = 1 + items.findLastIndex((item) => ways.some((copy) => operandOf(copy, item) !== undefined));
    const operands = ways.map((copy): Node => {
      const withCopy = (node: Node): Node =>
        node.kind === 'message' && node.message === reply
          ? { ...node, message: copy.index }
          : mapChildren(node, withCopy);
      const way = items
        .slice(first, end)
        .map((item, at) => (at === 0 ? withCopy(item) : taken(item, operandOf(copy, item))));
      return { kind: 'seq', items: decide(way) };
    });
    const choice: Node = { kind: 'alt', operands, optional: false, fragment: -1, keyed: false };
    return [...items.slice(0, first), choice, ...decide(items.slice(end))];
  };
  const rewrite = (node: Node): Node => {
    if (node.kind !== 'seq' || node.late !== undefined) return mapChildren(node, rewrite);
    const items = flatItems(node);
    const hasReply = items.some((item) => replyIn(item, items) !== undefined);
    return hasReply ? { ...node, items: decide(items.map(rewrite)) } : mapChildren(node, rewrite);
  };
  return rewrite(term);
}

/**
 * The runs of a fragment that take this operand. An index beyond the last operand means that the fragment is skipped.
 */
function taken(node: Node, operand: number | undefined): Node {
  if (operand === undefined) return node;
  if (node.kind === 'alt') return node.operands[operand] ?? NOTHING;
  if (operand > 0) return NOTHING;
  return node.kind === 'opt' ? node.body : { kind: 'seq', items: [node, IMPOSSIBLE] };
}
