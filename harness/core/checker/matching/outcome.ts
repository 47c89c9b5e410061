/** The outcome of an operation, as its caller saw it. */
import type { TraceEvent } from '../../trace/index.ts';
import { alarmKeyOf } from './failure-fields.ts';
import { readStatus, type Status } from './status.ts';

/**
 * - `success`: no error, including a redirect or a cache miss.
 * - `refusal`: the receiver declined the request, as with HTTP 4xx or gRPC `NOT_FOUND`.
 * - `failure`: HTTP 5xx, a failed span (also under HTTP 200), a failed send, or a consumer that threw.
 * - `no-response`: the call timed out, was cancelled or lost its connection. It may still have had its effect.
 */
export type OperationOutcome = 'success' | 'refusal' | 'failure' | 'no-response';

/** The gRPC codes that correspond to HTTP 4xx. */
const GRPC_REFUSALS: ReadonlySet<number> = new Set([3, 5, 6, 7, 8, 9, 10, 11, 16]);
/** `CANCELLED` and `DEADLINE_EXCEEDED`. */
const GRPC_NO_RESPONSE: ReadonlySet<number> = new Set([1, 4]);

/** The outcome of a reply or a one-way message. Undefined for a call, whose reply has it, and if none was recorded. */
export function outcomeOf(event: TraceEvent): OperationOutcome | undefined {
  const { kind, span } = event;
  if (kind === 'call') return undefined;
  if (kind === 'lost') return 'failure';
  // The label and status of a one-way message describe its content, not its delivery. So only a span can show that it
  // failed.
  if (kind !== 'reply') return span === undefined ? undefined : span.failed === true ? 'failure' : 'success';
  if (span?.noResponse !== undefined) return 'no-response';
  const status = readStatus(event);
  return status === undefined ? undefined : outcomeOfStatus(status);
}

/** Whether the event records a refusal, a failure or no response. */
export const isUnsuccessful = (event: TraceEvent): boolean => (outcomeOf(event) ?? 'success') !== 'success';

/**
 * A cache key for the span fields, other than the status, that error checking reads. Empty if the span has none of
 * them.
 */
export function spanOutcomeKeyOf(event: TraceEvent): string {
  const { kind, span } = event;
  if (span === undefined) return '';
  if (kind !== 'lost' && (span.noResponse ?? span.isMiss ?? span.failures) === undefined)
    return kind === 'reply' ? alarmKeyOf(event) : '';
  return ` ${kind} ${span.noResponse ?? ''} ${span.isMiss ?? ''} ${span.failures !== undefined}`;
}

function outcomeOfStatus({ http, grpc = 0, failed }: Status): OperationOutcome {
  if (!failed) return 'success';
  if (http === 0 || GRPC_NO_RESPONSE.has(grpc)) return 'no-response';
  const isRefusal = grpc > 0 ? GRPC_REFUSALS.has(grpc) : Math.floor((http ?? 0) / 100) === 4;
  return isRefusal ? 'refusal' : 'failure';
}
