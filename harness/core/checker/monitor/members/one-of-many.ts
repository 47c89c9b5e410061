/** A lifeline with members that no fan-out is over is the same member throughout a run. */
import { sentence, showAsIs } from '../../../base/secrets/index.ts';
import { messagesIn, nounOf, type Contract } from '../../../contract/index.ts';
import { perContract } from '../../matching/per-contract.ts';
import type { Violation } from '../../../verdict/index.ts';
import type { MatchedEvent } from '../../matching/matcher.ts';
import { lifelineAt, messageAt, pathTo, repeats, scopeOf } from './layout.ts';
import { addressOf, memberAt, type Cast } from './nodes.ts';
import { nameMessage, violationOf } from './texts.ts';
import type { Loop } from '../../algebra/paths.ts';
import { starterOf } from './starters.ts';

/** An event, the message that it was consumed as, and the members of the fan-outs around that. */
export interface Consumed {
  readonly event: MatchedEvent;
  readonly message: number;
  readonly cast: Cast;
}

/** The messages of a lifeline that no fan-out over it contains. */
export const messagesAsOne = (contract: Contract, lifeline: number): number[] =>
  messagesIn(contract.term).filter((message) => {
    const { from, to } = messageAt(contract, message);
    return [from, to].includes(lifeline) && scopeOf(contract, message).every((one) => one.lifeline !== lifeline);
  });

/** The innermost loop that repeats the first of those messages, if there is one. */
export const choosingLoops = (contract: Contract, lifeline: number): Loop[] =>
  messagesAsOne(contract, lifeline)
    .slice(0, 1)
    .flatMap((first) => pathTo(contract, first).filter(repeats).slice(-1))
    .flatMap(({ node }) => (node.kind === 'loop' ? node : []));

/** The loops without bounds whose iterations choose among members. A label that was not read may ask for all of them. */
export const loopsOverMembers = perContract((contract) =>
  contract.lifelines.flatMap((lifeline, index) => {
    const { members = [] } = lifeline;
    if (members.length < 2 || starterOf(contract).lifeline === index) return [];
    return choosingLoops(contract, index).flatMap((loop) =>
      loop.fragment === null || (loop.max ?? loop.each) !== undefined
        ? []
        : { lifeline, loop, fragment: loop.fragment },
    );
  }),
);

/** By lifeline: its first message if a loop repeats that, and whether it is only inside fan-outs. */
const usesOf = perContract((contract) =>
  contract.lifelines.map((_, lifeline) => {
    const own = messagesAsOne(contract, lifeline);
    return {
      choosing: choosingLoops(contract, lifeline).length > 0 ? own[0] : undefined,
      isPerCopy: own.every((message) => scopeOf(contract, message).length > 0),
    };
  }),
);

/** Each iteration of a loop may choose another member, and so may each copy of a fan-out. */
export function checkOneOfMany(contract: Contract, events: readonly Consumed[]): Violation[] {
  const chosen = new Map<string, Set<string>>();
  const check = (event: Consumed, end: 'from' | 'to'): Violation[] => {
    const lifeline = messageAt(contract, event.message)[end] ?? -1;
    const member = memberAt(contract, event.event, lifeline, end);
    const use = usesOf(contract)[lifeline];
    if (member === undefined || use === undefined || event.cast.get(lifeline) === member) return [];
    const name = `${lifeline} ${use.isPerCopy ? addressOf(event.cast) : ''}`;
    const known = chosen.getOrInsertComputed(name, () => new Set([event.cast.get(lifeline) ?? member]));
    if (event.message === use.choosing) known.add(member);
    return known.has(member) ? [] : [otherMember(contract, event, lifeline, [[...known].at(-1) ?? '', member])];
  };
  return events.flatMap((event) => [...check(event, 'from'), ...check(event, 'to')]).slice(0, 1);
}

/** The violation of an event that has the second of these members, where its run has the first. */
export function otherMember(
  contract: Contract,
  event: Omit<Consumed, 'cast'>,
  lifeline: number,
  members: readonly [string, string],
): Violation {
  const { label } = lifelineAt(contract, lifeline);
  const noun = showAsIs(nounOf(lifelineAt(contract, lifeline)));
  const verb = messageAt(contract, event.message).to === lifeline ? 'went to' : 'came from';
  const fact = sentence`${nameMessage(contract, event.message)} ${verb} ${showAsIs(members[1])}, but ${showAsIs(label)} is ${showAsIs(members[0])} in this run`;
  const text = sentence`${fact}; if every ${noun} takes part, put its arrows in "loop for each ${noun}", and if any may, list them under \`participants\``;
  return violationOf(contract, 'unexpected', event, { members, text });
}
