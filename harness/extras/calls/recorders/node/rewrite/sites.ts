/**
 * Makes call sites report their callees: `a.b(x)` becomes `site(probe, hold(a), held.b)(x)`. The property is still read
 * by the project's code, once and before the arguments.
 */
import type { Node } from '@babel/types';
import { namesIn } from '../../written.ts';
import type { Origin } from '../paths.ts';
import { RUNTIME, type SiteInfo } from '../rewritten.ts';
import { isSql, PREPARE_FUNCTION, QUERY_FUNCTION, withoutLeadingComments } from '../sql.ts';
import { rootOf, targetNames } from './imports.ts';
import { closest, isFunction, type Path } from './naming.ts';
import { promisifiedIn, type Promisified } from './promises.ts';
import { chainOf, childrenOf, contains, isCall, isMember, memberOf, nameOf, unwrap } from './syntax.ts';
import type { Closer, Unit } from './unit.ts';
import { callAround, isCallbackName, isListening, isUnused, methodCallOn, takesError, useOf } from './usage.ts';
import { argumentsOf, writtenCall, writtenChain } from './written.ts';

/** Names that the language or a module system gives a meaning. Some would lose it if they were called indirectly. */
const RESERVED =
  /^(?:eval|require|Math|JSON|Object|Array|Number|String|Boolean|Symbol|BigInt|Date|Promise|Reflect|console|__vite_ssr_(?:dynamic_)?import__)$/;

const PLAIN_SITE = { receiver: [], isWanted: false, mayTakeSql: false, isNew: false, isOptional: false, text: '' };

/** Rewrites a call, a `new` expression or a tagged template, if it may have to be recorded. */
export function recordSite(path: Path, origins: ReadonlyMap<string, Origin>, unit: Unit): Closer {
  const { node } = path;
  const written = isCall(node) ? node.callee : node.type === 'TaggedTemplateExpression' ? node.tag : undefined;
  if (written === undefined) return undefined;
  const promisified = promisifiedIn(written);
  return promisified
    ? recordAdapterSite(path, promisified, origins, unit)
    : recordPlainSite(path, written, origins, unit);
}

/** `promisify(a.b)(x)` is a call of `a.b`. It becomes `site(probe, void 0, adapter(promisify(adapt(a.b))))(x)`. */
function recordAdapterSite(
  path: Path,
  { adapter, original }: Promisified,
  origins: ReadonlyMap<string, Origin>,
  unit: Unit,
): Closer {
  const { node } = path;
  const info = describeSite(path, original, origins, unit);
  if (info === undefined || node.type !== 'CallExpression') return undefined;
  const values = node.arguments.slice(node.callee === adapter ? 0 : 1);
  const written = writtenCall([...info.receiver, info.name], { ...node, arguments: values }, unit);
  unit.promisified.add(original);
  unit.editor.before(adapter, `${RUNTIME}.site(${unit.addProbe({ ...info, written })},void 0,${RUNTIME}.adapter(`);
  return () => {
    unit.editor.after(adapter, '))');
  };
}

/** Shows the recorder the function that `promisify` is given. The function is not replaced. */
export function recordPromisified(node: Node, { editor }: Unit): Closer {
  editor.before(node, `${RUNTIME}.adapt(`);
  return () => {
    editor.after(node, ')');
  };
}

