/** Describes a JavaScript function: its name, its lines, and whether it is an accessor. */
import type { Function as FunctionNode, Node } from '@babel/types';
import type { FunctionOutline } from '../../../../core/trace/index.ts';
import { childrenOf, isMember, nameOf } from '../node/rewrite/syntax.ts';

const WRAPPER = /^(?:Parenthesized|TSNonNull|TSAs|TSSatisfies|TSInstantiation|TypeCast)Expression$|^TSTypeAssertion$/;

/** Whether a node only puts parentheses or a type around an expression. */
export const isWrapper = (node: Node): node is Node & { expression: Node } => WRAPPER.test(node.type);

export const bare = (node: Node): Node => (isWrapper(node) ? bare(node.expression) : node);

export const linesOf = ({ loc }: Node): { line: number; endLine: number } => ({
  line: loc?.start.line ?? 1,
  endLine: loc?.end.line ?? 1,
});

/** The name that a node gives to the function or class that it holds. */
export function givenName(node: Node): string | undefined {
  if ('key' in node) return 'computed' in node && node.computed ? undefined : nameOf(node.key);
  if ('id' in node) return nameOf(node.id);
  return node.type === 'AssignmentExpression' || node.type === 'AssignmentPattern' ? nameOf(node.left) : undefined;
}

export const isConstructor = (node: Node): boolean => node.type === 'ClassMethod' && node.kind === 'constructor';

export const describeFunction = (node: FunctionNode, name: string): FunctionOutline => ({
  name,
  ...linesOf(node),
  isAsync: node.async,
  isAccessor: isAccessor(node),
});

function isAccessor(node: FunctionNode): boolean {
  if (node.body.type !== 'BlockStatement') return isField(node.body);
  const statements = node.body.body;
  const last = statements.at(-1);
  const result = last?.type === 'ReturnStatement' ? last.argument : undefined;
  if (statements.length === 1 && result) return isField(result);
  const copies = result?.type === 'ThisExpression' ? statements.slice(0, -1) : statements;
  return (copies.length > 0 || isConstructor(node)) && copies.every(isCopy);
}

function isField(expression: Node): boolean {
  const node = bare(expression);
  return isMember(node) && !node.computed && (bare(node.object).type === 'ThisExpression' || isField(node.object));
}

function isCopy(statement: Node): boolean {
  const node = statement.type === 'ExpressionStatement' ? statement.expression : statement;
  return node.type === 'AssignmentExpression' && node.operator === '=' && isField(node.left) && isPlain(node.right);
}

function isPlain(expression: Node): boolean {
  const node = bare(expression);
  if (/^(?:(?:Array|Object|Unary)Expression|ObjectProperty|TemplateLiteral)$/.test(node.type))
    return childrenOf(node).every(isPlain);
  return /^Identifier$|Literal$|^TemplateElement$/.test(node.type);
}
