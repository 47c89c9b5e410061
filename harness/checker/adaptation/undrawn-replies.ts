/**
 * Every span has a reply, but a diagram may draw one call twice and the reply only once. The reply to the other call would then
 * look like a repetition of the drawn one.
 */
import { childrenOf, nodesOf, type Node } from '../../contract/index.ts';
import { groupBy } from '../base/group-by.ts';
import { callsWithReplyArrow } from '../matching/reply-limits.ts';
import type { Batch, Draft } from './batch.ts';

/** The replies to calls that, by their position among equal calls, can only stand for an arrow without a reply. */
export function undrawnReplies({ plan: { contract } }: Batch, drafts: readonly Draft[]): Draft[] {
  const calls = drafts.filter(({ event, messages }) => event.kind === 'call' && messages.length > 0);
  if (calls.every(({ messages }) => messages.length === 1)) return [];
  const answered = callsWithReplyArrow(contract);
  const unanswered = new Set<Draft | undefined>();
  const keyOf = ({ event, messages }: Draft): string => [event.traceId, ...messages.map(({ index }) => index)].join();
  for (const group of groupBy(calls, keyOf).values()) {
    const arrows = new Set(group[0]?.messages.map(({ index }) => index));
    if (new Set([...arrows].map((arrow) => answered.has(arrow))).size < 2) continue;
    const rivals = calls.filter(
      ({ entry, messages }) => entry === group[0]?.entry && messages.some(({ index }) => arrows.has(index)),
    );
    if (rivals.length > group.length || nodesOf(contract.term).some(({ kind }) => kind === 'break')) continue;
    const [fromStart, fromEnd] = [false, true].map((isReversed) =>
      candidates(contract.term, arrows, group.length, isReversed),
    );
    for (const [at, call] of group.entries()) {
      const possible = [...(fromStart?.[at] ?? [])].filter((arrow) => fromEnd?.[group.length - 1 - at]?.has(arrow));
      if (possible.length > 0 && !possible.some((arrow) => answered.has(arrow))) unanswered.add(call);
    }
  }
  return drafts.filter(({ event, cause }) => event.kind === 'reply' && unanswered.has(cause));
}

type Positions = ReadonlySet<number>;

/** For each of `count` calls, the arrows that it may stand for, given only how many calls precede it. */
function candidates(term: Node, arrows: ReadonlySet<number>, count: number, isReversed: boolean): Set<number>[] {
  const found = Array.from({ length: count }, () => new Set<number>());
  const after = (node: Node, before: Positions): Positions => {
    if (node.kind === 'message') {
      if (!arrows.has(node.message)) return before;
      for (const at of before) found[at]?.add(node.message);
      return new Set([...before].flatMap((at) => (at < count ? [at + 1] : [])));
    }
    const parts = isReversed ? childrenOf(node).toReversed() : childrenOf(node);
    if (node.kind === 'seq') return parts.reduce((positions, part) => after(part, positions), before);
    const anyOf = (positions: Positions): number[] => parts.flatMap((part) => [...after(part, positions)]);
    if (node.kind === 'alt' && !node.optional) return new Set(anyOf(before));
    if (node.kind === 'alt' || node.kind === 'opt' || node.kind === 'guarded')
      return new Set([...before, ...anyOf(before)]);
    // The parts of any other fragment are allowed any number of times, in any order.
    const reached = new Set(before);
    for (const at of reached) for (const next of anyOf(new Set([at]))) reached.add(next);
    return reached;
  };
  after(term, new Set([0]));
  return found;
}
