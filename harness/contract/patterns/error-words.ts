/** The words with which labels describe an error. */

const ERROR_WORD =
  /\b(?:errors?|fail\w*|not ?found|declin\w*|den(?:y|ied|ies)|reject\w*|time(?:d )?-?out|refus\w*|conflict\w*|unavailable|invalid\w*|forbidden|unauthori[sz]ed|exception|no such|missing|abort\w*|cancel\w*|bad|nack)\b/iu;
const NEGATED = /\b(?:no(?! such)|not(?! ?found)|non|without|unless|or)\b|[!/|]/iu;

/** Whether the text may stand for an error, as `declined` and `user or not found` do. */
export const mentionsError = (text: string): boolean => ERROR_WORD.test(text);

/** Whether the text describes only an error, without a negation or an alternative. */
export const describesError = (text: string): boolean => mentionsError(text) && !NEGATED.test(text);

const FAILURE_WORD =
  /\b(?:errors?|fail\w*|time(?:d )?-?out|unavailable|exception|abort\w*|cancel\w*|connection|gateway|response)\b/iu;

/** Whether the text describes a request that was declined, as `not found` does, rather than a service that failed. */
export const describesRefusal = (text: string): boolean => describesError(text) && !FAILURE_WORD.test(text);
