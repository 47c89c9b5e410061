/** Keeps an arrow that names one operation well from also matching another that it only mentions. */
import type { Contract, ContractMessage } from '../../../../core/contract/index.ts';
import type { TraceEvent } from '../../../../core/trace/index.ts';
import { labelFit } from '../../../../core/checker/matching/content.ts';
import { BY_NAME, IN_FULL, type Fit } from '../../../../core/checker/matching/label-rule.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';

const fitsOf = perContract(({ messages }) => messages.map(({ match }) => labelFit(match)));

/** How well the label of one of the contract's messages fits an event. */
export const fitOf = (contract: Contract, { index }: ContractMessage, event: TraceEvent): Fit | null =>
  fitsOf(contract)[index]?.(event) ?? null;

/** How well a message's label fits an event that matches it. */
export const rankOf = (contract: Contract, message: ContractMessage, event: TraceEvent): number =>
  (message.match.asDrawn && fitOf(contract, message, event))?.rank ?? IN_FULL;

/**
 * Restricts each message to the events that fit it best. If a recording has both `findUser` and `find`, the arrow
 * `find user` means the first. `ranks` has the ranks that occur, by message index.
 */
export function withBestFits(contract: Contract, ranks: ReadonlyMap<number, ReadonlySet<number>>): Contract {
  if ([...ranks.values()].every(({ size }) => size < 2)) return contract;
  const messages = contract.messages.map((message) => {
    const { match, index, entry } = message;
    const seen = ranks.get(entry?.of ?? index);
    if (match.asDrawn === undefined || seen === undefined) return message;
    return {
      ...message,
      match: { ...match, asDrawn: { ...match.asDrawn, rankMin: Math.min(Math.max(...seen), BY_NAME) } },
    };
  });
  return { ...contract, messages };
}
