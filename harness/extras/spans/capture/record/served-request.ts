/** Records a request that a `node:http` server handles, in the command's processes and in our proxy. */
import type { IncomingMessage, OutgoingMessage, ServerResponse } from 'node:http';
import type { RawHeaders, RequestPart } from './part.ts';
import { errorTypeOf, parseHead, portsOf, Recording, type Output } from './recording.ts';
import { recordUpgradedSocket } from './upgraded-socket.ts';
import { after, before } from './wrap.ts';

/** The arguments of a server's `request` or `upgrade` event. */
export interface ServedRequest {
  readonly request: IncomingMessage;
  /** Undefined for an upgrade. */
  readonly response: ServerResponse | undefined;
  /** The bytes that followed the headers of an upgrade. */
  readonly head?: unknown;
}

/** Call this before the server's listeners run. */
export function recordServedRequest(
  output: Output,
  { request, response, head }: ServedRequest,
  { origin, ...labels }: Pick<RequestPart, 'role' | 'pid' | 'service' | 'server'> & { readonly origin?: string },
): Recording {
  const { socket, method = 'GET', url = '/', rawHeaders: headers } = request;
  const base = origin ?? `${'encrypted' in socket ? 'https' : 'http'}://${request.headers.host ?? 'localhost'}`;
  const ports = portsOf(socket.remotePort, socket.localPort);
  const recording = new Recording(output, { ...labels, method, url: urlOf(base, url), headers, ports });
  if (response === undefined) {
    recordUpgradedSocket(recording, socket, 'server', head);
    return recording;
  }
  before(request, 'push', (_, [chunk]) => {
    recording.data('client', chunk);
  });
  after(response, 'writeHead', () => {
    recording.response(response.statusCode, headersOf(response));
  });
  after(response, 'write', (_, [chunk, encoding]) => {
    recording.data('server', chunk, encoding);
  });
  // Recorded first, because a test may kill this process as soon as the response arrives.
  before(response, 'end', (_, [chunk, encoding]) => {
    recording.data('server', chunk, encoding);
    recording.end();
  });
  before(response, 'destroy', (_, [error]) => {
    recording.end(error === undefined ? 'ECONNRESET' : errorTypeOf(error));
  });
  response.once('close', () => {
    recording.end('ECONNRESET');
  });
  return recording;
}

/** A request to a forward proxy has a whole URL as its path. */
export const urlOf = (origin: string, path: string): string =>
  /^https?:\/\//i.test(path) ? path : `${origin}${path.startsWith('/') ? '' : '/'}${path}`;

/** The headers as they are sent. `getHeaders` lacks those that were passed to `writeHead` or as an array. */
export function headersOf(message: OutgoingMessage): RawHeaders {
  const head: unknown = Reflect.get(message, '_header');
  if (typeof head === 'string') return parseHead(head).headers;
  return Object.entries(message.getHeaders()).flatMap(([name, values]) =>
    [values ?? []].flat().flatMap((value) => [name, String(value)]),
  );
}
