/** Finds the fields whose size a diagram needs, because it orders them or calculates with them. */
import type { ValueRules } from '../../contract/index.ts';
import type { Attribute } from '../../trace/index.ts';
import type { Fields } from '../matching/field-values.ts';
import { hasNoOrder, isInDoubt } from '../matching/numbers.ts';
import { isMeasuring, measuredIn } from '../matching/value-expressions.ts';

/** Whether a value lacks the size that is needed of it. */
export type SizeTest = (value: Attribute | undefined) => value is string;

/** By the number of a field. One that is ordered must be a number or a time. In a formula, it may also be a word or a list. */
export function sizeTestsOf(rules: ValueRules, fields: Fields): ReadonlyMap<number, SizeTest> {
  return new Map([
    ...measuredFieldsOf(rules).map((name) => [fields.numberOf(name), isInDoubt] as const),
    ...orderedFieldsOf(rules).map((name) => [fields.numberOf(name), hasNoOrder] as const),
  ]);
}

/** Both sides of `flush >= lsn`. */
function orderedFieldsOf({ calls, constraints }: ValueRules): readonly string[] {
  const relations = calls.flatMap(([, call]) => call.arguments).filter((one) => one.kind === 'relation');
  return [
    ...relations.filter(({ is }) => isMeasuring(is)),
    ...constraints
      .filter(({ is, to }) => isMeasuring(is) && /^\w+$/.test(to.cel))
      .flatMap(({ sources }) => sources.flat()),
  ].map(({ field }) => field);
}

function measuredFieldsOf({ calls, constraints, fragments }: ValueRules): readonly string[] {
  const relations = calls.flatMap(([, call]) => call.arguments).filter((one) => one.kind === 'relation');
  const formulas = [
    ...constraints.map(({ to, sources }) => ({ expression: to, sources })),
    ...fragments.flatMap(({ values }) => values),
  ];
  return [
    ...relations.filter(({ is, to }) => isMeasuring(is) || measuredIn(to).length > 0),
    ...constraints.filter(({ is }) => isMeasuring(is)).flatMap(({ sources }) => sources.flat()),
    ...formulas.flatMap(({ expression, sources }) =>
      sources.filter((_, at) => measuredIn(expression).includes(at)).flat(),
    ),
  ].map(({ field }) => field);
}
