/** A drawn `UNAVAILABLE` matches any HTTP reply. One that does not confirm it prevents a pass. */
import { groupsOf } from '../../base/collections/index.ts';
import { enclosingOperands } from '../../contract/index.ts';
import { eventPlace } from '../../trace/index.ts';
import type { Note } from '../../verdict/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { httpStatusOf } from '../matching/status.ts';
import { isStatusUnconfirmed } from '../matching/status-words.ts';
import { arrowSubjects, arrowText } from './arrow-names.ts';
import { countAll, timesTaken, type Findings } from './findings.ts';

/** One note for each such arrow that a run took with such a reply. */
export function unconfirmedStatusNotes(findings: Findings): Note[] {
  const { contract, inside } = findings;
  const unconfirmed = inside.flatMap((reply) =>
    reply.messages
      .filter((message) => isStatusUnconfirmed(contract, message, reply.sourced.event))
      .map((message) => ({ reply, arrow: contract.messages[message]?.drawn ?? -1 })),
  );
  return groupsOf(unconfirmed, ({ arrow }) => arrow).flatMap((own): Note[] => {
    const [{ arrow }] = own;
    const reply = takenReply(
      findings,
      arrow,
      own.map((one) => one.reply),
    );
    if (reply === undefined) return [];
    const found = `its reply (${eventPlace(reply.sourced)}) has HTTP status ${httpStatusOf(reply.sourced.event)}`;
    return [
      {
        kind: 'unread-value',
        text: `${arrowText(contract, contract.drawn[arrow])} names a gRPC status, but ${found}; draw the HTTP status`,
        subjects: arrowSubjects(contract, [arrow]),
      },
    ];
  });
}

/**
 * One of these replies, if a run needed it as the arrow. A reply that also fits another arrow was needed only if runs
 * went on in this branch, and the arrow has too few other replies.
 */
function takenReply(findings: Findings, arrow: number, replies: readonly MatchedEvent[]): MatchedEvent | undefined {
  const { contract, inside, tally } = findings;
  if (timesTaken(findings, arrow) === 0) return undefined;
  const withoutRival = replies.find(({ messages, sourced }) =>
    messages.every((message) => isStatusUnconfirmed(contract, message, sourced.event)),
  );
  if (withoutRival !== undefined) return withoutRival;
  const branch = enclosingOperands(contract.fragments ?? [])(arrow)[0]?.operand.arrows ?? [];
  const goesOn = branch.some((other) => other !== arrow && timesTaken(findings, other) > 0);
  const count = (events: readonly MatchedEvent[]): number =>
    countAll(
      events.map(({ sourced }) => sourced),
      tally,
    );
  const all = inside.filter(({ messages }) => messages.some((one) => contract.messages[one]?.drawn === arrow));
  return goesOn && timesTaken(findings, arrow) > count(all) - count(replies) ? replies[0] : undefined;
}
