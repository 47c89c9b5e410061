/** Evaluates the drawn expressions over the values that a reading has so far. */
import type { ValueExpression } from '../../../contract/index.ts';
import type { Attribute } from '../../../trace/index.ts';
import { evaluate } from '../../matching/value-expressions.ts';
import { NO_CAST, type Cast } from '../members/nodes.ts';
import { nameIn, type Formula, type Value, type Values } from './variables.ts';

/** `inputs` has a value for each name whose arrow has happened. */
export interface Evaluated {
  readonly expression: ValueExpression;
  readonly inputs: readonly (Value | undefined)[];
  readonly result: Attribute | undefined;
}

/** Of the arrows that give a name a value, the last one counts. */
export function evaluateIn({ expression, sources }: Formula, values: Values, cast: Cast = NO_CAST): Evaluated {
  const inputs = sources.map((variables) => {
    const known = variables.flatMap((variable) => lookUp(values, nameIn(variable, cast)) ?? []);
    return known.findLast(({ given }) => given?.value !== undefined) ?? known.at(-1);
  });
  return {
    expression,
    inputs,
    result: evaluate(
      expression,
      inputs.map((input) => input?.given?.value),
    ),
  };
}

function lookUp(values: Values, name: string): Value | undefined {
  for (let scope = values; scope !== undefined; scope = scope.outer)
    for (const value of scope.own) if (value.name === name) return value;
  return undefined;
}
