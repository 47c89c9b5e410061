/** Recognizes the writes that undo another, and those that may be repeated without harm. */
import type { TraceEvent } from '../trace/index.ts';
import { firstText } from './attributes.ts';

const UNDO_WORD = /(?<![a-z])(?:refund|cancel|release|void|revert|revers(?:e|al)|undo|roll_?back|compensat(?:e|ion))/iu;
const DELETION = /^(?:DELETE|DEL|UNLINK|delete(?:One|Many)?)\b/u;

/** Whether the operation removes something. It undoes only a write to the same target. */
export const isDeletion = ({ label }: TraceEvent): boolean => DELETION.test(label);

/** Whether the label says that the operation takes back an earlier write, as `POST /refunds` or `ROLLBACK` does. */
export const isUndo = (event: TraceEvent): boolean =>
  isDeletion(event) || UNDO_WORD.test(event.label.replace(/(?<=[a-z])(?=[A-Z])/gu, ' '));

const CONDITIONAL_STATEMENT =
  /\bON\s+CONFLICT\b[^;]{0,300}?\bDO\s+NOTHING\b|^\s*INSERT\s+(?:OR\s+)?IGNORE\b|^(?:SETNX|MSETNX|HSETNX)\b|^SET \S+ \S+ (?:\w+ \d+ )?NX\b/iu;

/** Whether a statement changes nothing if its row or key exists. */
export const isConditionalWrite = ({ attributes = {} }: TraceEvent): boolean =>
  CONDITIONAL_STATEMENT.test(firstText(attributes, ['db.query.text']) ?? '');

const KEY_ATTRIBUTES = ['http.request.header.', 'rpc.request.metadata.', 'rpc.grpc.request.metadata.'].flatMap(
  (prefix) =>
    ['idempotency-key', 'idempotency_key', 'x-idempotency-key', 'x_idempotency_key'].map((name) => prefix + name),
);

/** The idempotency key of a request, if its span records the header. */
export const idempotencyKeyOf = ({ attributes = {} }: TraceEvent): string | undefined =>
  firstText(attributes, KEY_ATTRIBUTES);
