/** Labels for calls that stay the same from run to run. */
import { isCache, type Attributes } from '../../../core/operations/index.ts';
import { labelsOf, recognize } from '../conventions/index.ts';
import type { CallShape } from './types.ts';

const LABEL_LENGTH_MAX = 200;
/** An ID: anything with a digit (except a version such as `v1`), an email address, or a long or hexadecimal word. */
const ID = /^(?!v\d{1,2}$).*[\d@%]|^[a-f]{6,}$|^.{20,}$/iu;

const withoutIds = (text: string): string =>
  text.slice(0, LABEL_LENGTH_MAX).replace(/[^/:. ]+/gu, (word) => (ID.test(word) ? '*' : word));

/** `PUT /reservations/17?x=1` becomes `PUT /reservations/*`. */
export const httpLabel = (method: string, target: string): string =>
  `${method} ${withoutIds(target.replace(/^\w+:\/\/[^/]*/u, '').replace(/[?#].*/u, ''))}`;

/** `get session:17` becomes `GET session:*`. A key without a prefix may be a secret, so it is left out. */
export function cacheLabel(command: string, key = ''): string {
  const prefix = /^[a-z_-]{1,19}:/iu.exec(key)?.[0];
  return command.toUpperCase() + (prefix === undefined ? '' : ` ${withoutIds(prefix)}*`);
}

/** The shape of a span with these normalized attributes. */
export function shapeOfSpan(attributes: Attributes, name: string, isProducer: boolean): Omit<CallShape, 'service'> {
  if (isProducer) return { protocol: 'messaging', label: withoutIds(name) };
  const convention = recognize(attributes, name);
  const [label = name] = labelsOf(convention, attributes, name);
  const [verb = '', object = ''] = label.split(' ');
  if (convention.protocol === 'http') return { protocol: 'http', label: httpLabel(verb, object) };
  if (convention.protocol === 'rpc') return { protocol: 'rpc', label };
  if (convention.protocol !== 'database') return { protocol: 'tcp', label: withoutIds(name) };
  return { protocol: 'database', label: isCache(attributes) ? cacheLabel(verb, object) : withoutIds(label) };
}

/** The port of a client span's peer. */
export function peerPortOf(attributes: Attributes): number | undefined {
  const port = Number(attributes['server.port'] ?? attributes['net.peer.port'] ?? attributes['network.peer.port']);
  return Number.isInteger(port) && port > 0 ? port : undefined;
}