function recordPlainSite(path: Path, written: Node, origins: ReadonlyMap<string, Origin>, unit: Unit): Closer {
  const compiledOptional = optionalCallee(path, written, unit);
  const callee = compiledOptional?.variable ?? written;
  const info = describeSite(path, compiledOptional?.value ?? callee, origins, unit);
  if (info === undefined) return undefined;
  const { editor } = unit;
  const member = memberOf(callee);
  const link = member && optionalLink(member);
  if (link === 'unsupported' || (member !== undefined && member !== callee && !info.isNew)) return undefined;
  const open = `${RUNTIME}.site(${unit.addProbe(info)},`;
  if (member === undefined || info.isNew) {
    editor.before(callee, `${info.isNew ? '(' : ''}${open}void 0,`);
    return () => {
      editor.afterCallee(callee, info.isNew ? '))' : ')');
    };
  }
  // If an optional chain stops early, `site` is given `missing` and returns nothing, which stops the rest of the chain.
  const isLinkDeep = link !== undefined && link !== member.object;
  editor.before(callee, `${open}${RUNTIME}.${isLinkDeep ? `holdLinked(${RUNTIME}.link(` : 'hold('}`);
  return () => {
    if (isLinkDeep) editor.after(link, ')');
    editor.after(member.object, `)${link === member.object ? `??${RUNTIME}.missing` : ''},${RUNTIME}.held`);
    editor.afterCallee(callee, link && !info.isOptional ? ')?.' : ')');
  };
}

function describeSite(
  path: Path,
  callee: Node,
  origins: ReadonlyMap<string, Origin>,
  unit: Unit,
): SiteInfo | undefined {
  const { plan, source, file, isParticipant } = unit;
  const { node } = path;
  const target = unwrap(callee);
  const compiled = chainOf(target);
  const root = rootOf(compiled);
  if (RESERVED.test(root)) return undefined;
  if (nameOf(target) === undefined) return describeComputedSite(path, callee, unit);
  // A module may prepare its statements while it loads.
  if (!closest(path, isFunction) && !PREPARE_FUNCTION.test(nameOf(target) ?? '')) return undefined;
  const origin = isParameter(path, root) ? undefined : origins.get(root);
  const written = writtenChain(callee, origin !== undefined, unit);
  const name = written?.names.at(-1);
  if (written === undefined || name === undefined) return undefined;
  const receiver = written.names.slice(0, -1).filter((part) => part !== 'this' && part !== 'self');
  const isNew = node.type === 'NewExpression';
  const text = writtenCall(written.alias === undefined ? written.names : [written.alias], node, unit);
  const isDrawn = [name, ...namesIn(text)].some((one) => plan.functions.includes(one));
  const isNamed =
    isDrawn ||
    argumentsOf(node).some((one) => one.type !== 'StringLiteral' && plan.functions.includes(nameOf(one) ?? '')) ||
    receiver.some((part) => plan.objects.some((object) => part.toLowerCase().replace(/[_$]/g, '').includes(object)));
  if (!isNamed && (isNew || !isParticipant)) return undefined;
  const mayTakeSql = QUERY_FUNCTION.test(name) || startsWithSql(node);
  const isImported = origin?.library !== undefined || plan.files.includes(origin?.module ?? '');
  return {
    name,
    file,
    line: written.line,
    receiver,
    ...origin,
    written: text,
    isDrawn,
    isWanted: isNamed || isImported,
    mayTakeSql,
    use: useOf(path),
    isUnused: isUnused(path),
    isOnResult: isMember(target) && isCall(unwrap(target.object)),
    callback: isCallbackName(target) ? 'calls' : passesCallback(node) && !isListening(name) ? 'passes' : undefined,
    isNew,
    isOptional: node.type === 'OptionalCallExpression' && node.optional,
    text: (compiled.every(source.isWritten) ? written.names : compiled).join('.'),
  };
}

function passesCallback(node: Node): boolean {
  const last = isCall(node) ? node.arguments.at(-1) : undefined;
  return last !== undefined && (isCallbackName(last) || takesError(last));
}

/** Reports a drawn function that is used without a call site of its own: `retry(api.load)` or `api.load.call(api)`. */
export function recordReference(path: Path, unit: Unit): Closer {
  const { node, parent } = path;
  const name = node.type === 'MemberExpression' || node.type === 'Identifier' ? nameOf(node) : undefined;
  if (name === undefined || !unit.isParticipant || !unit.plan.functions.includes(name)) return undefined;
  const given = callAround(path);
  const isAlias = parent?.node.type === 'VariableDeclarator' && parent.node.init === node;
  const isUsed = given ? !isListening(given.name) : /^(?:call|apply|bind)$/.test(methodCallOn(path)?.name ?? '');
  const line = unit.source.positionOf(node)?.line;
  if (!(isAlias || isUsed) || line === undefined) return undefined;
  unit.editor.before(node, `${RUNTIME}.refer(${unit.addProbe({ ...PLAIN_SITE, name, file: unit.file, line })},`);
  return () => {
    unit.editor.after(node, ')');
  };
}

/** The site of `a.b[key]()`, whose name is found when it calls a mock. */
function describeComputedSite(path: Path, callee: Node, unit: Unit): SiteInfo | undefined {
  const { source, file, isParticipant } = unit;
  if (!isParticipant || path.node.type !== 'CallExpression' || callee.type !== 'MemberExpression') return undefined;
  const [object, key] = [chainOf(callee.object), chainOf(callee.property)];
  const line = source.positionOf(callee.property)?.line;
  // Only for plain names is it known how V8 would print the callee in an error.
  if (line === undefined || key.length === 0 || contains(callee, (node) => node !== callee && !isPlain(node)))
    return undefined;
  const receiver = object.filter((part) => part !== 'this');
  return {
    ...PLAIN_SITE,
    name: '',
    file,
    line,
    receiver,
    written: writtenCall([`${receiver.join('.')}[${key.join('.')}]`], path.node, unit),
    use: useOf(path),
    text: `${object.join('.')}[${key.join('.')}]`,
  };
}

const isPlain = (node: Node): boolean =>
  node.type === 'Identifier' || node.type === 'ThisExpression' || (node.type === 'MemberExpression' && !node.computed);

/** For older targets, `a.b?.()` is compiled to `(_b = a.b) === null || … ? void 0 : _b.call(a)`. Finds `_b` and `a.b`. */
function optionalCallee(path: Path, callee: Node, { source }: Unit): { variable: Node; value: Node } | undefined {
  const variable = isMember(callee) && nameOf(callee) === 'call' ? callee.object : undefined;
  if (variable?.type !== 'Identifier' || source.isWritten(variable.name)) return undefined;
  const choice = closest(path, (node) => node.type === 'ConditionalExpression');
  const valuesIn = (node: Node): Node[] =>
    node.type === 'AssignmentExpression' && nameOf(node.left) === variable.name
      ? [unwrap(node.right)]
      : childrenOf(node).flatMap(valuesIn);
  const [value] = choice ? valuesIn(choice.node) : [];
  return value && { variable, value: value.type === 'ConditionalExpression' ? value.alternate : value };
}

/** The expression before the last `?.` of a callee. Only plain names may follow it. */
function optionalLink(node: Node, isPlain = true): Node | 'unsupported' | undefined {
  if (node.type === 'MemberExpression' && node.object.type === 'Super') return 'unsupported';
  if (node.type === 'OptionalCallExpression') return 'unsupported';
  if (node.type === 'TSNonNullExpression') return optionalLink(node.expression, isPlain);
  if (node.type !== 'OptionalMemberExpression') return undefined;
  const staysPlain = isPlain && !node.computed && node.property.type === 'Identifier';
  if (!node.optional) return optionalLink(node.object, staysPlain);
  return staysPlain ? node.object : 'unsupported';
}

function isParameter(path: Path, name: string): boolean {
  return !!closest(path, (node) => isFunction(node) && node.params.flatMap(targetNames).includes(name));
}

/** Whether a call's first argument is a literal statement. Its first word must be in capitals, unlike prose. */
function startsWithSql(node: Node): boolean {
  const first = isCall(node) ? node.arguments[0] : node.type === 'TaggedTemplateExpression' ? node.quasi : undefined;
  const parts = first?.type === 'TemplateLiteral' ? first.quasis.map(({ value }) => value.raw) : [];
  const text = first?.type === 'StringLiteral' ? first.value : parts.join('?');
  return /^[A-Z]+\b/.test(withoutLeadingComments(text)) && isSql(text);
}
