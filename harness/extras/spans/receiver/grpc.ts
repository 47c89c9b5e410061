/**
 * OTLP/gRPC, as unary calls on Node's HTTP/2 server (https://github.com/grpc/grpc/blob/master/doc/PROTOCOL-HTTP2.md).
 * A gRPC library would buffer and decompress each message itself, outside the limits of `Intake`.
 * This file is loaded when the first HTTP/2 connection arrives.
 */
import { createServer, type IncomingHttpHeaders, type ServerHttp2Session, type ServerHttp2Stream } from 'node:http2';
import type { Duplex } from 'node:stream';
import { loadProtobuf } from '../../../sources/span-files/index.ts';
import { UNAUTHORIZED } from './http.ts';
import type { Framing, Intake } from './intake.ts';
import { REQUEST_TIMEOUT_MS } from './limits.ts';
import type { Refusal } from './refusal.ts';

const TRACE_EXPORT = '/opentelemetry.proto.collector.trace.v1.TraceService/Export';
const OTHER_EXPORTS = [
  '/opentelemetry.proto.collector.metrics.v1.MetricsService/Export',
  '/opentelemetry.proto.collector.logs.v1.LogsService/Export',
];
const STREAMS_MAX = 100;
/** Each message starts with a compression flag and its length. */
const PREFIX_BYTES = 5;
const RESPONSE_HEADERS = { 'content-type': 'application/grpc+proto', 'grpc-accept-encoding': 'identity,deflate,gzip' };
const STATUSES = { malformed: 3, timeout: 4, 'too-large': 8, unsupported: 12, full: 14, unauthorized: 16 } as const;

export interface GrpcService {
  /** Takes over a connection. TLS, if any, has already been handled. */
  readonly serve: (connection: Duplex) => void;
  readonly close: () => void;
}

export async function createGrpcService(intake: Intake): Promise<GrpcService> {
  const { encodeProtobuf } = await loadProtobuf();
  const sessions = new Set<ServerHttp2Session>();
  const server = createServer({ settings: { maxConcurrentStreams: STREAMS_MAX } });
  server.on('session', (session) => {
    sessions.add(session.once('close', () => sessions.delete(session)));
  });
  server.on('stream', (stream: ServerHttp2Stream, headers) => {
    serveCall(intake, stream, headers, (response) => encodeProtobuf('response', response));
  });
  return {
    serve: (connection) => server.emit('connection', connection),
    close: () => {
      for (const session of sessions) session.destroy();
    },
  };
}

function serveCall(
  intake: Intake,
  stream: ServerHttp2Stream,
  headers: IncomingHttpHeaders,
  encode: (response: object) => Buffer,
): void {
  const path = headers[':path'] ?? '';
  const timeout = setTimeout(() => {
    if (stream.headersSent) stream.destroy();
    else fail(stream, 'timeout', 'the request took too long');
  }, REQUEST_TIMEOUT_MS).unref();
  // A reset stream also closes, which is handled.
  const closed = new Promise((resolve) => stream.on('error', () => undefined).once('close', resolve)).then(() => {
    clearTimeout(timeout);
  });
  if (headers['content-type']?.startsWith('application/grpc') !== true) {
    if (canRespond(stream)) stream.respond({ ':status': 415 }, { endStream: true });
  } else if (!intake.authorize(headers.authorization)) fail(stream, 'unauthorized', UNAUTHORIZED.message);
  else if (path === TRACE_EXPORT)
    void intake.receive(stream, framingOf(headers), (result) => {
      if (result.kind === 'accepted') succeed(stream, encode(result.response));
      else fail(stream, result.kind, result.message);
      return closed;
    });
  else if (OTHER_EXPORTS.includes(path))
    stream.resume().once('end', () => {
      intake.counts.otherSignals++;
      succeed(stream, encode({}));
    });
  else fail(stream, 'unsupported', `unknown method; send spans to ${TRACE_EXPORT}`);
}

function framingOf({ 'grpc-encoding': compression = 'identity' }: IncomingHttpHeaders): Framing {
  const declaredBytes = (start: Buffer): number =>
    start.length < PREFIX_BYTES ? 0 : PREFIX_BYTES + start.readUInt32BE(1);
  const isSupported = compression === 'gzip' || compression === 'deflate';
  const refusalOf = (bytes: Buffer): Refusal | undefined => {
    if (bytes.length < PREFIX_BYTES || bytes.length !== declaredBytes(bytes))
      return { kind: 'malformed', message: 'the gRPC call was cut off, or has more than one message' };
    if (bytes[0] === 0 || isSupported || compression === 'identity') return undefined;
    return { kind: 'unsupported', message: 'the gRPC compression must be gzip or none' };
  };
  return {
    declaredBytes,
    unwrap: ({ bytes, refusal }) => ({
      bytes: bytes.subarray(PREFIX_BYTES),
      refusal: refusal ?? refusalOf(bytes),
      encoding: 'protobuf',
      isCompressed: bytes[0] === 1 && isSupported,
    }),
  };
}

const canRespond = (stream: ServerHttp2Stream): boolean => !stream.destroyed && !stream.closed && !stream.headersSent;

function succeed(stream: ServerHttp2Stream, message: Buffer): void {
  if (!canRespond(stream)) return;
  const prefix = Buffer.alloc(PREFIX_BYTES);
  prefix.writeUInt32BE(message.length, 1);
  stream.respond(RESPONSE_HEADERS, { waitForTrailers: true });
  stream.once('wantTrailers', () => {
    if (!stream.destroyed && !stream.closed) stream.sendTrailers({ 'grpc-status': 0 });
  });
  stream.end(Buffer.concat([prefix, message]));
}

/** Also closes the stream, which tells the client to stop sending. */
function fail(stream: ServerHttp2Stream, kind: keyof typeof STATUSES, message: string): void {
  if (!canRespond(stream)) return;
  // The round trip through UTF-8 replaces lone surrogates, which encodeURI refuses.
  const status = { 'grpc-status': STATUSES[kind], 'grpc-message': encodeURI(Buffer.from(message).toString()) };
  stream.respond({ ...RESPONSE_HEADERS, ...status }, { endStream: true });
  stream.resume();
  // Node 26 drops headers that are still queued when their stream is reset.
  setImmediate(() => {
    stream.close();
  });
}
