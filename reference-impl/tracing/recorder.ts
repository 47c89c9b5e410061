import { currentCause } from './context.ts';
import { RouteDelays } from './route-delays.ts';
import type {
  Attributes,
  Marker,
  Message,
  ReadOptions,
  Recorder,
  TraceEvent,
  TraceLine,
  TraceReading,
} from './types.ts';

export interface RecorderOptions {
  /** The most events kept in memory. Older ones are dropped, and the trace reports the loss. Default: 200,000. */
  readonly eventsMax?: number;
  /** How long a `settledOnly` read holds back a message that has no receipt yet. Default: 1,000 ms. */
  readonly settleMs?: number;
  /** Milliseconds since the epoch, with fractions. */
  readonly now?: () => number;
}

const EVENTS_MAX = 200_000;
const SETTLE_MS = 1000;
/** The fraction of events that is dropped in one batch, which keeps the cost per event low. */
const DROPPED_SHARE = 0.1;

/** Monotonic wall-clock time with sub-millisecond resolution. */
const preciseNow = (): number => performance.timeOrigin + performance.now();

/** A recorder that keeps its events in memory. */
export function createRecorder(options: RecorderOptions = {}): Recorder {
  return new MemoryRecorder(
    Math.max(1, options.eventsMax ?? EVENTS_MAX),
    options.settleMs ?? SETTLE_MS,
    options.now ?? preciseNow,
  );
}

type Shape = 'in-flight' | 'passed' | 'send' | 'receive';

type Draft = { -readonly [Key in keyof TraceEvent]: TraceEvent[Key] } & { readonly id: string };

/** The fields that the recorder determines. */
interface Stamp extends Pick<Message, 'parent' | 'causes'> {
  readonly seq: number;
  readonly id: string;
  readonly time: number | undefined;
}

/** An event without its receipt and attributes. Assignments are much faster here than conditional spreads. */
function createEvent(
  { from, to, kind, label, replyTo, status }: Message,
  { seq, id, time, parent, causes }: Stamp,
): Draft {
  const event: Draft = { seq, from, to, kind, label, id };
  if (time !== undefined) event.time = time;
  if (parent !== undefined) event.parent = parent;
  if (replyTo !== undefined) event.replyTo = replyTo;
  if (status !== undefined) event.status = status;
  if (causes !== undefined && causes.length > 0) event.causes = causes;
  return event;
}

class MemoryRecorder implements Recorder {
  readonly delays = new RouteDelays();
  readonly #eventsMax: number;
  readonly #settleMs: number;
  readonly #now: () => number;
  readonly #listeners = new Set<() => void>();
  #run = 1;
  #version = 0;
  /** The last position assigned. Sends and receipts share this counter. */
  #position = 0;
  /**
   * In seq order. `#indexOf` holds each event's index plus `#dropped`, which stays valid when older events are dropped.
   */
  #events: TraceEvent[] = [];
  #indexOf = new Map<string, number>();
  #inFlight = new Set<string>();
  #dropped = 0;
  #droppedThrough = 0;
  #endSeq: number | undefined;

  constructor(eventsMax: number, settleMs: number, now: () => number) {
    this.#eventsMax = eventsMax;
    this.#settleMs = settleMs;
    this.#now = now;
  }

  send(message: Message): string {
    return this.#record(message, 'in-flight');
  }

  pass(message: Message): string {
    return this.#record(message, 'passed');
  }

  sendOnly(message: Message): string {
    return this.#record(message, 'send');
  }

  receiveOnly(message: Message): string {
    return this.#record(message, 'receive');
  }

