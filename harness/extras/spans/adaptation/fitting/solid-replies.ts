/** Reads a solid prose arrow back to the caller as the reply, if the spans show no call that it could stand for. */
import type { Contract, ContractMessage } from '../../../../core/contract/index.ts';
import { maxOccurrences } from '../../../../core/checker/matching/reply-limits.ts';
import { arrowIndexOf } from '../../../../core/checker/planning/arrow-index.ts';
import { directionKey, type Observations } from '../observations.ts';

/**
 * Labels such as `onPaid(order)` and `order.paid` name an operation or a topic. Such an arrow is never read as a reply,
 * so it is reported if it is missing.
 */
const OPERATION_NAME = /^[\w.]+\(.*\)$|^\w+(?:[./]\w+)+$/u;

/** For each solid arrow that stands for a reply, the call that it replies to. Both are message indexes. */
export function findSolidReplies(contract: Contract, seen: Observations): ReadonlyMap<number, number> {
  const callOf = new Map<number, number>();
  const isUnanswered = (call: number, reply: number): boolean => {
    const others = [...callOf].flatMap(([other, its]) => (its === call ? [other] : []));
    return others.length === 0 || maxOccurrences(contract.term, new Set([...others, reply])) === 1;
  };
  for (const message of arrowIndexOf(contract).messages) {
    if (!isProse(contract, message) || seen.matched.has(message.index)) continue;
    if (seen.unmatchedDirections.has(directionKey(message.from, message.to))) continue;
    const call = message.match.orReply?.calls?.find((one) => seen.called.has(one) && isUnanswered(one, message.index));
    if (call !== undefined) callOf.set(message.index, call);
  }
  return callOf;
}

/**
 * Whether a solid arrow is only prose, and so may be read as a reply. This excludes an arrow with a status code, which
 * already matches replies, and an arrow with a binding entry or an operation name.
 */
function isProse({ bound, drawn: arrows }: Contract, { drawn, match: { orReply } }: ContractMessage): boolean {
  const kind = orReply?.status?.kind;
  return (
    (kind === undefined || kind === 'success' || kind === 'error') &&
    bound?.includes(drawn) !== true &&
    !OPERATION_NAME.test(arrows[drawn]?.text.trim() ?? '')
  );
}

/** Returns the contract with these arrows compiled as replies. */
export function withSolidReplies(contract: Contract, callOf: ReadonlyMap<number, number>): Contract {
  if (callOf.size === 0) return contract;
  const calls = new Set(callOf.values());
  const messages = contract.messages.map((message): ContractMessage => {
    const original = message.entry?.of ?? message.index;
    if (calls.has(original)) return { ...message, kind: 'call', match: withoutOrReply(message) };
    const replyOf = callOf.get(original);
    if (replyOf === undefined) return message;
    const status = message.match.orReply?.status;
    return {
      ...message,
      kind: 'reply',
      replyOf,
      keyed: contract.messages[replyOf]?.keyed === true,
      match: { ...(status === undefined ? {} : { status }), inside: { kind: 'free' } },
    };
  });
  return { ...contract, messages };
}

function withoutOrReply({ match }: ContractMessage): ContractMessage['match'] {
  const copy = { ...match };
  delete copy.orReply;
  return copy;
}
