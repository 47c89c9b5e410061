/** Finds the attributes that an expression treats as strings. A text format has no types of its own. */
import type { ASTNode } from '@marcbachmann/cel-js';
import { isEventField } from './expression-scope.ts';
import { STRING_FIELDS } from './library-source.ts';
import { childrenOf, MACROS, nameOf, nameTestedBy, parseExpression, stringLiteralOf } from './syntax-tree.ts';

/** One occurrence of an attribute, outside `has()`. */
export interface TextUse {
  readonly name: string;
  /** It is compared or joined with a string, or passed to a function of strings. */
  readonly isText: boolean;
  /** The string literals beside it. */
  readonly literals: readonly string[];
}

const FUNCTIONS_OF_TEXT: readonly string[] = ['size', 'matches', 'string', 'bytes'];
const METHODS_GIVING_TEXT = /^(?:lowerAscii|upperAscii|substring|trim|split|join)$/u;
/** The operands of these have the type of the result, or of its elements. */
const JOINING: readonly string[] = ['+', 'list'];
const OF_LIKE_OPERANDS: readonly string[] = [...JOINING, '==', '!=', '<', '<=', '>', '>=', 'in'];

/** Empty if the expression has a syntax error. */
export function textUsesOf(cel: string): readonly TextUse[] {
  const tree = parseExpression(cel);
  return 'error' in tree ? [] : usesIn(tree, { isText: false, literals: [] }).filter(({ name }) => !isEventField(name));
}

function usesIn(node: ASTNode, outer: Omit<TextUse, 'name'>): readonly TextUse[] {
  const name = nameOf(node);
  if (name !== undefined) return [{ name, ...outer }];
  if (nameTestedBy(node) !== undefined) return [];
  const isText = takesText(node) || (outer.isText && JOINING.includes(node.op));
  const literals = childrenOf(node).flatMap(literalsIn);
  return childrenOf(node).flatMap((child) => usesIn(child, { isText, literals }));
}

const literalsIn = (node: ASTNode): readonly string[] =>
  (node.op === 'list' ? node.args : [node]).flatMap((one) => stringLiteralOf(one) ?? []);

function takesText(node: ASTNode): boolean {
  if (node.op === 'rcall') return !MACROS.has(node.args[0]);
  if (node.op === 'call') return FUNCTIONS_OF_TEXT.includes(node.args[0]);
  return OF_LIKE_OPERANDS.includes(node.op) && childrenOf(node).some(givesText);
}

function givesText(node: ASTNode): boolean {
  if (node.op === 'rcall') return METHODS_GIVING_TEXT.test(node.args[0]);
  if (node.op === 'call') return node.args[0] === 'string';
  if (JOINING.includes(node.op)) return childrenOf(node).some(givesText);
  return stringLiteralOf(node) !== undefined || [...STRING_FIELDS, 'traceId'].includes(String(nameOf(node)));
}
