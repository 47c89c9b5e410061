/** Says which node is at each end of a line's message. */
import type { End } from '../plain/fields.ts';
import { endOf, isNamed } from './matcher.ts';
import type { Party, Target } from './targets.ts';

/** The names of the two ends. */
export interface Ends {
  readonly sender: string;
  readonly receiver: string;
}

/** `named` are the ends that the line itself has. Its writer, such as `follower-2`, may be the other. */
export function endsOf({ from, to }: Target, named: Partial<Ends>, writer = ''): Ends {
  const [sender, receiver] = [hostOf(named.sender), hostOf(named.receiver)];
  return {
    sender: sender ?? memberAt(from, to, receiver, writer) ?? from.name,
    receiver: receiver ?? memberAt(to, from, sender, writer) ?? to.name,
  };
}

/** `http://node-2/raft` is `node-2`. */
const hostOf = (name: string | undefined): string | undefined => name?.replace(/^\w+:\/\/([\w-]+)(?:\/.*)?$/s, '$1');

/** The member at an end that the line does not name. `other` is the name that it has for the opposite end. */
function memberAt(party: Party, opposite: Party, other: string | undefined, writer: string): string | undefined {
  if (!party.isGroup) return undefined;
  const own = isNamed(party, writer) ? writer : undefined;
  if (opposite.name === party.name) return own ?? other;
  // Peers may be at either end. One that names another node is at the end that is left.
  return isNamed(opposite, writer) && (other ?? writer) === writer ? undefined : own;
}

/** The end at which a message was logged. A peer that logs its own vote has no other end that could log it too. */
export function loggedEndOf(target: Target, { sender, receiver }: Ends, writer: string | undefined): End | undefined {
  if (writer !== receiver || target.from.name === target.to.name) return endOf(target, writer);
  return writer === sender ? undefined : 'receive';
}
