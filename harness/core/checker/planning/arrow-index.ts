import { messagesIn, type Contract, type ContractMessage, type Matcher } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { candidateIndex } from '../matching/candidate-index.ts';
import { contentOf, messageContentOf, type ContentTest } from '../matching/content.ts';
import { perContract } from '../matching/per-contract.ts';
import { statusFits } from '../matching/status.ts';
import { answerableBy } from '../matching/reply-limits.ts';
import { lifelinesNamed } from '../matching/named-lifelines.ts';

/**
 * Looks up the lifelines that a name in the trace stands for, and the messages that an event matches. The lookups
 * ignore order and nesting.
 */
export class ArrowIndex {
  readonly contract: Contract;
  /** The messages that can occur, in diagram order. */
  readonly messages: readonly ContractMessage[];
  readonly #requestsFor: (event: TraceEvent) => readonly { message: ContractMessage; content: ContentTest }[];

  constructor(contract: Contract) {
    this.contract = contract;
    const indexes = [...messagesIn(contract.term), ...contract.standing.map(({ message }) => message)];
    this.messages = indexes.flatMap((index) => contract.messages[index] ?? []);
    const requests = this.messages.flatMap((message): { message: ContractMessage; content: ContentTest }[] => {
      const { kind, match } = message;
      if (kind !== 'reply') return [{ message, content: contentOf(match) }];
      if (match.orMessage !== undefined) return [{ message, content: messageContentOf(match) }];
      if ((match.label ?? match.words ?? match.when) === undefined) return [];
      const content = contentOf(asStreamMessage(match));
      return [
        {
          message,
          content: (event) => (event.span?.stream === 'message' && event.kind === 'async' ? content(event) : null),
        },
      ];
    });
    this.#requestsFor = candidateIndex(requests);
  }

  lifelinesNamed(name: string): readonly number[] {
    return lifelinesNamed(this.contract, name);
  }

  /** The messages that a non-reply event matches if it goes between these participants. Null stands for any participant. */
  matching(event: TraceEvent, from: string | null = event.from, to: string | null = event.to): ContractMessage[] {
    const senders = from === null ? null : this.lifelinesNamed(from);
    const receivers = to === null ? null : this.lifelinesNamed(to);
    const found: ContractMessage[] = [];
    for (const { message, content } of this.#requestsFor(event))
      if (
        (isAmong(message.from, senders) || message.match.via !== undefined) &&
        isAmong(message.to, receivers) &&
        content(event) !== null
      )
        found.push(message);
    return found;
  }

  /** The messages that a reply to one of these calls matches. */
  replying(event: TraceEvent, calls: readonly ContractMessage[]): ContractMessage[] {
    if (calls.length === 0) return [];
    const replies = this.messages.filter((reply) => calls.some(({ index }) => answerableBy(reply).includes(index)));
    const fitting = replies.length > 1 ? replies.filter(({ match }) => statusFits(match, event)) : replies;
    return fitting.length > 0 ? fitting : replies;
  }
}

/** The matcher of a reply arrow, adapted to a stream message, which has a label and no status. */
export function asStreamMessage(reply: Matcher): Matcher {
  const match = { ...reply, ...(reply.orMessage !== undefined && { label: reply.orMessage }) };
  delete match.status;
  delete match.httpStatus;
  delete match.orMessage;
  return match;
}

const isAmong = (lifeline: number | null, lifelines: readonly number[] | null): boolean =>
  lifeline === null || lifelines === null || lifelines.includes(lifeline);

/** The shared index of a contract. */
export const arrowIndexOf = perContract((contract) => new ArrowIndex(contract));

/** Whether the message has a label, request or condition to match. */
export const hasContent = ({ match }: ContractMessage): boolean =>
  (match.template ?? match.words ?? match.label ?? match.when) !== undefined;

/** The name that a lifeline has in events. */
export const tracedName = ({ contract }: ArrowIndex, lifeline: number | undefined): string | undefined =>
  contract.lifelines[lifeline ?? -1]?.traced.at(-1)?.name;
