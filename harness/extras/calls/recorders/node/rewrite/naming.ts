/** Finds the name and the owners of a function from the code around it. */
import type { Function as FunctionNode, Node } from '@babel/types';
import type { Source } from './source.ts';
import { chainOf, isCall, isMember, isTransparent, nameOf, unwrap } from './syntax.ts';

/** A node with its ancestors. */
export interface Path<T extends Node = Node> {
  readonly node: T;
  readonly parent?: Path;
}

/** The name under which a value is stored, and the node that stores it. */
interface Binding {
  readonly name: string;
  readonly holder: Path;
  /** The value is passed through a call first, as in `const index = asyncHandler(() => …)`. */
  readonly isWrapped: boolean;
}

const FUNCTION = /^(?:Function(?:Declaration|Expression)|ArrowFunctionExpression|(?:Object|Class|ClassPrivate)Method)$/;
const CLASS = /^Class(?:Declaration|Expression)$/;

export const isFunction = (node: Node): node is FunctionNode => FUNCTION.test(node.type);

/** The nearest ancestor that passes a test. */
export const closest = ({ parent }: Path, test: (node: Node) => boolean): Path | undefined =>
  parent === undefined || test(parent.node) ? parent : closest(parent, test);

/** Whether a function is an argument of `map`, `then`, `new Promise` or the like, and so is part of its caller. */
export function isInlineCallback({ parent }: Path): boolean {
  const name = parent && isCall(parent.node) ? nameOf(unwrap(parent.node.callee)) : undefined;
  if (name === 'push' || name === 'unshift') return false;
  return name !== undefined && [[], '', Promise.prototype, { Promise, from: 0 }].some((host) => name in Object(host));
}

/** Whether a function is called where it stands, and so is part of the code around it. */
export function isCalledAtOnce({ node, parent }: Path): boolean {
  if (parent === undefined) return false;
  return isTransparent(parent.node) ? isCalledAtOnce(parent) : isCall(parent.node) && parent.node.callee === node;
}

/** The name of a function, class or object, if its author gave it one. */
export function writtenName(path: Path, source: Source): string | undefined {
  const { node } = path;
  if (node.type === 'ClassMethod' && node.kind === 'constructor') return className(path, source);
  const own = 'key' in node ? keyOf(node) : 'id' in node ? nameOf(node.id) : undefined;
  if (own !== undefined && source.isWritten(own)) return own;
  const binding = 'key' in node ? undefined : bindingOf(path, source);
  // In a function, `const timer = setTimeout(() => …)` does not name the callback.
  const isLocal = binding?.holder.node.type === 'VariableDeclarator' && enclosingName(path, source) !== undefined;
  return binding === undefined || (binding.isWrapped && isLocal) ? undefined : binding.name;
}

/** The class or object that defines a function, and then the outermost function around it. */
export function ownersOf(path: Path, source: Source): string[] {
  const holder = 'key' in path.node ? path : bindingOf(path, source)?.holder;
  const object = holder?.parent?.node.type === 'ObjectExpression' ? writtenName(holder.parent, source) : undefined;
  const target = holder?.node.type === 'AssignmentExpression' ? chainOf(holder.node.left).slice(0, -1) : [];
  const assignee = target.findLast((name) => !/^(?:this|prototype|module|exports)$/.test(name));
  const names = [object, assignee, className(path, source) ?? enclosingName(path, source)];
  return [...new Set(names.filter((name): name is string => name !== undefined && source.isWritten(name)))];
}

/** Whether an arrow function is a class field, also after compilation, so that its `this` is the instance. */
export function isField(path: Path, source: Source): boolean {
  const node = bindingOf(path, source)?.holder.node;
  if (node?.type === 'AssignmentExpression') return chainOf(node.left)[0] === 'this';
  return node !== undefined && (node.type.startsWith('Class') || isCall(node));
}

/** Whether a function is declared in another one, and is no member of a class or an object. */
export function isLocalFunction(path: Path, source: Source): boolean {
  const holder = bindingOf(path, source)?.holder.node ?? path.node;
  const isVariable = holder.type === 'FunctionDeclaration' || holder.type === 'VariableDeclarator';
  const outer = closest(path, isFunction);
  return isVariable && outer !== undefined && !isCalledAtOnce(outer);
}

function className(path: Path, source: Source): string | undefined {
  const owner = closest(path, (node) => CLASS.test(node.type));
  return owner && writtenName(owner, source);
}

function enclosingName(path: Path, source: Source): string | undefined {
  const outer = closest(path, isFunction);
  return outer && (enclosingName(outer, source) ?? writtenName(outer, source));
}

function keyOf(node: Node & { key: Node }): string | undefined {
  return 'computed' in node && node.computed ? undefined : nameOf(node.key);
}

function bindingOf({ node, parent }: Path, source: Source, isWrapped = false): Binding | undefined {
  if (parent === undefined) return undefined;
  const outer = parent.node;
  const bound = (name: string | undefined): Binding | undefined =>
    name !== undefined && name !== 'exports' && name !== 'default' && source.isWritten(name)
      ? { name, holder: parent, isWrapped }
      : undefined;
  if (isTransparent(outer) || outer.type === 'SequenceExpression') return bindingOf(parent, source, isWrapped);
  if (outer.type === 'VariableDeclarator') return bound(nameOf(outer.id));
  if (outer.type === 'AssignmentExpression') return bound(nameOf(outer.left)) ?? bindingOf(parent, source, isWrapped);
  if ('key' in outer && 'value' in outer) return bound(keyOf(outer));
  // Babel builds classes and async arrow functions in a function that it calls at once.
  const builder = outer.type === 'ReturnStatement' ? closest(parent, isFunction) : undefined;
  if (builder?.parent && isCalledAtOnce(builder)) return bindingOf(builder.parent, source, isWrapped);
  if (isCall(outer) && outer.callee === node) return bindingOf(parent, source, isWrapped);
  if (!isCall(outer) || isInlineCallback({ node, parent })) return undefined;
  const callee = unwrap(outer.callee);
  const helper = nameOf(callee) ?? '';
  if (source.isWritten(helper) || (isMember(callee) && helper === 'default')) return bindingOf(parent, source, true);
  // Compilers turn a class field into `_defineProperty(this, "name", value)`.
  const [target, key, value] = outer.arguments;
  if (target?.type === 'ThisExpression' && value === node) return bound(nameOf(key));
  // The generator in `__awaiter(this, …, function* () {})` is only the body of the function around it.
  return helper.includes('awaiter') ? undefined : bindingOf(parent, source, isWrapped);
}
