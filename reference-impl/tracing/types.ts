import type { Attribute, EventKind, TraceEvent } from '../../harness/core/trace/index.ts';
import type { RouteDelays } from './route-delays.ts';

export type { TraceEvent };

/** Attributes of an event; names follow OpenTelemetry where it has one. */
export type Attributes = Readonly<Record<string, Attribute>>;

/** A message as described by its sender, or by its receiver if the sender is not instrumented. */
export interface Message {
  readonly from: string;
  readonly to: string;
  readonly kind: EventKind;
  readonly label: string;
  /** For a reply: the id of its call. */
  readonly replyTo?: string | undefined;
  readonly status?: number | undefined;
  /** The event that was being handled when this one was sent. Default: the current cause (see `withCause`). */
  readonly parent?: string | undefined;
  /** Further causes, such as the other changes that were coalesced into one work item. */
  readonly causes?: readonly string[] | undefined;
  readonly attributes?: Attributes | undefined;
}

/** Records a trace. All positions come from one counter, so it has one clock domain. */
export interface Recorder {
  /** Whoever records a message also applies the delay of its route. */
  readonly delays: RouteDelays;
  /** Records that a message was put on the wire now; returns its id. Call `receive` with that id when it arrives. */
  send(message: Message): string;
  /**
   * Records a message's receipt, and adds any `attributes` that the sender did not set. Returns false, and records
   * nothing, if the ID is unknown in this run or was already received.
   */
  receive(id: string, attributes?: Attributes): boolean;
  /** A message that is sent and received in one step of this process (a store call, a local hand-over). Both points are recorded. */
  pass(message: Message): string;
  /** Records only the send of a message to an uninstrumented receiver. */
  sendOnly(message: Message): string;
  /** Records only the receipt of a message from an uninstrumented sender. */
  receiveOnly(message: Message): string;
  /** Records that a one-way message in flight will never arrive. */
  lose(id: string): void;
  /** The event with this id as known now, or undefined. */
  find(id: string): TraceEvent | undefined;
  /** The number of messages that instrumented receivers have not received yet. */
  inFlight(): number;
  /** Closes the trace: an end marker is appended, later messages are not recorded. Idempotent. */
  finish(): void;
  isFinished(): boolean;
  /** Starts a new run at position 0, discarding all events and their IDs. */
  reset(): void;
  /** Reads lines of the trace. */
  read(options?: ReadOptions): TraceReading;
  /** Calls `listener` after each change, until the returned function is called. */
  onChange(listener: () => void): () => void;
}

export interface ReadOptions {
  /** Only lines with a greater seq. Absent: from the beginning, including the begin marker. */
  readonly after?: number;
  /** At most this many lines. */
  readonly linesMax?: number;
  /**
   * Stops before the first event that has been in flight for less than `settleMs`, so that returned lines are final. By
   * default, events in flight are returned with only their send.
   */
  readonly settledOnly?: boolean;
}

/** A line that is not an event. `problem` reports lost data, as in RFC 9457. */
export type Marker =
  | { readonly kind: 'begin'; readonly seq: 0 }
  | { readonly kind: 'end'; readonly seq: number }
  | {
      readonly kind: 'problem';
      readonly seq: number;
      readonly type: string;
      readonly title: string;
      readonly detail: string;
    };

export type TraceLine = TraceEvent | Marker;

/** `gone` means that the cursor is before the retained events or beyond this run. */
export type TraceReading =
  | { readonly kind: 'lines'; readonly run: number; readonly version: number; readonly lines: readonly TraceLine[] }
  | { readonly kind: 'gone'; readonly detail: string };
