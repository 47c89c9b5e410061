/** Whether a text of a trace, such as the value of a reply's field, states that something failed. */
import { REPORTED } from './failure-words.ts';
import { withoutHarmlessParts } from './failures.ts';
import { NOT_WORDS } from './negations.ts';
import { FOREIGN_FAILURE, FOREIGN_NEGATIONS, FOREIGN_SUCCESSES } from './other-languages.ts';
import { SUCCESS_WORDS } from './steps.ts';

const START = String.raw`(?<![\p{L}\p{N}])`;
const END = String.raw`(?![\p{L}\p{N}])`;
const NOT = `${NOT_WORDS}|${FOREIGN_NEGATIONS}|ohne|sans|pas|sin|sem|senza|nessun|zonder|bez|без`;

const FAILURE = new RegExp(
  [
    `${START}(?:${REPORTED.error}|${REPORTED.refusal})${END}`,
    String.raw`\b(?:could not|couldn't|can't|not ?found)\b`,
    `${START}(?:${NOT}) (?:${SUCCESS_WORDS}|${FOREIGN_SUCCESSES})${END}`,
    FOREIGN_FAILURE.source,
  ].join('|'),
  'giu',
);

/** `no errors`, `without any error` and `0 failed` state none, but `no stock, failed` and `not paid: error` do. */
const NEGATION_BEFORE = new RegExp(`(?:${START}(?:${NOT}|0|zero) (?:any |an? |de |been )?|n't |[无無]|没有)$`, 'iu');
const NEGATION_CHARS = 20;

/** `payment failed` for `PAYMENT_FAILED` and `paymentFailed`, and `IO Exception` for `IOException`. */
const withSeparateWords = (text: string): string => text.replace(/_|(?<=\p{L})(?=\p{Lu}\p{Ll})/gu, ' ');

/**
 * The first word with which the text states a failure, in any language that we know: `failed` in `posting failed`,
 * and `fehlgeschlagen` in `Buchung fehlgeschlagen`. There is none in `no errors`, `error: null` or `timeout=30`.
 */
export function failureWordIn(text: string): string | undefined {
  const said = withSeparateWords(withoutHarmlessParts(text));
  const isStated = ({ index }: RegExpExecArray): boolean =>
    !NEGATION_BEFORE.test(said.slice(Math.max(0, index - NEGATION_CHARS), index));
  return [...said.matchAll(FAILURE)].find(isStated)?.[0];
}

/** Whether the text states a failure. `failureWordIn` has the rules. */
export const statesFailure = (text: string): boolean => failureWordIn(text) !== undefined;
