/** The words which say that something is not so. Each constant is the source of a regular expression. */

/** They negate the word behind them. */
export const NOT_WORDS = 'no|not|non|never|without';

/** They say that a step was left out. */
export const OMISSION_WORDS = String.raw`skip\w*|ignor(?:ed|ing)|dropp(?:ed|ing)|discard(?:ed|ing)|omitted|dry[- ]?run`;
