/** How an event differs from a message. Hints and warnings use this; it decides no match. */
import { partsOfName } from '../../base/words/index.ts';
import {
  foldLabel,
  foldName,
  mistypedFrom,
  plainLabel,
  printTemplate,
  printWords,
  type Contract,
  type ContractMessage,
  isSlipOf,
} from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { contentOf } from './content.ts';
import { perContract } from './per-contract.ts';
import { compileSelector, matchesAny, testOf } from './selectors.ts';
import { statusFits } from './status.ts';

/** The parts of a message, from the most to the least basic. `condition` is the binding's `when`. */
const PARTS = ['sender', 'receiver', 'kind', 'label', 'condition', 'status'] as const;
export type Part = (typeof PARTS)[number];

const testsOf = perContract(({ lifelines, messages }) => {
  const selectors = lifelines.map(({ traced }) => traced.map(compileSelector));
  const isAt = (lifeline: number | null, name: string, event: TraceEvent): boolean =>
    lifeline === null || matchesAny(selectors[lifeline] ?? [], foldName(name), event);
  return messages.map(({ from, to, kind, receipt, match }): Record<Part, (event: TraceEvent) => boolean> => {
    const content = contentOf({ ...match, when: 'true' });
    const condition = testOf(match.when);
    const relays = match.via?.relays.at(-1)?.map(compileSelector) ?? [];
    const mayBeDirect = match.via === undefined || match.via.isOptional === true;
    return {
      sender: (event) =>
        matchesAny(relays, foldName(event.from), event) || (mayBeDirect && isAt(from, event.from, event)),
      receiver: (event) => isAt(to, event.to, event),
      kind: (event) =>
        kind === 'send' || (kind === 'call' && event.span !== undefined)
          ? event.kind !== 'reply' && (event.kind !== 'lost' || receipt !== undefined)
          : event.kind === kind,
      label: (event) => content(event) !== null,
      condition: (event) => condition?.(event) ?? true,
      status: (event) => statusFits(match, event),
    };
  });
});

/** The parts in which an event differs from a message, whatever its order and cause. Empty if it matches. */
export function compare(contract: Contract, { index }: ContractMessage, event: TraceEvent): Part[] {
  const tests = testsOf(contract)[index];
  const isAtEitherEnd = tests !== undefined && (tests.sender(event) || tests.receiver(event));
  // The rest of an event between other participants is of no interest, and most events are.
  return isAtEitherEnd ? PARTS.filter((part) => !tests[part](event)) : [...PARTS];
}

/** The label or request that a message requires. */
export const patternOf = ({ match: { template, words, label } }: Pick<ContractMessage, 'match'>): string | undefined =>
  template === undefined ? (words ? printWords(words) : label) : printTemplate({ ...template, query: [] });

const wordsOf = (label: string): string[] => partsOfName(label).filter((word) => /\p{L}{2}/u.test(word));

/** How many words of the second label the first has too. */
export function wordsInCommon(one: string, other: string): number {
  const words = new Set(wordsOf(one));
  return wordsOf(other).filter((word) => words.has(word)).length;
}

const WRITE_VERB = /^(?:post|put|patch|insert|update|upsert|set|setex)$/u;

const tokensOf = (text: string): string[] =>
  foldLabel(plainLabel(text))
    .replace(/[?(].*|^(?:publish|consume|deliver) |\b(?:into|from) /gu, '')
    .split(/[\s/:]+/u)
    .filter((token) => token !== '');

/** Whether two texts differ in one word, by a typo. Another number, or a prefix such as `un`, is no typo. */
export function isMistyped(pattern: string, label: string): boolean {
  const wordsIn = (text: string): string[] =>
    tokensOf(text).flatMap((one) => (/[{*]/u.test(one) ? '*' : one.split(/[_.-]/u)));
  const [wanted, given] = [wordsIn(pattern), wordsIn(label)];
  const [word, ...others] = [...wanted.keys()].filter((at) => wanted[at] !== '*' && wanted[at] !== given[at]);
  if (word === undefined || others.length > 0 || wanted.length !== given.length) return false;
  const [one = '', other = ''] = [wanted[word], given[word]].map((text) => text?.replace(/\d+/gu, ''));
  if (one.endsWith(other) || other.endsWith(one)) return false;
  return isSlipOf(one, other);
}

/** Labels are similar if their words differ only by typos, by one write verb for another, or by one extra word before the last. */
export function isSimilar(pattern: string, label: string): boolean {
  const [wanted, given] = [tokensOf(pattern), tokensOf(label)];
  const isWildcard = (token: string): boolean => /[{*]/u.test(token);
  const sorted = (token: string): string => token.split('').sort().join('');
  const isNear = (token: string, other: string): boolean =>
    isWildcard(token) || mistypedFrom(token, [other]) !== undefined || sorted(token) === sorted(other);
  const agree = (one: readonly string[], other: readonly string[]): boolean =>
    one.length === other.length &&
    !one.every(isWildcard) &&
    one.every((token, index) => isNear(token, other[index] ?? ''));
  if (wanted.length === given.length)
    return (
      agree(wanted, given) ||
      ([wanted, given].every(([verb = '']) => WRITE_VERB.test(verb)) && agree(wanted.slice(1), given.slice(1)))
    );
  if (Math.abs(wanted.length - given.length) > 1 || Math.min(wanted.length, given.length) < 2) return false;
  return (
    given.slice(0, -1).some((_, index) => agree(wanted, given.toSpliced(index, 1))) ||
    wanted.slice(0, -1).some((_, index) => agree(wanted.toSpliced(index, 1), given))
  );
}

/**
 * Whether prose may describe an event: it has more than half of the words of one of the event's names, in some form.
 * `Validate the cart` resembles `cart.validation`. One word is enough only for an internal span or a message.
 */
export function resembles(text: string, { label, kind, span }: TraceEvent): boolean {
  const drawn = wordsOf(text).filter((word) => word.length > 2);
  const isDrawn = (word: string): boolean =>
    drawn.some(
      (own) =>
        own === word ||
        (word.length > 4 && own.slice(0, 5) === word.slice(0, 5)) ||
        (mistypedFrom(own, [word]) !== undefined && word.length > 4),
    );
  return [label, ...(kind === 'call' ? [] : (span?.labels ?? []))].some((name) => {
    const words = wordsOf(name);
    const shared = words.filter(isDrawn).length;
    return shared >= (kind === 'call' ? 2 : 1) && 2 * shared > Math.min(words.length, drawn.length + 1);
  });
}
