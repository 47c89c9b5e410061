/** Reduces a diagram to its steps: where each kind of request is drawn, how often, and which sequences form a run. */
import {
  childrenOf,
  messagesIn,
  nodesOf,
  type Contract,
  type ContractMessage,
  type Node,
} from '../../../core/contract/index.ts';
import { perContract } from '../../../core/checker/matching/per-contract.ts';
import { callOfReply } from '../../../core/checker/matching/reply-limits.ts';
import type { JoinOptions, Place, RequestSummary, Step } from './types.ts';

/** A place, and the message that is drawn there. */
interface DrawnPlace extends Place {
  readonly message: number;
}

/** The place of each message. */
const drawnPlaces = perContract(({ term, messages, unordered }): readonly DrawnPlace[] => {
  const blocks = nodesOf(term).filter(({ kind }) => kind === 'loop' || kind === 'par' || kind === 'concurrent');
  const ranges = [...blocks.map(messagesIn), ...unordered];
  return messages.map(({ index }) => {
    const around = [index, ...ranges.filter((range) => range.includes(index)).flat()];
    return { message: index, first: Math.min(...around), last: Math.max(...around) };
  });
});

const stepsOf = perContract(() => new Map<string, Step>());

/** The step of the requests that match these messages. */
export function stepOf(contract: Contract, messages: readonly ContractMessage[]): Step {
  const indexes = messages.map(({ index }) => index);
  return stepsOf(contract).getOrInsertComputed(indexes.join(), () => {
    const places = indexes.flatMap((index) => drawnPlaces(contract)[index] ?? []);
    const [first, last] = [Math.min(...places.map((one) => one.first)), Math.max(...places.map((one) => one.last))];
    const [min, max] = countsIn(contract.term, new Set(indexes));
    const mayEndEarlier = nodesOf(contract.term).some(
      (node) => node.kind === 'break' && messagesIn(node).some((message) => message < last),
    );
    return { first, last, places, min: mayEndEarlier ? 0 : min, max: max * (1 + (messages[0]?.retry?.max ?? 0)) };
  });
}

/** The fewest and the most of these messages in one pass through a node. */
function countsIn(node: Node, messages: ReadonlySet<number>): readonly [number, number] {
  if (node.kind === 'message') return messages.has(node.message) ? [1, 1] : [0, 0];
  const parts = childrenOf(node).map((child) => countsIn(child, messages));
  const [mins, maxes] = [parts.map(([min]) => min), parts.map(([, max]) => max)];
  if (node.kind === 'alt') return [node.optional ? 0 : Math.min(...mins), Math.max(0, ...maxes)];
  const [min, max] = [mins.reduce((sum, one) => sum + one, 0), maxes.reduce((sum, one) => sum + one, 0)];
  if (node.kind === 'loop') return [min * node.min, max === 0 ? 0 : max * (node.max ?? Infinity)];
  return [node.kind === 'seq' || node.kind === 'par' || node.kind === 'guarded' ? min : 0, max];
}

/** The places of a request that fit its reply. Each reply arrow belongs to the nearest of the `calls` above it. */
export function placesOf(
  contract: Contract,
  calls: readonly ContractMessage[],
  replies: readonly ContractMessage[],
): Place[] {
  const answered = replies.map((reply) => reply.replyOf ?? calls.findLast(({ index }) => index < reply.index)?.index);
  const isAnswered = ({ index }: ContractMessage): boolean =>
    contract.messages.some((one) => callOfReply(one) === index);
  const fitting = calls.filter((call) => answered.includes(call.index) || !isAnswered(call));
  return (fitting.length > 0 ? fitting : calls).flatMap(({ index }) => drawnPlaces(contract)[index] ?? []);
}

/** The messages of a step, and those that are drawn between each of them and its reply. */
export function messagesOf(contract: Contract, { places }: Step): ContractMessage[] {
  const calls = drawnPlaces(contract).filter((place) => places.includes(place));
  return calls.flatMap(({ message }) => {
    const reply = contract.messages.findLast((one) => callOfReply(one) === message);
    return contract.messages.slice(message, Math.max(message, reply?.index ?? 0) + 1);
  });
}

/**
 * Returns the test for whether requests form one run. It reads only the order of the steps that the recording has, so it
 * chooses between splits and decides no verdict.
 */
export function runTestOf(contract: Contract, all: readonly RequestSummary[]): NonNullable<JoinOptions['isRun']> {
  const recorded = new Set([...new Set(all.flatMap(({ steps }) => steps))].flatMap(({ places }) => places));
  return (requests) => {
    const word = requests.flatMap(({ steps, places }) => steps.map((step, at) => (at === 0 && places) || step.places));
    // The positions in `word` at which the node can end, if it starts at one of `starts`.
    const endsOf = (starts: readonly number[], node: Node): readonly number[] => {
      if (node.kind === 'message') {
        const place = drawnPlaces(contract)[node.message];
        if (place === undefined || !recorded.has(place)) return starts;
        return starts.flatMap((at) => (word[at]?.includes(place) === true ? [at + 1] : []));
      }
      const children = starts.length === 0 ? [] : childrenOf(node);
      if (node.kind === 'seq' || node.kind === 'guarded') return children.reduce(endsOf, starts);
      const once = (from: readonly number[]): number[] => children.flatMap((child) => endsOf(from, child));
      const ends = new Set(node.kind === 'alt' && !node.optional ? once(starts) : [...starts, ...once(starts)]);
      if (node.kind === 'loop' || node.kind === 'par')
        for (const end of ends) for (const next of once([end])) ends.add(next);
      return [...ends];
    };
    return endsOf([0], contract.term).includes(word.length);
  };
}
