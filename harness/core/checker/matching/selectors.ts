/** Compiles the participant selectors and CEL expressions of a contract. */
import {
  compileExpression,
  foldName,
  type CompiledExpression,
  type Contract,
  type ExpressionScope,
  type Selector,
} from '../../contract/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';
import { perContract } from './per-contract.ts';

export type Test = (scope: ExpressionScope) => boolean;

export interface CompiledSelector {
  readonly name: string;
  readonly when: Test | null;
}

export function compileSelector(selector: Selector): CompiledSelector {
  return { name: foldName(selector.name), when: testOf(selector.when) };
}

const byName = new WeakMap<readonly CompiledSelector[], ReadonlyMap<string, readonly CompiledSelector[]>>();

/** The selectors with a folded name. A group may have thousands, such as the ports of its clients. */
export const selectorsFor = (
  selectors: readonly CompiledSelector[],
  folded: string,
): readonly CompiledSelector[] | undefined =>
  byName.getOrInsertComputed(selectors, () => Map.groupBy(selectors, ({ name }) => name)).get(folded);

export function matchesAny(selectors: readonly CompiledSelector[], folded: string, scope: ExpressionScope): boolean {
  return selectorsFor(selectors, folded)?.some(({ when }) => when === null || when(scope)) === true;
}

const EXPRESSIONS_CACHED_MAX = 10_000;
const expressions = new BoundedMap<CompiledExpression>(EXPRESSIONS_CACHED_MAX);

function compile(expression: string): CompiledExpression {
  const compiled = expressions.get(expression) ?? compileExpression(expression);
  if ('error' in compiled) throw new Error(`"${expression}" is invalid, although the contract compiler accepted it`);
  expressions.set(expression, compiled);
  return compiled;
}

/** Compiles a condition, if there is one. */
export const testOf = (expression: string | undefined): Test | null =>
  expression === undefined ? null : compile(expression).test;

/** Compiles the expression of a parameter. An empty result counts as no value. */
export function valueOf(expression: string): (scope: ExpressionScope) => string | null {
  const compiled = compile(expression);
  return (scope) => {
    const value = compiled.value(scope);
    return value === undefined || value === '' ? null : String(value);
  };
}

/** The parameters that the binding reads from an event, each with its compiled expression. */
export const parameterReaders = perContract(({ parameters }) =>
  parameters.flatMap(({ name, from }) => (from === undefined ? [] : [{ name, read: valueOf(from) }])),
);

/** The values that an event has for those parameters. */
export const parameterValues = (contract: Contract, scope: ExpressionScope): (readonly [string, string])[] =>
  parameterReaders(contract).flatMap(({ name, read }) => {
    const value = read(scope);
    return value === null ? [] : [[name, value] as const];
  });
