/** Measures how long messages take, from the moments at which they appear in a trace. */
import type { Trace, TraceEvent } from '../../../core/trace/index.ts';
import { routeOf } from './delays.ts';
import { isAboutObject, messageOf } from './own-events.ts';

/** A message was sent between these two times. They are far apart if a server answers no request while it works. */
interface Sighting {
  readonly event: TraceEvent;
  readonly since: number;
  readonly at: number;
}

/** The first appearance of each message of one scenario. Repetitions, as those of a poll, say nothing about delays. */
export class Sightings {
  readonly #startedAt = performance.now();
  readonly #first = new Map<string, Sighting>();

  /** Notes the messages that are new in this trace, which was requested at `askedAt`. */
  add({ events }: Trace, askedAt: number): void {
    const since = this.#first.size === 0 ? this.#startedAt : askedAt;
    const at = performance.now();
    for (const { event } of events.filter(isAboutObject))
      if (!this.#first.has(messageOf(event))) this.#first.set(messageOf(event), { event, since, at });
  }

  /** The time between the first message on a route and the last one that its sender got before. 0 without a message. */
  lagMsOf(route: string): number {
    const receivedAt = new Map<string, number>();
    for (const { event, since, at } of this.#first.values()) {
      if (routeOf(event) === route) return at - (receivedAt.get(event.from) ?? this.#startedAt);
      receivedAt.set(event.to, since);
    }
    return 0;
  }
}
