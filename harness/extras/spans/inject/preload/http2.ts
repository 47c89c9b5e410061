/**
 * Faults for gRPC and other HTTP/2 requests. Their connection is shared, and Node writes to it from native code. So a
 * faulted request gets its own connection to an in-memory server, which replies to it or forwards it.
 */
import http2, {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  type OutgoingHttpHeaders,
  type ServerHttp2Stream,
} from 'node:http2';
import { duplexPair } from 'node:stream';
import { isGrpc, UNAVAILABLE_BODY, type HttpHead } from '../http-call.ts';
import { INJECTED, type FaultAction } from '../types.ts';
import type { ProcessState } from './process-state.ts';
import { networkError } from './socket-hook.ts';
import { setTimeout } from './real-time.ts';

const { connect, constants } = http2;
const GRPC_UNAVAILABLE = { 'grpc-status': '14', 'grpc-message': INJECTED };
const ignore = (): void => undefined;

type Request = ClientHttp2Session['request'];

export function interceptHttp2(state: ProcessState): void {
  http2.connect = (authority: string | URL, ...rest: unknown[]) => {
    const session = Reflect.apply(connect, http2, [authority, ...rest]) as ClientHttp2Session;
    const request = session.request.bind(session);
    session.request = (...args) => {
      if (session.closed || session.destroyed) return request(...args);
      const head = headOf(args[0]);
      const name = URL.parse(String(authority))?.hostname ?? '';
      const peer = session.connecting ? { address: name } : { ...state.peerOf(session.socket), name };
      const fault = state.decideHttp(head, peer);
      return fault === undefined ? request(...args) : faultedStream(fault, head, args, request);
    };
    return session;
  };
}

/** Node takes the headers as an object, or as a flat list of names and values. */
function headOf(given: OutgoingHttpHeaders | readonly string[] = {}): HttpHead {
  const entries = isList(given)
    ? given.flatMap((name, at) => (at % 2 === 0 ? [[name, given[at + 1]] as const] : []))
    : Object.entries(given);
  const headers = Object.fromEntries(entries.map(([name, value]) => [name.toLowerCase(), value]));
  return { method: String(headers[':method'] ?? 'GET'), target: String(headers[':path'] ?? '/'), headers };
}

const isList = (headers: object): headers is readonly string[] => Array.isArray(headers);

function faultedStream(fault: FaultAction, head: HttpHead, args: Parameters<Request>, request: Request) {
  const [near, far] = duplexPair();
  const server = http2.createServer().on('sessionError', ignore);
  server.emit('connection', far);
  const session = connect('http://localhost', { createConnection: () => near }).on('error', ignore);
  const outgoing = session.request(...args);
  outgoing.on('close', () => {
    session.close();
  });
  server.on('stream', (incoming: ServerHttp2Stream) => {
    incoming.on('error', ignore);
    const send = (): ClientHttp2Stream | undefined => forward(incoming, () => request(args[0]), outgoing);
    if (fault.kind === 'refuse') outgoing.destroy(networkError('ECONNRESET'));
    else if (fault.kind === 'unavailable') answerUnavailable(incoming, head);
    else if (fault.kind === 'delay')
      setTimeout(() => {
        relayReply(send(), incoming);
      }, fault.delayMs);
    else
      send()
        ?.once('data', () => outgoing.destroy(networkError('ECONNRESET')))
        .once('close', () => outgoing.destroy(networkError('ECONNRESET')));
  });
  return outgoing;
}

function answerUnavailable(incoming: ServerHttp2Stream, head: HttpHead): void {
  incoming.resume();
  if (isGrpc(head))
    incoming.respond({ ':status': 200, 'content-type': 'application/grpc', ...GRPC_UNAVAILABLE }, { endStream: true });
  else {
    incoming.respond({ ':status': 503, 'content-type': 'application/json' });
    if (head.method !== 'HEAD') incoming.end(UNAVAILABLE_BODY);
  }
}

/** Sends the request on the real connection. Undefined if the caller has given up or that connection has closed. */
function forward(incoming: ServerHttp2Stream, open: () => ClientHttp2Stream, outgoing: ClientHttp2Stream) {
  if (incoming.closed) return undefined;
  try {
    const real = open().on('error', (error: Error) => outgoing.destroy(error));
    if (real.writable) incoming.pipe(real);
    else incoming.resume();
    outgoing.on('close', () => {
      real.close(constants.NGHTTP2_CANCEL);
    });
    return real;
  } catch {
    outgoing.destroy(networkError('ECONNRESET'));
    return undefined;
  }
}

function relayReply(real: ClientHttp2Stream | undefined, incoming: ServerHttp2Stream): void {
  let trailers: OutgoingHttpHeaders = {};
  real?.on('trailers', (received: OutgoingHttpHeaders) => (trailers = received));
  real?.on('response', (headers, flags) => {
    if (incoming.closed) return;
    const endStream = (flags & constants.NGHTTP2_FLAG_END_STREAM) !== 0;
    incoming.respond(headers, { endStream, waitForTrailers: !endStream });
    incoming.on('wantTrailers', () => {
      incoming.sendTrailers(trailers);
    });
    if (endStream) real.resume();
    else real.pipe(incoming);
  });
  real?.on('close', () => {
    if (real.rstCode !== constants.NGHTTP2_NO_ERROR || !incoming.headersSent) incoming.close(real.rstCode);
  });
}
