/** Looks up the lifelines of a traced name. A group may have thousands of names, such as the ports of its clients. */
import { append } from '../../base/collections/index.ts';
import { foldName, type Contract } from '../../contract/index.ts';
import { perContract } from './per-contract.ts';

const NONE: readonly number[] = [];

/** The indexes of the lifelines that have this name, whatever their conditions. */
export const lifelinesNamed = (contract: Contract, name: string): readonly number[] =>
  byFoldedName(contract).get(foldName(name)) ?? NONE;

const byFoldedName = perContract(({ lifelines }) => {
  const byName = new Map<string, number[]>();
  for (const [index, { traced }] of lifelines.entries())
    for (const name of new Set(traced.map((one) => foldName(one.name)))) append(byName, name, index);
  return byName;
});
