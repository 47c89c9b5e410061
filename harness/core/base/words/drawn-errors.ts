/** What a label says about an error. */
import { anyWordOf, DRAWN } from './failure-words.ts';

const ERROR = anyWordOf(DRAWN.outage, DRAWN.refusal, DRAWN.cancellation, DRAWN.absence);
const SETBACK = anyWordOf(
  DRAWN.shortage,
  String.raw`(?:err|unauthori|forbid|expired|challenge)\w*|down|unreachable|[45](?:\d\d|xx)`,
);
const NEGATED = /\b(?:no(?! such)|not(?! ?found)|non|without|unless|or)\b|[!/|]/iu;
const NO_REFUSAL = anyWordOf(DRAWN.outage, DRAWN.cancellation, 'connection|gateway|response');
const SILENCE = anyWordOf(DRAWN.silence);

/** Whether the text may stand for an error, as `declined` and `user or not found` do. */
export const mentionsError = (text: string): boolean => ERROR.test(text);

/** Like `mentionsError`, but also true of a setback such as `out of stock`. */
export const suggestsError = (text: string): boolean => mentionsError(text) || SETBACK.test(text);

/** Whether the text describes only an error, without a negation or an alternative. */
export const describesError = (text: string): boolean => mentionsError(text) && !NEGATED.test(text);

/** Whether the text describes a request that was declined, as `not found` does, rather than a service that failed. */
export const describesRefusal = (text: string): boolean => describesError(text) && !NO_REFUSAL.test(text);

/** Whether the text says that no reply came. */
export const mentionsSilence = (text: string): boolean => SILENCE.test(text);
