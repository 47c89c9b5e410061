/** Passes requests on with httpxy, and undoes its changes to their headers. */
import type {
  Agent,
  ClientRequest,
  IncomingMessage,
  InformationEvent,
  OutgoingMessage,
  ServerResponse,
} from 'node:http';
import type { Socket } from 'node:net';
import { createProxyServer, type ProxyServerOptions } from 'httpxy';

/** Where a request goes. */
export interface Upstream {
  /** An `http:` or `https:` URL without a path. */
  readonly origin: URL;
  readonly agent: Agent | false;
  /** Called when the request to the target has been created. */
  readonly onRequest: (request: ClientRequest) => void;
}

/** Node's default of 16 KiB would reject headers that the client and the target accept. */
export const HEADER_BYTES_MAX = 1024 * 1024;

/** The proxy speaks only HTTP/1, so it declines Java's and curl's offer to switch to HTTP/2. */
const H2C_HEADERS = /^(?:upgrade|http2-settings|connection)$/i;
const CHUNKED_HEADERS = /^(?:transfer-encoding|trailer|connection|keep-alive)$/i;

/** Forwards a request, and resolves when the response has ended or failed. */
export function forwardRequest(
  request: IncomingMessage,
  response: ServerResponse,
  { origin, agent, onRequest, discardsReply }: Upstream & { readonly discardsReply: boolean },
): Promise<void> {
  return new Promise((resolve) => {
    const proxy = createProxyServer({ ...optionsFor(origin), agent, selfHandleResponse: true });
    proxy.on('proxyReq', (outgoing) => {
      const dropped = request.headers.upgrade === undefined ? undefined : H2C_HEADERS;
      restoreHeaders(outgoing, request, origin, dropped);
      // httpxy puts a slash in front of `*`, and Node writes a method in capitals.
      Object.assign(outgoing, { path: request.url, method: request.method });
      onRequest(outgoing);
      outgoing.on('close', resolve).on('information', (interim) => {
        relayInterim(interim, response);
      });
      flushHeaders(outgoing);
      copyTrailers(request, outgoing);
    });
    proxy.on('proxyRes', (incoming) => {
      if (discardsReply) incoming.resume();
      else relay(incoming, response);
    });
    // Close the connection, because a 502 would be a reply that the target never sent.
    proxy.on('error', (error) => {
      response.destroy(error);
      resolve();
    });
    // httpxy does not emit `proxyReq` for a request with this header. `restoreHeaders` puts it back.
    delete request.headers.expect;
    void proxy.web(request, response);
  });
}

/** Forwards a WebSocket handshake and then its frames. Resolves when the client's connection closes. */
export function forwardUpgrade(
  request: IncomingMessage,
  socket: Socket,
  { origin, onRequest }: Upstream,
): Promise<void> {
  const proxy = createProxyServer(optionsFor(origin));
  proxy.on('proxyReqWs', (outgoing) => {
    restoreHeaders(outgoing, request, origin);
    onRequest(outgoing);
    outgoing.on('upgrade', (incoming, upstream) => {
      // httpxy writes the reply from this object, whose names Node has put in lowercase.
      incoming.headers = Object.fromEntries(groupHeaders(incoming.rawHeaders));
      socket.on('close', () => upstream.end());
    });
  });
  proxy.on('error', () => socket.destroy());
  return proxy.ws(request, socket, {});
}

/** Node takes the name for TLS from the `Host` that a request is created with, and wants an IPv6 address without brackets. */
const optionsFor = ({ protocol, host, hostname, port }: URL): ProxyServerOptions => ({
  target: { protocol, port, hostname: hostname.replace(/^\[|\]$/g, '') },
  headers: { host },
  // httpxy builds the options of every request on this object, with or without TLS.
  ssl: { maxHeaderSize: HEADER_BYTES_MAX },
});

function relay(incoming: IncomingMessage, response: ServerResponse): void {
  response.sendDate = false;
  removeDefaultHeaders(response);
  // The target was asked in HTTP/1.1. An HTTP/1.0 client knows no chunks, and reads a body until the connection closes.
  const isUnchunked = response.req.httpVersion === '1.0' && incoming.headers['transfer-encoding'] !== undefined;
  const isKept = (at: number): boolean =>
    !isUnchunked || !CHUNKED_HEADERS.test(incoming.rawHeaders[at - (at % 2)] ?? '');
  const headers = incoming.rawHeaders.filter((_, at) => isKept(at));
  response.writeHead(incoming.statusCode ?? 0, incoming.statusMessage, headers);
  flushHeaders(response);
  copyTrailers(incoming, response);
  incoming.pipe(response);
}

/** Passes on a 1xx response, such as early hints. */
function relayInterim({ statusCode, statusMessage, rawHeaders }: InformationEvent, response: ServerResponse): void {
  const lines = rawHeaders.map((text, at) => (at % 2 === 0 ? `${text}: ` : `${text}\r\n`));
  if (response.req.httpVersion === '1.0') return;
  if (statusCode === 100) response.writeContinue();
  else response.socket?.write(`HTTP/1.1 ${statusCode} ${statusMessage}\r\n${lines.join('')}\r\n`, 'latin1');
}

/** Node's own `flushHeaders` would encode the bytes above 127 as UTF-8. */
const flushHeaders = (message: OutgoingMessage): unknown => message.write('', 'latin1');

/** Gives a request the headers that the client sent, in their case and order, and the target's `Host`. */
function restoreHeaders(outgoing: ClientRequest, request: IncomingMessage, origin: URL, dropped?: RegExp): void {
  for (const name of outgoing.getHeaderNames()) outgoing.removeHeader(name);
  removeDefaultHeaders(outgoing);
  for (const [name, values] of groupHeaders(request.rawHeaders))
    if (dropped?.test(name) !== true) outgoing.setHeader(name, /^host$/i.test(name) ? origin.host : values);
}

/** Node adds these headers unless they were removed explicitly. */
function removeDefaultHeaders(message: OutgoingMessage): void {
  for (const name of ['connection', 'content-length', 'transfer-encoding']) message.removeHeader(name);
}

function copyTrailers(incoming: IncomingMessage, outgoing: OutgoingMessage): void {
  incoming.prependListener('end', () => {
    if (incoming.rawTrailers.length > 0) outgoing.addTrailers(Object.fromEntries(groupHeaders(incoming.rawTrailers)));
  });
}

function groupHeaders(raw: readonly string[]): readonly (readonly [name: string, values: string[]])[] {
  const groups = new Map<string, [string, string[]]>();
  for (let at = 0; at < raw.length; at += 2) {
    const [name = '', value = ''] = raw.slice(at, at + 2);
    const group = groups.get(name.toLowerCase());
    if (group === undefined) groups.set(name.toLowerCase(), [name, [value]]);
    else group[1].push(value);
  }
  return [...groups.values()];
}
