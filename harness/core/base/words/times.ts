/** The words for times and durations. */

/** The source of a regular expression. A number before such a word is no ID, but `order 7 second attempt` has one. */
export const UNIT_OF_TIME = String.raw`(?:ms|(?:millisecond|second|minute|hour|day)s)\b(?![=:])`;

/** The source of a regular expression for a time as a web page writes it, such as `about 2 hours ago`. */
export const TIME_AGO = String.raw`\b(?:(?:about|almost|over|less than|half) )?(?:\d+|an?|a few) (?:second|minute|hour|day|week|month|year)s? ago\b`;
