/** Lists the expressions of contracts. */
import type { Contract } from '../types.ts';

/** The conditions of the contracts, and the expressions of their parameters. */
export const expressionsIn = (contracts: readonly Contract[]): readonly string[] => [
  ...contracts.flatMap(({ parameters }) => parameters.flatMap(({ from }) => from ?? [])),
  ...conditionExpressionsIn(contracts),
];

/** Searches every field, so that the conditions of a new binding feature are found without a change here. */
export function conditionExpressionsIn(contracts: readonly Contract[]): ReadonlySet<string> {
  const conditions = new Set<string>();
  const pending: object[] = [...contracts];
  for (let node = pending.pop(); node !== undefined; node = pending.pop())
    for (const [field, value] of Object.entries(node) as [string, unknown][]) {
      if (typeof value === 'object' && value !== null) pending.push(value);
      else if (typeof value === 'string' && ['when', 'only', 'expression'].includes(field)) conditions.add(value);
    }
  return conditions;
}
