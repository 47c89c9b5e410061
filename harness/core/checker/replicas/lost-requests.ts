/** Where answers are counted, a message to a member may be lost. The member then cannot act on it. */
import type { Contract } from '../../contract/index.ts';
import { groupBy, groupsOf } from '../../base/collections/index.ts';
import { mayRepeat } from '../algebra/paths.ts';
import type { VisitContext } from './count-answers.ts';
import { nameMessage, violationOf, type Finding } from './findings.ts';
import { areAlternatives, isCounted, messageAt, pathsAround, type PlacedFanOut } from './layout.ts';
import type { Consumed, Visit } from './visits.ts';

type Copy = readonly Consumed[];

/** A member sends nothing below a message that its copy never received. */
export const nothingFollowsLoss = ({ contract, visit: { fanOut, copies } }: VisitContext): Finding[] =>
  [...copies].flatMap(([member, copy]) =>
    lostIn(contract, fanOut, copy).flatMap((lost) =>
      sentBelow(contract, lost, copy)
        .slice(0, 1)
        .map((next) => findingOf(contract, member, next, lost)),
    ),
  );

/** An answer without a link counts for a round that reached its member, so there must be enough of those. */
export function answersFitRounds(contract: Contract, fanOut: PlacedFanOut, visits: readonly Visit[]): Finding[] {
  const byMember = groupBy(
    visits.flatMap(({ copies }) => [...copies]),
    ([member]) => member,
  );
  return [...byMember].flatMap(([member, own]) => {
    const copies = own.map(([, copy]) => copy);
    const losses = copies.flatMap((copy) => lostIn(contract, fanOut, copy).filter((one) => one === copy[0]));
    const lost = losses.at(-1);
    if (lost === undefined) return [];
    const extra = oncePerCopy(contract, fanOut, sentBelow(contract, lost, copies.flat())).flatMap(
      (same) => same[copies.length - losses.length] ?? [],
    );
    return extra.slice(0, 1).map((next) => findingOf(contract, member, next, lost));
  });
}

/** Groups of events, of which a copy has at most one: those of an arrow outside loops, or of two alternatives. */
function oncePerCopy(contract: Contract, fanOut: PlacedFanOut, events: readonly Consumed[]): Copy[] {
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

const isLost = ({ event }: Consumed): boolean => event.sourced.event.kind === 'lost';

/** The messages to the member that were lost, and not sent again with success. */
const lostIn = (contract: Contract, fanOut: PlacedFanOut, copy: Copy): Consumed[] =>
  (isCounted(fanOut) ? copy : [])
    .filter((one) => isLost(one) && messageAt(contract, one.message).to === fanOut.lifeline)
    .filter((one) => !copy.some((other) => other.message === one.message && !isLost(other)));

const sentBelow = (contract: Contract, lost: Consumed, events: readonly Consumed[]): Consumed[] =>
  events.filter(
    ({ message }) =>
      message > lost.message && messageAt(contract, message).from === messageAt(contract, lost.message).to,
  );

function findingOf(contract: Contract, member: string, next: Consumed, lost: Consumed): Finding {
  const text = `${member} sent ${nameMessage(contract, next.message)}, but never got ${nameMessage(contract, lost.message)}`;
  const violation = violationOf(
    contract,
    'out-of-order',
    { ...next, after: lost.message },
    { members: [member], text },
  );
  return { violation, status: 'certain' };
}
