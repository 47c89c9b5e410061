/** Tells replies from other messages, and reads their outcome. */
import { anyWordOf, REPORTED, mentionsError } from '../../../core/base/words/index.ts';
import { statusOfPhrase } from '../../../core/contract/index.ts';
import { EVENT_WORDS, wordsOf } from '../vocabulary/index.ts';
import { valuesAt, withoutIds } from './fields.ts';
import type { Message } from './message.ts';
import { wordsIn } from './verbs.ts';

/** The routes on which a server answers its client. */
const BACK = /^(?:api>(?!etcd|self)|etcd>api|runtime>kubelet)/;
const REPLY_WORDS = /\b(?:ok|ack|acknowledg\w+|returns?|reply|response|resp|result|success\w*|done)\b/;
/** These come from a server while it works on a call, and do not answer it. */
const ASIDE =
  /\b(?:progress|logs?|metrics?|stats|heartbeat|ping|keep ?alive|bookmark|pulling|starting|creating|compact\w*|audit)\b/;

/** A message is a reply if it is `stated` to be one. With only its `direction`, it needs an open call. */
export function replyEvidence(message: Message): 'stated' | 'direction' | 'none' {
  const { event } = message.sourced;
  if (event.replyTo !== undefined) return 'stated';
  if (event.isKindInferred !== true) return event.kind === 'reply' ? 'stated' : 'none';
  const words = wordsIn(message);
  if (!BACK.test(message.route)) return /\b(?:ack|acknowledg\w+)\b|^(?:ok|done)$/.test(words) ? 'direction' : 'none';
  return evidenceIn(words, message);
}

function evidenceIn(words: string, message: Message): ReturnType<typeof replyEvidence> {
  if (EVENT_WORDS.test(words) && message.action !== undefined) return 'none';
  if (REPLY_WORDS.test(words) || codeOf(message) !== undefined) return 'stated';
  return ASIDE.test(words) ? 'none' : 'direction';
}

/** What a reply records of its outcome. It may be nothing. */
export interface Outcome {
  readonly code?: number | undefined;
  readonly word?: 'OK' | 'error';
}

const RESULT_FIELD = /\.(?:status(?:\.text)?|result|outcome|code|state|response|reply)$/;
const CODE = /(?:^|[(:] ?|(?:HTTP\S*|status|code|returns?|error) )([2-5]\d\d)(?![\w.-])|(?<![\w.-])([2-5]\d\d) [A-Z]/;

function codeOf({ fields, texts }: Message): number | undefined {
  const values = [...valuesAt(fields, /[. ](?:status|(?<!exit )code|result)$/), ...texts];
  const [match] = values.map((value) => CODE.exec(value)).filter((found) => found !== null);
  return match && Number(match[1] ?? match[2]);
}

/** Any sign of failure wins over a word such as `ack`. */
export function outcomeOf(message: Message): Outcome {
  const code = codeOf(message);
  if (code !== undefined && code >= 400) return { code };
  const results = [...valuesAt(message.fields, RESULT_FIELD).map(withoutIds), ...message.texts].map(wordsOf);
  if (hasFailed(message, results))
    return { word: 'error', code: results.flatMap((words) => statusOfPhrase(words) ?? []).find((one) => one >= 400) };
  if (code !== undefined) return { code };
  const flags = valuesAt(message.fields, FLAG);
  return [...results, ...flags].some((words) => SUCCESS.test(words)) ? { word: 'OK' } : {};
}

const FLAG = /\.(?:ok|success|succeeded)$/;
const SUCCESS = /\b(?:ok|ack|acknowledg\w+|succe\w+|done|running|created|started|true)\b/;
const FAILURE = anyWordOf(REPORTED.error, REPORTED.death, 'nak|already exists|not (?:ok|running|stored|written)');
const NO_FAILURE = /\b(?:no errors?|err(?:or)? (?:nil|null|none|false)|\d+ missing|missing \d+)\b/g;

function hasFailed({ fields, sourced, cause }: Message, results: readonly string[]): boolean {
  const { status = 0 } = sourced.event;
  const isGrpcError = status > 0 && status < 100;
  const hasError = valuesAt(fields, /\.err(?:or)?\b/).some((value) => !/^(?:false|0|<?nil>?|null|none)$/i.test(value));
  if (isGrpcError || hasError || valuesAt(fields, FLAG).includes('false')) return true;
  const words = results.join(' ').replace(NO_FAILURE, '');
  return mentionsError(words) || (FAILURE.test(words) && cause?.action !== 'stop container');
}
