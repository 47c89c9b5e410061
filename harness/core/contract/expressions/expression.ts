import type { ASTNode } from '@marcbachmann/cel-js';
import { compileSubset, DEFER } from './compiled-subset.ts';
import { doubtDetectors } from './doubtful-numbers.ts';
import { findUnsupported } from './expression-cost.ts';
import { reportExpressionError } from './expression-errors.ts';
import type { ExpressionScope, ExpressionValue } from './expression-scope.ts';
import { checkTypes, type Failure, libraryEvaluator, type Result } from './library-evaluator.ts';
import { LibrarySource } from './library-source.ts';
import type { ExpressionError } from './syntax-error.ts';
import { parseExpression } from './syntax-tree.ts';
import { typeMismatchDetectors } from './type-mismatches.ts';

/** A CEL expression over one event. Evaluation never throws; its errors go to the running `ExpressionErrors`. */
export interface CompiledExpression {
  readonly text: string;
  /** Whether the expression is true. A missing attribute makes it not true, and is not an error. */
  readonly test: (scope: ExpressionScope) => boolean;
  /** The value, or undefined if an attribute is missing or evaluation fails. */
  readonly value: (scope: ExpressionScope) => ExpressionValue | undefined;
  /** Its type is boolean, or known only at run time. */
  readonly isCondition: boolean;
  /** Some part is always evaluated by the library, which is slower. */
  readonly isSlow: boolean;
  /** Whether it might read attributes through a prefix, as in `k8s.pod[key]`. `namesRead` does not list those. */
  readonly readsPrefixes: boolean;
}

type Evaluate = (scope: ExpressionScope) => Result;

interface Compilation {
  readonly cel: string;
  isSlow: boolean;
}

/** Compiles a CEL expression over seq, from, to, kind, label, status, time and the attributes by dotted name. */
export function compileExpression(cel: string): CompiledExpression | ExpressionError {
  const tree = parseExpression(cel);
  if ('error' in tree) return tree;
  const source = new LibrarySource(cel, tree);
  const type = findUnsupported(tree) ?? checkTypes(source);
  if (typeof type !== 'string') return type;
  const compilation: Compilation = { cel, isSlow: false };
  const compiled = compile(tree, compilation);
  const detectors = [
    ...typeMismatchDetectors(cel, tree),
    ...doubtDetectors(
      cel,
      source.inputs.filter(({ use }) => use === 'number').map(({ name }) => name),
    ),
  ];
  const evaluate: Evaluate = (scope) => {
    for (const detect of detectors) detect(scope);
    return compiled(scope);
  };
  const reported = (result: Result): ExpressionValue | undefined => {
    if (typeof result !== 'object') return result;
    reportExpressionError(cel, result.failure);
    return undefined;
  };
  return {
    text: cel,
    test: (scope) => reported(asCondition(evaluate(scope))) === true,
    value: (scope) => reported(evaluate(scope)),
    isCondition: type === 'bool' || type === 'dyn',
    isSlow: compilation.isSlow,
    readsPrefixes: source.inputs.some(({ use }) => use === 'collection'),
  };
}

/**
 * Compiles one node of a valid expression. Its value is undefined if it fails, and that is not reported.
 * @internal
 */
export function compilePart(cel: string, node: ASTNode): CompiledExpression['value'] {
  const compiled = compile(node, { cel, isSlow: false });
  return (scope) => {
    const result = compiled(scope);
    return typeof result === 'object' ? undefined : result;
  };
}

/** The outer logical operators are evaluated here, so that each operand uses the library only if it needs to. */
function compile(node: ASTNode, compilation: Compilation): Evaluate {
  const part = (child: ASTNode): Evaluate => compile(child, compilation);
  if (node.op === '&&' || node.op === '||') return logical(node.op === '||', part(node.args[0]), part(node.args[1]));
  if (node.op === '?:') return conditional(part(node.args[0]), part(node.args[1]), part(node.args[2]));
  if (node.op === '!_')
    return conditional(
      part(node.args),
      () => false,
      () => true,
    );
  const fast = compileSubset(node);
  compilation.isSlow ||= fast === null;
  let library: Evaluate | undefined;
  return (scope) => {
    const value = fast === null ? DEFER : fast(scope);
    if (value !== DEFER) return value;
    library ??= libraryEvaluator(new LibrarySource(compilation.cel, node));
    return library(scope);
  };
}

const asCondition = (result: Result): boolean | Failure | undefined =>
  typeof result === 'string' || typeof result === 'number'
    ? { failure: `expected a boolean, found a ${typeof result}` }
    : result;

/** An operand equal to `decisive` (true for `||`) decides the result, even if the other one is missing or fails. */
const logical =
  (decisive: boolean, left: Evaluate, right: Evaluate): Evaluate =>
  (scope) => {
    const first = asCondition(left(scope));
    if (first === decisive) return decisive;
    const second = asCondition(right(scope));
    if (second === decisive || typeof first === 'boolean') return second;
    return typeof second === 'object' ? second : first;
  };

const conditional =
  (condition: Evaluate, whenTrue: Evaluate, whenFalse: Evaluate): Evaluate =>
  (scope) => {
    const value = asCondition(condition(scope));
    if (typeof value !== 'boolean') return value;
    return value ? whenTrue(scope) : whenFalse(scope);
  };
