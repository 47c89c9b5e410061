/** Two arrows with the same ends may have one `line`. Their places then tell them apart. */
import type { ContractMessage } from '../types.ts';

type Draft = Omit<ContractMessage, 'keyed'>;

/** The text of an event that may be any arrow with this phrase. */
export const sharedTextOf = (phrase: string): string => `line '${phrase.replace(/\{[^{}]*\}/g, '*')}'`;

/** Lets each message also match the text of each phrase that it shares. */
export function withSharedLines(messages: readonly Draft[]): readonly Draft[] {
  return messages.map((message) => {
    const { from, to, phrases = [], match } = message;
    const isShared = (phrase: string): boolean =>
      messages.some(
        (one) => one !== message && one.from === from && one.to === to && one.phrases?.includes(phrase) === true,
      );
    const spellings = phrases.filter(isShared).map((phrase) => ({ label: sharedTextOf(phrase) }));
    return spellings.length === 0
      ? message
      : { ...message, match: { ...match, also: [...(match.also ?? []), ...spellings] } };
  });
}
