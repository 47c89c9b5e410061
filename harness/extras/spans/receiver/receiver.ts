import { createServer, type Server } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import { formatAddress, isLoopback, LOOPBACK, type Address } from './address.ts';
import { handleCors, type CorsOptions } from './cors.ts';
import { exporterEnvironment, type Environment } from './environment.ts';
import type { GrpcService } from './grpc.ts';
import { pathOf, serveOtlp } from './http.ts';
import { Intake, type IntakeOptions, type ReceiverCounts } from './intake.ts';
import { REQUEST_TIMEOUT_MS } from './limits.ts';
import { servePage, type Page } from './pages.ts';
import { Ports, type TlsIdentity } from './ports.ts';

/** Options for `startReceiver`. */
export interface ReceiverOptions extends IntakeOptions, CorsOptions {
  /** Default: a free port on loopback. */
  readonly addresses?: readonly Address[] | undefined;
  readonly tls?: TlsIdentity | undefined;
  /** Pages to serve for GET requests, by path. */
  readonly pages?: ReadonlyMap<string, Page>;
}

/** How long to wait for late spans. */
interface SettleOptions {
  /** Stop waiting after this long without a trace request. */
  readonly quietMs: number;
  /** Give up after this long. Default: `quietMs` plus 30 seconds. */
  readonly timeoutMs?: number | undefined;
}

/** A running OTLP receiver. */
export interface Receiver {
  /** The endpoint for exporters on this machine, for any protocol. */
  readonly url: string;
  /** One URL for each address. */
  readonly urls: readonly string[];
  /** `OTEL_*` variables to spread over `process.env` for a child process. */
  readonly env: Environment;
  readonly counts: Readonly<ReceiverCounts>;
  /** Waits for late spans. Returns false if spans were still arriving at the timeout. */
  readonly settle: (options: SettleOptions) => Promise<boolean>;
  /** Stops listening, gives requests in progress five seconds to finish, and closes all connections. */
  readonly close: () => Promise<void>;
}

const DRAIN_MS = 5000;
const POLL_MS = 5;
/** Longer than the idle timeout of common clients, so that the client closes first and no request is reset. */
const KEEP_ALIVE_MS = 120_000;

/** Starts an OTLP receiver for HTTP/JSON, HTTP/protobuf and gRPC. Rejects if an address or the TLS identity is unusable. */
export async function startReceiver(options: ReceiverOptions): Promise<Receiver> {
  const intake = new Intake(options);
  const http = createHttpServer(intake, options);
  let grpc: Promise<GrpcService> | undefined;
  const ports = new Ports({
    http1: (socket) => {
      http.emit('connection', socket);
      socket.resume();
    },
    http2: (socket) => {
      grpc ??= import('./grpc.ts').then(({ createGrpcService }) => createGrpcService(intake));
      void grpc.then(({ serve }) => {
        if (!socket.destroyed) serve(socket);
      });
    },
  });
  const close = async (): Promise<void> => {
    ports.stopListening();
    await settle(intake, { quietMs: 0, timeoutMs: DRAIN_MS });
    (await grpc)?.close();
    http.close();
    ports.disconnect();
    // Requests that were cut off are reported as rejected before this returns.
    await settle(intake, { quietMs: 0, timeoutMs: DRAIN_MS });
  };
  const urls: string[] = [];
  try {
    for (const address of options.addresses ?? [{ host: LOOPBACK, port: 0 }])
      urls.push(
        `${options.tls === undefined ? 'http' : 'https'}://${formatAddress(await ports.listen(address, options.tls))}`,
      );
  } catch (error) {
    await close();
    throw error;
  }
  const url = (urls[0] ?? '').replace(/\/\/(?:0\.0\.0\.0|\[::\]):/, `//${LOOPBACK}:`);
  return {
    url,
    urls,
    env: exporterEnvironment(url, process.env, options.token),
    counts: intake.counts,
    settle: (wait) => settle(intake, wait),
    close,
  };
}

function createHttpServer(intake: Intake, { pages, token, addresses = [], ...cors }: ReceiverOptions): Server {
  const isLocalOnly = token === undefined && addresses.every(({ host }) => isLoopback(host));
  const timeouts = {
    requestTimeout: REQUEST_TIMEOUT_MS,
    keepAliveTimeout: KEEP_ALIVE_MS,
    connectionsCheckingInterval: DRAIN_MS,
  };
  const server = createServer(timeouts, (request, response) => {
    if (handleCors(cors, request, response)) return;
    const page = request.method === 'GET' || request.method === 'HEAD' ? pages?.get(pathOf(request)) : undefined;
    if (page === undefined) serveOtlp(intake, request, response);
    else void servePage(page, { intake, isLocalOnly }, request, response);
  });
  // Node starts to enforce timeouts on the `listening` event. This server is handed its connections and never listens,
  // so emit the event here.
  server.emit('listening');
  return server;
}

async function settle(intake: Intake, { quietMs, timeoutMs = quietMs + 30_000 }: SettleOptions): Promise<boolean> {
  const startMs = performance.now();
  while (intake.isBusy || performance.now() - Math.max(startMs, intake.lastActiveMs) < quietMs) {
    if (performance.now() - startMs > timeoutMs) return false;
    await delay(POLL_MS);
  }
  return true;
}
