/** Finds free ports on loopback, and tests whether a port is open. */
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type Server } from 'node:net';
import { FuzzError } from '../core/base/diagnostics/index.ts';
import { procFile } from './process-group.ts';

export const LOOPBACK = '127.0.0.1';
const PROBE_MS = 2000;
/** Below the ephemeral ports, so that no outgoing connection takes one. Listening on `port + count` reserves a port. */
const PORTS = { first: 20_000, count: 6_000, tries: 200 };

/** A port that no other run of asdrawn will choose until it is released. */
export interface Port {
  readonly number: number;
  readonly release: () => void;
}

/** Whether something accepts connections there. Nothing is sent. */
export async function isOpen(port: number, host = LOOPBACK): Promise<boolean> {
  const socket = connect({ host, port });
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(PROBE_MS) });
    return true;
  } catch {
    return false;
  } finally {
    socket.on('error', () => undefined).destroy();
  }
}

/**
 * The local ports of all sockets that Linux lists. We can listen on a port whose connections are in TIME_WAIT, but a
 * program that does not set SO_REUSEADDR cannot.
 */
export const portsWithSockets = (): ReadonlySet<number> =>
  new Set([...procFile('net', 'tcp').matchAll(/^ *\d+: \w+:(\w+)/gm)].map(([, hex = '']) => Number.parseInt(hex, 16)));

/** Throws `FuzzError` if there is none. */
export async function freePort(avoided: ReadonlySet<number>): Promise<Port> {
  for (let tries = 0; tries < PORTS.tries; tries++) {
    const number = PORTS.first + randomInt(PORTS.count);
    const lock = avoided.has(number) ? undefined : await listen(number + PORTS.count);
    const probe = lock && (await listen(number));
    if (probe !== undefined)
      return once(probe.close(), 'close').then(() => ({ number, release: () => void lock?.close() }));
    lock?.close();
  }
  throw new FuzzError('no port is free', `free some ports from ${PORTS.first} to ${PORTS.first + 2 * PORTS.count}`);
}

/** Undefined if the port is in use. */
async function listen(port: number): Promise<Server | undefined> {
  const server = createServer((socket) => socket.destroy());
  return once(server.listen(port, LOOPBACK), 'listening').then(
    () => server,
    () => undefined,
  );
}
