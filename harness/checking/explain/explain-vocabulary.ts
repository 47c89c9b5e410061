import type { Contract } from '../../core/contract/types.ts';
import { clean, lineName, lineNames, placeName } from '../../core/contract/walk-term.ts';

/** How the vocabulary read each arrow. */
export const readingLines = (contract: Contract): string[] =>
  contract.drawn.flatMap((arrow) =>
    (contract.readings ?? [])
      .filter(({ drawn }) => drawn === arrow.index)
      .map(({ text }) => `${placeName(contract, arrow)}  ${clean(arrow.text)}: ${text}`),
  );

/** What a run is, if runs follow objects. */
export function flowLines(contract: Contract): string[] | undefined {
  if (contract.flow?.unplayable !== undefined) return [contract.flow.unplayable];
  if (contract.flow?.start === undefined) return undefined;
  const { start, steps, isForEachPod, situations = [] } = contract.flow;
  const optional = [...steps.entries()].filter(([at, { isOptional }]) => at !== start && isOptional).map(([at]) => at);
  return [
    `${lineName(contract, start)} starts a run for its object, which follows ${isForEachPod ? 'each pod' : 'the first pods'}`,
    ...situations.map(({ line, name }) => `line ${line} names the situation: ${name}`),
    'failed requests, retries and further reports of state are skipped',
    ...(optional.length === 0 ? [] : [`a run may lack ${lineNames(contract, optional)}`]),
  ];
}
