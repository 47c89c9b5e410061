/** Observes `node:http`, `node:https` and `node:http2` servers. */
import http, { type IncomingMessage, type ServerResponse } from 'node:http';
import http2, { type ServerHttp2Session } from 'node:http2';
import https from 'node:https';
import { newId, nowMs } from '../record/recording.ts';
import { recordServedRequest } from '../record/served-request.ts';
import { after, before, safely, wrap } from '../record/wrap.ts';
import { bindEvents, withCause } from './context.ts';
import { announce, identity, stackTrace, type Host } from './host.ts';
import { observeServerSession } from './http2.ts';

const REQUEST_EVENTS: ReadonlySet<unknown> = new Set(['request', 'checkContinue', 'checkExpectation', 'upgrade']);

export function observeServers(host: Host): void {
  const { output, recordings } = host;
  const ids = new WeakMap<object, string>();
  // Identifies a server by its request listener, because supertest creates a new server for each request to one
  // application.
  const identify = (server: http.Server): string => {
    const listener = server.listeners('request')[0] ?? server;
    const known = ids.get(server) ?? ids.get(listener);
    const id = known ?? newId();
    ids.set(server, id).set(listener, id);
    if (known === undefined) output.sink({ kind: 'server', id, timeMs: nowMs(), stack: stackTrace() });
    return id;
  };
  const record = (server: http.Server, [event, incoming, second, head]: readonly unknown[]): string => {
    const request = incoming as IncomingMessage;
    const known = recordings.get(request);
    if (known !== undefined) return known.id;
    const response = event === 'upgrade' ? undefined : (second as ServerResponse);
    const labels = { role: 'server', server: ids.get(server) ?? identify(server), ...identity() } as const;
    const recording = recordServedRequest(output, { request, response, head }, labels);
    recordings.set(request, recording);
    announce(request.socket, recording);
    bindEvents(request, recording.id);
    bindEvents(response ?? request.socket, recording.id);
    return recording.id;
  };
  // Wrap `emit`, because the diagnostics channel cannot run the listeners in a context, and does not report upgrades.
  const observeRequests = (target: http.Server): void => {
    wrap(target, 'emit', (server, args, proceed) =>
      REQUEST_EVENTS.has(args[0]) && !(args[1] instanceof http2.Http2ServerRequest)
        ? withCause(
            safely(() => record(server, args)),
            proceed,
          )
        : proceed(),
    );
  };
  for (const name of ['createServer', 'createSecureServer'])
    after(http2, name, (_, __, created) => {
      const server = created as http.Server;
      const id = identify(server);
      // A secure server may also speak HTTP/1.
      observeRequests(server);
      before(server, 'emit', (___, [event, session]) => {
        if (event === 'session') observeServerSession(host, session as ServerHttp2Session, id);
      });
    });
  for (const module of [http, https]) {
    const prototype = module.Server.prototype as http.Server;
    after(module, 'createServer', (_, __, server) => identify(server as http.Server));
    before(prototype, 'listen', identify);
    observeRequests(prototype);
  }
}
