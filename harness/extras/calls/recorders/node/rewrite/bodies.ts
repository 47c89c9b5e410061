/**
 * Makes function bodies report their start and end. The body stays in its own function, so that stack frames, `async`
 * and the number of microtasks do not change. Each `await` and `yield` therefore hands the context back to the caller.
 */
import type { Function as FunctionNode, Node } from '@babel/types';
import { RUNTIME, type FunctionInfo } from '../rewritten.ts';
import { targetNames } from './imports.ts';
import {
  isCalledAtOnce,
  isField,
  isInlineCallback,
  isLocalFunction,
  ownersOf,
  writtenName,
  type Path,
} from './naming.ts';
import { chainOf, childrenOf, contains, isCall, nameOf, unwrap } from './syntax.ts';
import type { Closer, Unit } from './unit.ts';
import { callAround, isCallbackName, isListening, takesError, useOf } from './usage.ts';
import { registrationOf } from './written.ts';

const ERROR = `${RUNTIME}_error`;
/** The name of a function that has none. */
const ANONYMOUS = '<anonymous>';
const MOCK_FACTORY = /\b(?:(?:vi|jest|mock)\.fn|sinon[\w.]*\.(?:fake|spy)|mockImplementation(?:Once)?|callsFake)$/;

/** The variable that holds the frame of a recorded function, inside this many others. */
const frameAt = (depth: number): string => `${RUNTIME}_call${depth}`;

/** Describes a function, unless it is not to be recorded. */
export function describeFunction(path: Path<FunctionNode>, unit: Unit): FunctionInfo | undefined {
  const { source, plan, file } = unit;
  const { node } = path;
  if ('kind' in node && (node.kind === 'get' || node.kind === 'set')) return undefined;
  if (isCalledAtOnce(path) && !('id' in node && node.id)) return undefined;
  if (isMockImplementation(path)) return undefined;
  const name = writtenName(path, source);
  const isContinuation = isQueuedByLibrary(path, unit);
  if (name === undefined && !isHandler(path, unit) && !isContinuation) return undefined;
  const handler = name === undefined ? registrationOf(path, unit) : {};
  if (!unit.isParticipant && !(name === undefined ? handler.isDrawn : plan.functions.includes(name))) return undefined;
  const position = source.positionOf('key' in node ? node.key : node) ?? source.positionOf(node.body);
  if (position === undefined) return undefined;
  const isLocal = name === undefined || isLocalFunction(path, source);
  const given = callAround(path);
  const isJob = given !== undefined && !isListening(given.name) && useOf(given.path) !== undefined;
  const owners = ownersOf(path, source);
  const info = {
    name: name ?? ANONYMOUS,
    file,
    line: position.line,
    owners,
    isLocal,
    isJob,
    isContinuation,
    ...handler,
  };
  if (node.generator === true) return { ...info, isGenerator: true };
  const repliesByCallback = !node.async && isCallbackName(node.params.at(-1)) && !isListening(name);
  if (!node.async)
    return { ...info, parameter: takesError(node) ? 'error' : repliesByCallback ? 'callback' : undefined };
  return { ...info, promise: node.params.some((parameter) => contains(parameter, isCall)) ? 'unknown' : 'own' };
}

/** The function in `vi.fn(() => …)` is test code in any file. If it were recorded, its mock would look like a spy. */
function isMockImplementation(path: Path): boolean {
  const call = callAround(path)?.path.node;
  return call !== undefined && isCall(call) && MOCK_FACTORY.test(chainOf(unwrap(call.callee)).join('.'));
}

/** A callback of a library's promise has to be returned to the call that created it. */
const isQueuedByLibrary = (path: Path, { replacesPromise }: Unit): boolean =>
  replacesPromise && /^(?:then|catch|finally|spread|tap|tapCatch)$/.test(callAround(path)?.name ?? '');

/** Whether other code may call an anonymous function: a route handler, a returned middleware, a default export. */
function isHandler(path: Path<FunctionNode>, { source }: Unit): boolean {
  const outer = path.parent?.node;
  if (outer === undefined || isInlineCallback(path)) return false;
  if (path.node.type === 'FunctionDeclaration')
    return outer.type === 'ExportDefaultDeclaration' || nameOf(path.node.id)?.includes('default') === true;
  if (outer.type === 'VariableDeclarator') return nameOf(outer.id)?.includes('default') === true;
  if (outer.type === 'AssignmentExpression') return /export|default/.test(chainOf(outer.left).join());
  if (!isCall(outer)) return true;
  const callee = nameOf(unwrap(outer.callee)) ?? '';
  return !callee.startsWith('_') || callee === '__name' || source.isWritten(callee);
}

