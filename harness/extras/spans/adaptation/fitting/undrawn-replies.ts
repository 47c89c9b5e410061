/**
 * Finds the replies that the diagram leaves out. Spans record a reply for every call, but a diagram may draw a call
 * twice and its reply only once. The second reply would otherwise be reported as a repetition.
 */
import { childrenOf, messagesIn, nodesOf, type Contract, type Node } from '../../../../core/contract/index.ts';
import type { Batch, Draft } from '../batch.ts';
import { answerableBy } from '../../../../core/checker/matching/reply-limits.ts';

/** The replies that no arrow can stand for, given the sequence of calls between their two participants. */
export function undrawnReplies({ plan: { contract } }: Batch, drafts: readonly Draft[]): Draft[] {
  const calls = drafts.filter(({ event, messages }) => event.kind === 'call' && messages.length > 0);
  if (calls.every(({ messages }) => messages.length === 1)) return [];
  if (nodesOf(contract.term).some(({ kind }) => kind === 'break')) return [];
  const unanswered = new Set<Draft | undefined>();
  for (const sent of Map.groupBy(calls, ({ event: { traceId, from } }) => [traceId, from].join('\0')).values()) {
    const isComplete = fitsPath(contract.term, arrowsOf(sent));
    for (const group of Map.groupBy(sent, ({ event }) => event.to).values())
      for (const call of unansweredIn(contract, group, isComplete)) unanswered.add(call);
  }
  return drafts.filter(({ event, cause }) => event.kind === 'reply' && unanswered.has(cause));
}

/** For each call, the messages that it matches. */
type Calls = readonly (readonly number[])[];

const arrowsOf = (calls: readonly Draft[]): Calls => calls.map(({ messages }) => messages.map(({ index }) => index));

const fitsPath = (term: Node, calls: Calls): boolean =>
  reachable(term, calls, false).get(END)?.has(calls.length) === true;

/**
 * The calls whose place in the diagram has no reply arrow. `isComplete` is false if the sender's calls fit no complete
 * path. Only the calls before each one then decide its place, so that the violation is reported at a call and not at a
 * reply.
 */
function unansweredIn({ term, messages }: Contract, calls: readonly Draft[], isComplete: boolean): Draft[] {
  const arrows = arrowsOf(calls);
  const [forward, backward] = [reachable(term, arrows, false), reachable(term, arrows.toReversed(), true)];
  /**
   * Whether some path through the diagram reaches `message` after `before` calls. `width` is 1 if the message is the
   * next call, and 0 if it is a reply.
   */
  const isPossible = (message: number, before: number, width: number): boolean =>
    forward.get(message)?.has(before) === true &&
    (!isComplete || backward.get(message)?.has(calls.length - before - width) === true);
  // `reachable` does not model the interleaving of `par` branches, so a call in a `par` is assumed to have its drawn
  // reply.
  const concurrent = new Set(nodesOf(term).flatMap((node) => (node.kind === 'par' ? messagesIn(node) : [])));
  const hasReply = (arrow: number): boolean =>
    concurrent.has(arrow) && messages.some(({ replyOf }) => replyOf === arrow);
  return calls.filter((_, at) => {
    if (arrows[at]?.every(hasReply) === true) return false;
    const possible = arrows[at]?.filter((arrow) => isPossible(arrow, at, 1)) ?? [];
    const replies = messages.filter((reply) => possible.some((arrow) => answerableBy(reply).includes(arrow)));
    const follows = (reply: number): boolean =>
      [...(forward.get(reply) ?? [])].some((before) => before > at && isPossible(reply, before, 0));
    return (arrows[at]?.length ?? 0) > 1 && !replies.some(({ index }) => follows(index));
  });
}

type Counts = ReadonlySet<number>;

const END = -1;

/** For each message and for the `END` of the diagram, how many of the calls may precede it. */
function reachable(term: Node, calls: Calls, isReversed: boolean): Map<number, Set<number>> {
  const found = new Map<number, Set<number>>();
  const arrows = new Set(calls.flat());
  const after = (node: Node, before: Counts): Counts => {
    if (node.kind === 'message') {
      const known = found.get(node.message) ?? new Set();
      for (const count of before) found.set(node.message, known.add(count));
      if (!arrows.has(node.message)) return before;
      return new Set(
        [...before].flatMap((count) => (calls[count]?.includes(node.message) === true ? [count + 1] : [])),
      );
    }
    const parts = isReversed ? childrenOf(node).toReversed() : childrenOf(node);
    if (node.kind === 'seq') return parts.reduce((counts, part) => after(part, counts), before);
    const anyOf = (counts: Counts): number[] => parts.flatMap((part) => [...after(part, counts)]);
    if (node.kind === 'alt' && !node.optional) return new Set(anyOf(before));
    if (node.kind === 'alt' || node.kind === 'opt' || node.kind === 'guarded')
      return new Set([...before, ...anyOf(before)]);
    // The parts of any other fragment are allowed any number of times, in any order.
    const reached = new Set(before);
    for (const count of reached) for (const next of anyOf(new Set([count]))) reached.add(next);
    return reached;
  };
  return found.set(END, new Set(after(term, new Set([0]))));
}
