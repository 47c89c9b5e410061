/** Names a participant that recorded no spans, from the attributes of the span that observed it. */
import { allTexts, firstText, urlParts, type Attributes, type Convention } from '../../../core/operations/index.ts';

/**
 * A participant's name in events, and every name that a diagram may use for it, most specific first. A participant
 * known only by its address has no such names.
 */
export interface Peer {
  readonly name: string;
  readonly aliases: readonly string[];
}

const HOST_KEYS = ['server.address', 'net.peer.name', 'peer.hostname', 'http.host'];
const ADDRESS_KEYS = ['network.peer.address', 'net.sock.peer.addr', 'net.peer.ip', 'peer.ipv4'];
const PORT_KEYS = ['server.port', 'net.peer.port', 'network.peer.port', 'peer.port'];
const BARE_ADDRESS = /^(?:(?:localhost|[\d.]+|\[.*\])(?::\d+)?|[\da-f]*:[\da-f]*:.*)$/iu;

/** Prefers the declared peer service, then the convention's own names, then the host name, and last an address. */
export function peerOf(convention: Convention, attributes: Attributes, spanName: string): Peer {
  const { own = [firstText(attributes, ['messaging.system'])], generic = [] } =
    convention.peerNames?.(attributes, spanName) ?? {};
  const host =
    firstText(attributes, HOST_KEYS) ??
    urlParts(firstText(attributes, ['url.full']) ?? '').authority ??
    firstText(attributes, ADDRESS_KEYS);
  const hostName = host === undefined || BARE_ADDRESS.test(host) ? undefined : host.replace(/:\d+$/u, '');
  const port = firstText(attributes, PORT_KEYS);
  const [name = '(unknown)', ...aliases] = [
    ...allTexts(attributes, ['service.peer.name', 'peer.service']),
    ...own,
    hostName,
    hostName?.split('.')[0],
    ...generic,
    host === undefined || port === undefined || host.endsWith(`:${port}`) ? host : `${host}:${port}`,
  ].filter((one) => one !== undefined);
  return { name, aliases: aliases.length === 0 ? aliases : [name, ...aliases] };
}
