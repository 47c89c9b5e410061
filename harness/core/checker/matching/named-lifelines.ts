/** Looks up the lifelines of a traced name. A group may have thousands of names, such as the ports of its clients. */
import { append } from '../../base/collections/index.ts';
import { foldName, type Contract } from '../../contract/index.ts';
import { perContract } from './per-contract.ts';

const NONE: readonly number[] = [];

/** The indexes of the lifelines that have this name, whatever their conditions. */
export const lifelinesNamed = (contract: Contract, name: string): readonly number[] =>
  byFoldedName(contract).get(foldName(name)) ?? NONE;

/**
 * One name for all nodes that an arrow cannot tell apart, such as `client-1` and `client-2`. Any other name stays as it
 * is. A fan-out must reach each of its members, so with one, no two nodes are alike.
 */
export function commonNameOf(contract: Contract, name: string): string {
  const lifelines = lifelinesNamed(contract, name);
  const [only] = lifelines.length === 1 ? lifelines : [];
  return commonNames(contract)[only ?? -1] ?? name;
}

const commonNames = perContract(({ lifelines, messages, fanOuts = [] }) => {
  const hasFanOuts = fanOuts.some(({ lifeline }) => lifelines[lifeline]?.members !== undefined);
  const comparesNames = hasFanOuts || messages.some(({ match }) => match.via !== undefined);
  return lifelines.map(({ members, group, traced }, index) => {
    const isPlain = group?.expression === undefined && traced.every(({ when }) => when === undefined);
    return members !== undefined && isPlain && !comparesNames ? `\n${index}` : undefined;
  });
});

const byFoldedName = perContract(({ lifelines }) => {
  const byName = new Map<string, number[]>();
  for (const [index, { traced }] of lifelines.entries())
    for (const name of new Set(traced.map((one) => foldName(one.name)))) append(byName, name, index);
  return byName;
});
