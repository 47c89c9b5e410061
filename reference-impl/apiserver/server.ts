import { createServer } from 'node:http';
import type { RequestListener, Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Request, Response } from 'express';
import { resourceNamed } from '../api/index.ts';
import { type Clock, type StoreWatch, systemClock } from '../client/index.ts';
import type { Store } from '../store/index.ts';
import { withCause, withoutWebPages } from '../tracing/index.ts';
import type { Recorder } from '../tracing/index.ts';
import { Delays } from './delays.ts';
import { Exchange } from './exchange.ts';
import type { Services } from './handlers.ts';
import { closeServer, HOST_SOURCES } from './host.ts';
import { groupedKeyOf, keyOf } from './keys.ts';
import { selectMutants } from './mutants.ts';
import { Registry } from './registry.ts';
import type { Sources } from './registry.ts';
import { requestListener } from './routes.ts';
import { watchStore } from './store-watch.ts';
import { TracedStore } from './traced-store.ts';
import { WatchCache } from './watch-cache.ts';
import { WriteGate } from './write-gate.ts';

export interface ApiServerOptions {
  readonly store: Store;
  readonly recorder: Recorder;
  /**
   * `respond-first` (default) notifies watchers after the writer's response is flushed. `free` notifies them
   * immediately.
   */
  readonly dispatch?: 'respond-first' | 'free';
  /** As the ReplicaSet diagram draws it: keys have the API group, and a patch of a pod's status can bind it. */
  readonly isAsDrawn?: boolean;
  /** Delays before each reply or watch line is sent. Each list repeats. */
  readonly replyDelaysMs?: readonly number[];
  readonly watchDelaysMs?: readonly number[];
  /** Names of bugs to switch on; see API_SERVER_MUTANTS. */
  readonly mutants?: readonly string[];
  /** Largest body of a request. Default 3 MiB. */
  readonly bodyBytesMax?: number;
  /** The source of randomness and time for names, UIDs and timestamps. */
  readonly sources?: Sources;
  /** The clock for delays, watch timeouts and bookmarks. Default: the machine's. */
  readonly clock?: Clock;
  /** Finds the container logs of a node. Default: no node serves logs. */
  readonly logSourceOf?: Services['logSourceOf'];
}

export interface ApiServer {
  readonly app: RequestListener;
  /** With `isAsDrawn`: opens a watch on the store itself. The server decides only when a change may be delivered. */
  readonly watchStore: StoreWatch;
  /** Starts listening. The default port, 0, picks a free one. */
  listen(port?: number, host?: string): Promise<{ readonly url: string; close(): Promise<void> }>;
  /** Stops following the store and ends all watches. The store stays open. */
  close(): Promise<void>;
}

const BODY_BYTES_MAX = 3 * 1024 * 1024;

/** A Kubernetes API server over a store. Every request, reply, watch line and store call is recorded where it happens. */
export function createApiServer(options: ApiServerOptions): ApiServer {
  const server = new Assembly(options);
  return {
    app: server.app,
    watchStore: (request) => watchStore({ ...options, released: (revision) => server.released(revision) }, request),
    listen: (port = 0, host = '127.0.0.1') => server.listen(port, host),
    close: () => server.close(),
  };
}

class Assembly {
  readonly app: RequestListener;
  readonly #cache: WatchCache;
  readonly #gate: WriteGate;
  readonly #services: Services;
  readonly #replyDelays: Delays;
  readonly #ready: Promise<() => void>;
  #isLost = false;

  constructor(options: ApiServerOptions) {
    const isFree = options.dispatch === 'free';
    this.#cache = new WatchCache((revision) => !isFree && this.#gate.holds(revision));
    this.#gate = new WriteGate(() => {
      this.#cache.release();
    });
    const { recorder, clock = systemClock, isAsDrawn = false } = options;
    const mutants = selectMutants(options.mutants ?? []);
    const store = new TracedStore(
      options.store,
      recorder,
      (key) => this.#cache.get(key)?.object,
      isAsDrawn ? groupedKeyOf : keyOf,
    );
    const registry = new Registry(store, this.#cache, options.sources ?? HOST_SOURCES, mutants);
    const delays = new Delays(options.watchDelaysMs ?? [], clock);
    this.#services = {
      store,
      registry,
      cache: this.#cache,
      recorder,
      delays,
      mutants,
      bindsByStatus: isAsDrawn,
      open: new Set(),
      logSourceOf: options.logSourceOf,
    };
    this.#replyDelays = new Delays(options.replyDelaysMs ?? [], clock);
    this.#ready = withCause(undefined, () => this.#start());
    // Requests report a failed start. Without this handler, a failure before the first request would end the process.
    this.#ready.catch(() => undefined);
    this.app = requestListener({
      services: this.#services,
      bodyBytesMax: options.bodyBytesMax ?? BODY_BYTES_MAX,
      ready: this.#ready,
      hasLostStore: () => this.#isLost,
      openExchange: (request, response) => this.#openExchange(request, response),
    });
  }

  async listen(port: number, host: string): Promise<{ readonly url: string; close(): Promise<void> }> {
    await this.#ready;
    // Node limits only the time to receive a request, so watches can stay open.
    const server = createServer(withoutWebPages(this.app, host));
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject).listen(port, host, resolve);
    });
    return { url: urlOf(server), close: () => this.#stopListening(server) };
  }

  released(revision: number): Promise<void> {
    return this.#cache.released(revision);
  }

  async close(): Promise<void> {
    for (const stream of this.#services.open) stream.end();
    (await this.#ready)();
  }

  /** The namespace is created first, so that it is in the cache's initial list and causes no notification. */
  async #start(): Promise<() => void> {
    const namespaces = resourceNamed('namespaces');
    if (namespaces !== undefined) await this.#services.registry.createDefaultNamespace(namespaces);
    return this.#cache.follow(this.#services.store, () => {
      this.#isLost = true;
    });
  }

  async #stopListening(server: Server): Promise<void> {
    for (const stream of this.#services.open) stream.end();
    await closeServer(server);
    await this.close();
  }

  #openExchange(request: Request, response: Response): Exchange {
    const gate = this.#gate.open();
    // The response was flushed or the client is gone, so watchers need not wait any longer.
    for (const event of ['finish', 'close'])
      response.on(event, () => {
        gate.close();
      });
    return new Exchange(request, response, gate, { recorder: this.#services.recorder, replyDelays: this.#replyDelays });
  }
}

function urlOf(server: Server): string {
  const { address, port, family } = server.address() as AddressInfo;
  return `http://${family === 'IPv6' ? `[${address}]` : address}:${port}`;
}
