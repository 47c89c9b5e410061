/** Reads names from syntax trees, through the parentheses and helpers that compilers add. */
import type { Node } from '@babel/types';

/** The child nodes, in source order. */
export function childrenOf(node: Node): Node[] {
  const children: Node[] = [];
  for (const value of Object.values(node) as unknown[])
    for (const child of Array.isArray(value) ? (value as unknown[]) : [value]) if (isNode(child)) children.push(child);
  return children;
}

function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && 'type' in value;
}

/** Whether a node or any node below it passes a test. */
export const contains = (node: Node, test: (node: Node) => boolean): boolean =>
  test(node) || childrenOf(node).some((child) => contains(child, test));

/** The expression that gives the value: `f` for `(0, f)`, `(counter++, f)` and `f!`. */
export function unwrap(node: Node): Node {
  if (node.type === 'SequenceExpression') return unwrap(node.expressions.at(-1) ?? node);
  return isTransparent(node) ? unwrap(node.expression) : node;
}

export const isTransparent = (node: Node): node is Node & { expression: Node } =>
  node.type === 'ParenthesizedExpression' || node.type === 'TSNonNullExpression' || node.type === 'TSAsExpression';

export const isMember = (node: Node): node is Extract<Node, { type: `${'Optional' | ''}MemberExpression` }> =>
  node.type === 'MemberExpression' || node.type === 'OptionalMemberExpression';

export const isCall = (node: Node): node is Extract<Node, { type: `${'OptionalCall' | 'Call' | 'New'}Expression` }> =>
  node.type === 'CallExpression' || node.type === 'OptionalCallExpression' || node.type === 'NewExpression';

/** The name of an identifier or a key, or the last name of a member expression. */
export function nameOf(node: Node | null | undefined): string | undefined {
  if (node?.type === 'Identifier') return node.name;
  if (node?.type === 'PrivateName') return node.id.name;
  if (node?.type === 'StringLiteral') return node.value;
  if (!node || !isMember(node)) return undefined;
  return node.computed && node.property.type !== 'StringLiteral' ? undefined : nameOf(node.property);
}

/** The names from which an expression is reached: `["this", "db", "table", "insert"]` for `this.db.table('a').insert`. */
export function chainOf(expression: Node): string[] {
  const node = unwrap(expression);
  if (node.type === 'ThisExpression') return ['this'];
  if (node.type === 'AwaitExpression') return chainOf(node.argument);
  if (isCall(node)) return chainOf(node.callee);
  const name = node.type === 'StringLiteral' ? undefined : nameOf(node);
  return [...(isMember(node) ? chainOf(node.object) : []), ...(name === undefined ? [] : [name])];
}

/** The member expression that gives a call its `this`. */
export function memberOf(callee: Node): (Node & { object: Node }) | undefined {
  if (isTransparent(callee)) return memberOf(callee.expression);
  return isMember(callee) ? callee : undefined;
}
