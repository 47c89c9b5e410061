/** Validates the fields of scenarios, system modules and options against a table of rules. */
import { fieldAt } from './field-at.ts';

/** A description of a field's valid values, and the test for them. */
export type FieldRule = readonly [expected: string, isValid: (value: unknown) => boolean];
export type FieldRules = Readonly<Record<string, FieldRule>>;

export const STRING: FieldRule = ['a string', (value) => typeof value === 'string'];
export const FUNCTION: FieldRule = ['a function', (value) => typeof value === 'function'];

export const oneOfRule = (allowed: readonly unknown[]): FieldRule => [
  `one of ${allowed.map((one) => (one === '' ? '""' : String(one))).join(', ')}`,
  (value) => allowed.includes(value),
];

/** The shape of a `SystemUnderTest`. */
export const CONTROL_PLANE: FieldRules = { name: STRING, start: FUNCTION };

/** The same rule for a field that may be left out. */
export const optional = ([expected, isValid]: FieldRule): FieldRule => [
  expected,
  (value) => value === undefined || isValid(value),
];

/** The first field that breaks its rule. */
export function findInvalid(object: unknown, rules: FieldRules): { field: string; expected: string } | undefined {
  const broken = Object.entries(rules).find(([field, [, isValid]]) => !isValid(fieldAt(object, field)));
  return broken && { field: broken[0], expected: broken[1][0] };
}
