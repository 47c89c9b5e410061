/** Reads which node an event has on a lifeline. */
import { foldName, memberParameter, type Contract } from '../../../contract/index.ts';
import { groupsOf } from '../../../base/collections/index.ts';
import { candidatesOfEvent, type MatchedEvent } from '../../matching/matcher.ts';
import { perContract } from '../../matching/per-contract.ts';
import { messageAt, scopeOf } from './layout.ts';

/** By lifeline: the member that it stands for. */
export type Cast = ReadonlyMap<number, string>;

export const NO_CAST: Cast = new Map();

type Reader = (event: MatchedEvent, end: 'from' | 'to') => string | undefined;

const readersOf = perContract(({ lifelines }) =>
  lifelines.map((lifeline): Reader => {
    if (lifeline.members === undefined) return () => undefined;
    const parameter = memberParameter(lifeline);
    // An attribute of a span that a member sends describes its peer.
    if (lifeline.group?.expression !== undefined)
      return ({ sourced, values }, end) => (end === 'from' && sourced.event.span ? undefined : values.get(parameter));
    const byFolded = new Map(lifeline.members.map((member) => [foldName(member), member]));
    const byName = new Map<string, string | null>();
    return ({ sourced: { event } }, end) =>
      byName.getOrInsertComputed(event[end], () => byFolded.get(foldName(event[end])) ?? null) ?? undefined;
  }),
);

/** The member at one end of an event, if that end is on a lifeline with members and the event names one. */
export const memberAt = (
  contract: Contract,
  event: MatchedEvent,
  lifeline: number | null,
  end: 'from' | 'to',
): string | undefined => readersOf(contract)[lifeline ?? -1]?.(event, end);

/** The member that an event has on a lifeline if it is this message. */
export function memberOn(
  contract: Contract,
  event: MatchedEvent,
  message: number,
  lifeline: number | null,
): string | undefined {
  const { from, to } = messageAt(contract, message);
  if (to === lifeline) return memberAt(contract, event, lifeline, 'to');
  return from === lifeline ? memberAt(contract, event, lifeline, 'from') : undefined;
}

/** The members that an event names as its first message. A second reply to one call matches none, but has one too. */
export function namedCast(contract: Contract, event: MatchedEvent): Cast {
  const message = candidatesOfEvent(event)[0] ?? event.rules?.second ?? event.rules?.failed[0];
  if (message === undefined) return NO_CAST;
  return new Map(
    scopeOf(contract, message).flatMap(({ lifeline }) => {
      const member = memberOn(contract, event, message, lifeline);
      return member === undefined ? [] : [[lifeline, member]];
    }),
  );
}

/** Names a copy. It is empty outside the fan-outs. */
export const addressOf = (cast: Iterable<readonly [number, string]>): string => [...cast].join('\n');

/** For each innermost copy: its own items, and those around it, in their order. */
export function byMember<Item>(items: readonly Item[], castOf: (item: Item) => Cast): { cast: Cast; items: Item[] }[] {
  const numbered = items.map((item, at) => ({ item, at, cast: castOf(item) }));
  const groups = new Map(groupsOf(numbered, ({ cast }) => addressOf(cast)).map((own) => [addressOf(own[0].cast), own]));
  const addressesAround = (cast: Cast): string[] => [...cast].map((_, depth, all) => addressOf(all.slice(0, depth)));
  const outer = new Set([...groups.values()].flatMap(([{ cast }]) => addressesAround(cast)));
  return [...groups]
    .filter(([address]) => !outer.has(address))
    .map(([address, [{ cast }]]) => {
      const own = [address, ...addressesAround(cast)].flatMap((one) => groups.get(one) ?? []);
      return { cast, items: own.sort((one, other) => one.at - other.at).map(({ item }) => item) };
    });
}
