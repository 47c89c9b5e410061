/** Observes `node:http` and `node:https` servers. */
import http, { type IncomingMessage, type ServerResponse } from 'node:http';
import https from 'node:https';
import { newId, nowMs } from '../record/recording.ts';
import { recordServedRequest } from '../record/served-request.ts';
import { after, before, safely, wrap } from '../record/wrap.ts';
import { bindEvents, withCause } from './context.ts';
import { announce, identity, type Host } from './host.ts';

const REQUEST_EVENTS: ReadonlySet<unknown> = new Set(['request', 'checkContinue', 'checkExpectation', 'upgrade']);
const FRAMES_MAX = 30;

export function observeServers({ output, recordings }: Host): void {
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
  for (const module of [http, https]) {
    const prototype = module.Server.prototype as http.Server;
    after(module, 'createServer', (_, __, server) => identify(server as http.Server));
    before(prototype, 'listen', identify);
    // Wrap `emit`, because the diagnostics channel cannot run the listeners in a context, and does not report upgrades.
    wrap(prototype, 'emit', (server, args, proceed) =>
      REQUEST_EVENTS.has(args[0])
        ? withCause(
            safely(() => record(server, args)),
            proceed,
          )
        : proceed(),
    );
  }
}

function stackTrace(): string {
  const { stackTraceLimit } = Error;
  Reflect.set(Error, 'stackTraceLimit', FRAMES_MAX);
  const { stack } = new Error();
  Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
  return String(stack).replaceAll(__filename, 'node:preload');
}
