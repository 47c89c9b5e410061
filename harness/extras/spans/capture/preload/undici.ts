/** Observes `fetch`, the global `WebSocket` and the undici package, through undici's diagnostics channels. */
import { subscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { errorTypeOf, parseHead, rawHeadersOf, Recording } from '../record/recording.ts';
import { urlOf } from '../record/served-request.ts';
import { recordUpgradedSocket } from '../record/upgraded-socket.ts';
import { before, safely } from '../record/wrap.ts';
import { currentCause } from './context.ts';
import { announce, identity, type Host } from './host.ts';

interface UndiciRequest {
  readonly origin: string | URL;
  readonly method: string;
  readonly path: string;
  readonly upgrade?: string | null;
  /** The request headers. Before undici 6 they are a single string. */
  readonly headers: string | readonly unknown[];
}

/** Each channel's message has some of these fields. */
interface Message {
  readonly request: UndiciRequest;
  readonly response: { readonly statusCode: number; readonly headers: unknown };
  readonly socket: Socket;
  readonly headers: string;
  readonly chunk: unknown;
  readonly error: unknown;
}

export function observeUndici(host: Host): void {
  const on = (name: string, observe: (recording: Recording, message: Message) => void): void => {
    subscribe(`undici:${name}`, (message) => {
      const recording = host.recordings.get((message as Message).request);
      if (recording !== undefined)
        safely(() => {
          observe(recording, message as Message);
        });
    });
  };
  subscribe('undici:request:create', (message) => {
    safely(() => {
      record(host, (message as Message).request);
    });
  });
  on('client:sendHeaders', (recording, { socket, headers }) => {
    announce(socket, recording);
    // Over HTTP/2 there is no request line.
    recording.sent(socket, parseHead(/^\S+ \S+ HTTP\//.test(headers) ? headers : `\r\n${headers}`).headers);
  });
  on('request:headers', (recording, { response: { statusCode, headers } }) => {
    if (statusCode >= 200) recording.response(statusCode, rawHeadersOf(headers));
  });
  on('request:bodyChunkSent', (recording, { request, chunk }) => {
    if (!hasOldMethods(request)) recording.data('client', chunk);
  });
  on('request:bodyChunkReceived', (recording, { request, chunk }) => {
    if (!hasOldMethods(request)) recording.data('server', chunk);
  });
  on('request:trailers', (recording, { request }) => {
    // Newer versions also report an upgrade as the end of its request.
    if (!request.upgrade) recording.end();
  });
  on('request:error', (recording, { error }) => {
    recording.end(errorTypeOf(error));
  });
}

/** Before 7.11, undici has no channels for bodies, so the methods that its parser calls are observed instead. */
const hasOldMethods = (request: UndiciRequest): boolean => 'onData' in request && 'onBodySent' in request;

function record({ output, recordings }: Host, request: UndiciRequest): void {
  const { method, origin, path } = request;
  if (method === 'CONNECT') return;
  const recording = new Recording(output, {
    role: 'client',
    method,
    url: urlOf(typeof origin === 'string' ? origin : origin.origin, path),
    headers: rawHeadersOf(request.headers),
    cause: currentCause(),
    ...identity(),
  });
  recordings.set(request, recording);
  if (hasOldMethods(request))
    for (const [name, from] of [
      ['onBodySent', 'client'],
      ['onData', 'server'],
    ] as const)
      before(request, name, (_, [chunk]) => {
        recording.data(from, chunk);
      });
  for (const name of ['onUpgrade', 'onRequestUpgrade'].filter((name) => name in request))
    before(request, name, (_, [status, headers, socket]) => {
      recording.response(Number(status), rawHeadersOf(headers));
      recordUpgradedSocket(recording, socket as Socket, 'client', unreadBytes(socket as Socket));
    });
}

/** undici puts the frames that came with the handshake back into the socket. */
function unreadBytes(socket: Socket): Buffer {
  const chunks = [...(Reflect.get(socket, 'readableBuffer') as Iterable<unknown>)];
  return Buffer.concat(chunks.filter((chunk) => Buffer.isBuffer(chunk)));
}
