/** Recognizes the writes that undo another, and those that may be repeated without harm. */
import { withSpacedWords } from '../base/words/index.ts';
import type { TraceEvent } from '../trace/index.ts';
import { firstText } from './attributes.ts';
import type { Attributes } from './convention.ts';

const UNDO_WORD =
  /(?<![a-z])(?:refund|cancel|release|unlock|restock|restore|abort|void|revert|revers(?:e|al)|undo|roll_?back|compensat(?:e|ion))/iu;
const DELETION = /^(?:DELETE|DEL|UNLINK)\b|(?:(?<![a-z])(?:delete|remove)|Delete|Remove)(?![a-z])/u;

/** Whether the operation removes something. It undoes only a write to the same target. */
export const isDeletion = ({ label }: Pick<TraceEvent, 'label'>): boolean => DELETION.test(label);

/** Whether the label says that the operation takes back an earlier write, as `POST /refunds` or `ROLLBACK` does. */
export const isUndo = (event: Pick<TraceEvent, 'label'>): boolean =>
  isDeletion(event) || UNDO_WORD.test(withSpacedWords(event.label));

const UPDATE = /^(?:PUT|PATCH|UPDATE|MERGE|TRUNCATE|DROP)\b|(?:(?<![a-z])(?:update|replace)|Update|Replace)(?![a-z])/u;

/** Whether the label says that the operation changes something that exists. */
export const isUpdate = ({ label }: Pick<TraceEvent, 'label'>): boolean => UPDATE.test(label);

const CONDITIONAL_STATEMENT =
  /\bON\s+CONFLICT\b[^;]{0,300}?\bDO\s+NOTHING\b|^\s*INSERT\s+(?:OR\s+)?IGNORE\b|^(?:SETNX|MSETNX|HSETNX)\b|^SET \S+ \S+ (?:\w+ \d+ )?NX\b/iu;

/** Whether a statement changes nothing if its row or key exists. */
export const isConditionalWrite = ({ attributes = {} }: TraceEvent): boolean =>
  CONDITIONAL_STATEMENT.test(firstText(attributes, ['db.query.text']) ?? '');

/** Whether a span's database system is a cache. */
export const isCache = (attributes: Attributes): boolean =>
  /^(?:redis|valkey|memcached)$/u.test(String(attributes['db.system.name']));

const IDEMPOTENT_REQUEST = /^(?:PUT|DELETE) /u;
const IDEMPOTENT_COMMAND = /^(?:[HM]?SET\w*|P?SETEX|H?DEL|UNLINK|[SZ](?:ADD|REM)|P?EXPIRE\w*)\b/iu;
const IDEMPOTENT_OPERATION = /^(?:\w+\.)?(?:delete|remove|replace|upsert|merge|PutItem)/iu;
const IDEMPOTENT_STATEMENT =
  /^\s*UPDATE\b|\bON (?:CONFLICT|DUPLICATE KEY)\b|\bINSERT OR REPLACE\b|\bWHERE NOT EXISTS\b/iu;
/** `SET stock = stock - 1`. */
const RELATIVE_UPDATE = /(\w+)["`]?\s*=\s*(?:["`]?\w+["`]?\.)?["`]?\1["`]?\s*(?:[-+*/]|\|\|)/iu;

/** Whether a write has no further effect if it is sent again with the same values. A conditional write has none with any values. */
export function isIdempotentWrite(event: TraceEvent): boolean {
  const { label, span, attributes = {} } = event;
  if (isConditionalWrite(event)) return true;
  if (span?.protocol !== 'database') return IDEMPOTENT_REQUEST.test(label);
  if (isCache(attributes)) return IDEMPOTENT_COMMAND.test(label);
  const statement = firstText(attributes, ['db.query.text']) ?? '';
  return !RELATIVE_UPDATE.test(statement) && (IDEMPOTENT_OPERATION.test(label) || IDEMPOTENT_STATEMENT.test(statement));
}

const KEY_ATTRIBUTES = ['http.request.header.', 'rpc.request.metadata.', 'rpc.grpc.request.metadata.'].flatMap(
  (prefix) =>
    ['idempotency-key', 'idempotency_key', 'x-idempotency-key', 'x_idempotency_key'].map((name) => prefix + name),
);

/** The idempotency key of a request, if its span records the header. */
export const idempotencyKeyOf = ({ attributes = {} }: TraceEvent): string | undefined =>
  firstText(attributes, KEY_ATTRIBUTES);
