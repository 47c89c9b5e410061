/** What the monitor records of each event, for the rules between runs. */
import { nodesOf, type Contract } from '../../contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { perContract } from '../matching/per-contract.ts';

const itemNamesOf = perContract(({ term }: Contract) =>
  nodesOf(term).flatMap((node) => (node.kind === 'loop' ? (node.each ?? []) : [])),
);

/** An event that a run has consumed as this message. `contract` has its loops as they are drawn. */
export const stepOf = (contract: Contract, { sourced, values }: MatchedEvent, arrow: number): RunStep => ({
  sourced,
  arrow,
  hasKey: contract.key.every((name) => values.has(name)),
  item: itemNamesOf(contract)
    .flatMap((name) => values.get(name) ?? [])
    .join('\n'),
});

type RunStep = NonNullable<InstanceVerdict['steps']>[number];
