/** Where answers are counted, a message to a member may be lost. The member then cannot act on it. */
import type { Contract } from '../../contract/index.ts';
import { groupsOf } from '../../base/collections/index.ts';
import type { VisitContext } from './count-answers.ts';
import { nameMessage, violationOf, type Finding } from './findings.ts';
import { isCounted, isSequenced, messageAt, type PlacedFanOut } from './layout.ts';
import { oncePerCopy, type Copy, type Rounds } from './rounds.ts';
import type { Consumed } from './visits.ts';

/** A member sends nothing below a message that its copy never received. */
export const nothingFollowsLoss = ({ contract, visit: { fanOut, copies } }: VisitContext): Finding[] =>
  [...copies].flatMap(([member, copy]) =>
    lostIn(contract, fanOut, copy).flatMap((lost) =>
      copy
        .filter((next) => isSentBelow(contract, lost, next))
        .slice(0, 1)
        .map((next) => findingOf(contract, member, next, lost)),
    ),
  );

/** An answer without a link counts for a round that reached its member, so there must be enough of those. */
export function answersFitRounds(contract: Contract, { fanOut, member, copies }: Rounds): Finding[] {
  const lostByCopy = copies.map((copy) => lostIn(contract, fanOut, copy)).filter((lost) => lost.length > 0);
  if (lostByCopy.length === 0) return [];
  const findings = oncePerCopy(contract, fanOut, copies.flat()).flatMap((answers) => {
    const kinds = groupsOf(answers, ({ message }) => message);
    const prevents = (lost: Consumed): boolean => kinds.every(([answer]) => isSentBelow(contract, lost, answer));
    const losses = lostByCopy.flatMap((lost) => lost.find(prevents) ?? []);
    const extra = answers[copies.length - losses.length];
    return extra === undefined ? [] : losses.slice(-1).map((lost) => findingOf(contract, member, extra, lost));
  });
  return findings.slice(0, 1);
}

const isLost = ({ event }: Consumed): boolean => event.sourced.event.kind === 'lost';

/** The messages to the member that were lost, and not sent again with success. */
const lostIn = (contract: Contract, fanOut: PlacedFanOut, copy: Copy): Consumed[] =>
  (isCounted(fanOut) ? copy : [])
    .filter((one) => isLost(one) && messageAt(contract, one.message).to === fanOut.lifeline)
    .filter((one) => !copy.some((other) => other.message === one.message && !isLost(other)));

const isSentBelow = (contract: Contract, lost: Consumed, { message }: Consumed): boolean =>
  isSequenced(contract, lost.message, message) &&
  messageAt(contract, message).from === messageAt(contract, lost.message).to;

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
