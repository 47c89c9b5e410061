import { IncomingMessage, type RequestListener, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { WireRequest } from '../client/index.ts';

export type InMemoryRequest = Pick<WireRequest, 'method' | 'url' | 'headers' | 'body'>;

/** Receives a response as the server writes it. */
export interface ResponseSink {
  /** The headers of a streamed response. */
  open(response: ServerResponse): void;
  write(chunk: string): void;
  end(response: ServerResponse, body: string): void;
}

/** The only part of a socket that Express and its body parser look at. */
// eslint-disable-next-line @typescript-eslint/no-unsafe-class-instance-assignment -- the simulation has no real sockets
const OPEN_SOCKET = { readable: true } as Socket;

/**
 * Calls an Express app with Node's own request and response objects, but without a socket or HTTP parser. Returns a function
 * that disconnects the client.
 */
export function dispatch(
  app: RequestListener,
  { method, url, headers, body }: InMemoryRequest,
  sink: ResponseSink,
): () => void {
  const request = new IncomingMessage(OPEN_SOCKET);
  request.method = method;
  request.url = url.pathname + url.search;
  request.headers = body === undefined ? headers : { ...headers, 'content-length': String(Buffer.byteLength(body)) };
  request.complete = true;
  if (body !== undefined) request.push(body);
  request.push(null);
  const response = new ServerResponse(request);
  const close = (): void => {
    if (response.destroyed) return;
    response.destroyed = true;
    response.emit('close');
  };
  const end = (text = ''): void => {
    if (!response.destroyed) sink.end(response, text);
    close();
  };
  // Own properties, because Express replaces the prototype.
  Object.assign(response, {
    flushHeaders: () => {
      sink.open(response);
    },
    write: (chunk: string) => {
      sink.write(chunk);
    },
    end,
    destroy: end,
  });
  app(request, response);
  return close;
}
