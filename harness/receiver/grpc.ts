/** OTLP/gRPC. This file is loaded when the first HTTP/2 connection arrives. */
import grpc from '@grpc/grpc-js';
import type { Duplex } from 'node:stream';
import { loadProtobuf } from '../spans/index.ts';
import { UNAUTHORIZED } from './http.ts';
import { REQUEST_TIMEOUT_MS, type Intake } from './intake.ts';

const TRACE_EXPORT = '/opentelemetry.proto.collector.trace.v1.TraceService/Export';
const OTHER_EXPORTS = [
  '/opentelemetry.proto.collector.metrics.v1.MetricsService/Export',
  '/opentelemetry.proto.collector.logs.v1.LogsService/Export',
];
const STREAMS_MAX = 100;

export interface GrpcService {
  /** Takes over a connection. TLS, if any, has already been handled. */
  readonly serve: (connection: Duplex) => void;
  readonly close: () => void;
}

export async function createGrpcService(intake: Intake): Promise<GrpcService> {
  const { encodeProtobuf } = await loadProtobuf();
  const server = new grpc.Server({
    'grpc.max_receive_message_length': intake.requestBytesMax,
    'grpc.max_concurrent_streams': STREAMS_MAX,
    'grpc.enable_channelz': 0,
    interceptors: [({ path }, call) => intercept(intake, path, call)],
  });
  // Requests stay bytes here. A deserializer's failure would be INTERNAL, but OTLP asks for INVALID_ARGUMENT.
  const register = (path: string, handler: grpc.handleUnaryCall<Buffer, object>): boolean =>
    server.register<Buffer, object>(
      path,
      handler,
      (response) => encodeProtobuf('response', response),
      (bytes) => bytes,
      'unary',
    );
  register(TRACE_EXPORT, ({ request }, reply) => {
    void intake.export(request, 'protobuf').then((result) => {
      if (result.kind === 'accepted') reply(null, result.response);
      else
        reply({
          code: result.kind === 'full' ? grpc.status.UNAVAILABLE : grpc.status.INVALID_ARGUMENT,
          details: result.message,
        });
    });
  });
  for (const path of OTHER_EXPORTS)
    register(path, (_call, reply) => {
      intake.counts.otherSignals++;
      reply(null, {});
    });
  const injector = server.createConnectionInjector(grpc.ServerCredentials.createInsecure());
  return {
    serve: (connection) => {
      injector.injectConnection(connection);
    },
    close: () => {
      server.forceShutdown();
    },
  };
}

/** Checks the token before the body is read, and notices requests that grpc-js refuses without calling the handler. */
function intercept(
  intake: Intake,
  path: string,
  call: grpc.ServerInterceptingCallInterface,
): grpc.ServerInterceptingCall {
  let release: (() => void) | undefined;
  let timeout: NodeJS.Timeout | undefined;
  let messages = 0;
  let isRead = false;
  const listener: grpc.ServerListener = {
    onReceiveMetadata(metadata, next) {
      if (!intake.authorize(metadata.get('authorization')[0]))
        call.sendStatus({ code: grpc.status.UNAUTHENTICATED, details: UNAUTHORIZED.message });
      else if (path !== TRACE_EXPORT) next(metadata);
      else
        release = intake.admit(() => {
          timeout = setTimeout(() => {
            call.sendStatus({ code: grpc.status.DEADLINE_EXCEEDED, details: 'the request took too long' });
          }, REQUEST_TIMEOUT_MS).unref();
          next(metadata);
        });
    },
    onReceiveMessage(message, next) {
      messages++;
      next(message);
    },
    onReceiveHalfClose(next) {
      isRead = messages === 1;
      next();
    },
    // grpc-js calls this at the end of every call, successful or not.
    onCancel() {
      clearTimeout(timeout);
      if (release !== undefined && !isRead)
        intake.reject(
          `the gRPC message was cut off, wrongly compressed or larger than ${intake.requestBytesMax} bytes (see --max-batch-mb)`,
        );
      release?.();
    },
  };
  return new grpc.ServerInterceptingCall(call, {
    start: (next) => {
      next(listener);
    },
  });
}
