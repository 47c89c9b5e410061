/** Observes the streams of `node:http2`. Its diagnostics channels do not carry the bodies of responses. */
import http2, { type ClientHttp2Session, type Http2Stream, type ServerHttp2Session } from 'node:http2';
import { promisify } from 'node:util';
import { headerOf, type RawHeaders, type RequestPart, type Sender } from '../record/part.ts';
import { errorTypeOf, portsOf, rawHeadersOf, Recording } from '../record/recording.ts';
import { after, before, safely, wrap } from '../record/wrap.ts';
import { bindEvents, currentCause, withCause } from './context.ts';
import { identity, stackTrace, type Host } from './host.ts';

const GRPC = 'a gRPC call was made, which --capture does not record (use OpenTelemetry)';

export function observeHttp2Clients(host: Host): void {
  const observe = (session: ClientHttp2Session): ClientHttp2Session => {
    after(session, 'request', (_, __, stream) => {
      recordClient(host, session, stream as Http2Stream);
    });
    return session;
  };
  const connect = promisify(http2.connect) as unknown as (...args: unknown[]) => Promise<ClientHttp2Session>;
  after(http2, 'connect', (_, __, session) => {
    // undici reports its requests itself.
    const caller = stackTrace()
      .split('\n')
      .find((line) => /^\s+at /.test(line) && !line.includes('node:preload'));
    if (!/[\\/]undici[\w@.-]*[\\/]/.test(caller ?? '')) observe(session as ClientHttp2Session);
  });
  Object.defineProperty(http2.connect, promisify.custom, {
    value: (...args: unknown[]) => connect(...args).then(observe),
  });
}

function recordClient({ output }: Host, session: ClientHttp2Session, stream: Http2Stream): void {
  const [headers, cause] = [rawHeadersOf(stream.sentHeaders), currentCause()];
  if (isGrpc(headers) && cause !== undefined)
    output.sink({ kind: 'gap', id: cause, reason: GRPC, path: headerOf(headers, ':path') });
  const request = requestOf(headers);
  if (request === undefined) return;
  const recording = new Recording(output, { ...request, role: 'client', cause });
  // A stream has its connection once it has an ID.
  const sent = (): unknown =>
    safely(() => {
      recording.sent(session.socket);
    });
  if (!stream.pending) sent();
  bindEvents(stream, cause);
  before(stream, 'emit', (_, [event, value]) => {
    if (event === 'ready') sent();
    else if (event === 'response') respond(recording, value);
  });
  recordStream(recording, stream, 'client');
}

/** Records the requests of one connection to a server, and runs their listeners in their context. */
export function observeServerSession({ output }: Host, session: ServerHttp2Session, server: string): void {
  const record = (stream: Http2Stream, headers: unknown): string | undefined => {
    const request = requestOf(rawHeadersOf(headers));
    if (request === undefined) return undefined;
    const ports = portsOf(session.socket.remotePort, session.socket.localPort);
    const recording = new Recording(output, { ...request, role: 'server', server, ports });
    after(stream, 'respond', () => {
      respond(recording, stream.sentHeaders);
    });
    bindEvents(stream, recording.id);
    recordStream(recording, stream, 'server');
    // `respondWithFile` sends its headers later, and not through `respond`.
    before(stream, 'emit', (_, [event]) => {
      if (event === 'close' && !recording.hasResponse) respond(recording, stream.sentHeaders);
    });
    return recording.id;
  };
  wrap(session, 'emit', (_, [event, stream, headers], proceed) =>
    event === 'stream'
      ? withCause(
          safely(() => record(stream as Http2Stream, headers)),
          proceed,
        )
      : proceed(),
  );
}

/** gRPC is left out, because its outcome is not its HTTP status. */
const isGrpc = (headers: RawHeaders): boolean =>
  /^application\/grpc(?!-web)/i.test(headerOf(headers, 'content-type') ?? '');

function requestOf(headers: RawHeaders): Omit<RequestPart, 'kind' | 'id' | 'timeMs' | 'role'> | undefined {
  const [method = 'GET', scheme = 'https', host, path = '/'] = [':method', ':scheme', ':authority', ':path'].map(
    (name) => headerOf(headers, name),
  );
  if (method === 'CONNECT' || isGrpc(headers)) return undefined;
  const url = `${scheme}://${host ?? headerOf(headers, 'host') ?? 'localhost'}${path}`;
  return { method, url, headers, ...identity() };
}

function respond(recording: Recording, fields: unknown): void {
  const headers = rawHeadersOf(fields);
  const status = Number(headerOf(headers, ':status'));
  if (status >= 200) recording.response(status, headers);
}

/** Records both bodies. The exchange ends with the body of the response. */
function recordStream(recording: Recording, stream: Http2Stream, local: Sender): void {
  for (const name of ['write', 'end'])
    before(stream, name, (_, [chunk, encoding]) => {
      recording.data(local, chunk, encoding);
      if (name === 'end' && local === 'server' && !stream.closed) recording.end();
    });
  before(stream, 'push', (_, [chunk]) => {
    recording.data(local === 'client' ? 'server' : 'client', chunk);
    if (chunk === null && local === 'client' && recording.hasResponse && !stream.rstCode) recording.end();
  });
  before(stream, 'emit', (_, [event, error]) => {
    if (event === 'error') recording.end(errorTypeOf(error));
    else if (event === 'close') recording.end(recording.hasResponse && !stream.rstCode ? undefined : 'ECONNRESET');
  });
}
