/** Reads Python into plain nodes, and corrects how the parser groups `not`, `and`, `or` and `if`. */
import { parser } from '@lezer/python';

/** A node of the syntax tree. A keyword or a punctuation mark has its own text as its type. */
export interface Node {
  readonly type: string;
  readonly from: number;
  readonly to: number;
  readonly children: readonly Node[];
}

export const ERROR = '⚠';
const BOOLEAN_OPERATORS = new Set(['and', 'or']);

/** The parser recovers from errors, and leaves a node of the type `ERROR` for each. */
export function parsePython(text: string): Node {
  const cursor = parser.parse(repaired(text)).cursor();
  const read = (): Node => {
    const { name: type, from, to } = cursor;
    const children: Node[] = [];
    if (!cursor.firstChild()) return { type, from, to, children };
    do if (cursor.name !== 'Comment') children.push(read());
    while (cursor.nextSibling());
    cursor.parent();
    // A body would otherwise include the blank lines and comments after it.
    return { type, from, to: children.at(-1)?.to ?? to, children };
  };
  return read();
}

/** Replaces what the parser lacks with text of the same length: a bare `yield`, `1.`, `lazy import` and `t"…"`. */
const repaired = (text: string): string =>
  text
    .replace(/\byield(?= *[\n)#;])/g, 'None ')
    .replace(/(?<=[^\w.]\d{1,20})\.(?![\w.])/g, '0')
    .replace(/\blazy (import|from)\b/g, '$1     ')
    .replace(/\bt(?=["'])/g, 'f');

export const childOf = (node: Node | undefined, type: string): Node | undefined =>
  node?.children.find((child) => child.type === type);

/** Splits a list before each node that passes a test. */
export function splitBefore(nodes: readonly Node[], isStart: (node: Node) => boolean): Node[][] {
  const groups: Node[][] = [];
  for (const node of nodes)
    if (isStart(node) || groups.length === 0) groups.push([node]);
    else groups.at(-1)?.push(node);
  return groups;
}

/** The lists between the nodes of a type. */
export const splitAt = (nodes: readonly Node[], type: string): Node[][] =>
  splitBefore(nodes, (node) => node.type === type).map((group) => group.filter((node) => node.type !== type));

/** The operands and keywords of an expression of `not`, `and`, `or` and `if`. The parser reads `not a or b` wrongly. */
export function flatten(node: Node, flat: Node[] = []): Node[] {
  if (isLogical(node)) for (const child of node.children) flatten(child, flat);
  else flat.push(node);
  return flat;
}

export function isLogical({ type, children }: Node): boolean {
  if (type === 'UnaryExpression') return children[0]?.type === 'not';
  return (
    type === 'ConditionalExpression' || (type === 'BinaryExpression' && BOOLEAN_OPERATORS.has(children[1]?.type ?? ''))
  );
}
