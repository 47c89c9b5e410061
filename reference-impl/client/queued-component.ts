import type { ApiClient } from './api-client.ts';
import type { Component, Environment } from './environment.ts';
import type { Informer } from './informer.ts';
import { WorkQueue, type Cause } from './work-queue.ts';

/** An informer that starts and stops with its component. */
type Owned = Pick<Informer<never>, 'start' | 'stop'>;

/** The dependencies of a queued component. */
export interface QueuedParts {
  readonly environment: Environment;
  readonly client: ApiClient;
  /** How many keys it works on at once; default 1. */
  readonly workers?: number;
  /** The name in its error reports. Default: its participant. */
  readonly reportsAs?: string;
}

/** A component that processes keys from a queue, which its informers fill. It starts once they have synced. */
export abstract class QueuedComponent implements Component {
  protected readonly client: ApiClient;
  protected readonly queue: WorkQueue;
  readonly #owned: Owned[] = [];
  #isPrepared = false;
  #isPaused = false;

  protected constructor({ environment, client, workers = 1, reportsAs = client.participant }: QueuedParts) {
    this.client = client;
    this.queue = new WorkQueue({
      clock: environment.clock,
      workers,
      handle: (key, causes) => this.work(key, causes),
      onFailure: (key, error) => {
        environment.report(reportsAs, `${key}: ${String(error)}`);
      },
    });
    this.queue.pause();
  }

  async start(): Promise<void> {
    await this.prepare();
    this.#isPrepared = true;
    if (!this.#isPaused) this.queue.resume();
  }

  pause(): void {
    this.#isPaused = true;
    this.queue.pause();
  }

  resume(): void {
    this.#isPaused = false;
    if (this.#isPrepared) this.queue.resume();
  }

  isBusy(): boolean {
    return this.queue.isBusy();
  }

  async stop(): Promise<void> {
    const watches = this.#owned.map((informer) => informer.stop());
    this.client.stop();
    await Promise.all([...watches, this.queue.stop()]);
  }

  /** Processes one key. A rejection causes a retry after a back-off. */
  protected abstract work(key: string, causes: readonly Cause[]): Promise<void>;

  /**
   * Registers an informer, which starts before the queue and stops first. Shared informers are managed by their owner.
   */
  protected own<T extends Owned>(informer: T): T {
    this.#owned.push(informer);
    return informer;
  }

  /** Runs before the first key is processed. */
  protected async prepare(): Promise<void> {
    await Promise.all(this.#owned.map((informer) => informer.start()));
  }
}
