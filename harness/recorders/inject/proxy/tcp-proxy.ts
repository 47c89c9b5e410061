/** A proxy on loopback for any protocol over TCP. Each request that a client sends is one call. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { Transform } from 'node:stream';
import { tcpAddressOf, urlThroughProxy, type ProxyTarget, type RunningProxy } from '../../capture/index.ts';
import type { Decider, Decision } from '../decider.ts';
import { FAULT_KINDS } from '../types.ts';
import { spoilVerb } from '../wire-words.ts';
import { recognizeCall } from './tcp-call.ts';

const OPAQUE = { protocol: 'tcp', label: 'data' } as const;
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
    new Connection({ client, upstream, decider, service: target.variable, host: address.host }).start();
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

interface Ends {
  readonly client: Socket;
  readonly upstream: Socket;
  readonly decider: Decider;
  readonly service: string;
  readonly host: string;
}

class Connection {
  readonly #ends: Ends;
  #awaitsReply = false;
  /** The delayed call that the next bytes have waited for. */
  #heldBy: string | undefined;
  #timer: NodeJS.Timeout | undefined;
  readonly #requests = new Transform({
    transform: (bytes: Buffer, _, done) => {
      this.#send(bytes, () => {
        done(null, bytes);
      });
    },
  });

  constructor(ends: Ends) {
    this.#ends = ends;
  }

  start(): void {
    const { client, upstream } = this.#ends;
    client.pipe(this.#requests).pipe(upstream).pipe(client);
    upstream.on('data', () => (this.#awaitsReply = false)).on('error', this.#reset);
    client.on('error', this.#reset).on('close', () => {
      clearTimeout(this.#timer);
      upstream.destroySoon();
    });
  }

  #send(bytes: Buffer, pass: () => void): void {
    const { client, upstream } = this.#ends;
    const fault = this.#decide(bytes);
    if (fault?.kind === 'refuse') this.#reset();
    else if (fault?.kind === 'delay')
      this.#timer = setTimeout(() => {
        if (this.#requests.writableLength > bytes.length) this.#heldBy = fault.callId;
        pass();
      }, fault.delayMs);
    else {
      if (fault?.kind === 'lose-reply')
        upstream.unpipe(client).once('data', this.#reset).once('end', this.#reset).resume();
      pass();
    }
  }

  /** Decides the fault for these bytes. Also injects `unavailable`, which only needs to change them. */
  #decide(bytes: Buffer): Decision | undefined {
    const { client, decider, service, host } = this.#ends;
    const known = recognizeCall(bytes);
    const [isContinuation, heldBy] = [known === undefined && this.#awaitsReply, this.#heldBy];
    [this.#awaitsReply, this.#heldBy] = [true, undefined];
    if (isContinuation) return undefined;
    const { protocol, label } = known ?? OPAQUE;
    const ids = known?.ids ?? { requestId: randomUUID() };
    const limits = known?.verbAt === undefined ? WITHOUT_TEXT : { kinds: FAULT_KINDS };
    if (heldBy !== undefined) decider.note({ type: 'touch', callId: heldBy, requestId: ids.requestId });
    const call = {
      service,
      protocol,
      label,
      fingerprint: known?.fingerprint,
      ...ids,
      ...limits,
      serverPort: client.localPort,
    };
    const fault = decider.decide(call, { address: host });
    if (fault?.kind === 'unavailable' && known?.verbAt !== undefined) spoilVerb(bytes, known.verbAt);
    return fault;
  }

  readonly #reset = (): void => {
    const { client, upstream } = this.#ends;
    if (!client.destroyed) client.resetAndDestroy();
    upstream.destroy();
  };
}
