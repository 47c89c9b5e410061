/** Classifies a span by what it contributes to a sequence diagram. */
import { firstText, type Convention } from '../../../../core/operations/index.ts';
import { messagingOperationOf } from '../../conventions/index.ts';
import { MESSAGE_SENDER } from '../../exchanges/index.ts';
import type { Span } from '../../../../sources/span-files/span.ts';

/** `receive` fetches messages and `process` handles one. `stream` is a server-sent event or WebSocket message.
 * `framework` and `ignored` spans only connect their children. */
export type Role =
  | 'client'
  | 'server'
  | 'publish'
  | 'receive'
  | 'process'
  | 'stream'
  | 'internal'
  | 'framework'
  | 'ignored';

const CONNECTION_SET_UP =
  /^(?:dns\.\w+|(?:tcp|tls|ipc|pg|pg-pool|redis|sql\.connector)[.-]connect|connect|(?:generic-)?pool\.acquire|sql\.conn\.reset_session|sql\.rows|result-set|generated-keys|http\.(?:getconn|dns|connect|tls|headers|send|receive)|(?:DNS lookup|socket connect|TLS client handshake|HTTP (?:wait_for_connection|connection_setup))\b.*|\w*DataSource\.getConnection)$/u;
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

/** Whether the span is a web framework's middleware or handler. */
export const isFramework = ({ kind, attributes }: Pick<Span, 'kind' | 'attributes'>): boolean =>
  kind === 'internal' && firstText(attributes, FRAMEWORK_KEYS) !== undefined;

/** Whether the span opens or borrows a connection. */
export const isConnectionSetUp = ({ name }: Pick<Span, 'name'>): boolean => CONNECTION_SET_UP.test(name);

/** The messaging operation takes priority over the span kind, because `send` and `receive` spans may be of kind client. */
export function roleOf(
  { kind, name, status, attributes }: Pick<Span, 'kind' | 'name' | 'status' | 'attributes'>,
  convention: Convention,
): Role {
  const messaging = messagingOperationOf(attributes);
  if (messaging !== undefined) return messaging === 'settle' ? 'ignored' : messaging;
  if (kind === 'producer') return 'publish';
  if (kind === 'consumer') return 'process';
  if (kind === 'server') return 'server';
  if (attributes[MESSAGE_SENDER] !== undefined) return 'stream';
  if (isConnectionSetUp({ name })) return 'ignored';
  // A failed preparation stays, because it may be the only record of the failed query.
  if (status !== 'error' && convention.isPreparation?.(attributes, name) === true) return 'ignored';
  // Some libraries give an agent or a tool the kind client, although it runs in their own process.
  if (convention.peer === 'component' && attributes['server.address'] === undefined) return 'internal';
  return kind === 'client' || convention.internalSpan === 'call' ? 'client' : 'internal';
}
