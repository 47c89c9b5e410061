/** Reads the numbers in a trace, also those in strings, and compares and adds them without rounding. */
import { Decimal } from 'decimal.js';
import { withoutDoubtMark } from '../../contract/index.ts';
import { parseIsoTime, type Attribute } from '../../trace/index.ts';

/** A number that a double holds, or else its digits. */
export type Size = number | string;

/** `007` and `1e5` may be IDs, so they are not among these. */
const NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+(?:e[+-]?\d{1,3})?|e[+-]\d{1,3})?$/iu;
const ANY_NOTATION = /^(?:[+-]?(?:\d+(?:\.\d+)?|\.\d+)(?:e[+-]?\d{1,3})?|0x[\da-f]{1,64})$/iu;
/** In `1,250`, the comma may separate thousands. */
const DECIMAL_COMMA = /^[+-]?(?![1-9]\d{0,2},\d{3}$)\d+,\d+$/u;
/** Digits with separators, a currency or a unit, as in `1,250`, `1.250?`, `$9.50`, `1m30s` and `v1.10.0`. */
const LIKE_NUMBER = /^[-+(−]?(?:\p{Sc} ?-?|v|[A-Z]{3} )?\d(?:[hm](?=\d)|[\d.,'’_/:\s-])*(?:\p{L}{1,7}|[%)?\p{Sc}])?$/u;
/** These sort as text. */
const DATE_OR_CLOCK = /^(?:\d{4}[-/]\d\d(?:[-/]\d\d)?|\d\d:\d\d(?::\d\d(?:\.\d+)?)?)$/u;
const BOOLEAN = /^(?:true|false)$/iu;
/** A double tells apart all decimals of this length. */
const DOUBLE_DIGITS = 15;
/** Enough for the product of two 256-bit integers. */
const PRECISION = 160;

let Exact: Decimal.Constructor | undefined;

/** The library is loaded only for numbers that a double would round. */
const exactly = (size: Size): Decimal => new (Exact ??= Decimal.clone({ precision: PRECISION }))(size);

/** Equal values have the same text: `"5.0"` is 5, and `"True"` is true. `"007"` is not `"7"`. */
export function textOf(value: Attribute): string {
  if (Number.isSafeInteger(value)) return String(value);
  const text = withoutDoubtMark(String(value));
  if (!NUMBER.test(text)) return BOOLEAN.test(text) ? text.toLowerCase() : text;
  if (/e/iu.test(text)) return exactly(text).toFixed();
  return text.replace(/(?:\.|(\.\d*[1-9]))0+$/u, '$1').replace(/^-0$/u, '0');
}

/** CSV and text have only strings, so `"5"` is 5 and `"true"` is true. A number that would be rounded stays a string. */
export function typedValue(value: Attribute): Attribute {
  if (typeof value !== 'string') return value;
  if (BOOLEAN.test(value)) return value.toLowerCase() === 'true';
  return NUMBER.test(value) && textOf(Number(value)) === textOf(value) ? Number(value) : value;
}

/** The number that a value stands for. Undefined if it is none, or has several readings. */
export function sizeOf(value: Attribute | undefined): Size | undefined {
  if (typeof value !== 'string') return typeof value === 'number' ? value : undefined;
  const text = DECIMAL_COMMA.test(value) ? value.replace(',', '.') : value;
  if (!ANY_NOTATION.test(text)) return undefined;
  return text.length > DOUBLE_DIGITS ? text : Number(text);
}

/** Whether a value looks like a number, but its size is not certain. */
export const isInDoubt = (value: Attribute | undefined): value is string =>
  typeof value === 'string' && LIKE_NUMBER.test(value) && hasNoOrder(value);

/** Whether a value is neither a number nor a time. As text, `0/FFFFF8` would come after `0/1000A00`. */
export const hasNoOrder = (value: Attribute | undefined): value is string =>
  typeof value === 'string' && !DATE_OR_CLOCK.test(value) && (sizeOf(value) ?? parseIsoTime(value)) === null;

const signOf = (one: Attribute, other: Attribute): number => Number(one > other) - Number(one < other);

/** Numbers compare by size, and times by their instant. NaN if the values have no certain order. */
export function order(one: Attribute, other: Attribute): number {
  const [first, second] = [sizeOf(one), sizeOf(other)];
  if (typeof first === 'number' && typeof second === 'number') return signOf(first, second);
  if (first !== undefined && second !== undefined) return exactly(first).comparedTo(second);
  return (first ?? second) === undefined ? orderOfTexts(textOf(one), textOf(other)) : NaN;
}

function orderOfTexts(one: string, other: string): number {
  const [first, second] = [parseIsoTime(one), parseIsoTime(other)];
  if (first === null || second === null) return [one, other].some(hasNoOrder) ? NaN : signOf(one, other);
  const fractionOf = (time: string): number => Number(`0.${/(?<=[.,])\d+|$/u.exec(time)?.[0]}`);
  return signOf(first, second) || signOf(fractionOf(one), fractionOf(other));
}

/** A number also equals its other notations, such as `"07"`, `"0x7"` and `"7,0"`. */
export const areEqual = (one: Attribute, other: Attribute): boolean =>
  one === other || textOf(one) === textOf(other) || (typeof one !== typeof other && order(one, other) === 0);

const OPERATIONS = {
  '+': { method: 'plus', onDoubles: (a: number, b: number) => a + b },
  '-': { method: 'minus', onDoubles: (a: number, b: number) => a - b },
  '*': { method: 'times', onDoubles: (a: number, b: number) => a * b },
  '/': { method: 'dividedBy', onDoubles: (a: number, b: number) => a / b },
  '%': { method: 'modulo', onDoubles: (a: number, b: number) => a % b },
} as const;

/** An operator of arithmetic. */
export type Operator = keyof typeof OPERATIONS;

/** A way to calculate. The result is undefined after a division by zero. */
export type Arithmetic = (operator: Operator, one: Size, other: Size) => Attribute | undefined;

/** As on paper: 19.99 + 4.99 is 24.98, and 5 / 2 is 2.5. */
export const inDecimals: Arithmetic = (operator, one, other) => {
  const { method, onDoubles } = OPERATIONS[operator];
  const quick = onDoubles(Number(one), Number(other));
  if ([one, other, quick].every(Number.isSafeInteger)) return quick;
  const result = exactly(one)[method](other);
  return result.isFinite() ? typedValue(result.toFixed()) : undefined;
};

/** As a program with integers does: 5 / 2 is 2. */
export const inIntegers: Arithmetic = (operator, one, other) => {
  const result = inDecimals(operator, one, other);
  return operator === '/' ? wholePartOf(result) : result;
};

/** As a program with doubles does: 0.1 + 0.2 is 0.30000000000000004. A rounded integer is no result. */
export const inDoubles: Arithmetic = (operator, one, other) => {
  const result = OPERATIONS[operator].onDoubles(Number(one), Number(other));
  return [one, other, result].every((size) => Math.abs(Number(size)) <= Number.MAX_SAFE_INTEGER) ? result : undefined;
};

/** A number without its decimals. */
export function wholePartOf(value: Attribute | undefined): Attribute | undefined {
  const size = sizeOf(value);
  return size === undefined ? undefined : typedValue(exactly(size).truncated().toFixed());
}
