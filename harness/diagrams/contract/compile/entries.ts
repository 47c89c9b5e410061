import type { ContractMessage, Node } from '../types.ts';

/** A guarded operand or critical fragment around a message. A run enters the scope with the first event inside it. */
type Scope =
  | { readonly kind: 'guard'; readonly guard: number }
  | { readonly kind: 'critical'; readonly fragment: number };

/**
 * Appends an entry copy (see `ContractMessage.entry`) of each message for every enclosing scope in which it may be the
 * first event. A copy that enters an outer scope also enters all scopes nested between that scope and the message.
 */
export function withEntries(messages: readonly ContractMessage[], term: Node): readonly ContractMessage[] {
  const scopes = scopesOf(term);
  const entries: ContractMessage[] = [];
  for (const message of messages) {
    const around = scopes.get(message.index) ?? [];
    for (let entered = around.length - 1; entered >= 0; entered--)
      entries.push({
        ...message,
        index: messages.length + entries.length,
        entry: entryOf(message.index, around.slice(entered)),
      });
  }
  return [...messages, ...entries];
}

function entryOf(of: number, scopes: readonly Scope[]): NonNullable<ContractMessage['entry']> {
  return {
    of,
    outermost: scopes[0]?.kind ?? 'guard',
    guards: scopes.flatMap((scope) => (scope.kind === 'guard' ? [scope.guard] : [])),
    criticals: scopes.flatMap((scope) => (scope.kind === 'critical' ? [scope.fragment] : [])),
  };
}

/** The scopes around each message, outermost first. */
function scopesOf(root: Node): ReadonlyMap<number, readonly Scope[]> {
  const found = new Map<number, readonly Scope[]>();
  const pending: { readonly node: Node; readonly scopes: readonly Scope[] }[] = [{ node: root, scopes: [] }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, scopes } = next;
    if (node.kind === 'message') found.set(node.message, scopes);
    const inner = scopeOf(node);
    const inside = inner === null ? scopes : [...scopes, inner];
    for (const child of childrenOf(node)) pending.push({ node: child, scopes: inside });
  }
  return found;
}

function scopeOf(node: Node): Scope | null {
  if (node.kind === 'guarded') return { kind: 'guard', guard: node.guard };
  return node.kind === 'critical' ? { kind: 'critical', fragment: node.fragment } : null;
}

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
