import type { RequestListener, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { ApiRequest, ApiResponse } from '../apiserver/index.ts';
import type { WireRequest } from '../client/index.ts';

export type InMemoryRequest = Pick<WireRequest, 'method' | 'target' | 'headers' | 'body'>;

/** Receives a response as the server writes it. */
export interface ResponseSink {
  /** The headers of a streamed response. */
  open(response: ServerResponse): void;
  write(chunk: string): void;
  end(response: ServerResponse, body: string): void;
}

/** Tells the body parser that the request has already been read. */
// oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- the simulation has no real sockets
const DRAINED_SOCKET = { readable: false } as Socket;

/**
 * Calls an Express app with Node's own request and response objects, but without a socket, HTTP parser or body limit. Returns a function
 * that disconnects the client.
 */
export function dispatch(
  app: RequestListener,
  { method, target, headers, body }: InMemoryRequest,
  sink: ResponseSink,
): () => void {
  const request = Object.assign(new ApiRequest(DRAINED_SOCKET), { body: Buffer.from(body ?? '') });
  request.method = method;
  request.url = target;
  request.headers = headers;
  request.complete = true;
  const response = new ApiResponse(request);
  // These are own properties, because Express would replace the prototype of a subclass.
  Object.assign(response, {
    flushHeaders() {
      sink.open(response);
    },
    write(chunk: string) {
      sink.write(chunk);
    },
    end(text = '') {
      if (!response.destroyed) sink.end(response, text);
      close(response);
    },
    destroy() {
      response.end();
    },
  });
  app(request, response);
  return () => {
    close(response);
  };
}

function close(response: ServerResponse): void {
  if (response.destroyed) return;
  response.destroyed = true;
  response.emit('close');
}
