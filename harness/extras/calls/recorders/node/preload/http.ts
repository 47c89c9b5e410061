/** Records the HTTP requests that this thread serves and sends. */
import { subscribe } from 'node:diagnostics_channel';
import { errorMonitor } from 'node:events';
import type { ClientRequest, IncomingMessage, ServerResponse } from 'node:http';
import { createRequire } from 'node:module';
import { Server } from 'node:net';
import { currentCall, enclosingCalls, endCall, openCall, within, type Call } from './calls.ts';
import { followSharedTest } from './tests.ts';
import { errorName } from './values.ts';
import { wrap } from './wrap.ts';
import { flush } from './writer.ts';

const sentCalls = new WeakMap<object, Call>();
const servedRequests = new WeakSet<object>();
const routeReaders = new WeakMap<object, () => unknown>();

export function observeServers(): void {
  // The HTTP, HTTPS and HTTP/2 servers all inherit this method.
  wrap(Server.prototype, 'emit', (emit, server, args) => {
    const [type, request, response] = args as [unknown, IncomingMessage | undefined, ServerResponse | undefined];
    const handle = (): unknown => emit.apply(server, args);
    if (type !== 'request' || request === undefined || typeof response?.end !== 'function') return handle();
    followSharedTest();
    return within(undefined, () => serve(request, response, handle));
  });
}

/** Loading `node:http` takes time, so a process calls this only once it has a function to record. */
export function observeClients(): void {
  const http = createRequire(__filename)('node:http') as { ClientRequest: { prototype: object } };
  wrap(http.ClientRequest.prototype, 'end', (end, self, args) => {
    const request = self as ClientRequest;
    const host = String(request.getHeader('host') ?? request.host);
    const call = send(request, request.method, `${request.protocol}//${host}${request.path}`);
    if (call !== undefined)
      request.once(errorMonitor, (error) => {
        endCall(call, errorName(error));
      });
    return end.apply(request, args);
  });
  type Message = {
    request: { method: string; origin: unknown; path: string };
    response?: { statusCode: number };
    error?: unknown;
  };
  subscribe('undici:request:create', (message) => {
    const { request } = message as Message;
    send(request, request.method, String(request.origin) + request.path);
  });
  for (const channel of ['http.client.response.finish', 'undici:request:headers', 'undici:request:error'])
    subscribe(channel, (message) => {
      const { request, response, error } = message as Message;
      const call = sentCalls.get(request);
      if (response === undefined && call !== undefined) endCall(call, errorName(error));
      else answer(call, response?.statusCode);
    });
}

/** Runs the handler of a request in Node's style, with or without a socket. */
export function serve(request: IncomingMessage, response: ServerResponse, handle: () => unknown): unknown {
  if (servedRequests.has(request)) return handle();
  servedRequests.add(request);
  const call = openCall(currentCall(), {
    http: { role: 'server', method: request.method ?? 'GET', url: request.url ?? '/' },
  });
  // Body parsers go on in the request's events, which would otherwise have the context of the connection.
  wrap(request, 'emit', (emit, self, args) => within(innermostIn(call), () => emit.apply(self, args)));
  wrap(response, 'end', (end, self, args) => {
    answer(call, response.statusCode, routeOf(request));
    flush();
    return end.apply(self, args);
  });
  response.once('close', () => {
    answer(call, response.headersSent ? response.statusCode : undefined, routeOf(request));
  });
  return within(call, handle);
}

/** Says where a framework keeps the pattern that it matched for this request. */
export function readRouteWith(request: unknown, read: () => unknown): void {
  // A test may pass a fake context without a request.
  routeReaders.set(Object(request) as object, read);
}

/** Express keeps its route on the request. A path may also be a list or a regular expression. */
function routeOf(request: IncomingMessage & { route?: { path?: unknown } }): string | undefined {
  const route = routeReaders.get(request)?.() ?? request.route?.path;
  return typeof route === 'string' ? route : undefined;
}

/** An injected request has no connection. Its events keep the context of their reader, as they do if it is not recorded. */
function innermostIn(request: Call | undefined): Call | undefined {
  const current = currentCall();
  return enclosingCalls(current).some((call) => call === request) ? current : request;
}

/** Whether a handler in the style of `fetch` has been given a request that is not being recorded yet. */
export function isUnserved(request: Request): boolean {
  const current = currentCall();
  return !servedRequests.has(request) && (current?.root ?? current)?.details.http?.role !== 'server';
}

/** Runs a handler that takes a `Request` and returns a `Response`. */
export function serveFetch(request: Request, handle: () => Response | Promise<Response>): Response | Promise<Response> {
  servedRequests.add(request);
  const url = request.url.replace(/^\w+:\/\/[^/]*/, '');
  const call = openCall(currentCall(), { http: { role: 'server', method: request.method, url } });
  const respond = (response: Response): Response => {
    answer(call, response.status);
    return response;
  };
  const result = within(call, handle);
  if (!('then' in result)) return respond(result);
  return result.then(respond, (error: unknown) => {
    if (call !== undefined) endCall(call, errorName(error));
    throw error;
  });
}

/** A test's own requests are not recorded, because they are made outside any call. */
function send(request: object, method: string, url: string): Call | undefined {
  const parent = currentCall();
  if (parent === undefined || sentCalls.has(request)) return undefined;
  const call = openCall(parent, { http: { role: 'client', method, url } });
  if (call !== undefined) sentCalls.set(request, call);
  return call;
}

function answer(call: Call | undefined, status: number | undefined, route?: string): void {
  if (call?.details.http === undefined) return;
  if (status !== undefined) call.details.http = { ...call.details.http, status, route };
  endCall(call);
}
