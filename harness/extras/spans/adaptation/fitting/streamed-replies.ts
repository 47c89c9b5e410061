/** Lets dashed arrows stand for server-sent events and WebSocket messages. */
import type { Contract, ContractMessage, Matcher } from '../../../../core/contract/index.ts';
import { asStreamMessage } from '../../../../core/checker/planning/arrow-index.ts';
import type { Observations } from '../observations.ts';

/**
 * A dashed arrow after a request compiles to its reply. If that request opens a stream or is sent on one, and any stream
 * message matches the arrow, the arrow stands for such a message in every instance. Returns the call of each such arrow.
 */
export function findStreamedReplies({ messages }: Contract, seen: Observations): ReadonlyMap<number, number> {
  return new Map(
    messages.flatMap(({ index, replyOf, match }) =>
      replyOf !== undefined && (seen.streamed.has(index) || drawsMessage(match)) && seen.streamed.has(replyOf)
        ? [[index, replyOf]]
        : [],
    ),
  );
}

/**
 * Whether the label is bare JSON, which always means a stream message, except for a JSON-RPC response, which is a
 * reply.
 */
const drawsMessage = ({ frame }: Matcher): boolean =>
  frame?.hasName === false && !frame.fields.some(({ path }) => /^\.(?:result|error)\b/u.test(path));

/** Returns the contract with these reply arrows compiled as one-way messages. */
export function withStreamedReplies(contract: Contract, callOf: ReadonlyMap<number, number>): Contract {
  if (callOf.size === 0) return contract;
  const messages = contract.messages.map((message): ContractMessage => {
    if (!callOf.has(message.entry?.of ?? message.index)) return message;
    const send = { ...message, kind: 'send' as const, match: asStreamMessage(message.match) };
    delete send.replyOf;
    return send;
  });
  return { ...contract, messages };
}
