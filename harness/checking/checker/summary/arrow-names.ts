import { placeName, type Contract, type DrawnArrow } from '../../../diagrams/contract/index.ts';

/** The most arrows that one warning names. */
export const NAMED_MAX = 5;

/** Names an arrow in a warning: `line 18 "bind pod"`. */
export const arrowText = (contract: Contract, arrow: DrawnArrow | undefined): string =>
  `${placeName(contract, arrow)}${arrow === undefined || arrow.text === '' ? '' : ` "${arrow.text}"`}`;

/** Names the arrow of a contract message. */
export const messageText = (contract: Contract, message: number | undefined): string =>
  arrowText(contract, contract.drawn[contract.messages[message ?? -1]?.drawn ?? -1]);

/** Names the first few of these arrows, in diagram order. */
export function arrowsText(contract: Contract, arrows: readonly number[]): string {
  const named = arrows
    .toSorted((a, b) => a - b)
    .slice(0, NAMED_MAX)
    .map((arrow) => arrowText(contract, contract.drawn[arrow]));
  return `${named.join(', ')}${arrows.length > NAMED_MAX ? ` and ${arrows.length - NAMED_MAX} more` : ''}`;
}
