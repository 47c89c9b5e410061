/** Recognizes a call in the bytes that a client sends, as far as they are readable. */
import { createHash } from 'node:crypto';
import type { NewCall } from '../decider.ts';
import { cacheLabel, shapeOfSpan } from '../shapes.ts';

const HEAD_BYTES_MAX = 65_536;
/** The first command that is not `MULTI`. */
const REDIS = /^(\*1\r\n\$5\r\nMULTI\r\n)?(\*\d+\r\n\$\d+\r\n)(\w+)\r\n(?:\$\d+\r\n([^\r]*))?/iu;
/** An OP_MSG, whose first field names the command and the collection. */
const MONGODB = /^.{12}\xdd\x07\0\0.{4}\0.{5}(\w+)\0(?:.{4}([\w.-]+)\0)?/su;
const SQL = /(?:SELECT|INSERT|UPDATE|DELETE|MERGE|REPLACE|WITH|CALL)\s[^\0]*|(?:BEGIN|COMMIT|ROLLBACK)\b/iu;
const TRACEPARENT = /00-([\da-f]{32})-([\da-f]{16})-0/u;

export interface TcpCall extends Pick<NewCall, 'protocol' | 'label' | 'fingerprint'> {
  /** The position of a database statement's verb. */
  readonly verbAt?: number;
  /** The trace and span IDs from the `traceparent` in a published message. */
  readonly ids?: Pick<NewCall, 'requestId' | 'spanId'> | undefined;
}

/** Undefined for bytes that have no known form. */
export function recognizeCall(bytes: Buffer): TcpCall | undefined {
  const text = bytes.toString('latin1', 0, HEAD_BYTES_MAX);
  const [, requestId, spanId] = TRACEPARENT.exec(text) ?? [];
  const ids = requestId === undefined ? undefined : { requestId, spanId };
  const [, multi = '', lengths = '', command, key] = REDIS.exec(text) ?? [];
  if (command !== undefined)
    return { protocol: 'database', label: cacheLabel(command, key), verbAt: multi.length + lengths.length, ids };
  const [, operation, collection = ''] = MONGODB.exec(text) ?? [];
  if (operation !== undefined) {
    const attributes = {
      'db.system.name': 'mongodb',
      'db.operation.name': operation,
      'db.collection.name': collection,
    };
    return { ...shapeOfSpan(attributes, '', false), verbAt: text.indexOf(`${operation}\0`) };
  }
  // PostgreSQL's Query and Parse messages, and MySQL's query and prepare commands.
  const sql = /^[QP]\0|^.{3}\0[\x03\x16]/su.test(text) ? SQL.exec(text) : null;
  if (sql !== null)
    return {
      ...shapeOfSpan({ 'db.query.text': sql[0] }, '', false),
      verbAt: sql.index,
      fingerprint: fingerprintOf(sql[0]),
    };
  return ids && { protocol: 'messaging', label: 'publish', ids };
}

/**
 * A hash of a statement without its values. It distinguishes statements with the same label, such as a test fixture's
 * `UPDATE events` and the service's own.
 */
function fingerprintOf(statement: string): string {
  const names = statement
    .replace(/'(?:[^']|'')*'?|\/\*.*?\*\/|\b(?:true|false|null)\b/gisu, ' ')
    .match(/\b[a-z_]+\b/giu);
  return createHash('sha256')
    .update([...new Set(names)].join())
    .digest('hex')
    .slice(0, 6);
}
