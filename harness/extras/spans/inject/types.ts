/** The faults that a run of a command should have, and the result of injecting them. */

/**
 * - `delay`: the call leaves late, so both its effect and its reply are late.
 * - `refuse`: the connection fails, and the callee never sees the call.
 * - `unavailable`: the call has no effect and gets an error reply: 503, `UNAVAILABLE` or a database error.
 * - `lose-reply`: the call takes effect, and the connection fails before the caller sees the reply.
 */
export type FaultKind = 'delay' | 'refuse' | 'unavailable' | 'lose-reply';

export const FAULT_KINDS: readonly FaultKind[] = ['delay', 'refuse', 'unavailable', 'lose-reply'];

/** Part of the message of every injected error. */
export const INJECTED = 'injected by asdrawn';

/** What happens to a call. */
export type FaultAction =
  | { readonly kind: 'delay'; readonly delayMs: number }
  | { readonly kind: Exclude<FaultKind, 'delay'> };

/** Describes a call in terms that are the same in every run: it has no IDs and no ports. */
export interface CallShape {
  /** The calling service. For a call through a proxy, the proxy's variable. */
  readonly service: string;
  readonly protocol: 'http' | 'rpc' | 'database' | 'messaging' | 'tcp' | 'function';
  /** Such as `PUT /reservations/*` or `INSERT orders`. */
  readonly label: string;
}

/** One call of a request. */
export interface CallTarget extends CallShape {
  /** Counts the request's calls of this shape from 1. A retry is the next occurrence. */
  readonly occurrence: number;
}

/** One request of a run: the nth of those that began with the same call. No fault can change how a request begins. */
export interface RequestTarget {
  /** Such as `orders POST /checkout`. */
  readonly entry: string;
  /** The position of the request among those with this entry, from 1. */
  readonly ordinal: number;
}

export type Fault = FaultAction & {
  readonly call: CallTarget;
  /** The call's retries get the fault too, so that its client gives up. */
  readonly everyAttempt?: true;
};

/** The faults of one request. It is plain JSON. */
export interface RequestPlan {
  readonly request: RequestTarget;
  readonly faults: readonly Fault[];
}

/** A call that the injector saw, and so can target in another run. */
export interface ObservedCall {
  readonly request: RequestTarget;
  readonly call: CallTarget;
  /** Undefined if the call could not be matched to anything that the run recorded. */
  readonly traceId: string | undefined;
  /** The spans that recorded the call: its client span, the client spans around it, and its server span. */
  readonly spanIds: readonly string[];
  /** Nothing links the call to a request, so it counts as a request of its own, and so does each retry. */
  readonly isUnlinked?: boolean;
  /** When the call was about to leave, in milliseconds since the epoch. */
  readonly atMs: number;
  /** A hash of the value of an HTTP or gRPC header such as `Idempotency-Key`. */
  readonly idempotencyKey?: string | undefined;
  /** Equal for HTTP requests with the same URL and length. */
  readonly digest?: string | undefined;
  /** The faults that this call can have. */
  readonly kinds: readonly FaultKind[];
  /** Why the other kinds are impossible, as a clause for the report. */
  readonly limit?: string | undefined;
}

/** What became of one fault. */
export type FaultResult =
  | {
      readonly status: 'injected';
      readonly fault: Fault;
      readonly at: ObservedCall;
      /** The request's later calls that look the same. With `everyAttempt`, `isFaulted` is set up to the limit. */
      readonly retries: readonly (ObservedCall & { readonly isFaulted: boolean })[];
      /** The fault should have failed the call, but its span succeeded: the client library retried it internally. */
      readonly isAbsorbed: boolean;
      /** Other traces that the fault may have delayed or failed, because they shared its connection. */
      readonly touchedTraceIds: readonly string[];
    }
  | {
      readonly status: 'request-not-made' | 'call-not-made' | 'impossible';
      readonly fault: Fault;
      /** A clause for the report. */
      readonly reason: string;
    };

/** A process that ended with an uncaught error. It may have lost its spans, and its later requests fail. */
export interface Crash {
  readonly service: string;
  readonly message: string;
  readonly atMs: number;
}

/** The result of one run of the command. */
export interface InjectionResult {
  /** The observed calls, in the order in which they were made. */
  readonly calls: readonly ObservedCall[];
  /** For each plan, the result of each of its faults. */
  readonly plans: readonly (readonly FaultResult[])[];
  readonly crashes: readonly Crash[];
}
