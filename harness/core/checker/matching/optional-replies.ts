/** Finds the replies that need no arrow, because their call has no drawn reply on some path. */
import { mentionsError, mentionsSilence } from '../../base/words/index.ts';
import { groupsOf } from '../../base/collections/index.ts';
import { callsOfReply, childrenOf, isSharedReply, type Contract, type Node } from '../../contract/index.ts';
import { alignmentCandidates, type MatchedEvent } from './match-result.ts';
import { isUnsuccessful } from './outcome.ts';
import { perContract } from './per-contract.ts';
import { maxOccurrences } from './reply-limits.ts';
import { isGeneric, repeatsText } from './reply-texts.ts';

/** The calls that have a reply arrow on some paths, and none on others. */
export const partlyAnswered = perContract(({ term, messages }): ReadonlySet<number> => {
  const replies = messages.filter(({ entry }) => entry === undefined);
  return new Set(
    replies.flatMap(callsOfReply).filter((call) => {
      const own = replies.filter((reply) => callsOfReply(reply).includes(call));
      const after = answerAfter(term, call, new Set(own.map(({ index }) => index)));
      return after === 'open' || after === 'left';
    }),
  );
});

/** `open`: some path reaches the end of a node without a reply. `left`: some path leaves through a `break` without one. */
type Answer = 'answered' | 'open' | 'left';

/** What follows the call inside this node. Undefined if the node does not contain it. */
function answerAfter(node: Node, call: number, replies: ReadonlySet<number>): Answer | undefined {
  if (node.kind === 'message') return node.message === call ? 'open' : undefined;
  const parts = childrenOf(node);
  for (const [at, part] of parts.entries()) {
    const inner = answerAfter(part, call, replies);
    if (inner === undefined) continue;
    if (node.kind === 'seq') return inner === 'open' ? answerInSequence(parts.slice(at + 1), replies) : inner;
    if (inner === 'answered') return inner;
    return node.kind === 'break' ? 'left' : node.kind === 'loop' || node.kind === 'par' ? 'open' : inner;
  }
  return undefined;
}

const answerInSequence = (items: readonly Node[], replies: ReadonlySet<number>): Answer =>
  items.reduce<Answer>((answer, item) => (answer === 'open' ? answerIn(item, replies) : answer), 'open');

/** A reply in a loop counts as drawn, although the loop may be empty: such a call gets a stream of replies. */
function answerIn(node: Node, replies: ReadonlySet<number>): Answer {
  if (node.kind === 'message') return replies.has(node.message) ? 'answered' : 'open';
  if (node.kind === 'seq') return answerInSequence(node.items, replies);
  if (node.kind === 'guarded') return answerIn(node.body, replies);
  if (node.kind !== 'alt' && node.kind !== 'opt' && node.kind !== 'break')
    return maxOccurrences(node, replies) > 0 ? 'answered' : 'open';
  const answers = childrenOf(node).map((part) => answerIn(part, replies));
  if (answers.includes('left') || (node.kind === 'break' && answers.includes('open'))) return 'left';
  return node.kind === 'alt' && !node.optional && !answers.includes('open') ? 'answered' : 'open';
}

/** The replies that a fan-out over members counts. Leaving one out would change the count. */
const countedAnswers = perContract(({ fanOuts = [], lifelines }): ReadonlySet<number> => {
  const own = fanOuts.filter(({ lifeline }) => lifelines[lifeline]?.members !== undefined);
  return new Set(own.flatMap(({ counts }) => counts.flatMap(({ messages }) => messages)));
});

/** A contract, and the original of each message that it has copied for a value of an `each` loop. */
interface Expanded {
  readonly contract: Contract;
  readonly originals?: ReadonlyMap<number, number>;
}

/** The replies among these events that match a reply arrow, but may instead belong to a path without one. */
export function optionalReplies({ contract, originals }: Expanded, events: readonly MatchedEvent[]): MatchedEvent[] {
  const { messages } = contract;
  const partly = partlyAnswered(contract);
  // A reply below an `each` loop is not copied with its call, so it answers the original.
  const answered = (call: number): number => {
    const original = originals?.get(call) ?? call;
    return !partly.has(call) && partly.has(original) ? original : call;
  };
  const mayLackReply = (message: number): boolean => messages[message]?.kind === 'send' || partly.has(message);
  const calls = new Map<number, number[]>();
  for (const { index, sourced, messages: matched } of events)
    if (sourced.event.kind === 'call' && matched.map(answered).some(mayLackReply))
      calls.set(index, matched.map(answered).filter(mayLackReply));
  if (calls.size === 0) return [];
  const counted = countedAnswers(contract);
  const repeated = repeatedReplies(events);
  return events.filter((reply) => {
    const candidates = alignmentCandidates(reply);
    if (candidates.length === 0 || candidates.some((one) => messages[one]?.replyOf === undefined)) return false;
    if (candidates.every((one) => isSharedReply(contract, one))) return !repeated.has(reply);
    if (reply.sourced.event.kind !== 'reply' || candidates.some((one) => counted.has(one))) return false;
    const own = (reply.answers ?? [reply.call ?? reply.closes ?? -1]).flatMap((call) => calls.get(call) ?? []);
    return own.some((call) => !reply.messages.some((message) => isDecisive(contract, reply, message, call)));
  });
}

/** Each reply that found no open call, and the equal one before it. Neither can be left to another call. */
function repeatedReplies(events: readonly MatchedEvent[]): ReadonlySet<MatchedEvent | undefined> {
  const unlinked = events.filter(({ sourced: { event } }) => event.kind === 'reply' && event.replyTo === undefined);
  const equal = groupsOf(unlinked, ({ messages, sourced: { event } }) =>
    [event.from, event.to, ...messages].join('\n'),
  );
  return new Set(
    equal.flatMap((replies) =>
      replies.flatMap((reply, at) => ((reply.answers ?? reply.closes) === undefined ? [replies[at - 1], reply] : [])),
    ),
  );
}

/**
 * Whether a reply that matches `message` rules out the paths on which `call` has no reply. A drawn text always does,
 * since the event would otherwise vanish. A status decides the branch of its own call. If each branch draws the call again,
 * only a drawn error does.
 */
function isDecisive(contract: Contract, { sourced }: MatchedEvent, message: number, call: number): boolean {
  const { messages, drawn, term, fragments = [] } = contract;
  const reply = messages[message];
  if (reply?.replyOf === undefined) return false;
  if (repeatsText(contract, reply, sourced.event) && !isGeneric(sourced.event)) return true;
  const { status, httpStatus, when, label, words, branch } = reply.match;
  const isChecked = (status ?? httpStatus ?? when ?? label ?? words ?? branch?.only) !== undefined;
  const isError = isUnsuccessful(sourced.event);
  const namesError = isError && (isChecked || mentionsError(drawn[reply.drawn]?.text ?? ''));
  if (!callsOfReply(reply).includes(call))
    return namesError && maxOccurrences(term, new Set([call, reply.replyOf])) === 1;
  // Beside a branch such as `timeout`, the arrival of a reply is itself what the arrow checks.
  const around = fragments.find(({ operands }) => operands.some(({ arrows }) => arrows.includes(reply.drawn)));
  return isChecked || namesError || (!isError && around?.operands.some(({ text }) => mentionsSilence(text)) === true);
}
