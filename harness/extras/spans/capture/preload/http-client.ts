/** Observes the requests of `node:http` and `node:https`. Their diagnostics channels do not carry bodies. */
import { ClientRequest, type IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { headerOf } from '../record/part.ts';
import { errorTypeOf, Recording } from '../record/recording.ts';
import { headersOf, urlOf } from '../record/served-request.ts';
import { recordUpgradedSocket } from '../record/upgraded-socket.ts';
import { before, safely, wrap } from '../record/wrap.ts';
import { bindEvents, currentCause } from './context.ts';
import { announce, identity, type Host } from './host.ts';

export function observeClients(host: Host): void {
  // A request starts when it is first written to, which also fixes its headers.
  for (const name of ['write', 'end', 'flushHeaders'])
    wrap(ClientRequest.prototype, name, (request, [chunk, encoding], proceed) => {
      if (request.writableEnded || request.destroyed || request.method === 'CONNECT') return proceed();
      const known = host.recordings.get(request);
      const recording = known ?? safely(() => record(host, request));
      safely(() => recording?.data('client', chunk, encoding));
      const result = proceed();
      const { socket } = request;
      if (known === undefined && socket !== null) safely(() => recording?.sent(socket, headersOf(request)));
      return result;
    });
  // With `Expect`, Node sends the headers by itself, and a request that is refused is never written to.
  before(ClientRequest.prototype, 'onSocket', (request) => {
    if (!host.recordings.has(request) && headerOf(headersOf(request), 'expect') !== undefined) record(host, request);
  });
}

function record({ output, recordings }: Host, request: ClientRequest): Recording {
  const { method, protocol, path, socket } = request;
  const headers = headersOf(request);
  const url = urlOf(`${protocol}//${headerOf(headers, 'host') ?? request.host}`, path);
  const cause = currentCause();
  const recording = new Recording(output, { role: 'client', method, url, headers, cause, ...identity() });
  recordings.set(request, recording);
  if (socket !== null) announce(socket, recording);
  let response: IncomingMessage | undefined;
  bindEvents(request, cause);
  // Wrap `emit` instead of adding listeners, because a listener for `response`, `upgrade` or `error` changes what Node
  // does when the application has none.
  before(request, 'emit', (_, [event, value, upgraded, head]) => {
    if (event === 'socket') {
      announce(value as Socket, recording);
      recording.sent(value as Socket, headersOf(request));
    } else if (event === 'error') recording.end(errorTypeOf(value));
    else if (event === 'close' && response?.statusCode !== 101) recording.end('ECONNRESET');
    else if (event === 'response' || event === 'upgrade') {
      response = value as IncomingMessage;
      recording.response(response.statusCode ?? 0, response.rawHeaders);
      if (event === 'upgrade') recordUpgradedSocket(recording, upgraded as Socket, 'client', head);
      else recordBody(recording, response);
      bindEvents(event === 'upgrade' ? (upgraded as Socket) : response, cause);
    }
  });
  return recording;
}

function recordBody(recording: Recording, response: IncomingMessage): void {
  before(response, 'push', (_, [chunk]) => {
    if (chunk === null) recording.end();
    else recording.data('server', chunk);
  });
}
