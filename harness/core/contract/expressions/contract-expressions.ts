/** Lists the expressions of contracts. */
import type { Contract } from '../types.ts';

/** The conditions of the contracts, and the expressions of their parameters. */
export const expressionsIn = (contracts: readonly Contract[]): readonly string[] => [
  ...contracts.flatMap(({ parameters }) => parameters.flatMap(({ from }) => from ?? [])),
  ...conditionExpressionsIn(contracts),
];

const CONDITIONS = new WeakMap<Contract, ReadonlySet<string>>();

/** The conditions of the contracts. */
export const conditionExpressionsIn = (contracts: readonly Contract[]): ReadonlySet<string> =>
  new Set(contracts.flatMap((contract) => [...CONDITIONS.getOrInsertComputed(contract, conditionsOf)]));

/** Searches every field, so that the conditions of a new binding feature are found without a change here. */
function conditionsOf(contract: Contract): ReadonlySet<string> {
  const conditions = new Set<string>();
  const pending: object[] = [contract];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    const { when, only, expression } = node as Record<string, unknown>;
    for (const value of [when, only, expression]) if (typeof value === 'string') conditions.add(value);
    for (const value of Object.values(node) as unknown[])
      if (typeof value === 'object' && value !== null) pending.push(value);
  }
  return conditions;
}
