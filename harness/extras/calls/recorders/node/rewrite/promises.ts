/** Recognizes code that works with promises in another way than the language's own. */
import type { Node } from '@babel/types';
import { childrenOf, contains, isCall, nameOf, unwrap } from './syntax.ts';

/** A call of `promisify`, and the function that it is given. */
export interface Promisified {
  readonly adapter: Node;
  readonly original: Node;
}

/** Reads the callee of `promisify(a.b)(x)`, `promisify(a.b.bind(a))(x)` or `promisify(a.b).call(a, x)`. */
export function promisifiedIn(callee: Node): Promisified | undefined {
  const adapter = withoutMethod(callee, /^(?:call|apply)$/);
  if (adapter.type !== 'CallExpression' || nameOf(unwrap(adapter.callee)) !== 'promisify') return undefined;
  const [argument, ...options] = adapter.arguments;
  if (argument === undefined || options.some((option) => contains(option, isCall))) return undefined;
  const isBound = isCall(argument) && nameOf(argument.callee) === 'bind';
  const original = isBound ? withoutMethod(argument.callee, /^bind$/) : argument;
  return nameOf(original) === undefined ? undefined : { adapter, original };
}

const withoutMethod = (node: Node, name: RegExp): Node =>
  node.type === 'MemberExpression' && name.test(nameOf(node) ?? '') ? node.object : node;

/** Whether a module imports another `Promise`. That has its own queue, which loses the async context of a callback. */
export const replacesPromise = (program: Node): boolean =>
  childrenOf(program)
    .flatMap(childrenOf)
    .some(
      (node) =>
        nameOf('local' in node ? node.local : 'init' in node && 'id' in node ? node.id : undefined) === 'Promise',
    );
