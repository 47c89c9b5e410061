/** Finds the replies to writes that a watcher may overtake, because it has a thread of its own. */
import type { Contract, ContractMessage, ContractNote } from '../../../core/contract/types.ts';
import { usualNameOf } from './names.ts';

/** The reason of the notes that list those replies. Only the check of a translated trace acts on them. */
export const MAY_BE_OVERTAKEN = 'in a trace in its own words, a watcher may overtake the reply to a write';

const SERVERS: readonly string[] = ['apiserver', 'etcd'];
const WRITE = /\b(?:POST|PUT|PATCH|DELETE)\b/;

/** A message with the usual names of its ends, in lower case. */
export interface Routed {
  readonly message: ContractMessage;
  readonly from: string;
  readonly to: string;
  /** The component whose work it is part of. For a write to the store, that is the sender of the request. */
  readonly actor: string;
}

/** The messages of a contract in diagram order, without their entry copies. */
export function routedMessages({ messages, lifelines }: Contract): readonly Routed[] {
  const names = new Map<number | null, string>(lifelines.map(usualNameOf).entries());
  const routed: Routed[] = [];
  for (const message of messages.filter(({ entry }) => entry === undefined)) {
    const from = names.get(message.from) ?? '';
    const to = names.get(message.to) ?? '';
    routed.push({ message, from, to, actor: actorOf({ message, from, to }, routed) });
  }
  return routed;
}

function actorOf({ message, from, to }: Omit<Routed, 'actor'>, above: readonly Routed[]): string {
  const call = above.find((one) => one.message.index === message.replyOf);
  if (call !== undefined) return call.actor;
  if (!SERVERS.includes(from)) return from;
  if (to !== 'etcd') return to;
  return above.findLast((one) => one.to === 'apiserver' && one.from !== 'etcd')?.actor ?? from;
}

/** Whether a server reports a change to a watcher. */
export const isNotification = ({ message, from, to }: Routed): boolean =>
  SERVERS.includes(from) && message.kind !== 'reply' && !['etcd', 'user', from].includes(to);

/** One note for each such reply, with the arrows below it that need not wait for it. */
export function overtakingNotes(contract: Contract): readonly ContractNote[] {
  const routed = routedMessages(contract);
  const writes = new Set<number | undefined>(routed.filter(isWrite).map(({ message }) => message.index));
  return routed.flatMap((reply, at): ContractNote[] => {
    if (!writes.has(reply.message.replyOf)) return [];
    const others = [...new Set(overtakersOf(reply, routed.slice(at + 1)).map(({ message }) => message.drawn))];
    if (others.length === 0) return [];
    return [{ kind: 'unordered', drawn: reply.message.drawn, others, reason: MAY_BE_OVERTAKEN }];
  });
}

const isWrite = ({ message: { match }, to }: Routed): boolean =>
  SERVERS.includes(to) && WRITE.test([match.template?.method, match.when].join());

function overtakersOf(reply: Routed, below: readonly Routed[]): readonly Routed[] {
  const isOfWatcher = (one: Routed): boolean => isNotification(one) || !['user', reply.actor].includes(one.actor);
  if (reply.from === 'apiserver') return below.filter(isOfWatcher);
  // The API server knows of a write only from the store, so its own notification must wait for the store's reply.
  const first = below.find(isNotification);
  return first?.from === 'etcd' ? below.slice(below.indexOf(first)).filter(isOfWatcher) : [];
}
