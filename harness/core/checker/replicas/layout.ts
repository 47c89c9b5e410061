/** Says where the fan-outs of a contract are, and which messages they contain. */
import {
  messagesIn,
  nodesOf,
  outerMessages,
  type Contract,
  type ContractMessage,
  type FanOut,
} from '../../contract/index.ts';
import { baseMessage } from '../algebra/ordering.ts';
import { forkOf, pathsOf, type Loop, type PathStep } from '../algebra/paths.ts';
import { perContract } from '../matching/per-contract.ts';

/** A fan-out over a lifeline that has members. */
export interface PlacedFanOut extends FanOut {
  readonly node: Loop;
  readonly messages: ReadonlySet<number>;
  /** The messages that can begin a copy. */
  readonly first: readonly number[];
  /** A copy may have no message. */
  readonly mayBeEmpty: boolean;
  /** The fan-outs around it, outermost first. */
  readonly outer: readonly PlacedFanOut[];
}

/** The fan-outs of a contract, outer before inner. */
export const fanOutsOf = perContract(({ term, fanOuts = [] }): readonly PlacedFanOut[] => {
  const placed: PlacedFanOut[] = [];
  for (const node of nodesOf(term)) {
    const fanOut = fanOuts[(node.kind === 'loop' ? node.fanOut : undefined) ?? -1];
    if (node.kind !== 'loop' || fanOut === undefined) continue;
    const messages = messagesIn(node);
    const { messages: first, mayBeEmpty } = outerMessages(node.body, 'first');
    const outer = placed.filter((other) => messages.some((message) => other.messages.has(message)));
    // If a fan-out inside this one is over the hub, no one node is the hub.
    const isHubInside = nodesOf(node.body).some(
      (inner) => 'fanOut' in inner && fanOuts[inner.fanOut]?.lifeline === fanOut.hub,
    );
    placed.push({
      ...fanOut,
      hub: isHubInside ? null : fanOut.hub,
      node,
      messages: new Set(messages),
      first,
      mayBeEmpty,
      outer,
    });
  }
  return placed;
});

const scopesOf = perContract((contract) =>
  contract.messages.map(({ index }) =>
    fanOutsOf(contract).filter(({ messages }) => messages.has(baseMessage(contract, index))),
  ),
);

/** The fan-outs around a message, outermost first. */
export const scopeOf = (contract: Contract, message: number): readonly PlacedFanOut[] =>
  scopesOf(contract)[message] ?? [];

/** Whether the copies may finish late or never. */
export const isCounted = ({ counts }: FanOut): boolean => counts.length > 0;

/** Whether a step leads into a loop other than a fan-out. */
export const repeats = ({ node }: PathStep): boolean =>
  node.kind === 'loop' && node.fanOut === undefined && node.max !== 1;

/** The steps from the root of the term to a message. */
export const pathTo = ({ term }: Contract, message: number): readonly PathStep[] => pathsOf(term).get(message) ?? [];

/** The steps from the root to a fan-out, and those from there to one of its messages. */
export function pathsAround(
  contract: Contract,
  { node }: PlacedFanOut,
  message: number,
): readonly [outside: readonly PathStep[], inside: readonly PathStep[]] {
  const path = pathTo(contract, message);
  const depth = path.findIndex((step) => step.node === node);
  return [path.slice(0, depth), path.slice(depth)];
}

/** Whether two messages to one receiver are in different branches of a choice. */
export function areAlternatives(contract: Contract, one: number, other: number): boolean {
  const [[fork]] = forkOf(contract.term, one, other);
  return fork?.node.kind === 'alt' && messageAt(contract, one).to === messageAt(contract, other).to;
}

/** Whether one message is drawn above another, and not in another branch of a `par` or a choice. */
export function isSequenced({ term }: Contract, earlier: number, later: number): boolean {
  const [[fork], [other]] = forkOf(term, earlier, later);
  return fork?.node.kind === 'seq' && fork.child < (other?.child ?? -1);
}

/** A message of the contract. */
export function messageAt({ messages }: Contract, index: number): ContractMessage {
  const message = messages[index];
  if (message === undefined) throw new Error('Events match only the messages of their contract.');
  return message;
}
