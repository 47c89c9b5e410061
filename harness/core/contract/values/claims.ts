/** Lists what the values of a diagram claim about a run. */
import type { Contract } from '../types.ts';
import { drawnValuesOf } from './drawn-values.ts';
import { foldValueName } from './grammar.ts';
import { allConstraints } from './readings.ts';
import { valueRulesOf } from './rules.ts';
import type { Claim, DrawnArgument } from './types.ts';

/** `bike in use` and `still under warranty` parse as comparisons, but are prose unless an arrow draws one of their names. */
const ONLY_WORDS = /^\[?\p{L}\p{Ll}*(?: \p{L}\p{Ll}*)+\]?$/u;

const namesOf = (one: DrawnArgument): string[] => [one.field ?? [], one.kind === 'name' ? one.name : []].flat();

/** The constants, relations and conditions, and the names that two arrows share. A name alone claims nothing. */
export function claimsOf(contract: Contract): Claim[] {
  const { calls, labels } = drawnValuesOf(contract);
  const fields = new Set([...calls.values()].flatMap((call) => call.arguments).map(({ field }) => field));
  const compared = allConstraints(valueRulesOf(contract, (_, field) => fields.has(field)))
    .filter(({ isImplied }) => isImplied !== true)
    .flatMap((one) => [one, ...one.sources.flat()]);
  const isCompared = (message: number, { field }: DrawnArgument): boolean =>
    compared.some((one) => one.message === message && one.field === field);
  // `amount={cost}` refers to another drawn field, even if that has a constant and so defines no name.
  const isClaim = (message: number, one: DrawnArgument): boolean =>
    one.kind !== 'name' || isCompared(message, one) || (one.name !== one.field && fields.has(one.name));
  const ofArguments = [...calls].flatMap(([message, call]) =>
    call.arguments.flatMap((one) => {
      const arrow = contract.drawn[contract.messages[message]?.drawn ?? -1];
      if (arrow === undefined || one.field === undefined || !isClaim(message, one)) return [];
      return { place: arrow, text: one.text, fields: [one.field] };
    }),
  );
  const drawnNames = new Set(
    [...calls.values()]
      .flatMap((call) => call.arguments)
      .flatMap(namesOf)
      .map(foldValueName),
  );
  const ofConditions = labels.flatMap((label) => {
    const operand = contract.fragments?.[label.fragment]?.operands[label.operand];
    if (operand === undefined || label.kind !== 'condition') return [];
    const { names } = label.expression;
    const isProse = ONLY_WORDS.test(operand.text) && !names.some((name) => drawnNames.has(foldValueName(name)));
    return isProse ? [] : { place: operand, text: operand.text, fields: names };
  });
  return [...ofArguments, ...ofConditions];
}
