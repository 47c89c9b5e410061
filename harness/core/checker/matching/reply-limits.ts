import { callsOfReply, childrenOf, type Contract, type ContractMessage, type Node } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { enclosingLoops } from '../algebra/paths.ts';
import { perContract } from './per-contract.ts';

/**
 * For each reply message, the most replies that its call may get. A reply in a loop that does not contain its call has
 * no limit and is left out.
 */
export const replyLimits = perContract(computeReplyLimits);

function computeReplyLimits(contract: Contract): ReadonlyMap<number, number> {
  const loops = enclosingLoops(contract.term);
  const around = (message: number): readonly unknown[] => loops.get(message) ?? [];
  const answersOf = new Map<number, number[]>();
  const callsOf = contract.messages.map((message): readonly number[] => {
    const { index, entry } = message;
    const calls = answerableBy(message);
    const isBound =
      entry === undefined && calls.every((call) => around(index).every((loop) => around(call).includes(loop)));
    if (isBound) for (const call of calls) answersOf.set(call, [...(answersOf.get(call) ?? []), index]);
    return isBound ? calls : [];
  });
  const most = new Map(
    [...answersOf].map(([call, answers]) => [
      call,
      answers.length === 1 ? 1 : maxOccurrences(contract.term, new Set(answers)),
    ]),
  );
  const bound = new Map<number, number>();
  for (const { index, entry } of contract.messages) {
    const calls = callsOf[entry?.of ?? index] ?? [];
    if (calls.length > 0) bound.set(index, Math.max(...calls.map((call) => most.get(call) ?? 1)));
  }
  return bound;
}

/** The calls whose reply an arrow may be, whether it is dashed or solid. */
export const answerableBy = (message: ContractMessage): readonly number[] =>
  message.replyOf === undefined ? (message.match.orReply?.calls ?? []) : callsOfReply(message);

/** The call that a reply arrow answers. For a solid arrow, that is the nearest of its possible calls. */
export const callOfReply = (message: ContractMessage | undefined): number | undefined =>
  message?.replyOf ?? message?.match.orReply?.calls?.[0];

/** The calls that have a reply arrow. */
export const callsWithReplyArrow = ({ messages }: Contract): ReadonlySet<number> =>
  new Set(messages.flatMap(callsOfReply));

/**
 * Whether the call matches only arrows without a reply. Such a call closes immediately, so its effects belong to the
 * enclosing call.
 */
export const closesImmediately = (call: readonly number[], answered: ReadonlySet<number>): boolean =>
  call.length > 0 && !call.some((message) => answered.has(message));

/** The most of these messages that can occur if every loop runs once. */
export function maxOccurrences(node: Node, messages: ReadonlySet<number>): number {
  if (node.kind === 'message') return messages.has(node.message) ? 1 : 0;
  const parts = childrenOf(node).map((part) => maxOccurrences(part, messages));
  return node.kind === 'alt' ? Math.max(0, ...parts) : parts.reduce((sum, part) => sum + part, 0);
}

/**
 * What an event matches: only reply arrows with a limit per call (`bound`), those and other messages (`either`), or
 * only other messages (`any`).
 */
export type ReplyLimit = 'bound' | 'either' | 'any';

export function replyLimitOf(messages: readonly number[], bound: ReadonlyMap<number, number>): ReplyLimit {
  if (!messages.some((message) => bound.has(message))) return 'any';
  return messages.every((message) => bound.has(message)) ? 'bound' : 'either';
}

/** The ends of a message, as bits. */
export const SEND = 1;
export const RECEIPT = 2;
const BOTH_ENDS = SEND | RECEIPT;

/** The ends that an event records, as bits. */
export function recordedEnds({ point }: { readonly point?: TraceEvent['point'] | undefined }): number {
  if (point === 'send') return SEND;
  return point === 'receive' ? RECEIPT : BOTH_ENDS;
}
