/** Names a participant that recorded no spans, from the attributes of the span that observed it. */
import type { SpanFacts } from '../../trace/index.ts';
import type { SpanAttributes } from '../span.ts';
import { allTexts, authorityOf, firstText } from './attributes.ts';
import { isCache } from './labels.ts';

/** A participant's name in events, and every name that a diagram may use for it, most specific first. A bare address has none. */
export interface Peer {
  readonly name: string;
  readonly aliases: readonly string[];
}

const COMMON_NAMES = new Map<string | undefined, readonly string[]>([
  ['postgresql', ['postgres', 'pg']],
  ['mongodb', ['mongo']],
  ['mongoose', ['mongodb', 'mongo']],
  ['mssql', ['sql server']],
  ['microsoft.sql_server', ['sql server', 'mssql']],
  ['oracle.db', ['oracle']],
  ['aws.dynamodb', ['dynamodb', 'dynamo']],
  ['dynamodb', ['dynamo']],
  ['elasticsearch', ['elastic', 'es']],
  ['rabbitmq', ['rabbit', 'amqp']],
  ['aws_sqs', ['sqs']],
  ['aws.sqs', ['sqs']],
  ['aws.sns', ['sns']],
  ['gcp_pubsub', ['pubsub', 'pub/sub']],
]);
const BROKER_NAMES = ['broker', 'message broker', 'queue', 'message queue', 'mq', 'bus', 'event bus', 'message bus'];
const HOST_KEYS = ['server.address', 'net.peer.name', 'peer.hostname', 'http.host'];
const ADDRESS_KEYS = ['network.peer.address', 'net.sock.peer.addr', 'net.peer.ip', 'peer.ipv4'];
const PORT_KEYS = ['server.port', 'net.peer.port', 'network.peer.port', 'peer.port'];
const BARE_ADDRESS = /^(?:(?:localhost|[\d.]+|\[.*\])(?::\d+)?|[\da-f]*:[\da-f]*:.*)$/iu;

/** Prefers the declared peer service, then the database or messaging system, then the host name, and last an address. */
export function peerOf(protocol: SpanFacts['protocol'], attributes: SpanAttributes): Peer {
  const system = firstText(attributes, ['db.system.name', 'messaging.system']);
  const host =
    firstText(attributes, HOST_KEYS) ??
    authorityOf(firstText(attributes, ['url.full'])) ??
    firstText(attributes, ADDRESS_KEYS);
  const hostName = host === undefined || BARE_ADDRESS.test(host) ? undefined : host.replace(/:\d+$/u, '');
  const service = firstText(attributes, ['rpc.service']);
  const port = firstText(attributes, PORT_KEYS);
  const [name = '(unknown)', ...aliases] = [
    ...allTexts(attributes, ['service.peer.name', 'peer.service']),
    system,
    ...(COMMON_NAMES.get(system) ?? []),
    hostName,
    hostName?.split('.')[0],
    service,
    service?.split('.').at(-1),
    ...genericNames(protocol, system),
    host === undefined || port === undefined || host.endsWith(`:${port}`) ? host : `${host}:${port}`,
  ].filter((one) => one !== undefined);
  return { name, aliases: aliases.length === 0 ? aliases : [name, ...aliases] };
}

function genericNames(protocol: SpanFacts['protocol'], system: string | undefined): readonly string[] {
  if (protocol === 'messaging') return BROKER_NAMES;
  if (protocol !== 'database') return [];
  return isCache(system) ? ['cache'] : ['database', 'db'];
}
