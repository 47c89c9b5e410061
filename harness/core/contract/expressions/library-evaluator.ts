import { Environment } from '@marcbachmann/cel-js';
import { registerExactTimes } from './exact-times.ts';
import {
  collectionOf,
  type ExpressionScope,
  type ExpressionValue,
  isLargeInteger,
  readerOf,
  toCelValue,
} from './expression-scope.ts';
import { type Input, type LibrarySource, OVERRIDE_SUFFIX, STRING_FIELDS } from './library-source.ts';
import { compileRegex, type LinearRegex } from './linear-regex.ts';
import type { ExpressionError } from './syntax-error.ts';

/** An expression could not be evaluated, although nothing that it needs is missing. */
export interface Failure {
  readonly failure: string;
}

/** The result for one event. Undefined: an attribute, key or list element is missing, or the value is null. */
export type Result = ExpressionValue | Failure | undefined;

const MISSING = /^(?:unknown_variable|no_such_key|index_out_of_\w+)$/;
const CACHED_PATTERNS_MAX = 1_000;

/** The static type of an expression, or its type error. */
export function checkTypes(source: LibrarySource): string | ExpressionError {
  const { type = 'dyn', error } = environment().check(source.text);
  return error === undefined
    ? type
    : { error: describe(error), offset: source.originalOffset(error.range?.start ?? 0) };
}

/** Evaluates a type-checked expression with the CEL library. */
export function libraryEvaluator({ text, inputs }: LibrarySource): (scope: ExpressionScope) => Result {
  const evaluate = environment().parse(text);
  const readers = inputs.map((input) => [input.variable, inputReader(input)] as const);
  return (scope) => {
    try {
      const context: Record<string, unknown> = {};
      for (const [variable, read] of readers) context[variable] = read(scope);
      return fromCelValue(evaluate(context));
    } catch (error) {
      const isMissing = error instanceof Error && 'code' in error && MISSING.test(String(error.code));
      return isMissing ? undefined : { failure: describe(error) };
    }
  };
}

function describe(error: unknown): string {
  const text = error instanceof Error ? String('summary' in error ? error.summary : error.message) : String(error);
  return text
    .replaceAll(OVERRIDE_SUFFIX, '')
    .replace(/\bExact(?=Timestamp|Duration)/g, 'google.protobuf.')
    .replace(/dyn<(\w+)>/g, '$1');
}

function inputReader({ name, use }: Input): (scope: ExpressionScope) => unknown {
  const read = readerOf(name);
  return (scope) => {
    const value = read(scope);
    if (use === 'presence') return value !== undefined;
    if (use === 'collection') return collectionOf(scope, name, value);
    return use === 'number' && isLargeInteger(value) ? BigInt(String(value)) : toCelValue(value);
  };
}

function fromCelValue(result: unknown): Result {
  if (result === null || result === undefined) return undefined;
  // The library wraps a uint in an object.
  const value = typeof result === 'object' && 'verify' in result && 'value' in result ? result.value : result;
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return value;
  return { failure: 'the result is not a string, number or boolean' };
}

/** Lowercases ASCII letters only, as CEL specifies. The library lowercases all of Unicode. */
export const lowerAscii = (text: string): string => text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());

const patterns = new Map<string, LinearRegex>();

function matches(text: string, pattern: string): boolean {
  const regex = patterns.get(pattern) ?? compileRegex(pattern);
  if ('error' in regex) throw new Error(regex.error);
  if (patterns.size >= CACHED_PATTERNS_MAX) patterns.clear();
  patterns.set(pattern, regex);
  return regex.test(text);
}

/** JSON does not distinguish 2.0 from 2, so arithmetic must accept an int where the trace's writer meant a double. */
const MIXED_ARITHMETIC: Readonly<Record<string, (a: unknown, b: unknown) => number>> = {
  '+': (a, b) => Number(a) + Number(b),
  '-': (a, b) => Number(a) - Number(b),
  '*': (a, b) => Number(a) * Number(b),
  '/': (a, b) => Number(a) / Number(b),
};

let shared: Environment | undefined;

function environment(): Environment {
  if (shared !== undefined) return shared;
  // The user's text has already passed the limits on size and depth. The rewritten text needs higher limits, because of
  // its added parentheses.
  shared = new Environment({
    unlistedVariablesAreDyn: true,
    homogeneousAggregateLiterals: false,
    limits: { maxDepth: 4_000 },
  })
    .registerFunction(`string.matches${OVERRIDE_SUFFIX}(string): bool`, matches)
    .registerFunction(`matches${OVERRIDE_SUFFIX}(string, string): bool`, matches)
    .registerFunction(`string.lowerAscii${OVERRIDE_SUFFIX}(): string`, lowerAscii);
  for (const field of STRING_FIELDS) shared.registerVariable(field, 'string');
  for (const [operator, calculate] of Object.entries(MIXED_ARITHMETIC))
    shared
      .registerOperator(`int ${operator} double: double`, calculate)
      .registerOperator(`double ${operator} int: double`, calculate);
  registerExactTimes(shared);
  return shared;
}
