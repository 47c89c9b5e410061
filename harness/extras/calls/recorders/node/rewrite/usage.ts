/** Reads how code uses a value: the result of a call, or a function that it passes on. */
import type { Node } from '@babel/types';
import type { ResultUse } from '../rewritten.ts';
import { closest, isFunction, type Path } from './naming.ts';
import { childrenOf, isCall, isMember, isTransparent, nameOf, unwrap } from './syntax.ts';

/** The functions that keep an argument for later events. It is neither a job of their caller nor its callback. */
const LISTENS =
  /^(?:once|on|off|use|route|consume|(?:un)?(?:subscribe|register|watch)\w*|on[A-Z]\w*|\w*(?:[lL]istener|Handler|Hook|Callback))$/;
const CALLBACK = /^(?:cb|callback|done)$/;
const ERROR = /^_?(?:err|error)$/;

export const isListening = (name: string | undefined): boolean => LISTENS.test(name ?? '');
export const isCallbackName = (node: Node | undefined): boolean =>
  node?.type === 'Identifier' && CALLBACK.test(node.name);

/** Whether a function takes an error first, as a callback in Node's style does. */
export const takesError = (node: Node): boolean => isFunction(node) && ERROR.test(nameOf(node.params[0]) ?? '');

/** The call that an expression is an argument of. */
export function callAround({ node, parent }: Path): { readonly path: Path; readonly name: string } | undefined {
  if (parent === undefined || !isCall(parent.node) || parent.node.callee === node) return undefined;
  return { path: parent, name: nameOf(unwrap(parent.node.callee)) ?? '' };
}

/** The call in `VALUE.name()`. */
export function methodCallOn({ node, parent }: Path): { readonly path: Path; readonly name: string } | undefined {
  if (parent?.parent === undefined || !isMember(parent.node) || parent.node.object !== node) return undefined;
  const outer = parent.parent.node;
  if (!isCall(outer) || outer.callee !== parent.node) return undefined;
  return { path: parent.parent, name: nameOf(parent.node) ?? '' };
}

/** What becomes of an expression's value, if the code shows it. */
export function useOf(path: Path): ResultUse | undefined {
  const { node, parent } = path;
  if (parent === undefined) return undefined;
  const outer = parent.node;
  const method = methodCallOn(path);
  if (method !== undefined) {
    const use = useOf(method.path);
    if (use === undefined || use === 'awaited') return use;
    if (/^(?:catch|finally)$/.test(method.name)) return use === 'chained' ? undefined : 'caught';
    return use === 'caught' || method.name === 'then' ? undefined : 'chained';
  }
  if (passesOn(outer, node)) return useOf(parent);
  if (outer.type === 'AwaitExpression') return 'awaited';
  if (outer.type === 'ExpressionStatement' || outer.type === 'SequenceExpression') return 'dropped';
  if (outer.type === 'UnaryExpression') return outer.operator === 'void' ? 'dropped' : undefined;
  if (outer.type !== 'VariableDeclarator') return undefined;
  const scope = closest(parent, isFunction)?.node;
  const name = nameOf(outer.id);
  // Without `await`, `const { id } = save()` and `const row = save()` before `row.id` only read from the promise.
  const isOnlyRead = name === undefined ? outer.id.type === 'ObjectPattern' : scope && !escapingNames(scope).has(name);
  return isOnlyRead === true ? 'dropped' : undefined;
}

/** Whether an expression is a statement of its own, awaited or not. A compiler may have turned `await` into `yield`. */
export function isUnused({ node, parent }: Path): boolean {
  if (parent === undefined) return false;
  const isPassedOn = passesOn(parent.node, node) || /^(?:Await|Yield|Unary)Expression$/.test(parent.node.type);
  return isPassedOn ? isUnused(parent) : parent.node.type === 'ExpressionStatement';
}

/** Whether an expression may have the value of this part. */
const passesOn = (outer: Node, part: Node): boolean =>
  isTransparent(outer) ||
  (outer.type === 'SequenceExpression' && outer.expressions.at(-1) === part) ||
  (outer.type === 'LogicalExpression' && outer.right === part) ||
  (outer.type === 'ConditionalExpression' && outer.test !== part);

const namesByScope = new WeakMap<Node, ReadonlySet<string>>();

/** The variables that a function uses for more than to read a property. Inner scopes are ignored. */
function escapingNames(scope: Node): ReadonlySet<string> {
  const known = namesByScope.get(scope);
  if (known !== undefined) return known;
  const names = new Set<string>();
  const visit = (node: Node, isCallee: boolean): void => {
    if (node.type === 'Identifier') names.add(node.name);
    for (const child of childrenOf(node)) {
      const isRead = isMember(node) && !node.computed && !isCallee;
      if (child.type === 'Identifier' && (isRead || (node.type === 'VariableDeclarator' && node.id === child)))
        continue;
      visit(child, isCall(node) && node.callee === child);
    }
  };
  visit(scope, false);
  namesByScope.set(scope, names);
  return names;
}
