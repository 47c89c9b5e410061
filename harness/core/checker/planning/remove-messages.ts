/** Removes unobservable messages from a compiled contract. Message indexes stay the same. */
import type { Contract, ContractMessage, ContractNote, Matcher, Node } from '../../contract/index.ts';
import type { Unobservable } from './unobservable.ts';

const EMPTY: Node = { kind: 'seq', items: [] };
const NEVER: Matcher = { when: 'false', inside: { kind: 'free' } };

/** Returns a contract that neither requires nor matches these messages, and lists their arrows as unobservable. */
export function removeMessages(contract: Contract, removed: ReadonlyMap<number, Unobservable>): Contract {
  if (removed.size === 0) return contract;
  const isKept = (message: number | null): boolean => message === null || !removed.has(message);
  const reasons = new Map(
    [...removed].map(([message, { reason }]) => [contract.messages[message]?.drawn ?? -1, reason]),
  );
  const notes = [...reasons].map(([drawn, reason]): ContractNote => ({ kind: 'unobservable', drawn, reason }));
  const { ordered, lifetimes } = contract;
  return {
    ...contract,
    term: prune(contract.term, isKept),
    messages: contract.messages.map((message) =>
      isKept(message.entry?.of ?? message.index) ? detach(message, contract, isKept) : asSend(message, NEVER),
    ),
    standing: contract.standing
      .filter(({ message }) => isKept(message))
      .map(({ message, before }) => ({
        message,
        before:
          before === null
            ? null
            : (contract.messages.find(({ index }) => index >= before && isKept(index))?.index ?? null),
      })),
    ...(ordered === undefined ? {} : { ordered: ordered.filter((pair) => pair.every(isKept)) }),
    ...(lifetimes === undefined
      ? {}
      : { lifetimes: lifetimes.filter(({ created, destroyed }) => isKept(created) && isKept(destroyed)) }),
    notes: [...notes, ...contract.notes].sort((one, other) => one.drawn - other.drawn),
  };
}

type IsKept = (message: number) => boolean;

const asSend = ({ index, drawn, from, to, keyed, entry }: ContractMessage, match: Matcher): ContractMessage => ({
  index,
  drawn,
  from,
  to,
  keyed,
  match,
  kind: 'send',
  ...(entry === undefined ? {} : { entry }),
});

/**
 * Drops a message's references to removed calls. It also drops the requirement to be nested in a self-call, because the
 * event of an internal span is never a parent.
 */
function detach(message: ContractMessage, { messages }: Contract, isKept: IsKept): ContractMessage {
  const { replyOf, match } = message;
  if (replyOf !== undefined && !isKept(replyOf))
    return asSend(message, { ...match, ...(match.orMessage === undefined ? {} : { label: match.orMessage }) });
  let { inside } = match;
  if (inside.kind === 'message' && !isKept(inside.message)) inside = { kind: 'free' };
  const call = inside.kind === 'caller' ? messages[inside.call ?? -1] : undefined;
  if (call !== undefined && (!isKept(call.index) || call.from === call.to)) inside = { kind: 'caller', call: null };
  return { ...message, match: { ...match, inside } };
}

function prune(node: Node, isKept: IsKept): Node {
  const pruneAll = (nodes: readonly Node[]): Node[] => nodes.map((one) => prune(one, isKept));
  switch (node.kind) {
    case 'message':
      return isKept(node.message) ? node : EMPTY;
    case 'seq': {
      const items = pruneAll(node.items);
      const late = node.late?.filter(({ message }) => isKept(message));
      return items.every((item) => item === EMPTY)
        ? EMPTY
        : { ...node, items, ...(late === undefined ? {} : { late }) };
    }
    case 'alt':
    case 'par':
      return { ...node, operands: pruneAll(node.operands) };
    case 'concurrent':
      return { ...node, loops: pruneAll(node.loops).filter((loop) => loop !== EMPTY) };
    case 'critical':
      return { ...node, body: prune(node.body, isKept), options: pruneAll(node.options) };
    case 'break':
      return { ...node, body: prune(node.body, isKept) };
    case 'opt':
    case 'loop':
    case 'guarded': {
      const body = prune(node.body, isKept);
      return body === EMPTY ? EMPTY : { ...node, body };
    }
  }
}
