/** Finds the fields whose size a diagram needs, because it orders them or calculates with them. */
import type { ValueRules } from '../../contract/index.ts';
import { isMeasuring, measuredIn } from '../matching/value-expressions.ts';

/** The names of those fields. */
export function measuredFieldsOf({ calls, constraints, fragments }: ValueRules): readonly string[] {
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
