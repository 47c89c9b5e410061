import { LimitExceeded } from '../algebra/terms.ts';
import { TAGS_MAX } from '../automaton/in-flight-tags.ts';

/** A message that was sent but not yet received. The tag separates indistinguishable messages. */
export interface InFlightMessage {
  readonly message: number;
  readonly tag: number;
}

/** The messages in flight: events by index (null for a skipped event), and added messages. */
export interface InFlightSet {
  /** Equal sets have the same ID. */
  readonly id: number;
  readonly events: ReadonlyMap<number, InFlightMessage | null>;
  readonly added: readonly InFlightMessage[];
}

/** Interns in-flight sets, so that search states can be compared by ID. */
export class InFlightTable {
  readonly #interned = new Map<string, InFlightSet>();
  readonly none: InFlightSet = this.#intern(new Map(), []);

  /** The lowest tag that no in-flight copy of the message uses. */
  freeTag({ events, added }: InFlightSet, message: number): number {
    const used = new Set<number>();
    for (const pending of [...events.values(), ...added]) if (pending?.message === message) used.add(pending.tag);
    let tag = 0;
    while (used.has(tag)) tag++;
    if (tag > TAGS_MAX) throw new LimitExceeded(`${TAGS_MAX} indistinguishable messages in flight at once`);
    return tag;
  }

  withEvent({ events, added }: InFlightSet, index: number, pending: InFlightMessage | null): InFlightSet {
    return this.#intern(new Map([...events, [index, pending]]), added);
  }

  withoutEvent({ events, added }: InFlightSet, index: number): InFlightSet {
    return this.#intern(new Map([...events].filter(([other]) => other !== index)), added);
  }

  /** Stops waiting for all messages in flight. */
  abandonAll({ events }: InFlightSet): InFlightSet {
    return this.#intern(new Map([...events.keys()].map((index) => [index, null])), []);
  }

  withAdded({ events, added }: InFlightSet, pending: InFlightMessage): InFlightSet {
    const sorted = [...added, pending].sort((a, b) => a.message - b.message || a.tag - b.tag);
    return this.#intern(events, sorted);
  }

  withoutAdded({ events, added }: InFlightSet, received: InFlightMessage): InFlightSet {
    return this.#intern(
      events,
      added.filter((pending) => pending !== received),
    );
  }

  #intern(events: InFlightSet['events'], added: readonly InFlightMessage[]): InFlightSet {
    const keyOf = (pending: InFlightMessage | null): string =>
      pending === null ? '-' : `${pending.message}.${pending.tag}`;
    const entries = [...events].map(([index, event]) => `${index}:${keyOf(event)}`);
    const key = `${entries.sort().join()}/${added.map(keyOf).join()}`;
    return this.#interned.getOrInsertComputed(key, () => ({ id: this.#interned.size, events, added }));
  }
}
