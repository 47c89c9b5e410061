/** Evaluates the expressions in labels. They have the syntax and functions of CEL, but the numbers of `numbers.ts`. */
import type { ASTNode } from '@marcbachmann/cel-js';
import {
  operandsOf,
  compilePart,
  parseExpression,
  stringLiteralOf,
  type Constraint,
  type ValueExpression,
} from '../../contract/index.ts';
import type { Attribute } from '../../trace/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';
import { COMPARISONS, elementsOf, type FieldValues } from './field-values.ts';
import {
  areEqual,
  inDecimals,
  inDoubles,
  inIntegers,
  isInDoubt,
  order,
  sizeOf,
  typedValue,
  wholePartOf,
  type Arithmetic,
  type Operator,
} from './numbers.ts';

type Result = Attribute | undefined;
type Evaluator = (values: FieldValues, arithmetic: Arithmetic) => Result;
type Compiler = (operands: readonly ASTNode[], cel: string) => Evaluator;

const CACHED_MAX = 10_000;
const evaluators = new BoundedMap<Evaluator>(CACHED_MAX);

/**
 * The value of an expression, given those of its names. Undefined if one is missing or has the wrong type, and for a
 * condition that depends on whether a division of integers drops the remainder, as `3 >= 5 / 2 + 1` does.
 */
export function evaluate({ cel }: ValueExpression, values: FieldValues): Result {
  if (cel === 'v0') return values[0];
  const result = calculate(cel, values, inDecimals);
  const mayDiffer = typeof result === 'boolean' && dividesIntegers(cel, values);
  return mayDiffer && calculate(cel, values, inIntegers) !== result ? undefined : result;
}

/**
 * The value to compare a field with. The program may have calculated with doubles. Undefined if the field fits only
 * without a remainder: JSON's 5.0 is 5 to us, so its half may or may not be 2.
 */
export function expectedFor(own: Result, { is, to }: Pick<Constraint, 'is' | 'to'>, values: FieldValues): Result {
  const exact = evaluate(to, values);
  if (own === undefined || exact === undefined || COMPARISONS[is](own, exact)) return exact;
  if (typeof exact === 'number' && isInDoubt(own)) return undefined;
  const fits = (arithmetic: Arithmetic): boolean =>
    COMPARISONS[is](own, calculate(to.cel, values, arithmetic) ?? exact);
  if (is === '==' && fits(inDoubles)) return own;
  return dividesIntegers(to.cel, values) && fits(inIntegers) ? undefined : exact;
}

