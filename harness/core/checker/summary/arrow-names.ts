import { sentence, showAsIs, type ShownText } from '../../base/secrets/index.ts';
import { placeName, type Contract, type DrawnArrow } from '../../contract/index.ts';
import { subjectOf } from '../../verdict/index.ts';

/** The most arrows that one warning names. */
export const NAMED_MAX = 5;
const WARNINGS_MAX = 10;

/** Names an arrow in a warning: `line 18 "bind pod"`. */
export const arrowText = (contract: Contract, arrow: DrawnArrow | undefined): ShownText =>
  sentence`${showAsIs(placeName(contract, arrow))}${arrow === undefined || arrow.text === '' ? '' : sentence` "${showAsIs(arrow.text)}"`}`;

/** Names the arrow of a contract message. */
export const messageText = (contract: Contract, message: number | undefined): ShownText =>
  arrowText(contract, contract.drawn[contract.messages[message ?? -1]?.drawn ?? -1]);

/** Names the first few of these arrows, in diagram order. */
export function arrowsText(contract: Contract, arrows: readonly number[]): string {
  const names = arrows.toSorted((a, b) => a - b).map((arrow) => arrowText(contract, contract.drawn[arrow]));
  return firstOf(names, NAMED_MAX);
}

/** Lists the first few names, and says how many more there are. */
export const firstOf = (names: readonly string[], max: number, and = ' and'): string =>
  `${names.slice(0, max).join(', ')}${names.length > max ? `${and} ${names.length - max} more` : ''}`;

/** Keeps the first few warnings of one kind, and says how many more there are. */
export const truncated = (remarks: readonly string[]): readonly string[] =>
  remarks.length <= WARNINGS_MAX
    ? remarks
    : [...remarks.slice(0, WARNINGS_MAX), `and ${remarks.length - WARNINGS_MAX} more like these`];

/** `once`, or `3 times`. */
export const timesText = (count: number): string => (count === 1 ? 'once' : `${count} times`);

/** The subjects of a note about these arrows. */
export const arrowSubjects = ({ drawn }: Contract, arrows: readonly number[]): string[] => [
  ...new Set(arrows.map((arrow) => subjectOf(drawn[arrow]))),
];

/** The subjects of a note about the arrow of this message. */
export const messageSubjects = (contract: Contract, message: number | undefined): string[] =>
  arrowSubjects(contract, [contract.messages[message ?? -1]?.drawn ?? -1]);
