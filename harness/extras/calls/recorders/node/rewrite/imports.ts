/** Finds where the names in a module come from. Scopes are ignored, apart from parameters that hide a name. */
import type { Node } from '@babel/types';
import { originOf, type Origin } from '../paths.ts';
import { promisifiedIn } from './promises.ts';
import { chainOf, childrenOf, isCall, isMember, nameOf, unwrap } from './syntax.ts';
import type { Unit } from './unit.ts';

const IMPORTER = /^(?:require|__vite_ssr_(?:dynamic_)?import__)$/;
/** Calls that usually return a library's client, and not data. */
const FACTORY = /^(?:create|connect|open|init|default$|promisify$|verbose$)/;

/** The origin of each imported variable, and of each variable or `this.field` that holds a library's object. */
export function findOrigins(program: Node, { plan, source }: Unit): Map<string, Origin> {
  const origins = new Map<string, Origin>();
  const valueOrigin = (value: Node): Origin | undefined => {
    const specifier = specifierOf(value);
    if (specifier !== undefined) return originOf(plan, specifier, source.path);
    const chain = chainOf(value);
    const origin = origins.get(rootOf(chain));
    const inner = value.type === 'AwaitExpression' ? unwrap(value.argument) : value;
    if (!isCall(inner)) return origin;
    const makesClient = inner.type === 'NewExpression' || chain.length === 1 || FACTORY.test(chain.at(-1) ?? '');
    return makesClient && origin?.library !== undefined ? origin : undefined;
  };
  const bind = (target: Node, value: Node | null | undefined): void => {
    const origin = value ? valueOrigin(withoutAdapter(value)) : undefined;
    if (origin !== undefined) for (const name of targetNames(target)) origins.set(name, origin);
  };
  const visit = (node: Node): void => {
    if (node.type === 'ImportDeclaration') {
      const origin = originOf(plan, node.source.value, source.path);
      for (const { local } of node.specifiers) origins.set(local.name, origin);
    } else if (node.type === 'VariableDeclarator') bind(node.id, node.init);
    else if (node.type === 'AssignmentExpression') bind(node.left, node.right);
    else if (node.type === 'ClassProperty' || node.type === 'ClassPrivateProperty') {
      const origin = node.value ? valueOrigin(withoutAdapter(node.value)) : undefined;
      if (origin !== undefined) origins.set(`this.${nameOf(node.key) ?? ''}`, origin);
    }
    childrenOf(node).forEach(visit);
  };
  visit(program);
  return origins;
}

/** `promisify(fs.stat)` comes from where `fs.stat` does. */
const withoutAdapter = (value: Node): Node => promisifiedIn(unwrap(value))?.original ?? unwrap(value);

/** The variable or field at the start of a chain of names. */
export const rootOf = (chain: readonly string[]): string => chain.slice(0, chain[0] === 'this' ? 2 : 1).join('.');

/** The variables and fields that a pattern assigns. */
export function targetNames(node: Node): string[] {
  if (node.type === 'ObjectPattern') return node.properties.flatMap(targetNames);
  if (node.type === 'ArrayPattern') return childrenOf(node).flatMap(targetNames);
  if (node.type === 'ObjectProperty') return targetNames(node.value);
  if (node.type === 'AssignmentPattern') return targetNames(node.left);
  const chain = chainOf(node);
  return chain.length === 0 || rootOf(chain) !== chain.join('.') ? [] : [rootOf(chain)];
}

/** The specifier in `require('a').b`, `await import('a')` or `__importDefault(require('a'))`. */
function specifierOf(expression: Node): string | undefined {
  const node = unwrap(expression);
  if (node.type === 'AwaitExpression') return specifierOf(node.argument);
  if (isMember(node)) return specifierOf(node.object);
  if (!isCall(node)) return undefined;
  const [first] = node.arguments;
  const name = nameOf(unwrap(node.callee)) ?? '';
  if (first?.type === 'StringLiteral' && (node.callee.type === 'Import' || IMPORTER.test(name))) return first.value;
  return first !== undefined && name.startsWith('_') ? specifierOf(first) : specifierOf(node.callee);
}
