/** Passes the events of one writer to the list that collects them, and to what finds their order. */
import type { SourcedEvent } from '../types.ts';
import { ORDER_OF_LINES, type EventOrder } from './event-order.ts';
import type { LineEvent } from './events.ts';
import type { EventSink } from './sequence-reader.ts';
import type { Sequence } from './streams.ts';
import type { Repeat, Variation } from './variations.ts';

/** Collects events. They are numbered from 0 in the order in which it gets them. */
export interface EventList {
  readonly addEvent: (sourced: SourcedEvent) => void;
  /** Adds further events like the latest one. Undefined if it needs them whole. */
  readonly repeaterOf?: (latest: SourcedEvent, variation: Variation) => Repeat | undefined;
}

/** Counts the events of one writer, from the position `first`. */
export class OrderedSink implements EventSink {
  position: number;
  /** The time of the latest event. */
  timeMs = NaN;
  readonly #list: EventList;
  readonly #order: EventOrder;
  readonly #sequence: Sequence;
  #latest: readonly [SourcedEvent, LineEvent] | undefined;

  constructor(list: EventList, order: EventOrder, sequence: Sequence, first: number) {
    this.#list = list;
    this.#order = order;
    this.#sequence = sequence;
    this.position = first;
  }

  take(sourced: SourcedEvent, roles: LineEvent): void {
    this.#order.add(sourced, roles, this.#sequence);
    this.#list.addEvent(sourced);
    this.#latest = [sourced, roles];
    this.#advance(sourced.event.time);
  }

  /** The two ends of a message are paired by their fields, and so are needed whole. */
  repeaterOf(variation: Variation): Repeat | undefined {
    if (this.#latest === undefined) return undefined;
    const [latest, roles] = this.#latest;
    const repeat = (roles.kind ?? roles.seq) === undefined ? this.#list.repeaterOf?.(latest, variation) : undefined;
    if (repeat === undefined) return undefined;
    const { from, to, kind, label } = latest.event;
    return (record, seq, time) => {
      if (!repeat(record, seq, time)) return false;
      if (this.#order !== ORDER_OF_LINES) {
        const event = time === undefined ? { seq, from, to, kind, label } : { seq, from, to, kind, label, time };
        this.#order.add({ event, source: record.source, line: record.line }, roles, this.#sequence);
      }
      this.#advance(time);
      return true;
    };
  }

  #advance(time: number | undefined): void {
    this.timeMs = time ?? NaN;
    this.position++;
  }
}
