/** Reads a dashed arrow that skips layers, as from a repository to the user, as the reply to the outer call. */
import {
  messagesIn,
  nodesOf,
  readStatusRule,
  type Contract,
  type ContractMessage,
} from '../../../../core/contract/index.ts';
import { maxOccurrences } from '../../../../core/checker/matching/reply-limits.ts';
import { arrowIndexOf } from '../../../../core/checker/planning/arrow-index.ts';
import { directionKey, type Observations } from '../observations.ts';

/** Returns the contract with these arrows as replies. An arrow that some event may stand for stays as it is. */
export function withOuterReplies(contract: Contract, seen: Observations): Contract {
  const { messages: drawn } = arrowIndexOf(contract);
  const changed = new Map<number, ContractMessage>();
  for (const [at, message] of drawn.entries()) {
    const { index, kind, from, to } = message;
    const { style, text = '' } = contract.drawn[message.drawn] ?? {};
    if (kind !== 'send' || style !== 'dashed' || from === to || contract.bound?.includes(message.drawn) === true)
      continue;
    if (seen.matched.has(index) || seen.unmatchedDirections.has(directionKey(from, to))) continue;
    const status = readStatusRule(text);
    // An untraced service may well reach a person by itself, as a mailer does.
    if (status === undefined && !seen.instrumented.has(from) && contract.lifelines[to ?? -1]?.isActor === true)
      continue;
    const earlier = drawn.slice(0, at).map((one) => changed.get(one.index) ?? one);
    const call = outerCall(contract, earlier, message);
    if (call === undefined || !seen.called.has(call.index)) continue;
    // A server that the client visits itself after a redirect answers that visit, as with a sign-in page.
    if (seen.redirecting.has(call.to) && seen.entered.has(from)) continue;
    const match = { ...(status && { status }), inside: { kind: 'free' } } as const;
    changed.set(call.index, { ...call, kind: 'call' });
    changed.set(index, { ...message, kind: 'reply', from: call.to, replyOf: call.index, keyed: call.keyed, match });
    // The calls that the reply unwinds must end before it.
    for (const inner of earlier)
      if (
        inner.index > call.index &&
        inner.from === call.to &&
        inner.kind !== 'reply' &&
        inner.match.inside.kind === 'caller'
      )
        changed.set(inner.index, {
          ...inner,
          match: { ...inner.match, inside: { kind: 'caller', call: inner.match.inside.call ?? call.index } },
        });
  }
  if (changed.size === 0) return contract;
  const messages = contract.messages.map((message) => {
    const { index, entry } = message;
    const base = changed.get(entry?.of ?? index);
    return base === undefined ? message : { ...base, index, ...(entry && { entry }) };
  });
  return { ...contract, messages };
}

/** Follows the open calls back from the arrow's sender, to the one that its receiver made. */
function outerCall(
  { term, drawn }: Contract,
  earlier: readonly ContractMessage[],
  reply: ContractMessage,
): ContractMessage | undefined {
  const isOnPath = ({ index }: ContractMessage): boolean => maxOccurrences(term, new Set([index, reply.index])) > 1;
  const isOpen = (call: ContractMessage): boolean =>
    drawn[call.drawn]?.style === 'solid' &&
    call.oneWay !== true &&
    isOnPath(call) &&
    !earlier.some((one) => one.replyOf === call.index && isOnPath(one) && !endsInBreak(term, one, reply));
  let callee = reply.from;
  for (const call of earlier.toReversed()) {
    if (call.to !== callee || call.from === callee || !isOpen(call)) continue;
    if (call.from === reply.to) return callee === reply.from ? undefined : call;
    callee = call.from;
  }
  return undefined;
}

/** Whether a `break` holds the first message but not the second, so that no run has both. */
const endsInBreak = (term: Contract['term'], one: ContractMessage, other: ContractMessage): boolean =>
  nodesOf(term).some(
    (node) => node.kind === 'break' && messagesIn(node).includes(one.index) && !messagesIn(node).includes(other.index),
  );
