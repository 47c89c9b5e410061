/** A reverse proxy on loopback for one URL. */
import { once } from 'node:events';
import { Agent, createServer, IncomingMessage, type ClientRequest, type ServerResponse } from 'node:http';
import { Agent as TlsAgent } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import type { Output } from '../record/recording.ts';
import { recordServedRequest } from '../record/served-request.ts';
import { forwardRequest, forwardUpgrade, HEADER_BYTES_MAX } from './forward.ts';
import { acceptAnyMethod } from './methods.ts';
import { serviceOf, urlThroughProxy, type ProxyTarget } from './target.ts';

/** A request that has reached the proxy. Its body has not been read. */
export interface ProxiedCall {
  readonly target: ProxyTarget;
  readonly request: IncomingMessage;
  /** The ID of the exchange's server span, unless the target records that span itself. */
  readonly spanId: string | undefined;
  /** Undefined for a WebSocket handshake, which is answered on `request.socket`. */
  readonly response: ServerResponse | undefined;
  /**
   * Passes the request on, and resolves when the target's reply has ended or failed. With `discardsReply`, the client gets
   * none of the reply, and the hook must answer or close the connection. That does not apply to a WebSocket.
   */
  readonly forward: (options?: { readonly discardsReply?: boolean }) => Promise<void>;
}

export interface ProxyOptions {
  /** Records what each client sent and received. */
  readonly output?: Output | undefined;
  /** Handles each request, by forwarding it, answering it or closing its connection. Default: forwards it. */
  readonly onCall?: ((call: ProxiedCall) => Promise<void>) | undefined;
}

/** A running proxy. */
export interface RunningProxy {
  /** The value for the command's variable. */
  readonly url: string;
  /** Also closes the connections that are still open. */
  readonly close: () => Promise<void>;
}

/** Starts a proxy for an HTTP or WebSocket URL on a free port. */
export async function startProxy(
  target: ProxyTarget,
  { output, onCall = (call) => call.forward() }: ProxyOptions = {},
): Promise<RunningProxy> {
  const origin = new URL(new URL(target.url.replace(/^ws/i, 'http')).origin);
  // Each client connection has its own connection to the target, as it would without a proxy.
  const agents = new Map<Socket, Agent>();
  const handle = (request: IncomingMessage, response?: ServerResponse, head?: Buffer): void => {
    const { socket } = request;
    restoreMethod(request);
    const labels = { role: 'proxy', service: serviceOf(target), origin: origin.origin } as const;
    const recording = output && recordServedRequest(output, { request, response, head }, labels);
    const onRequest = (outgoing: ClientRequest): void => {
      if (outgoing.socket === null) outgoing.once('socket', (connection) => recording?.sent(connection));
      else recording?.sent(outgoing.socket);
    };
    const upstream = { origin, agent: agents.get(socket) ?? false, onRequest } as const;
    const forward: ProxiedCall['forward'] = ({ discardsReply = false } = {}) =>
      response === undefined
        ? forwardUpgrade(request, socket, upstream)
        : forwardRequest(request, response, { ...upstream, discardsReply });
    onCall({ target, request, response, spanId: recording?.id, forward }).catch(() => socket.destroy());
  };
  const server = createServer({
    IncomingMessage: ProxiedRequest,
    maxHeaderSize: HEADER_BYTES_MAX,
    requestTimeout: 0,
    keepAliveTimeout: 0,
  });
  const restoreMethod = acceptAnyMethod(server, (code) => {
    const reason = `the proxy in ${target.variable} refused a request that is not plain HTTP/1 (${code}; it serves neither TLS nor HTTP/2)`;
    output?.sink({ kind: 'gap', reason });
  });
  server.on('connection', (socket) => {
    if (agents.has(socket)) return;
    const agent = new (origin.protocol === 'https:' ? TlsAgent : Agent)({ keepAlive: true });
    agents.set(socket, agent);
    socket.on('close', () => {
      agents.delete(socket);
      agent.destroy();
    });
  });
  for (const event of ['request', 'checkContinue', 'checkExpectation']) server.on(event, handle);
  server.on('upgrade', (request: IncomingMessage, socket: Socket, head: Buffer) => {
    socket.on('error', () => undefined);
    if (head.length > 0) socket.unshift(head);
    handle(request, undefined, head);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: urlThroughProxy(target, (server.address() as AddressInfo).port),
    close: async () => {
      const closed = once(server.close(), 'close');
      for (const socket of agents.keys()) socket.destroy();
      await closed;
    },
  };
}

/** Node treats every `Upgrade` header as a change of protocol. Only WebSocket is one here. */
class ProxiedRequest extends IncomingMessage {
  get upgrade(): boolean {
    return this.rawHeaders.some(
      (name, at) => at % 2 === 0 && /^upgrade$/i.test(name) && /^websocket$/i.test(this.rawHeaders[at + 1] ?? ''),
    );
  }

  set upgrade(_: boolean) {
    // Ignores the value that Node's parser assigns: only a WebSocket request counts as an upgrade.
  }
}
