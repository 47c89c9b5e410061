/** Decides whether a Python function only returns a field, or only copies values to fields. */
import { childOf, type Node } from './python-syntax.ts';

const PLAIN = /^(?:VariableName|Number|String|Boolean|None|ArithOp|\W|(?:Array|Tuple|Dictionary|Unary)Expression)$/;

export function isAccessor(definition: Node, textOf: (node: Node) => string): boolean {
  const isField = (node: Node | undefined): boolean =>
    node !== undefined && /^(?:self|cls)(?:\.\w+)+$/.test(textOf(node));
  const isCopy = ({ type, children }: Node): boolean =>
    type === 'AssignStatement' &&
    isField(children[0]) &&
    children.at(-2)?.type === 'AssignOp' &&
    children.slice(-1).every(isPlain);
  const statements = (childOf(definition, 'Body')?.children ?? [])
    .flatMap((node) => (node.type === 'StatementGroup' ? node.children : [node]))
    .filter(({ type, children }) => type.length > 1 && children[0]?.type !== 'String');
  const [first, second] = statements;
  if (first?.type === 'ReturnStatement')
    return second === undefined && first.children.length === 2 && isField(first.children[1]);
  return first !== undefined && statements.every(isCopy);
}

const isPlain = ({ type, children }: Node): boolean =>
  PLAIN.test(type) && (type === 'String' || children.every(isPlain));
