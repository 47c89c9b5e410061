import type { KubernetesEvent } from '../api/index.ts';
import {
  ApiClient,
  type Clock,
  type Environment,
  EVENTS,
  Informer,
  isRefused,
  keyOf,
  QueuedComponent,
} from '../client/index.ts';

/** Deletes each Event a fixed time after it last occurred, so that Events do not fill the store. */
export class EventExpiry extends QueuedComponent {
  readonly #clock: Clock;
  readonly #ttlMs: number;
  readonly #events: Informer<KubernetesEvent>;

  constructor(environment: Environment, ttlMs: number) {
    const client = new ApiClient(environment, { userAgent: 'garbage-collector/events' });
    super({ environment, client });
    this.#clock = environment.clock;
    this.#ttlMs = ttlMs;
    this.#events = this.own(new Informer({ environment, client, of: EVENTS }));
    this.#events.onChange(({ kind, object, cause }) => {
      if (kind === 'added') this.queue.add(keyOf(object), cause);
    });
  }

  protected async work(key: string): Promise<void> {
    const event = this.#events.get(key);
    if (event === undefined) return;
    const ageMs = this.#clock.now() - Date.parse(event.lastTimestamp ?? event.metadata.creationTimestamp);
    if (ageMs < this.#ttlMs) {
      this.queue.addAfter(key, this.#ttlMs - Math.max(0, ageMs), []);
      return;
    }
    try {
      await this.client.delete(EVENTS, event, {});
    } catch (error) {
      if (!isRefused(error, 'NotFound')) throw error;
    }
  }
}
