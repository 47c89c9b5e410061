/** Finds the branches below a fan-out, and decides what still waits for the count in the fan-out's own label. */
import type { Contract, DrawnOperand, Node } from '../types.ts';
import { childrenOf, messagesIn, nodesOf } from '../walk-term.ts';
import { isNegated, mentionsMajority } from './labels.ts';
import type { AnswerCount } from './types.ts';

/** An operand of an `alt`, `opt` or `break` below a fan-out. */
export interface Branch {
  readonly place: NonNullable<AnswerCount['branch']>;
  readonly label: DrawnOperand;
  readonly node: Node;
  /** The messages between the fan-out and its fragment. There are none if only other branches lie between. */
  readonly between: readonly number[];
}

const isBranching = ({ kind }: Node): boolean => kind === 'alt' || kind === 'opt' || kind === 'break';

/** The branches in these nodes, at any depth. */
export function branchesIn({ fragments = [] }: Pick<Contract, 'fragments'>, below: readonly Node[]): Branch[] {
  const end = below.findIndex((node) => !isBranching(node));
  const direct = below.slice(0, end < 0 ? undefined : end);
  const messages = below.flatMap((node) => messagesIn(node));
  return below
    .flatMap((node) => nodesOf(node))
    .filter(isBranching)
    .flatMap((node) => {
      if (!('fragment' in node) || node.fragment === null) return [];
      const { fragment } = node;
      const first = Math.min(...messagesIn(node));
      const between = direct.includes(node) ? [] : messages.filter((message) => message < first);
      const labels = fragments[fragment]?.operands ?? [];
      return labels.map((label, operand) => ({ place: { fragment, operand }, label, node, between }));
    });
}

/** Whether two counts ask for the same answers, as `until a majority` and `alt majority reached` do. */
export const areSameCount = (one: AnswerCount, other: AnswerCount): boolean =>
  JSON.stringify([one.needed, one.messages, one.field]) === JSON.stringify([other.needed, other.messages, other.field]);

/** Whether a branch is drawn for the runs without this majority. */
export const isForShortfall = ({ label: { text }, between }: Branch, { needed }: AnswerCount): boolean =>
  needed === 'majority' && between.length === 0 && mentionsMajority(text) && isNegated(text.toLowerCase());

/** The messages that happen only if this branch does not. */
export function excludedBy({ node, place }: Branch, below: readonly Node[]): number[] {
  const others = childrenOf(node).filter((_, operand) => operand !== place.operand);
  const isLeaving = node.kind === 'break' && below.includes(node);
  return (isLeaving ? below.slice(below.indexOf(node) + 1) : others).flatMap((one) => messagesIn(one));
}