  receive(id: string, attributes?: Attributes): boolean {
    if (this.#endSeq !== undefined || !this.#inFlight.delete(id)) return false;
    const index = this.#placeOf(id);
    const event = index === undefined ? undefined : this.#events[index];
    if (index === undefined || event === undefined) return false;
    // Readers may hold the event as it was sent, so it is replaced and not modified.
    const received = createEvent(event, {
      seq: event.seq,
      id,
      time: event.time,
      parent: event.parent,
      causes: event.causes,
    });
    received.receivedSeq = ++this.#position;
    received.receivedTime = this.#now();
    // The sender's attributes take precedence.
    received.attributes = attributes === undefined ? (event.attributes ?? {}) : { ...attributes, ...event.attributes };
    this.#events[index] = received;
    this.#changed();
    return true;
  }

  lose(id: string): void {
    const [index, event] = [this.#placeOf(id), this.find(id)];
    if (this.#endSeq !== undefined || index === undefined || event === undefined || !this.#inFlight.delete(id)) return;
    this.#events[index] = { ...event, kind: 'lost' };
    this.#changed();
  }

  find(id: string): TraceEvent | undefined {
    const index = this.#placeOf(id);
    return index === undefined ? undefined : this.#events[index];
  }

  inFlight(): number {
    return this.#inFlight.size;
  }

  finish(): void {
    if (this.#endSeq !== undefined) return;
    this.#endSeq = ++this.#position;
    this.#changed();
  }

  isFinished(): boolean {
    return this.#endSeq !== undefined;
  }

  reset(): void {
    this.#run++;
    this.#position = 0;
    this.#events = [];
    this.#indexOf = new Map();
    this.#inFlight = new Set();
    this.#dropped = 0;
    this.#droppedThrough = 0;
    this.#endSeq = undefined;
    this.#changed();
  }

  read({ after, linesMax = Infinity, settledOnly = false }: ReadOptions = {}): TraceReading {
    const gone = this.#goneBefore(after);
    if (gone !== undefined) return { kind: 'gone', detail: gone };
    const lines: TraceLine[] = after === undefined ? [this.#opening()] : [];
    const last = settledOnly ? this.#firstUnsettled() : this.#events.length;
    for (let i = this.#firstAfter(after ?? -1); i < last && lines.length < linesMax; i++) {
      const event = this.#events[i];
      if (event !== undefined) lines.push(event);
    }
    const complete = last === this.#events.length && lines.length < linesMax;
    if (complete && this.#endSeq !== undefined && this.#endSeq > (after ?? -1)) {
      lines.push({ kind: 'end', seq: this.#endSeq });
    }
    return { kind: 'lines', run: this.#run, version: this.#version, lines };
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #record(message: Message, shape: Shape): string {
    // A reply to a call from an earlier run would have a dangling `replyTo`.
    const outside = message.replyTo !== undefined && !this.#isOfThisRun(message.replyTo);
    if (this.#endSeq !== undefined || outside) return '';
    const seq = ++this.#position;
    const id = `${this.#run}-${seq}`;
    const time = this.#now();
    const parent = message.parent ?? currentCause();
    const causes = message.causes?.filter((cause) => cause !== parent && this.#isOfThisRun(cause));
    const event = createEvent(message, {
      seq,
      id,
      time,
      parent: this.#isOfThisRun(parent ?? '') ? parent : undefined,
      causes,
    });
    if (shape === 'passed') {
      event.receivedSeq = ++this.#position;
      event.receivedTime = time;
    } else event.point = shape === 'receive' ? 'receive' : 'send';
    if (message.attributes !== undefined) event.attributes = message.attributes;
    this.#append(event);
    if (shape === 'in-flight') this.#inFlight.add(id);
    this.#changed();
    return id;
  }

  #isOfThisRun(id: string): boolean {
    return id.startsWith(`${this.#run}-`);
  }

  #append(event: TraceEvent & { readonly id: string }): void {
    this.#indexOf.set(event.id, this.#events.length + this.#dropped);
    this.#events.push(event);
    if (this.#events.length > this.#eventsMax) this.#dropOldest();
  }

  #dropOldest(): void {
    const removed = this.#events.splice(0, Math.max(1, Math.floor(this.#eventsMax * DROPPED_SHARE)));
    for (const { id, seq } of removed) {
      this.#droppedThrough = seq;
      if (id === undefined) continue;
      this.#indexOf.delete(id);
      this.#inFlight.delete(id);
    }
    this.#dropped += removed.length;
  }

  #placeOf(id: string): number | undefined {
    const index = this.#indexOf.get(id);
    return index === undefined ? undefined : index - this.#dropped;
  }

  /** The first line. A truncated trace must not have a begin marker. */
  #opening(): Marker {
    if (this.#dropped === 0) return { kind: 'begin', seq: 0 };
    return {
      kind: 'problem',
      seq: this.#droppedThrough,
      type: 'urn:asdrawn:problem:trace-truncated',
      title: 'The beginning of the trace is lost',
      detail: `More than ${this.#eventsMax} events were recorded; the oldest ${this.#dropped} were dropped.`,
    };
  }

  #goneBefore(after: number | undefined): string | undefined {
    if (after === undefined) return undefined;
    if (after > this.#position) return `No event has the position ${after} yet: the cursor belongs to an earlier run.`;
    if (after < this.#droppedThrough) return `The events up to position ${this.#droppedThrough} were dropped.`;
    return undefined;
  }

  /** Index of the first event with a greater seq: binary search. */
  #firstAfter(seq: number): number {
    let low = 0;
    let high = this.#events.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#events[middle]?.seq ?? Infinity) > seq) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /** Index of the first event whose receipt may still come. */
  #firstUnsettled(): number {
    if (this.#endSeq !== undefined) return this.#events.length;
    const settledBefore = this.#now() - this.#settleMs;
    for (const id of this.#inFlight) {
      const index = this.#placeOf(id);
      const sentAt = index === undefined ? undefined : this.#events[index]?.time;
      if (index !== undefined && sentAt !== undefined && sentAt > settledBefore) return index;
    }
    return this.#events.length;
  }

  #changed(): void {
    this.#version++;
    for (const listener of this.#listeners) listener();
  }
}