/** Wraps a function's body in `try`. `depth` is the number of recorded functions around it. */
export function recordBody(path: Path<FunctionNode>, info: FunctionInfo, depth: number, unit: Unit): Closer {
  const { editor, source } = unit;
  const { node } = path;
  const probe = unit.addProbe(info);
  const frame = frameAt(depth);
  const given = callAround(path);
  const creator = depth === 0 || isListening(given?.name) ? undefined : frameAt(depth - 1);
  const queue = info.isContinuation === true ? undefined : given;
  const isHandedOff = creator !== undefined && queue !== undefined && source.isWritten(queue.name);
  if (isHandedOff) editor.before(node, `${creator}.handOff(${probe},`);
  const parameter = info.parameter && nameOf(node.params.at(info.parameter === 'error' ? 0 : -1));
  const args = [selfOf(path, isField(path, source)), creator ?? 'void 0', parameter ?? 'void 0'];
  const enter = `const ${frame}=${RUNTIME}.enter(${probe},${args.join()});try{`;
  // An async function's promise has its error. Catching it would change where Node says that it was thrown.
  const failure = info.promise === 'own' ? '' : `catch(${ERROR}){throw ${frame}.fail(${ERROR})}`;
  const exit = `}${failure}finally{${frame}.exit()}`;
  const { body } = node;
  const directive = body.type === 'BlockStatement' ? body.directives.at(-1) : undefined;
  if (body.type !== 'BlockStatement') editor.before(body, `{${enter}return ${frame}.returns(`);
  else if (directive === undefined) editor.before(body, enter, 1);
  else editor.after(directive, `;${enter}`);
  return () => {
    if (body.type === 'BlockStatement') editor.after(body, exit, -1);
    else editor.after(body, `)${exit}}`);
    if (isHandedOff) editor.after(node, ')');
  };
}

/** The expression for the object whose classes own the call. `this` throws before `super()`. */
function selfOf({ node }: Path<FunctionNode>, isFieldValue: boolean): string {
  if (node.type === 'ClassMethod' && node.kind === 'constructor') return 'new.target';
  return node.type !== 'ArrowFunctionExpression' || isFieldValue ? 'this' : 'void 0';
}

/** Whether a body means the same inside a block, where a function's name may not be declared twice. */
export function fitsInBlock({ body }: FunctionNode): boolean {
  if (body.type !== 'BlockStatement') return true;
  const names = body.body.flatMap((node) => (node.type === 'FunctionDeclaration' ? [nameOf(node.id)] : []));
  const redeclares = (node: Node): boolean =>
    node.type === 'VariableDeclaration'
      ? node.kind === 'var' && node.declarations.some(({ id }) => targetNames(id).some((name) => names.includes(name)))
      : !node.type.includes('Function') && childrenOf(node).some(redeclares);
  return names.length === 0 || (new Set(names).size === names.length && !redeclares(body));
}

/** Rewrites the places where a recorded body returns, is suspended or is resumed. */
export function recordControlFlow(path: Path, depth: number, { editor }: Unit): Closer {
  const frame = frameAt(depth);
  const { node } = path;
  const around = (inner: Node, open: string, close: string): (() => void) => {
    editor.before(inner, open);
    return () => {
      editor.after(inner, close);
    };
  };
  if (node.type === 'ReturnStatement' && node.argument) {
    // V8 compiles a function in parentheses at once, which would change its coverage.
    const [open, close] = node.argument.type === 'SequenceExpression' ? ['((', '))'] : ['(', ')'];
    return around(node.argument, `${frame}.returns${open}`, close);
  }
  if (node.type === 'AwaitExpression' || node.type === 'YieldExpression') {
    const suspend = node.type === 'YieldExpression' && node.delegate ? 'iterate' : 'pause';
    editor.before(node, `${frame}.resume(`);
    if (node.argument) editor.before(node.argument, `${frame}.${suspend}(`);
    return () => {
      editor.after(node, node.argument ? ')' : ` ${frame}.pause()`);
      editor.afterSuspension(node, ')');
    };
  }
  if (node.type === 'ForOfStatement' && node.await) {
    let statement = path;
    while (statement.parent?.node.type === 'LabeledStatement') statement = statement.parent;
    const closers = [
      around(statement.node, '{', `;${frame}.resume()}`),
      around(node.right, `${frame}.iterate(`, ')'),
      around(node.body, `{${frame}.resume();`, '}'),
    ];
    return () => {
      for (const close of closers.reverse()) close();
    };
  }
  // A rejected `await` skips the `resume` around it.
  if (node.type === 'TryStatement')
    for (const block of [node.handler?.body, node.finalizer]) if (block) editor.before(block, `${frame}.resume();`, 1);
  return undefined;
}
