/** Says where the fan-outs of a contract are, and which messages they contain. */
import {
  messagesIn,
  nodesOf,
  outerMessages,
  type Contract,
  type ContractMessage,
  type FanOut,
  type Lifeline,
} from '../../../contract/index.ts';
import { baseMessage } from '../../algebra/ordering.ts';
import { pathsOf, type Loop, type PathStep } from '../../algebra/paths.ts';
import { perContract } from '../../matching/per-contract.ts';

/** A fan-out over a lifeline that has members. */
export interface PlacedFanOut extends FanOut {
  readonly node: Loop;
  readonly messages: ReadonlySet<number>;
  /** The messages that can begin a copy. */
  readonly first: readonly number[];
  /** The fragments of the loops inside it. */
  readonly loops: ReadonlySet<number | null>;
}

/** The fan-outs of a contract, outer before inner. */
export const fanOutsOf = perContract(({ term, fanOuts = [] }): readonly PlacedFanOut[] => {
  const placed: PlacedFanOut[] = [];
  for (const node of nodesOf(term)) {
    const fanOut = fanOuts[(node.kind === 'loop' ? node.fanOut : undefined) ?? -1];
    if (node.kind !== 'loop' || fanOut === undefined) continue;
    const messages = messagesIn(node);
    const { messages: first } = outerMessages(node.body, 'first');
    const loops = new Set(nodesOf(node.body).flatMap((inner) => (inner.kind === 'loop' ? [inner.fragment] : [])));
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
      loops,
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

/** The messages in one branch of a fragment, at any depth. */
export const messagesOfOperand = (
  contract: Contract,
  { fragment, operand }: Pick<FanOut, 'fragment' | 'operand'>,
): number[] =>
  messagesIn(contract.term).filter((message) =>
    pathTo(contract, message).some(
      ({ node, child }) => 'fragment' in node && node.fragment === fragment && child === operand,
    ),
  );

/** A message of the contract. */
export function messageAt({ messages }: Contract, index: number): ContractMessage {
  const message = messages[index];
  if (message === undefined) throw new Error('Events match only the messages of their contract.');
  return message;
}

/** A lifeline of the contract. */
export function lifelineAt({ lifelines }: Contract, index: number): Lifeline {
  const lifeline = lifelines[index];
  if (lifeline === undefined) throw new Error('Messages connect only the lifelines of their contract.');
  return lifeline;
}

/** Whether some fan-out has members in this trace. */
export const hasFanOuts = (contract: Contract): boolean =>
  contract.hasMembers === true && fanOutsOf(contract).length > 0;