const dividesIntegers = (cel: string, values: FieldValues): boolean =>
  cel.includes('/') && !/\d[.,]\d|double\(/u.test([cel, ...values].join(' '));

/** What to add to a note that an expression had no value. */
export const divisionHint = ({ cel }: ValueExpression): string =>
  /^[^"']*\//u.test(cel)
    ? '; if it divides integers, write int(a / b) to drop the remainder, or double(a) / b to keep it'
    : '';

function calculate(cel: string, values: FieldValues, arithmetic: Arithmetic): Result {
  const evaluator = evaluators.getOrInsertComputed(cel, () => {
    const tree = parseExpression(cel);
    return 'error' in tree ? () => undefined : compile(tree, cel);
  });
  return values.includes(undefined) ? undefined : evaluator(values, arithmetic);
}

function compile(node: ASTNode, cel: string): Evaluator {
  if (node.op === 'id') {
    const at = Number(node.args.slice(1));
    return (values) => values[at];
  }
  if (node.op === 'value' && ['number', 'bigint'].includes(typeof node.args)) {
    // The parser rounds a long decimal.
    const size = sizeOf(cel.slice(node.range.start, node.range.end));
    return () => size;
  }
  return COMPILERS.get(node.op === 'call' ? node.args[0] : node.op)?.(operandsOf(node), cel) ?? byLibrary(node, cel);
}

const NO_EVENT = { seq: 0, from: '', to: '', kind: '', label: '' };

/** A method such as `code.startsWith("5")` needs the digits as text. */
function byLibrary(node: ASTNode, cel: string): Evaluator {
  const evaluatePart = compilePart(cel, node);
  const over = (values: FieldValues, read: (value: Attribute) => Attribute): Result => {
    const entries = values.filter((value) => value !== undefined).map((value, at) => [`v${at}`, read(value)] as const);
    return evaluatePart({ ...NO_EVENT, attributes: Object.fromEntries(entries) });
  };
  const text = stringLiteralOf(node);
  return (values) => text ?? over(values, typedValue) ?? over(values, String);
}

const withResults =
  (combine: (results: readonly Result[], arithmetic: Arithmetic) => Result): Compiler =>
  (operands, cel) => {
    const parts = operands.map((operand) => compile(operand, cel));
    return (values, arithmetic) =>
      combine(
        parts.map((part) => part(values, arithmetic)),
        arithmetic,
      );
  };

const binary = (combine: (one: Attribute, other: Attribute, arithmetic: Arithmetic) => Result): Compiler =>
  withResults(([one, other], arithmetic) =>
    one === undefined || other === undefined ? undefined : combine(one, other, arithmetic),
  );

function onNumbers(operator: Operator, operands: readonly Result[], arithmetic: Arithmetic): Result {
  const [one, other] = operands.map(sizeOf);
  return one === undefined || other === undefined ? undefined : arithmetic(operator, one, other);
}

/** A quoted constant, or a sum with one. */
const isText = (node: ASTNode): boolean =>
  stringLiteralOf(node) !== undefined || (node.op === '+' && node.args.some(isText));

const textsOr =
  (onTexts: Compiler, otherwise: Compiler): Compiler =>
  (operands, cel) =>
    (operands.some(isText) ? onTexts : otherwise)(operands, cel);

const isWord = (value: Attribute): boolean => sizeOf(value) === undefined && !isInDoubt(value);
const joined = (one: Attribute, other: Attribute): string => `${one}${other}`;
const sum = textsOr(
  binary(joined),
  binary((one, other, arithmetic) =>
    [one, other].every(isWord) ? joined(one, other) : onNumbers('+', [one, other], arithmetic),
  ),
);

/** Beside `false`, a `0` or an `f` may mean the same. */
const mayBeBooleans = (...values: readonly Attribute[]): boolean =>
  values.some((one) => typeof one === 'boolean') && values.some((one) => /^(?:[01tfyn]|yes|no)$/iu.test(String(one)));

/** `"1.10"` is not the text `1.1`. A JSON number has lost its spelling. */
const equality = textsOr(
  binary((one, other) => (typeof one === typeof other ? one === other : areEqual(one, other))),
  binary((one, other) =>
    typeof one !== typeof other && ([one, other].some(isInDoubt) || mayBeBooleans(one, other))
      ? undefined
      : areEqual(one, other),
  ),
);

const ordering = (...signs: readonly number[]): Compiler =>
  binary((one, other) => {
    const sign = order(one, other);
    return Number.isNaN(sign) ? undefined : signs.includes(sign);
  });

const TRUTHS = new Map([
  ['true', true],
  ['false', false],
]);
const truthOf = (result: Result): boolean | undefined => TRUTHS.get(String(result).toLowerCase());
const not = (result: Result): Result => choose([result, false, true]);

function choose([condition, ifTrue, ifFalse]: readonly Result[]): Result {
  const truth = truthOf(condition);
  if (truth === undefined) return undefined;
  return truth ? ifTrue : ifFalse;
}

/** One true operand decides, even if another has no value. */
function anyOf(results: readonly Result[]): Result {
  const truths = results.map(truthOf);
  return truths.includes(true) || (truths.includes(undefined) ? undefined : false);
}

const inequality: Compiler = (operands, cel) => {
  const equals = equality(operands, cel);
  return (values, arithmetic) => not(equals(values, arithmetic));
};

const inLoggedList = binary((element, list) => elementsOf(list) && COMPARISONS.in(element, list));

const membership: Compiler = (operands, cel) => {
  const [, list] = operands;
  if (list?.op !== 'list') return inLoggedList(operands, cel);
  const tests = list.args.map((member) => equality(operands.with(1, member), cel));
  return (values, arithmetic) => anyOf(tests.map((test) => test(values, arithmetic)));
};

/** By operator or function. The library evaluates any other. */
const COMPILERS: ReadonlyMap<string, Compiler> = new Map([
  ['+', sum],
  ...(['-', '*', '/', '%'] as const).map(
    (operator) => [operator, withResults((operands, arithmetic) => onNumbers(operator, operands, arithmetic))] as const,
  ),
  ['-_', withResults(([value], arithmetic) => onNumbers('-', [0, value], arithmetic))],
  ['==', equality],
  ['!=', inequality],
  ['<', ordering(-1)],
  ['<=', ordering(-1, 0)],
  ['>', ordering(1)],
  ['>=', ordering(0, 1)],
  ['in', membership],
  ['!_', withResults(([value]) => not(value))],
  ['||', withResults(anyOf)],
  ['&&', withResults((results) => not(anyOf(results.map(not))))],
  ['?:', withResults(choose)],
  ['int', withResults(([value]) => wholePartOf(value))],
  ['double', withResults(([value]) => sizeOf(value))],
  [
    'size',
    withResults(([value]) =>
      value === undefined ? undefined : (elementsOf(value) ?? Array.from(String(value))).length,
    ),
  ],
]);

const MEASURING: ReadonlySet<string> = new Set(['<', '<=', '>', '>=', '+', '-', '*', '/', '%', '-_']);

/** Whether an operator needs the sizes of its operands. */
export const isMeasuring = (operator: string): boolean => MEASURING.has(operator);

/** The places of the names that an expression orders, calculates with, or compares with a number. */
export function measuredIn({ cel }: ValueExpression): readonly number[] {
  const isNumber = ({ op, args }: ASTNode): boolean => isMeasuring(op) || ['number', 'bigint'].includes(typeof args);
  const below = (node: ASTNode): number[] => {
    const children = operandsOf(node);
    const around = ['==', '!='].includes(node.op) ? children : [node];
    const measures = around.some((one) => isNumber(one) && !isText(one));
    return children.flatMap((child) => (measures && child.op === 'id' ? Number(child.args.slice(1)) : below(child)));
  };
  const tree = parseExpression(cel);
  return 'error' in tree ? [] : below(tree);
}
