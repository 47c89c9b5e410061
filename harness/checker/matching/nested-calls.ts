import type { Contract, ContractMessage } from '../../contract/index.ts';
import { loopsAround } from '../algebra/lifetimes.ts';
import { receiptOf, sendOf } from '../algebra/occurrence.ts';
import type { Relations } from '../algebra/ordering.ts';
import { Recent } from '../base/bounded-map.ts';
import { mostInOne } from './reply-limits.ts';

/** What a drawing says of the messages that are sent while a call is served. */
export class Services {
  readonly #contract: Contract;
  readonly #relations: Relations;
  readonly #loops: ReturnType<typeof loopsAround>;
  readonly #most = new Map<string, number>();
  readonly #afterCall = new Map<number, boolean>();

  constructor(contract: Contract, relations: Relations) {
    this.#contract = contract;
    this.#relations = relations;
    this.#loops = loopsAround(contract.term);
  }

  /** Is the call that it serves or answers one that stands from before the run? Then no run holds it. */
  isOfStanding(message: number): boolean {
    const { standing } = this.#contract;
    const call = this.#servedOrAnswered(message);
    return standing.some((one) => one.message === call);
  }

  /** Does the drawing say that the message comes after the call that it serves or answers? Else it may be of an earlier run than that. */
  isAfterCall(message: number): boolean {
    let isAfter = this.#afterCall.get(message);
    if (isAfter === undefined) this.#afterCall.set(message, (isAfter = this.#findAfterCall(message)));
    return isAfter;
  }

  #findAfterCall(message: number): boolean {
    const call = this.#servedOrAnswered(message);
    if (call === null) return false;
    // No binding makes the answer to one run that of another.
    if (this.#contract.messages[message]?.replyOf !== undefined) return true;
    // A copy that enters a critical fragment waits for all of an earlier one: that says nothing of a call in the same one.
    const { messages, order } = this.#contract;
    const base = messages[message]?.entry?.of ?? message;
    const holding = new Set(messages.flatMap(({ entry }) => (entry?.of === call ? entry.criticals : [])));
    const isOutside = ({ index, entry }: ContractMessage): boolean =>
      (index === message || entry?.of === base) && entry?.criticals.some((one) => holding.has(one)) !== true;
    return [base, ...messages.filter(isOutside).map(({ index }) => index)].some((one) =>
      this.#relations.related(order, receiptOf(call), sendOf(one)),
    );
  }

  /** How often one call is served by what these messages look like; Infinity: a loop that the call does not stand in goes round for them. */
  most(messages: readonly number[]): number {
    const name = messages.join();
    let most = this.#most.get(name);
    if (most === undefined) this.#most.set(name, (most = this.#count(messages)));
    return most;
  }

  #count(messages: readonly number[]): number {
    const byCall = new Map<number, Set<number>>();
    for (const message of messages) {
      const call = this.#callOf(message);
      if (call === null || this.#innermost(message) !== this.#innermost(call)) return Infinity;
      byCall.set(call, (byCall.get(call) ?? new Set<number>()).add(message));
    }
    return Math.max(...[...byCall.values()].map((own) => (own.size === 1 ? 1 : mostInOne(this.#contract.term, own))));
  }

  /** Does the drawing say that the message comes before its call is answered? */
  isBeforeAnswer(message: number): boolean {
    const call = this.#callOf(message);
    const { messages, order } = this.#contract;
    const answers = messages.filter(({ replyOf, entry }) => call !== null && replyOf === call && entry === undefined);
    return (
      answers.length > 0 && answers.every(({ index }) => this.#relations.related(order, sendOf(message), sendOf(index)))
    );
  }

  #servedOrAnswered(message: number): number | null {
    const found = this.#contract.messages[message];
    const inside = found?.match.inside;
    return found?.replyOf ?? (inside?.kind === 'message' ? inside.message : this.#callOf(message));
  }

  #callOf(message: number): number | null {
    const inside = this.#contract.messages[message]?.match.inside;
    return inside?.kind === 'caller' ? inside.call : null;
  }

  #innermost(message: number): unknown {
    return this.#loops.get(message)?.at(-1);
  }
}

/** Counts how often each call was served by what looks the same. */
export class TimesServed {
  readonly #services: Services;
  readonly #times: Recent<number>;

  /** Of more calls than `max` the oldest are forgotten. */
  constructor(services: Services, max = Infinity) {
    this.#services = services;
    this.#times = new Recent(max);
  }

  /** One more event that can be these messages serves the call: is it more than are drawn? */
  isOneTooMany(call: number, messages: readonly number[]): boolean {
    const most = this.#services.most(messages);
    if (most === Infinity) return false;
    const name = `${call} ${messages.join()}`;
    const times = (this.#times.get(name) ?? 0) + 1;
    this.#times.set(name, times);
    return times > most;
  }
}

/** Does some message ask which call its sender serves? Without parents that is inferred from all open calls. */
export const asksServedCall = ({ messages }: Contract): boolean =>
  messages.some(({ match: { inside } }) => inside.kind === 'caller' && inside.call !== null);
