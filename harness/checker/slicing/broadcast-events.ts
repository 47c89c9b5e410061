import { countWhile } from '../base/binary-search.ts';
import type { LabelledEvent } from '../matching/matcher.ts';
import type { Slice } from './slices.ts';

/** Events before and after its own that an instance may have. */
const NEAR = 64;

/** Events that belong to all instances, where there are too many of both to give each instance all of them. */
export class CommonEvents {
  /** In trace order. */
  readonly events: readonly LabelledEvent[];
  /** Of calls, by their ids, what answers them once more than is drawn. */
  readonly #again = new Map<string, LabelledEvent[]>();

  constructor(events: readonly LabelledEvent[]) {
    this.events = events;
    for (const event of events) {
      const { replyTo } = event.sourced.event;
      if (typeof event.rules?.second !== 'number' || replyTo === undefined) continue;
      const known = this.#again.get(replyTo);
      if (known === undefined) this.#again.set(replyTo, [event]);
      else known.push(event);
    }
  }

  /** What answers one of these calls once more than is drawn: that is of whoever has the call. */
  answersAgain(calls: readonly LabelledEvent[]): readonly LabelledEvent[] {
    if (this.#again.size === 0) return [];
    return calls.flatMap(({ sourced: { event } }) => this.#again.get(event.id ?? '') ?? []);
  }

  /** Those that stand between the instance's own events, and near them. */
  near({ events: own }: Slice): readonly LabelledEvent[] {
    const [first, last] = [own[0]?.index ?? 0, own.at(-1)?.index ?? 0];
    return this.events.slice(Math.max(0, this.#placeAfter(first) - NEAR), this.#placeAfter(last) + NEAR);
  }

  at(index: number): LabelledEvent | undefined {
    const event = this.events[this.#placeAfter(index)];
    return event?.index === index ? event : undefined;
  }

  /** How many events come before this one. */
  #placeAfter(index: number): number {
    return countWhile(this.events, (event) => event.index < index);
  }
}
