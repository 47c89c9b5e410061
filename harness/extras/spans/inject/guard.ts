/** Decides which peers may have their calls faulted. */
import { BlockList, isIP } from 'node:net';

/** The far end of a connection. */
export interface Peer {
  readonly address: string;
  /** The host name that the application used. */
  readonly name?: string | undefined;
}

const LOOPBACK = new BlockList();
LOOPBACK.addSubnet('127.0.0.0', 8);
LOOPBACK.addAddress('::1', 'ipv6');
// Connecting to an unspecified address also reaches this machine.
LOOPBACK.addAddress('0.0.0.0');
LOOPBACK.addAddress('::', 'ipv6');

const bare = (host: string): string => host.replace(/^\[(.*)\]$/u, '$1').toLowerCase();

function isLoopback(host: string): boolean {
  const family = isIP(host);
  return family === 0 ? host === 'localhost' : LOOPBACK.check(host, family === 4 ? 'ipv4' : 'ipv6');
}

/** Why a peer must be left alone, or undefined if it is on loopback or one of `hosts`. */
export function whyOffLimits({ address, name = address }: Peer, hosts: readonly string[]): string | undefined {
  const isNamed = hosts.some((host) => [bare(address), bare(name)].includes(bare(host)));
  return isNamed || isLoopback(bare(address)) ? undefined : `${address} is not a loopback address, and was not allowed`;
}
