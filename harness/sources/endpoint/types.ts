import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import type { FieldMap } from '../../core/trace/plain/index.ts';
import type { TraceReadOptions } from '../../core/trace/read-trace.ts';
import type { ByteInput } from '../files/index.ts';
import type { SpanReadOptions } from '../span-files/index.ts';

/** A trace endpoint. `source` is its URL without user name and password. */
export interface Target {
  readonly source: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** Options for reading a trace endpoint. */
export interface FetchTraceOptions {
  readonly signal?: AbortSignal;
  /** Time limit for one request, including its body. Default: 10,000. */
  readonly timeoutMs?: number;
  /** Maximum number of events. Default: 1,000,000. */
  readonly eventsMax?: number;
  /** Maximum size of the trace after decompression. Default: 256 MiB. */
  readonly bytesMax?: number;
  /** Says which field of a plain event is which. */
  readonly fields?: FieldMap;
  /** Extra request headers. They are not forwarded when a redirect leads to another origin. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** Options for polling a trace endpoint. */
export interface PollTraceOptions extends FetchTraceOptions, TraceReadOptions, Pick<SpanReadOptions, 'formats'> {
  /** Without an end marker, polling stops after this long without a new event. Default: 2,000. */
  readonly quietMs?: number;
  /** Pause after a page with no new events. Default: 250. */
  readonly intervalMs?: number;
  /** No request is started after this time. Default: 30,000. */
  readonly pollMs?: number;
  /** Gets a sentence when the wait for a system that is still starting begins. */
  readonly onWait?: (message: string) => void;
  /** Replaces the system clock in tests. */
  readonly clock?: Clock;
}

/** The source of time for polling. */
export interface Clock {
  /** Milliseconds from any fixed point. */
  now(): number;
  /** Waits for the given time or until the signal fires. Never rejects. */
  wait(ms: number, signal: AbortSignal | undefined): Promise<void>;
}

/** Stores the records of a trace that may not fit in memory. */
export interface RecordKeeper {
  /** Stores more lines, one record per line. Returns false when the store is full. */
  readonly keep: (lines: string) => Promise<boolean>;
}

/** The result of polling into a `RecordKeeper`. */
export interface PolledRecords {
  /** The trace's URL, without user name and password. */
  readonly source: string;
  /** Whether the endpoint sent an end marker. */
  readonly ended: boolean;
  /** The pages of an endpoint that serves spans. They replace the stored lines. */
  readonly spanPages: readonly ByteInput[];
  /** Transport problems and invalid records. Reading the stored lines gives the remaining diagnostics. */
  readonly diagnostics: readonly Diagnostic[];
}
