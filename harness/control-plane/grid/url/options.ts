import type { Contract } from '../../../core/contract/index.ts';
import type { TraceReadOptions } from '../../../core/trace/index.ts';
import type { FetchTraceOptions, PollTraceOptions } from '../../../sources/endpoint/index.ts';

/** How the grid uses a server. */
export interface ServerOptions {
  readonly contracts: readonly Contract[];
  readonly signal?: AbortSignal | undefined;
  /** Default: `default`. It need not be empty. */
  readonly namespace?: string | undefined;
  /** The image of new pods, and the image that rollouts switch to. */
  readonly images?: readonly [string, string] | undefined;
  /** A scenario that lacks nothing is over after this long without an event. Default: it follows the server's pace. */
  readonly quietMs?: number | undefined;
  /** A message or pod is missing after this long without an event. Default: 10,000. */
  readonly waitTimeoutMs?: number | undefined;
  /** The longest wait for a quiet trace after one request. Default: 60,000. */
  readonly waitMaxMs?: number | undefined;
  /** Headers, limits and units for reading the trace endpoint. */
  readonly trace?: FetchTraceOptions & TraceReadOptions & Pick<PollTraceOptions, 'onWait'>;
}
