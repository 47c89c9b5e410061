/** A loop around a counted fan-out gives each member several copies. An answer without a link may be of any of them. */
import type { Contract } from '../../contract/index.ts';
import { groupBy, groupsOf } from '../../base/collections/index.ts';
import { mayRepeat } from '../algebra/paths.ts';
import { areAlternatives, isCounted, pathsAround, type PlacedFanOut } from './layout.ts';
import type { Consumed, Visit } from './visits.ts';

export type Copy = readonly Consumed[];

/** The copies of one member, in order. */
export interface Rounds {
  readonly fanOut: PlacedFanOut;
  readonly member: string;
  readonly copies: readonly Copy[];
}

/** The rounds of each member. There are none if nothing is counted. */
export function roundsOf(fanOut: PlacedFanOut, visits: readonly Visit[]): Rounds[] {
  const all = isCounted(fanOut) ? visits.flatMap(({ copies }) => [...copies]) : [];
  const byMember = groupBy(all, ([member]) => member);
  return [...byMember].map(([member, own]) => ({ fanOut, member, copies: own.map(([, copy]) => copy) }));
}

/** Groups of events, of which a copy has at most one: those of an arrow outside loops, or of two alternatives. */
export function oncePerCopy(contract: Contract, fanOut: PlacedFanOut, events: readonly Consumed[]): Copy[] {
  const arrows = groupsOf(events, ({ message }) => message).filter(([{ message }]) => {
    const [, inside] = pathsAround(contract, fanOut, message);
    return !inside.slice(1).some(({ node }) => mayRepeat(node));
  });
  const pairs = arrows.flatMap((one) =>
    arrows
      .filter(([{ message }]) => areAlternatives(contract, one[0].message, message))
      .map((other) => [...one, ...other]),
  );
  return [...arrows, ...pairs];
}
