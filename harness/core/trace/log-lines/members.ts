/** Says which node is at each end of a line's message. */
import { foldName, isNamePattern, nameBeforeNumber, namePatternTest } from '../../contract/index.ts';
import type { End } from '../plain/fields.ts';
import { finderOfWords } from './labels.ts';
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

/** `shop`, `shop-1` and `shop-2` are all `Shop`. */
export function isNamed(party: Party, writer: string): boolean {
  const known = namesTried.getOrInsertComputed(party, () => new Map<string, boolean>());
  if (known.size > NAMES_KEPT_MAX) known.clear();
  return known.getOrInsertComputed(writer, () => party.names.some((name) => isNameOf(name, writer)));
}

const namesTried = new WeakMap<Party, Map<string, boolean>>();
const NAMES_KEPT_MAX = 1000;

const isNameOf = (name: string, writer: string): boolean =>
  isNamePattern(name)
    ? namePatternTest(name)(writer)
    : [writer, nameBeforeNumber(writer)].map(foldName).includes(foldName(name));

/** How many ends of an arrow a text names, as `from Shop` and `to Bank` do. */
export const namedEndsIn = (text: string, { from, to }: Target): number =>
  [from.names.map((name) => `from ${name}`), to.names.map((name) => `to ${name}`)].filter((wordings) =>
    wordings.some((words) => finderOfWords(words)(text) !== undefined),
  ).length;

/** The end of the message at which this participant is. */
export function endOf({ from, to }: Target, writer: string | undefined): End | undefined {
  if (writer === undefined) return undefined;
  if (isNamed(from, writer)) return 'send';
  return isNamed(to, writer) ? 'receive' : undefined;
}

/** The end at which a message was logged. A peer that logs its own vote has no other end that could log it too. */
export function loggedEndOf(target: Target, { sender, receiver }: Ends, writer: string | undefined): End | undefined {
  if (writer !== receiver || target.from.name === target.to.name) return endOf(target, writer);
  return writer === sender ? undefined : 'receive';
}
