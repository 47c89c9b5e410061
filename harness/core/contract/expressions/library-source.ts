import type { ASTNode } from '@marcbachmann/cel-js';
import { childrenOf, MACROS, nameOf, nameTestedBy, type NodeOf, stringLiteralOf } from './syntax-tree.ts';

/**
 * How an expression uses a name. Attributes hold lists and integers beyond 2^53 as strings, which are decoded only where the
 * expression needs a `collection` or a `number`. `presence` is the use in `has()`.
 */
export type Use = 'plain' | 'collection' | 'number' | 'presence';

/** A field or attribute, and the variable that stands for it in the rewritten source. */
export interface Input {
  readonly variable: string;
  readonly name: string;
  readonly use: Use;
}

/** Fields that every event has as a string. They keep their names, so that the library can check their types. */
export const STRING_FIELDS: readonly string[] = ['from', 'to', 'kind', 'label'];
/** Appended to the functions that we replace, since the library does not let its own be overridden. */
export const OVERRIDE_SUFFIX = '_override';
const OVERRIDDEN: ReadonlySet<string> = new Set(['matches', 'lowerAscii', 'timestamp', 'duration']);
const TYPE_NAME =
  /^(?:u?int|double|bool|string|bytes|list|map|null_type|type|google\.protobuf\.(?:Timestamp|Duration))$/;
/** The types of `exact-times.ts` have no names in an expression. */
const REPLACED_TYPES: ReadonlyMap<string, string> = new Map([
  ['google.protobuf.Timestamp', `type(timestamp${OVERRIDE_SUFFIX}(0))`],
  ['google.protobuf.Duration', `type(duration${OVERRIDE_SUFFIX}("0s"))`],
]);

/** What the parent node expects. In a comparison with `type(x)`, a name such as `string` is a type and not an attribute. */
type Position = Exclude<Use, 'presence'> | 'type';
type Binary = NodeOf<'==' | '!=' | 'in' | '<' | '<=' | '>' | '>=' | '+' | '-' | '*' | '/' | '%' | '&&' | '||'>;

/**
 * An expression rewritten for the CEL library, with one variable per dotted name. Every operation is parenthesized: the
 * library's own printer turns `a - (b - c)` into `a - b - c`.
 */
export class LibrarySource {
  text = '';
  readonly inputs: Input[] = [];
  readonly #cel: string;
  readonly #offsets = new Map<number, number>();
  /** Variables declared by the enclosing macros. */
  readonly #bound: string[] = [];

  /** `root` is the tree of `cel`, or a subtree outside any macro. */
  constructor(cel: string, root: ASTNode) {
    this.#cel = cel;
    this.#print(root);
  }

  /** Maps the start of a node in `text` back to the original expression. */
  originalOffset(offset: number): number {
    return this.#offsets.get(offset) ?? 0;
  }

  #print(node: ASTNode, position: Position = 'plain'): void {
    this.#offsets.set(this.text.length, node.range.start);
    const tested = nameTestedBy(node);
    const name = tested ?? nameOf(node);
    if (name === undefined || this.#bound.includes(name.split('.', 1)[0] ?? '')) this.#printOperation(node, position);
    else if (tested !== undefined) this.#write('bool(', this.#variableFor(name, 'presence'), ')');
    else if (position !== 'type') this.#write(this.#variableFor(name, position));
    else this.#write(TYPE_NAME.test(name) ? (REPLACED_TYPES.get(name) ?? name) : this.#variableFor(name, 'plain'));
  }

