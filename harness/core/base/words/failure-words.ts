/** The English words for a failure. Each constant is the source of a regular expression, for whole words. */

/** Alone, each of these is a status: `error` stands for any status but a success. */
export const FAILED_STATUS_WORDS = 'error|failed|failure';

/** The end of an exception's name, as in `NotFoundError`. It depends on the case. */
export const EXCEPTION_NAME = String.raw`[a-z](?:Error|Exception)\b`;

/** In a label. An author names a failure in any form, such as `cancel` or `rejection`. */
export const DRAWN = {
  /** A service gave no result at all. */
  outage: String.raw`errors?|fail\w*|time(?:d )?-?out|unavailable|exception`,
  /** A service said no. */
  refusal: String.raw`declin\w*|den(?:y|ied|ies)|reject\w*|refus\w*|conflict\w*|invalid\w*|forbidden|unauthori[sz]ed|bad|nack`,
  /** A step was ended early. */
  cancellation: String.raw`abort\w*|cancel\w*`,
  /** A lookup found nothing. */
  absence: 'not ?found|no such|missing',
  /** There was too little of something, which often comes with an error. */
  shortage: 'insufficient|out of',
  /** No reply came. */
  silence: 'time[ds]? ?-?out|no (?:response|reply|answer)|lost|unreachable',
} as const;

/** In a trace. Only the forms that report a result count, since `cancel` and `failover` are the names of steps. */
export const REPORTED = {
  /** There is no result at all. */
  error:
    'err|errors?|errored|fail|fails|failed|failing|failure|fatal|exception|panic|time(?:d )?out|unavailable|econn(?:refused|reset|aborted)|e(?:host|net)unreach|etimedout|epipe|giving up',
  /** A refusal may be a result, as `reject` is for `the vote`. */
  refusal:
    'nak|nack|reject|rejected|refused|denied|declined|aborted|cancell?ed|invalid|unauthori[sz]ed|forbidden|unsuccessful|unable|cannot|insufficient|exceeded|exhausted|throttled|overloaded',
  /** A process has ended. */
  death: String.raw`exited|dead|crash\w*`,
} as const;

/** Finds any of these words, in any case. */
export const anyWordOf = (...sources: readonly string[]): RegExp =>
  new RegExp(String.raw`\b(?:${sources.join('|')})\b`, 'iu');
