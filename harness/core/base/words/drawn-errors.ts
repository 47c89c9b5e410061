/** The words with which labels describe an error. */

/** `certain` words name an error. `possible` words name a setback, which often comes with one. */
const ERROR_WORDS = {
  certain:
    /\b(?:errors?|fail\w*|not ?found|declin\w*|den(?:y|ied|ies)|reject\w*|time(?:d )?-?out|refus\w*|conflict\w*|unavailable|invalid\w*|forbidden|unauthori[sz]ed|exception|no such|missing|abort\w*|cancel\w*|bad|nack)\b/iu,
  possible: /\b(?:err|unauthori|forbid|insufficient|out of|expired|challenge|down\b|unreachable|[45](?:\d\d|xx)\b)/iu,
};
const NEGATED = /\b(?:no(?! such)|not(?! ?found)|non|without|unless|or)\b|[!/|]/iu;

/** Whether the text may stand for an error, as `declined` and `user or not found` do. */
export const mentionsError = (text: string): boolean => ERROR_WORDS.certain.test(text);

/** Like `mentionsError`, but also true of a setback such as `out of stock`. */
export const suggestsError = (text: string): boolean => mentionsError(text) || ERROR_WORDS.possible.test(text);

/** Whether the text describes only an error, without a negation or an alternative. */
export const describesError = (text: string): boolean => mentionsError(text) && !NEGATED.test(text);

const FAILURE_WORD =
  /\b(?:errors?|fail\w*|time(?:d )?-?out|unavailable|exception|abort\w*|cancel\w*|connection|gateway|response)\b/iu;

/** Whether the text describes a request that was declined, as `not found` does, rather than a service that failed. */
export const describesRefusal = (text: string): boolean => describesError(text) && !FAILURE_WORD.test(text);

/** Whether the text says that no reply came. */
export const mentionsSilence = (text: string): boolean =>
  /\b(?:time[ds]? ?-?out|no (?:response|reply|answer)|lost|unreachable)\b/iu.test(text);