  #variableFor(name: string, use: Use): string {
    const isStringField = use !== 'presence' && STRING_FIELDS.includes(name);
    const variable = isStringField ? name : `input_${this.inputs.length}`;
    this.inputs.push({ variable, name, use: isStringField ? 'plain' : use });
    return variable;
  }

  #write(...parts: readonly (string | ASTNode | [ASTNode, Position])[]): void {
    for (const part of parts) {
      if (typeof part === 'string') this.text += part;
      else if (Array.isArray(part)) this.#print(...part);
      else this.#print(part);
    }
  }

  #writeList(open: string, nodes: readonly ASTNode[], close: string, position: Position = 'plain'): void {
    this.#write(open);
    for (const [index, node] of nodes.entries()) this.#write(index === 0 ? '' : ', ', [node, position]);
    this.#write(close);
  }

  #printOperation(node: ASTNode, position: Position): void {
    if (node.op === 'value') this.#write(this.#cel.slice(node.range.start, node.range.end));
    else if (node.op === 'id') this.#write(`local_${node.args}`);
    else if (node.op === '.' || node.op === '.?') this.#write(node.args[0], node.op, node.args[1]);
    else if (node.op === '[]' || node.op === '[?]')
      this.#write([node.args[0], 'collection'], node.op.slice(0, -1), node.args[1], ']');
    else if (node.op === '!_' || node.op === '-_') this.#write('(', node.op.charAt(0), [node.args, 'number'], ')');
    else if (node.op === '?:')
      this.#write('(', node.args[0], ' ? ', [node.args[1], position], ' : ', [node.args[2], position], ')');
    else if (node.op === 'list') this.#writeList('[', node.args, ']', position === 'type' ? 'type' : 'plain');
    else if (node.op === 'map')
      this.#write('{', ...node.args.flatMap(([key, value]) => [', ', key, ': ', value]).slice(1), '}');
    else if (node.op === 'call')
      this.#writeList(`${functionName(node.args[0])}(`, node.args[1], ')', subjectPosition(node.args[0]));
    else if (node.op === 'rcall') this.#printMethod(node);
    else
      this.#write(
        '(',
        [node.args[0], operandPosition(node, 0, position)],
        ` ${node.op} `,
        [node.args[1], operandPosition(node, 1, position)],
        ')',
      );
  }

  #printMethod({ args: [method, receiver, operands] }: NodeOf<'rcall'>): void {
    const [first, value, body] = operands;
    const declared = first?.op === 'id' ? first.args : '';
    const depth = this.#bound.length;
    if (method === 'bind' && nameOf(receiver) === 'cel' && value !== undefined && body !== undefined) {
      this.#write(`cel.bind(local_${declared}, `, value, ', ');
      this.#bound.push(declared);
      this.#write(body, ')');
    } else {
      this.#write('(', [receiver, subjectPosition(method)], ')');
      if (MACROS.has(method)) this.#bound.push(declared);
      this.#writeList(`.${functionName(method)}(`, operands, ')');
    }
    this.#bound.length = depth;
  }
}

const functionName = (name: string): string => (OVERRIDDEN.has(name) ? name + OVERRIDE_SUFFIX : name);

const subjectPosition = (name: string): Position =>
  MACROS.has(name) || name === 'size' || name === 'join' || name === 'type' ? 'collection' : 'plain';

function operandPosition({ op, args }: Binary, side: 0 | 1, outer: Position): Position {
  const other = side === 0 ? args[1] : args[0];
  if (other.op === 'call' && other.args[0] === 'type') return 'type';
  if (op === 'in') return side === 1 ? 'collection' : childrenOf(other).some(isNumeric) ? 'number' : 'plain';
  if (isCollection(other) || (op === '+' && outer === 'collection')) return 'collection';
  if (op === '==' || op === '!=' || op === '+') return isNumeric(other) ? 'number' : 'plain';
  return stringLiteralOf(other) === undefined ? 'number' : 'plain';
}

function isCollection(node: ASTNode): boolean {
  if (node.op === '+') return node.args.some(isCollection);
  return (
    node.op === 'list' || node.op === 'map' || (node.op === 'rcall' && /^(?:split|map|filter)$/.test(node.args[0]))
  );
}

function isNumeric(node: ASTNode): boolean {
  if (node.op === 'value') return ['bigint', 'number'].includes(typeof node.args?.valueOf());
  if (node.op === '+') return node.args.some(isNumeric);
  return (
    ['-_', '-', '*', '/', '%'].includes(node.op) || (node.op === 'call' && /^(?:u?int|double)$/.test(node.args[0]))
  );
}
