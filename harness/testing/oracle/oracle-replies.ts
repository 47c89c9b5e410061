/** The naive oracle's model of calls without a drawn reply (docs/reference/outcomes.md), by listing paths. */
import { childrenOf, messagesIn, type Contract, type ContractMessage, type Node } from '../../core/contract/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';

interface Path {
  readonly messages: readonly number[];
  readonly hasBroken: boolean;
}

const EMPTY: Path = { messages: [], hasBroken: false };

/** The paths through a node, reduced to the `wanted` messages. A loop runs once. */
function pathsOf(node: Node, call: number, wanted: ReadonlySet<number>): Path[] {
  const own = messagesIn(node).filter((message) => wanted.has(message));
  const parts = childrenOf(node).map((part) => ({ part, paths: pathsOf(part, call, wanted) }));
  const any = parts.flatMap(({ paths }) => paths);
  switch (node.kind) {
    case 'message':
      return [{ messages: own, hasBroken: false }];
    case 'guarded':
      return any;
    case 'alt':
    case 'opt':
      return node.kind === 'opt' || node.optional ? [EMPTY, ...any] : any;
    case 'break':
      return [EMPTY, ...any.map(({ messages }) => ({ messages, hasBroken: true }))];
    case 'seq':
      return parts.reduce((heads, { paths }) => concatenate(heads, paths), [EMPTY]);
    case 'loop':
    case 'par':
    case 'critical':
    case 'concurrent': {
      // A reply in such a fragment, to a call above it, counts as drawn on every path.
      const inner = parts.find(({ part }) => messagesIn(part).includes(call));
      if (inner === undefined) return [{ messages: own, hasBroken: false }];
      const isScope = node.kind === 'loop' || node.kind === 'par';
      return inner.paths.map(({ messages, hasBroken }) => ({ messages, hasBroken: hasBroken && !isScope }));
    }
  }
}

function concatenate(heads: readonly Path[], tails: readonly Path[]): Path[] {
  const all = heads.flatMap((head) =>
    head.hasBroken ? [head] : tails.map((tail) => ({ ...tail, messages: [...head.messages, ...tail.messages] })),
  );
  return [...new Map(all.map((path) => [JSON.stringify(path), path])).values()];
}

function mayLackReply({ term, messages }: Contract, call: ContractMessage): boolean {
  if (call.kind !== 'call') return call.kind === 'send';
  const replies = messages.filter(({ replyOf }) => replyOf === call.index).map(({ index }) => index);
  const paths = pathsOf(term, call.index, new Set([call.index, ...replies]));
  return replies.length > 0 && paths.some((path) => path.messages.at(-1) === call.index && path.messages.length === 1);
}

function areAlternatives(node: Node, one: number, other: number): boolean {
  const parts = childrenOf(node);
  const [first, second] = [one, other].map((message) => parts.find((part) => messagesIn(part).includes(message)));
  return first === second ? first !== undefined && areAlternatives(first, one, other) : node.kind === 'alt';
}

/** Whether a reply that matches the arrows `replies`, to a call that matches `calls`, may also stand for no arrow. */
export function isOptionalReply(
  contract: Contract,
  { kind, status = 0 }: TraceEvent,
  { calls, replies }: Record<'calls' | 'replies', readonly ContractMessage[]>,
): boolean {
  if (kind !== 'reply' || replies.length === 0 || replies.some(({ replyOf }) => replyOf === undefined)) return false;
  const decides = ({ replyOf = -1, match }: ContractMessage, call: ContractMessage): boolean =>
    (match.status ?? match.label) !== undefined &&
    (replyOf === call.index || (status >= 400 && areAlternatives(contract.term, call.index, replyOf)));
  return calls.some((call) => mayLackReply(contract, call) && !replies.some((reply) => decides(reply, call)));
}
