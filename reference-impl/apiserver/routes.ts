import { IncomingMessage, type RequestListener, ServerResponse } from 'node:http';
import express from 'express';
import type { Express, NextFunction, Request, RequestHandler, Response } from 'express';
import { pathOf, RESOURCES } from '../api/index.ts';
import type { Json, Resource } from '../api/index.ts';
import { StoreError } from '../store/index.ts';
import { API_SERVER, USER, withCause } from '../tracing/index.ts';
import { parseBody } from './body.ts';
import { type Exchange, keyOfPath } from './exchange.ts';
import { COLLECTION, OBJECT, SUBRESOURCES } from './handlers.ts';
import type { Handler, Services } from './handlers.ts';
import { DISCOVERY } from './kubectl/discovery.ts';
import { OPENAPI } from './kubectl/openapi.ts';
import {
  badRequest,
  dryRunUnsupported,
  internal,
  methodNotAllowed,
  noSuchPath,
  StatusError,
  tooLarge,
  unavailable,
} from './status-error.ts';

/** The state of one API server, as the routes see it. */
export interface Backend {
  readonly services: Services;
  readonly bodyBytesMax: number;
  /** Resolves when the watch cache is filled. */
  readonly ready: Promise<unknown>;
  hasLostStore(): boolean;
  openExchange(request: Request, response: Response): Exchange;
}

interface Locals {
  readonly backend: Backend;
  readonly readBody: RequestHandler;
  /** Set by the first middleware. */
  exchange: Exchange;
  /** Undefined if the body is empty or malformed. */
  body: Json | undefined;
}

type Reply = Response<unknown, Locals>;

/** A request that already has the app's prototype. Express would otherwise replace it, which slows every later access. */
export class ApiRequest extends IncomingMessage {}
/** A response that already has the app's prototype. */
export class ApiResponse extends ServerResponse {}

/** All servers share one stateless app, because the fuzzer starts a server for every scenario. */
const APP = createApp();

/** Serves the Kubernetes API from this backend. */
export function requestListener(backend: Backend): RequestListener {
  const readBody = express.raw({ type: () => true, limit: backend.bodyBytesMax });
  return (request, response) => {
    APP(request, Object.assign(response, { locals: { backend, readBody } }));
  };
}

function createApp(): Express {
  const app = express();
  Object.setPrototypeOf(ApiRequest.prototype, app.request);
  Object.setPrototypeOf(ApiResponse.prototype, app.response);
  Object.assign(app, { request: ApiRequest.prototype, response: ApiResponse.prototype });
  app.disable('x-powered-by').disable('etag').enable('case sensitive routing').enable('strict routing');
  app.use(receive, recordArrival);
  for (const resource of RESOURCES) routeResource(app, resource);
  for (const [path, document] of [...DISCOVERY, ...OPENAPI])
    app.get(path, (_request, { locals }: Reply) => locals.exchange.reply(200, document, {}));
  app.get(['/healthz', '/livez', '/readyz'], (_request, { locals }: Reply) => locals.exchange.replyText(200, 'ok'));
  app.use(() => {
    throw noSuchPath();
  });
  app.use(replyWithError);
  return app;
}

function receive(request: Request, response: Reply, next: NextFunction): void {
  const { locals } = response;
  locals.exchange = locals.backend.openExchange(request, response);
  const readBody = (): void => {
    locals.readBody(request, response, next);
  };
  // A component delays its own requests.
  if (locals.exchange.participant === USER) locals.backend.services.recorder.delays.deliver(USER, API_SERVER, readBody);
  else readBody();
}

function recordArrival(request: Request, { locals }: Reply, next: NextFunction): void {
  const { backend, exchange } = locals;
  const key = keyOfPath(request.path, backend.services.store.keyOf);
  locals.body = tryParseBody(request.body);
  exchange.arrived(locals.body, key === undefined ? undefined : backend.services.cache.get(key)?.object);
  withCause(exchange.callId, () => {
    backend.ready.then(() => {
      next(
        backend.hasLostStore() ? unavailable('the watch on the store has ended; restart the API server') : undefined,
      );
    }, next);
  });
}

/** A malformed body is rejected later, and only by handlers that read it. */
function tryParseBody(bytes: unknown): Json | undefined {
  try {
    return parseBody(bytes);
  } catch {
    return undefined;
  }
}

function routeResource(app: Express, resource: Resource): void {
  const collection = pathOf(resource);
  const inNamespace = pathOf(resource, 'NAMESPACE').replace('NAMESPACE', ':namespace');
  for (const path of new Set([collection, inNamespace])) route(app, path, resource, COLLECTION);
  route(app, `${inNamespace}/:name`, resource, OBJECT);
  for (const subresource of resource.subresources)
    route(app, `${inNamespace}/:name/${subresource}`, resource, SUBRESOURCES[subresource]);
}

function route(app: Express, path: string, resource: Resource, handlers: Partial<Record<string, Handler>>): void {
  app.route(path).all((request, response: Reply) => {
    const handler = handlers[request.method.toLowerCase()];
    if (handler === undefined) throw methodNotAllowed();
    if (/[?&]dryRun=/.test(request.originalUrl)) throw dryRunUnsupported();
    const { backend, exchange, body } = response.locals;
    const { namespace, name } = request.params;
    return handler({
      services: backend.services,
      request,
      response,
      exchange,
      resource,
      namespace: typeof namespace === 'string' ? namespace : undefined,
      name: typeof name === 'string' ? name : undefined,
      body() {
        return body ?? parseBody(request.body);
      },
    });
  });
}

/** Express recognizes an error handler by its four parameters. */
function replyWithError(error: unknown, _request: Request, { locals }: Reply, next: NextFunction): void {
  const { status } = statusErrorOf(error, locals.backend.bodyBytesMax);
  locals.exchange.arrived(undefined, undefined);
  locals.exchange.reply(status.code, status, {}).catch(next);
}

/** Converts errors from the store, Express and its body parser. Any other error is a bug in the server. */
function statusErrorOf(error: unknown, bodyBytesMax: number): StatusError {
  if (error instanceof StatusError) return error;
  if (error instanceof StoreError) return unavailable(`the store rejected the request: ${error.code}`);
  if (isHttpError(error)) return error.status === 413 ? tooLarge(bodyBytesMax) : badRequest(error.message);
  process.emitWarning(error instanceof Error ? error : String(error), 'ApiServerBug');
  return internal();
}

/** Tests the shape, because Node's own errors may come from another realm. */
function isHttpError(error: unknown): error is { readonly status: number; readonly message: string } {
  if (typeof error !== 'object' || error === null || !('status' in error) || !('message' in error)) return false;
  return typeof error.status === 'number' && error.status < 500 && typeof error.message === 'string';
}
