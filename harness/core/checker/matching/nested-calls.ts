import { callsOfReply, type Contract, type ContractMessage } from '../../contract/index.ts';
import { causeOf } from '../algebra/keyed-calls.ts';
import { receiptOf, sendOf } from '../algebra/occurrence.ts';
import type { Relations } from '../algebra/ordering.ts';
import { enclosingLoops } from '../algebra/paths.ts';
import { maxOccurrences } from './reply-limits.ts';

/** The diagram's constraints on messages that are nested in a call. */
export class NestedCalls {
  readonly #contract: Contract;
  readonly #relations: Relations;
  readonly #loops: ReturnType<typeof enclosingLoops>;
  readonly #most = new Map<string, number>();
  readonly #afterCall = new Map<number, boolean>();

  constructor(contract: Contract, relations: Relations) {
    this.#contract = contract;
    this.#relations = relations;
    this.#loops = enclosingLoops(contract.term);
  }

  /** Whether the message's call is a precondition, and so belongs to no run. */
  isOfStanding(message: number): boolean {
    const { standing } = this.#contract;
    const call = causeOf(this.#contract.messages[message]);
    return standing.some((one) => one.message === call);
  }

  /** Whether the diagram orders the message after its call. If not, it may belong to an earlier run. */
  isAfterCall(message: number): boolean {
    return this.#afterCall.getOrInsertComputed(message, () => this.#findAfterCall(message));
  }

  #findAfterCall(message: number): boolean {
    const call = causeOf(this.#contract.messages[message]);
    if (call === null) return false;
    // A reply always belongs to the run of its call.
    if (this.#contract.messages[message]?.replyOf !== undefined) return true;
    // Ignores the entry copies (`ContractMessage.entry`) of the message that enter a critical fragment around the call.
    // Such a copy waits for the previous pass through that fragment, which says nothing about its order with a call in
    // the current pass.
    const { messages, order } = this.#contract;
    const base = messages[message]?.entry?.of ?? message;
    const holding = new Set(messages.flatMap(({ entry }) => (entry?.of === call ? entry.criticals : [])));
    const isOutside = ({ index, entry }: ContractMessage): boolean =>
      (index === message || entry?.of === base) && entry?.criticals.some((one) => holding.has(one)) !== true;
    return [base, ...messages.filter(isOutside).map(({ index }) => index)].some((one) =>
      this.#relations.mustPrecede(order, receiptOf(call), sendOf(one)),
    );
  }

  /** How often these messages may occur in one call. Infinity if they are in a loop that does not contain the call. */
  most(messages: readonly number[]): number {
    return this.#most.getOrInsertComputed(messages.join(), () => this.#count(messages));
  }

  #count(messages: readonly number[]): number {
    const byCall = new Map<number, Set<number>>();
    for (const message of messages) {
      const call = this.#callOf(message);
      if (call === null || this.#innermost(message) !== this.#innermost(call)) return Infinity;
      byCall.set(call, (byCall.get(call) ?? new Set<number>()).add(message));
    }
    return Math.max(
      ...[...byCall.values()].map((own) => (own.size === 1 ? 1 : maxOccurrences(this.#contract.term, own))),
    );
  }

  /** Whether the diagram orders the message before the reply to its enclosing call. */
  isBeforeAnswer(message: number): boolean {
    const call = this.#callOf(message);
    const { messages, order } = this.#contract;
    const answers = messages.filter(
      (one) => call !== null && callsOfReply(one).includes(call) && one.entry === undefined,
    );
    return (
      answers.length > 0 &&
      answers.every(({ index }) => this.#relations.mustPrecede(order, sendOf(message), sendOf(index)))
    );
  }

  #callOf(message: number): number | null {
    const inside = this.#contract.messages[message]?.match.inside;
    return inside?.kind === 'caller' ? inside.call : null;
  }

  #innermost(message: number): unknown {
    return this.#loops.get(message)?.at(-1);
  }
}

/** Whether any message must be nested in a call. */
export const requiresNesting = ({ messages }: Contract): boolean =>
  messages.some(({ match: { inside } }) => inside.kind === 'caller' && inside.call !== null);
