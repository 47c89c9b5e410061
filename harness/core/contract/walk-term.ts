import type { Contract, ContractMessage, Node } from './types.ts';

/** The calls that a dashed arrow answers: one, or one for each branch of the `alt` above it. */
export const callsOfReply = ({ replyOf, otherCalls = [] }: ContractMessage): readonly number[] =>
  replyOf === undefined ? otherCalls : [...otherCalls, replyOf];

/** The direct children of a node, in diagram order. */
export function childrenOf(node: Node): readonly Node[] {
  switch (node.kind) {
    case 'message':
      return [];
    case 'seq':
      return node.items;
    case 'alt':
    case 'par':
      return node.operands;
    case 'opt':
    case 'loop':
    case 'guarded':
    case 'break':
      return [node.body];
    case 'critical':
      return [node.body, ...node.options];
    case 'concurrent':
      return node.loops;
  }
}

/** All nodes of a term, in diagram order. */
export function nodesOf(root: Node): Node[] {
  const nodes: Node[] = [];
  const pending: Node[] = [root];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    nodes.push(node);
    for (const child of [...childrenOf(node)].reverse()) pending.push(child);
  }
  return nodes;
}

/** Contract messages in drawn order. */
export const messagesIn = (root: Node): number[] =>
  nodesOf(root).flatMap((node) => (node.kind === 'message' ? [node.message] : []));

/**
 * The messages of a term in drawn order, each with the scopes around it, outermost first. `scopeOf` gives the scope
 * that a node opens for its child at a position, if any.
 */
export function scopedMessages<Scope>(
  root: Node,
  scopeOf: (node: Node, position: number) => Scope | null,
): (readonly [message: number, scopes: readonly Scope[]])[] {
  const around = new Map<Node, readonly Scope[]>();
  return nodesOf(root).flatMap((node) => {
    const scopes = around.get(node) ?? [];
    for (const [position, child] of childrenOf(node).entries()) {
      const scope = scopeOf(node, position);
      around.set(child, scope === null ? scopes : [...scopes, scope]);
    }
    return node.kind === 'message' ? [[node.message, scopes] as const] : [];
  });
}

/** The items of a sequence, with nested sequences flattened. The nested sequences are added to `visited`. */
export const flatItems = ({ items }: Extract<Node, { kind: 'seq' }>, visited?: Set<Node>): Node[] =>
  items.flatMap((item) => {
    if (item.kind !== 'seq' || item.late !== undefined) return item;
    visited?.add(item);
    return flatItems(item, visited);
  });

/** A copy of the node with each direct child replaced. */
export function mapChildren(node: Node, replace: (child: Node) => Node): Node {
  switch (node.kind) {
    case 'message':
      return node;
    case 'seq':
      return { ...node, items: node.items.map(replace) };
    case 'alt':
    case 'par':
      return { ...node, operands: node.operands.map(replace) };
    case 'concurrent':
      return { ...node, loops: node.loops.map(replace) };
    case 'critical':
      return { ...node, body: replace(node.body), options: node.options.map(replace) };
    case 'opt':
    case 'loop':
    case 'guarded':
    case 'break':
      return { ...node, body: replace(node.body) };
  }
}

/** Whether the term contains concurrent loops. */
export const holdsConcurrent = (root: Node): boolean => nodesOf(root).some(({ kind }) => kind === 'concurrent');

export const lineOf = (contract: Contract, message: number): number =>
  contract.drawn[contract.messages[message]?.drawn ?? -1]?.line ?? 0;

/** `line 18`, or `line 18 of login.mmd` where that is not the contract's own file. */
export function placeName(
  { spec }: Pick<Contract, 'spec'>,
  at: { readonly line: number; readonly file?: string } | undefined,
): string {
  const line = `line ${at?.line ?? 0}`;
  return at?.file === undefined || at.file === spec.file ? line : `${line} of ${clean(at.file)}`;
}

/** The source location of a message's arrow, such as `line 18`. */
export const lineName = (contract: Contract, message: number): string =>
  placeName(contract, contract.drawn[contract.messages[message]?.drawn ?? -1]);

/** The source locations of the arrows of these messages, each once. */
export const lineNames = (contract: Contract, messages: readonly number[]): string =>
  [...new Set(messages.map((message) => lineName(contract, message)))].join(', ');

/** Puts untrusted text on one line, and removes control characters so that they cannot reach the terminal. */
export const clean = (text: string): string => text.replace(/[\s\p{Cc}\p{Cf}]+/gu, ' ').trim();

/** Names a message by its line and label: `line 18 (bind pod)`. */
export function nameMessage(contract: Contract, message: number): string {
  const text = contract.drawn[contract.messages[message]?.drawn ?? -1]?.text ?? '';
  return `${lineName(contract, message)} (${text.trim() === '' ? 'no text' : clean(text)})`;
}

/** Whether one reply arrow stands for several calls of a path, such as a call and its resends. Each may get a reply. */
export function isSharedReply({ messages }: Pick<Contract, 'messages'>, reply: number): boolean {
  const message = messages[reply];
  return message?.otherCalls !== undefined && callsOfReply(message).some((call) => messages[call]?.kind === 'send');
}
