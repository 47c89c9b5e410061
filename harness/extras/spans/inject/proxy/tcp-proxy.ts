/** A proxy on loopback for any protocol over TCP. Each request that a client sends is one call. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { Transform } from 'node:stream';
import { tcpAddressOf, urlThroughProxy, type ProxyTarget, type RunningProxy } from '../../capture/index.ts';
import type { Decider, Decision } from '../decider.ts';
import { FAULT_KINDS } from '../types.ts';
import { spoilVerb } from '../wire-words.ts';
import { recognizeCall, type TcpCall } from './tcp-call.ts';

const OPAQUE: TcpCall = { protocol: 'tcp', label: 'data' };
const WITHOUT_TEXT = {
  kinds: FAULT_KINDS.filter((kind) => kind !== 'unavailable'),
  limit: 'an error reply needs the text of a statement',
};

export async function startTcpProxy(target: ProxyTarget, decider: Decider): Promise<RunningProxy> {
  const address = tcpAddressOf(target.url);
  if (address === undefined) throw new Error('parseProxyTarget accepts only targets that have an address');
  const sockets = new Set<Socket>();
  const server = createServer({ allowHalfOpen: true, noDelay: true }, (client) => {
    const upstream = connect({ ...address, allowHalfOpen: true, noDelay: true });
    for (const socket of [client, upstream]) sockets.add(socket.on('close', () => sockets.delete(socket)));
    relay(client, upstream, decider, { service: target.variable, host: address.host });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: urlThroughProxy(target, (server.address() as AddressInfo).port),
    close: async () => {
      const closed = once(server.close(), 'close');
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}

/** Passes the bytes of one connection on, with the faults of its calls. */
function relay(
  client: Socket,
  upstream: Socket,
  decider: Decider,
  { service, host }: { service: string; host: string },
): void {
  let awaitsReply = false;
  /** The delayed call that the next bytes have waited for. */
  let nextHeldBy: string | undefined;
  let timer: NodeJS.Timeout | undefined;

  const reset = (): void => {
    if (!client.destroyed) client.resetAndDestroy();
    upstream.destroy();
  };

  /** Decides the fault for these bytes. Also injects `unavailable`, which only needs to change them. */
  const decide = (bytes: Buffer): Decision | undefined => {
    const known = recognizeCall(bytes);
    const [isContinuation, heldBy] = [known === undefined && awaitsReply, nextHeldBy];
    [awaitsReply, nextHeldBy] = [true, undefined];
    if (isContinuation) return undefined;
    const { protocol, label, fingerprint, verbAt, ids = { requestId: randomUUID() } } = known ?? OPAQUE;
    const limits = verbAt === undefined ? WITHOUT_TEXT : { kinds: FAULT_KINDS };
    if (heldBy !== undefined) decider.note({ type: 'touch', callId: heldBy, requestId: ids.requestId });
    const call = { service, protocol, label, fingerprint, ...ids, ...limits, serverPort: client.localPort };
    const fault = decider.decide(call, { address: host });
    if (fault?.kind === 'unavailable' && verbAt !== undefined) spoilVerb(bytes, verbAt);
    return fault;
  };

  const requests = new Transform({
    transform(bytes: Buffer, _, done) {
      const fault = decide(bytes);
      if (fault?.kind === 'refuse') reset();
      else if (fault?.kind === 'delay')
        timer = setTimeout(() => {
          if (requests.writableLength > bytes.length) nextHeldBy = fault.callId;
          done(null, bytes);
        }, fault.delayMs);
      else {
        if (fault?.kind === 'lose-reply') upstream.unpipe(client).once('data', reset).once('end', reset).resume();
        done(null, bytes);
      }
    },
  });

  client.pipe(requests).pipe(upstream).pipe(client);
  upstream.on('data', () => (awaitsReply = false)).on('error', reset);
  client.on('error', reset).on('close', () => {
    clearTimeout(timer);
    upstream.destroySoon();
  });
}
