import { type ApiServer, type ApiServerOptions, createApiServer } from '../apiserver/index.ts';
import type { Clock } from '../client/index.ts';
import { withCause } from '../tracing/index.ts';
import { dispatch, type InMemoryRequest, type ResponseSink } from './in-memory-http.ts';

/** Runs the API server, and replaces it after a restart. The new one has only the store: no watches and no history. */
export class SimulatedApiServer {
  readonly #options: ApiServerOptions & { readonly clock: Clock };
  #server: ApiServer;
  /** When it ended all watches. */
  readonly disconnects: number[] = [];
  #isUp = true;
  /** Requests other than watches that have no reply yet. */
  #openRequests = 0;

  constructor(options: ApiServerOptions & { readonly clock: Clock }) {
    this.#options = options;
    this.#server = createApiServer(options);
  }

  isUp(): boolean {
    return this.#isUp;
  }

  call(request: InMemoryRequest, end: ResponseSink['end']): void {
    this.#openRequests++;
    let streamed = '';
    dispatch(this.#server.app, request, {
      open: () => undefined,
      write: (chunk) => {
        streamed += chunk;
      },
      end: (response, body) => {
        this.#openRequests--;
        end(response, streamed + body);
      },
    });
  }

  /** Returns a function that disconnects the client. */
  watch(request: InMemoryRequest, sink: ResponseSink): () => void {
    return dispatch(this.#server.app, request, sink);
  }

  /** Ends all watches and refuses connections. Requests that have arrived still reach the store. */
  restart(downtimeMs: number): void {
    this.#isUp = false;
    this.disconnects.push(this.#options.clock.now());
    withCause(undefined, () => {
      void this.#server.close();
      this.#startLater(downtimeMs);
    });
  }

  #startLater(delayMs: number): void {
    this.#options.clock.after(delayMs, () => {
      if (this.#openRequests > 0) {
        this.#startLater(1);
        return;
      }
      // A watch may have opened while the server was stopping.
      void this.#server.close();
      this.#server = createApiServer(this.#options);
      this.#isUp = true;
    });
  }
}
