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

const FRAME = `${RUNTIME}_call`;
const ERROR = `${RUNTIME}_error`;
/** The name of a function that has none. */
const ANONYMOUS = '<anonymous>';

/** Describes a function, unless it is not to be recorded. */
export function describeFunction(path: Path<FunctionNode>, unit: Unit): FunctionInfo | undefined {
  const { source, plan, file } = unit;
  const { node } = path;
  if ('kind' in node && (node.kind === 'get' || node.kind === 'set')) return undefined;
  if (isCalledAtOnce(path) && !('id' in node && node.id)) return undefined;
  const name = writtenName(path, source);
  if (!unit.isParticipant && (name === undefined || !plan.functions.includes(name))) return undefined;
  if (name === undefined && !isHandler(path, unit)) return undefined;
  const position = source.positionOf('key' in node ? node.key : node) ?? source.positionOf(node.body);
  if (position === undefined) return undefined;
  const isLocal = name === undefined || isLocalFunction(path, source);
  const info = { name: name ?? ANONYMOUS, file, line: position.line, owners: ownersOf(path, source), isLocal };
  if (!node.async || node.generator === true) return info;
  return { ...info, promise: node.params.some((parameter) => contains(parameter, isCall)) ? 'unknown' : 'own' };
}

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

/** Wraps a function's body in `try`. */
export function recordBody(path: Path<FunctionNode>, info: FunctionInfo, unit: Unit): Closer {
  const { editor, source } = unit;
  const { node } = path;
  const id = unit.newId();
  unit.functions[id] = info;
  const enter = `const ${FRAME}=${RUNTIME}.enter("${id}",${selfOf(path, isField(path, source))});try{`;
  // An async function's promise has its error. Catching it would change where Node says that it was thrown.
  const failure = info.promise === 'own' ? '' : `catch(${ERROR}){throw ${FRAME}.fail(${ERROR})}`;
  const exit = `}${failure}finally{${FRAME}.exit()}`;
  const { body } = node;
  if (body.type !== 'BlockStatement') {
    editor.before(body, `{${enter}return ${FRAME}.returns(`);
    return () => {
      editor.after(body, `)${exit}}`);
    };
  }
  const directive = body.directives.at(-1);
  if (directive === undefined) editor.before(body, enter, 1);
  else editor.after(directive, `;${enter}`);
  return () => {
    editor.after(body, exit, -1);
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
export function recordControlFlow(path: Path, { editor }: Unit): Closer {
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
    return around(node.argument, `${FRAME}.returns${open}`, close);
  }
  if (node.type === 'AwaitExpression' || node.type === 'YieldExpression') {
    const suspend = node.type === 'YieldExpression' && node.delegate ? 'iterate' : 'pause';
    editor.before(node, `${FRAME}.resume(`);
    if (node.argument) editor.before(node.argument, `${FRAME}.${suspend}(`);
    return () => {
      editor.after(node, node.argument ? ')' : ` ${FRAME}.pause()`);
      editor.afterSuspension(node, ')');
    };
  }
  if (node.type === 'ForOfStatement' && node.await) {
    let statement = path;
    while (statement.parent?.node.type === 'LabeledStatement') statement = statement.parent;
    const closers = [
      around(statement.node, '{', `;${FRAME}.resume()}`),
      around(node.right, `${FRAME}.iterate(`, ')'),
      around(node.body, `{${FRAME}.resume();`, '}'),
    ];
    return () => {
      for (const close of closers.reverse()) close();
    };
  }
  // A rejected `await` skips the `resume` around it.
  if (node.type === 'TryStatement')
    for (const block of [node.handler?.body, node.finalizer]) if (block) editor.before(block, `${FRAME}.resume();`, 1);
  return undefined;
}
