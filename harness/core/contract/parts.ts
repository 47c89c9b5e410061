/**
 * The parts of a contract. An engine other than the monitor has a `Record<Part, …>` that says what it does with each, so
 * a new field or kind of node does not compile until every engine has chosen.
 */
import type { Contract, ContractMessage, Lifeline, Matcher, Node } from './types.ts';
import { nodesOf } from './walk-term.ts';

type FieldOfAny<Union> = Union extends unknown ? keyof Union : never;

/** A field such as `rules` or `message.retry`, or a kind of node such as `term.par`. */
export type Part =
  | keyof Contract
  | `lifeline.${keyof Lifeline}`
  | `message.${keyof ContractMessage}`
  | `match.${keyof Matcher}`
  | `node.${FieldOfAny<Node>}`
  | `term.${Node['kind']}`;

/** The parts that a contract uses. A field that is false or an empty list is not used. */
export function partsOf(contract: Contract): ReadonlySet<Part> {
  const names = [
    ...usedFields('', contract),
    ...contract.lifelines.flatMap((lifeline) => usedFields('lifeline.', lifeline)),
    ...contract.messages.flatMap((message) => usedFields('message.', message)),
    ...contract.messages.flatMap(({ match }) => usedFields('match.', match)),
    ...nodesOf(contract.term).flatMap((node) => [`term.${node.kind}`, ...usedFields('node.', node)]),
  ];
  // `Object.entries` loses the type of the keys.
  return new Set(names as Part[]);
}

/** Rows of an engine's table that share one choice. */
export const forParts = <const Choice, Name extends Part>(
  choice: Choice,
  parts: readonly Name[],
): Record<Name, Choice> => Object.fromEntries(parts.map((part) => [part, choice])) as Record<Name, Choice>;

const usedFields = (prefix: string, owner: object): string[] =>
  Object.entries(owner)
    .filter(([, value]) => !isUnset(value))
    .map(([field]) => prefix + field);

const isUnset = (value: unknown): boolean =>
  value === undefined || value === false || (Array.isArray(value) && value.length === 0);
