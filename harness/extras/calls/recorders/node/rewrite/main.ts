/**
 * Inserts recording calls into a module, after the project's own compilers have run and just before V8 gets it. Type
 * checks, coverage counters and caches therefore see only the original code. This is a bundle of its own, which the
 * preload loads when it first needs the parser.
 */
import { parse, type ParserPlugin } from '@babel/parser';
import type { Function as FunctionNode, Node } from '@babel/types';
import type { RecordingPlan } from '../../protocol.ts';
import { projectFile, type Origin } from '../paths.ts';
import { RUNTIME, type FunctionInfo, type Rewritten, type SiteInfo } from '../rewritten.ts';
import { describeFunction, fitsInBlock, recordBody, recordControlFlow } from './bodies.ts';
import { Editor } from './editor.ts';
import { findOrigins } from './imports.ts';
import { isFunction, type Path } from './naming.ts';
import { replacesPromise } from './promises.ts';
import { recordPromisified, recordReference, recordSite } from './sites.ts';
import { sourceOf } from './source.ts';
import { chainOf, childrenOf, isCall } from './syntax.ts';
import type { Unit } from './unit.ts';

export interface RewriteRequest {
  readonly plan: RecordingPlan;
  readonly code: string;
  readonly path: string;
  /** An identifier that no other module has. */
  readonly key: string;
  /** Set if a test runner has wrapped the module in a function: the columns that its source map does not count. */
  readonly wrapperLength?: number | undefined;
}

/** Throws if the code cannot be parsed, or if a function in it cannot be recorded. */
export function rewrite({ plan, code, path, key, wrapperLength }: RewriteRequest): Rewritten {
  const source = sourceOf(code, path, wrapperLength ?? 0);
  const file = projectFile(plan, source.path) ?? projectFile(plan, path) ?? path;
  const program = parseProgram(code, path);
  const top = wrapperLength === undefined ? program : (firstFunction(program)?.body ?? program);
  const probes: (FunctionInfo | SiteInfo)[] = [];
  const unit: Unit = {
    plan,
    source,
    file,
    isParticipant: plan.files.includes(file),
    editor: new Editor(code),
    replacesPromise: replacesPromise(top),
    promisified: new Set(),
    addProbe: (info) => `${RUNTIME}.${key}[${probes.push(info) - 1}]`,
  };
  visit({ node: top }, { depth: 0, isRecorded: false }, findOrigins(top, unit), unit);
  return { kind: 'rewritten', path, sourcePath: source.path, key, probes, ...unit.editor.apply() };
}

function parseProgram(code: string, path: string): Node {
  const parseWith = (plugins: ParserPlugin[]): Node =>
    parse(code, {
      sourceType: 'unambiguous',
      allowReturnOutsideFunction: true,
      allowAwaitOutsideFunction: true,
      allowNewTargetOutsideFunction: true,
      createParenthesizedExpressions: true,
      attachComment: false,
      plugins,
    }).program;
  try {
    return parseWith([]);
  } catch (error) {
    // Node removes types itself, after this.
    if (/\.[cm]?ts$/.test(path)) return parseWith(['typescript']);
    throw error;
  }
}

function firstFunction(node: Node): FunctionNode | undefined {
  return isFunction(node) ? node : childrenOf(node).map(firstFunction).find(Boolean);
}

/** The number of recorded functions around a node, and whether the innermost function is one of them. */
interface Scope {
  readonly depth: number;
  readonly isRecorded: boolean;
}

function visit(path: Path, scope: Scope, origins: ReadonlyMap<string, Origin>, unit: Unit): void {
  const { node } = path;
  if (definesExports(node, unit)) return;
  const closers = [unit.promisified.has(node) ? recordPromisified(node, unit) : recordReference(path, unit)];
  let inner = scope;
  if (isFunction(node)) {
    const info = describeFunction({ ...path, node }, unit);
    if (info && !fitsInBlock(node)) throw new Error(`${info.name} declares a function's name twice (${info.line}:0)`);
    closers.push(info && recordBody({ ...path, node }, info, scope.depth, unit));
    inner = { depth: scope.depth + (info ? 1 : 0), isRecorded: info !== undefined };
  }
  if (scope.isRecorded) closers.push(recordControlFlow(path, scope.depth - 1, unit));
  closers.push(recordSite(path, origins, unit));
  for (const child of childrenOf(node))
    visit({ node: child, parent: path }, 'body' in node && child === node.body ? inner : scope, origins, unit);
  for (const close of closers.reverse()) close?.();
}

/** Whether this is a compiler's code for `export`. Its getters have the names of the exported functions. */
function definesExports(node: Node, { source }: Unit): boolean {
  if (!isCall(node)) return false;
  const name = chainOf(node.callee).at(-1) ?? '';
  const target = name === 'defineProperty' && node.arguments[0] ? chainOf(node.arguments[0]).join() : name;
  return /export/i.test(target) && !source.isWritten(name);
}
