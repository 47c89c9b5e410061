import type { JsonObject, KubernetesObject, Resource, WatchEvent } from '../api/index.ts';
import type { Recorder } from '../tracing/index.ts';
import type { Clock } from './clock.ts';
import type { Transport } from './http-exchange.ts';

/** A component's only access to the outside world, so that a simulation can replace it. */
export interface Environment {
  /** Base URL of the API server, e.g. `http://127.0.0.1:8001`. */
  readonly apiUrl: string;
  readonly recorder: Pick<Recorder, 'send' | 'pass' | 'receive' | 'find' | 'delays'>;
  readonly clock: Clock;
  /** Default: HTTP over sockets. */
  readonly transport?: Transport;
  /** Set if the components follow the ReplicaSet diagram where Kubernetes does not. They then watch the store itself. */
  readonly asDrawn?: { readonly watchStore: StoreWatch };
  /** The enabled mutants, for code that does not receive them in its own options. */
  readonly mutants?: ReadonlySet<string>;
  /** Reports an error that will be retried. */
  report(component: string, problem: string): void;
  /** Records an event for `kubectl events`, in the background. Absent if the cluster keeps no events. */
  readonly recordEvent?: (component: string, object: KubernetesObject, reason: string, message: string) => void;
}

/** Watches the store until the signal is aborted. */
export type StoreWatch = (request: StoreWatchRequest) => Promise<void>;

export interface StoreWatchRequest {
  readonly participant: string;
  readonly resource: Resource;
  /** The selectors and `resourceVersion`, as in the URL of a watch. */
  readonly queryString: string;
  readonly signal: AbortSignal;
  /** The watcher takes its next event only when this resolves. */
  readonly ready?: () => Promise<void>;
  readonly onEvent: (event: WatchEvent<JsonObject>, eventId: string | undefined) => void;
}

/** A part of the control plane that runs until it is stopped. */
export interface Component {
  /** Resolves when its informers have synced and it has begun to work. */
  start(): Promise<void>;
  /** Stops processing work. Informers keep running, so changes accumulate in the queues. */
  pause(): void;
  resume(): void;
  /** Whether it has work to do now. Paused work and long back-offs do not count. */
  isBusy(): boolean;
  /** Ends its watches and abandons its work. Idempotent. */
  stop(): Promise<void>;
}
