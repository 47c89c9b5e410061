/** The words which say that something is not so. */

/** They negate the word behind them. This is the source of a regular expression. */
export const NOT_WORDS = 'no|not|non|never|without';

/** They say that a step was left out. */
export const OMISSION_WORDS = String.raw`skip\w*|ignor(?:ed|ing)|dropp(?:ed|ing)|discard(?:ed|ing)|omitted|dry[- ]?run`;

const NEGATED_WORD = new RegExp(String.raw`\b(?:${NOT_WORDS})\s`, 'iu');

/** Whether a text negates one of its words, as `no error` does. */
export const hasNegation = (text: string): boolean => NEGATED_WORD.test(text);
