/** Lists what the values of a diagram claim about a run. */
import type { Contract } from '../types.ts';
import { drawnValuesOf } from './drawn-values.ts';
import { allConstraints } from './readings.ts';
import { valueRulesOf } from './rules.ts';
import type { Claim, DrawnArgument } from './types.ts';

/** The constants, relations and conditions, and the names that two arrows share. A name alone claims nothing. */
export function claimsOf(contract: Contract): Claim[] {
  const { calls, labels } = drawnValuesOf(contract);
  const fields = new Set([...calls.values()].flatMap((call) => call.arguments).map(({ field }) => field));
  const compared = allConstraints(valueRulesOf(contract, (_, field) => fields.has(field)))
    .filter(({ isImplied }) => isImplied !== true)
    .flatMap((one) => [one, ...one.sources.flat()]);
  const isClaim = (message: number, { kind, field }: DrawnArgument): boolean =>
    kind !== 'name' || compared.some((one) => one.message === message && one.field === field);
  const ofArguments = [...calls].flatMap(([message, call]) =>
    call.arguments.flatMap((one) => {
      const arrow = contract.drawn[contract.messages[message]?.drawn ?? -1];
      if (arrow === undefined || one.field === undefined || !isClaim(message, one)) return [];
      return { place: arrow, text: one.text, fields: [one.field] };
    }),
  );
  const ofConditions = labels.flatMap((label) => {
    const operand = contract.fragments?.[label.fragment]?.operands[label.operand];
    if (operand === undefined || label.kind !== 'condition') return [];
    return { place: operand, text: operand.text, fields: label.expression.names };
  });
  return [...ofArguments, ...ofConditions];
}
