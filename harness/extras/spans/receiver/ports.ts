import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import type { Address } from './address.ts';
import { REQUEST_TIMEOUT_MS } from './limits.ts';

/** A certificate chain and its private key, in PEM format. */
export interface TlsIdentity {
  readonly cert: string;
  readonly key: string;
}

/** Each handler gets a paused connection from which nothing has been consumed. */
export interface ProtocolHandlers {
  readonly http1: (socket: Socket) => void;
  readonly http2: (socket: Socket) => void;
}

/** The start of the HTTP/2 connection preface (RFC 9113, section 3.4). No HTTP/1 method starts this way. */
const HTTP2_PREFACE = 'PRI';
const CONNECTIONS_MAX = 4096;

/** Listening ports that each serve both HTTP/1 and HTTP/2, so that one endpoint works for every OTLP protocol. */
export class Ports {
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();
  readonly #handlers: ProtocolHandlers;

  constructor(handlers: ProtocolHandlers) {
    this.#handlers = handlers;
  }

  /** Returns the address with its actual port. */
  async listen({ host, port }: Address, tls?: TlsIdentity): Promise<Address> {
    const route = (socket: Socket): void => {
      this.#route(socket);
    };
    // HTTP/1.1 is preferred, so that only gRPC clients use HTTP/2.
    const server: Server =
      tls === undefined
        ? createServer({ noDelay: true }, route)
        : createTlsServer({ ...tls, noDelay: true, ALPNProtocols: ['http/1.1', 'h2'] }, route);
    server.maxConnections = CONNECTIONS_MAX;
    server.on('connection', (socket) => {
      this.#sockets.add(socket);
      socket.once('close', () => this.#sockets.delete(socket));
    });
    await once(server.listen(port, host), 'listening');
    // A failed accept, as when file descriptors run out, affects one client, which retries.
    server.on('error', () => undefined);
    this.#servers.push(server);
    const bound = server.address();
    return { host, port: typeof bound === 'object' && bound !== null ? bound.port : port };
  }

  stopListening(): void {
    for (const server of this.#servers.splice(0)) server.close();
  }

  disconnect(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  #route(socket: Socket): void {
    const destroy = (): void => void socket.destroy();
    let head = Buffer.alloc(0);
    const peek = (chunk: Buffer): void => {
      head = Buffer.concat([head, chunk]);
      if (head.length < HTTP2_PREFACE.length) return;
      socket.pause().off('data', peek).off('timeout', destroy).setTimeout(0).unshift(head);
      const isHttp2 = head.toString('latin1', 0, HTTP2_PREFACE.length) === HTTP2_PREFACE;
      this.#handlers[isHttp2 ? 'http2' : 'http1'](socket);
    };
    socket.on('error', destroy).on('timeout', destroy).setTimeout(REQUEST_TIMEOUT_MS).on('data', peek);
  }
}
