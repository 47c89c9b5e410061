/** Classifies a span by what it contributes to a sequence diagram. */
import type { SpanFacts } from '../../trace/index.ts';
import type { Span, SpanAttributes } from '../span.ts';
import { firstText } from './attributes.ts';

/** `receive` fetches messages and `process` handles one. `framework` and `ignored` spans only connect their children. */
export type Role = 'client' | 'server' | 'publish' | 'receive' | 'process' | 'internal' | 'framework' | 'ignored';

const CONNECTION_SET_UP =
  /^(?:dns\.\w+|(?:tcp|tls|ipc|pg|pg-pool|redis|sql\.connector)[.-]connect|connect|(?:generic-)?pool\.acquire|sql\.conn\.reset_session|sql\.rows|http\.(?:getconn|dns|connect|tls|headers|send|receive)|(?:DNS lookup|socket connect|TLS client handshake|HTTP (?:wait_for_connection|connection_setup))\b.*|\w*DataSource\.getConnection)$/u;
/** Go drivers record a statement's text on both its preparation and its execution. `PREPARE TRANSACTION` is a real statement. */
const PREPARATION = /^(?:(?:sql\.conn\.prepare|db\.Prepare|prepare)$|prepare\s(?!transaction\b))/u;
const FRAMEWORK_KEYS = [
  'express.type',
  'router.type',
  'koa.type',
  'fastify.type',
  'hapi.type',
  'connect.type',
  'restify.type',
  'asgi.event.type',
];
const OPERATION_KEYS = ['messaging.operation.type', 'messaging.operation', 'messaging.operation.name'];
const MESSAGING_ROLES = new Map<string | undefined, Role>([
  ['create', 'publish'],
  ['send', 'publish'],
  ['publish', 'publish'],
  ['receive', 'receive'],
  ['poll', 'receive'],
  ['process', 'process'],
  ['deliver', 'process'],
  ['settle', 'ignored'],
  ['ack', 'ignored'],
  ['nack', 'ignored'],
  ['commit', 'ignored'],
]);

/** The messaging operation takes priority over the span kind, because `send` and `receive` spans may be of kind client. */
export function roleOf({ kind, name, status, attributes }: Span): Role {
  if (kind === 'internal' && firstText(attributes, FRAMEWORK_KEYS) !== undefined) return 'framework';
  const messaging = MESSAGING_ROLES.get(firstText(attributes, OPERATION_KEYS));
  if (messaging !== undefined) return messaging;
  if (kind === 'producer') return 'publish';
  if (kind === 'consumer') return 'process';
  if (kind === 'server') return 'server';
  if (CONNECTION_SET_UP.test(name)) return 'ignored';
  // A failed preparation stays, because it may be the only record of the failed query.
  if (status !== 'error' && PREPARATION.test(name) && protocolOf(attributes) === 'database') return 'ignored';
  return kind === 'client' || protocolOf(attributes) === 'database' ? 'client' : 'internal';
}

const DATABASE_KEYS = ['db.system.name', 'db.system', 'db.type', 'db.query.text', 'db.statement', 'sql.query'];
const RPC_KEYS = ['rpc.system.name', 'rpc.system', 'rpc.method', 'grpc.method'];
const HTTP_KEYS = ['http.request.method', 'http.method'];

/** The highest-level protocol of a call: gRPC and some databases also record HTTP attributes. */
export function protocolOf(attributes: SpanAttributes): Exclude<SpanFacts['protocol'], 'messaging'> {
  if (firstText(attributes, DATABASE_KEYS) !== undefined) return 'database';
  if (firstText(attributes, RPC_KEYS) !== undefined) return 'rpc';
  return firstText(attributes, HTTP_KEYS) === undefined ? 'other' : 'http';
}
