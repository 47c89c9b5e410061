/** Simulates a test command with injected faults, in virtual time. Services are plain functions that return a status. */
import type { FaultRun } from '../faults/index.ts';
import { isSameCall } from '../inject/index.ts';
import type { CallShape, Crash, Fault, FaultResult, ObservedCall, RequestPlan } from '../inject/index.ts';
import { createResource, traceOfSpans, type Span, type SpanAttributes } from '../../../sources/span-files/index.ts';

/** Handles a request or a message. Returning nothing means 200. */
export type Handler = (service: Service) => number | undefined;

export interface CallOptions {
  readonly serve?: Handler;
  readonly key?: string;
  readonly timeoutMs?: number;
  /** The broker delivers the message once more if its consumer fails. */
  readonly redelivers?: boolean;
  /** After a lost reply, the client library sends the call again in the same span. */
  readonly resends?: boolean;
}

export interface Suite {
  /** Each is `SERVICE METHOD PATH` and its handler. */
  readonly requests: readonly (readonly [string, Handler])[];
  /** The tests stop at the first request that returns 500 or more. */
  readonly aborts?: boolean;
  /** The tests send a request once more, in a new trace, if it returns 500 or more. */
  readonly resends?: boolean;
  /** Each handler is a client: nothing calls it, and each of its calls starts a trace. */
  readonly isClient?: boolean;
  /** Omits `host.name`, so the spans do not show that the services share a clock. */
  readonly omitsHost?: boolean;
}

interface Request {
  readonly traceId: string;
  readonly target: ObservedCall['request'];
  readonly faults: readonly Fault[];
  readonly spans: Span[];
  readonly calls: ObservedCall[];
  readonly absorbed: Fault[];
  readonly omitsHost: boolean;
}

interface Operation extends CallOptions, Pick<CallShape, 'protocol' | 'label'> {
  readonly attributes: SpanAttributes;
  /** The service that handles the operation, if that service records spans. */
  readonly callee?: string | undefined;
}

/** The status of a call that got no reply. */
export const NO_REPLY = 599;
const STEP_MS = 10;
const CRASH = new Error('unhandled rejection');

/** A service while it handles one request. */
export class Service {
  nowMs: number;
  readonly #name: string;
  readonly #request: Request;
  readonly #spanId: string;

  constructor(name: string, request: Request, spanId: string, nowMs: number) {
    [this.#name, this.#request, this.#spanId, this.nowMs] = [name, request, spanId, nowMs];
  }

  /** Starts a call and returns a function that waits for its status. See `operationOf` for the notation. */
  start(text: string, options: CallOptions = {}): () => number {
    const { status, endMs } = this.#perform({ ...operationOf(text), ...options }, (this.nowMs += STEP_MS));
    return () => {
      this.nowMs = Math.max(this.nowMs, endMs);
      return status;
    };
  }

  call(text: string, options?: CallOptions): number {
    return this.start(text, options)();
  }

  /** Whether the call succeeded. */
  ok(text: string, options?: CallOptions): boolean {
    return this.call(text, options) < 400;
  }

  /** Calls an SDK that makes up to three attempts, inside a client span of its own. Its server has no spans. */
  sdk(method: string, text: string): boolean {
    const spanId = (this.#request.calls.length + 1).toString(16).padStart(16, '5');
    const startMs = (this.nowMs += STEP_MS);
    const inner = new Service(this.#name, this.#request, spanId, startMs);
    const isOk = [1, 2, 3].some(
      () => inner.#perform({ ...operationOf(text), callee: undefined }, (inner.nowMs += 3 * STEP_MS)).status < 400,
    );
    const attributes = { 'rpc.system': 'aws-api', 'rpc.service': 'S3', 'rpc.method': method };
    this.#request.spans.push({
      ...spanOf(this.#request, this.#name, `S3.${method}`, !isOk),
      ...{
        spanId,
        parentSpanId: this.#spanId,
        kind: 'client',
        startMs,
        endMs: (this.nowMs = inner.nowMs + 3 * STEP_MS),
        attributes,
      },
    });
    return isOk;
  }

  sleep(ms: number): void {
    this.nowMs += ms;
  }

  crash(): never {
    throw CRASH;
  }

  #perform(operation: Operation, startMs: number): { status: number; endMs: number } {
    const { protocol, label, attributes, callee, key, timeoutMs = Infinity } = operation;
    const { traceId, target, calls, faults } = this.#request;
    const shape = { service: this.#name, protocol, label };
    const occurrence =
      1 + calls.filter(({ call }) => isSameCall(call, { ...shape, occurrence: call.occurrence })).length;
    const call = { ...shape, occurrence };
    const fault = faults.find((one) => isSameCall(one.call, call) || (one.everyAttempt && isRetry(call, one)));
    const spanId = (calls.length + 1).toString(16).padStart(16, 'c');
    const kinds = ['delay', 'refuse', 'unavailable', 'lose-reply'] as const;
    const spanIds = [spanId, spanId.replace('c', 'd'), ...(this.#spanId.startsWith('5') ? [this.#spanId] : [])];
    calls.push({
      request: target,
      call,
      traceId,
      spanIds,
      atMs: startMs,
      kinds,
      idempotencyKey: key,
      digest: String(attributes['url.path']),
    });
    const arrivalMs = startMs + STEP_MS + (fault?.kind === 'delay' ? fault.delayMs : 0);
    const arrives = fault?.kind !== 'refuse' && fault?.kind !== 'unavailable';
    const served =
      arrives && callee !== undefined
        ? serve(this.#request, operation, { spanId: spanIds[1] ?? '', parentSpanId: spanId, startMs: arrivalMs })
        : { status: 200, endMs: arrivalMs };
    const isResent = operation.resends === true && fault?.kind === 'lose-reply';
    // The injector sees an HTTP client's next attempt. Of other clients it knows only that the span succeeded.
    const own = calls.find((one) => one.call === call);
    if (isResent && own && protocol === 'http') calls.push({ ...own, call: { ...call, occurrence: occurrence + 1 } });
    else if (isResent) this.#request.absorbed.push(fault);
    if ((isResent && callee !== undefined) || (operation.redelivers === true && served.status >= 500))
      serve(this.#request, operation, {
        spanId: spanId.replace('c', 'f'),
        parentSpanId: spanId,
        startMs: served.endMs + STEP_MS,
      });
    const doneMs = (protocol === 'messaging' ? arrivalMs : served.endMs) + STEP_MS;
    const isLost =
      fault?.kind === 'refuse' || (fault?.kind === 'lose-reply' && !isResent) || doneMs > startMs + timeoutMs;
    const status = isLost
      ? NO_REPLY
      : fault?.kind === 'unavailable'
        ? 503
        : protocol === 'messaging'
          ? 200
          : served.status;
    const endMs = Math.min(doneMs, startMs + timeoutMs);
    const kind = protocol === 'messaging' ? 'producer' : 'client';
    const result = isLost ? { 'error.type': 'ECONNRESET' } : statusAttributes(protocol, status);
    this.#request.spans.push({
      ...spanOf(this.#request, this.#name, label, status >= 400),
      ...{ spanId, parentSpanId: this.#spanId, kind, startMs, endMs, attributes: { ...attributes, ...result } },
    });
    return { status, endMs };
  }
}

const isRetry = (call: Fault['call'], { call: first }: Fault): boolean =>
  call.occurrence > first.occurrence && isSameCall(first, { ...call, occurrence: first.occurrence });

/** `payments POST /charges`, `sql INSERT INTO …`, `redis GET key`, or `publish TOPIC [CONSUMER]`. */
function operationOf(text: string): Operation {
  const [first = '', ...words] = text.split(' ');
  const [second = '', third] = words;
  const label = words.join(' ');
  if (first === 'sql' || first === 'redis')
    return {
      protocol: 'database',
      label,
      attributes: { 'db.system.name': first === 'sql' ? 'postgresql' : first, 'db.query.text': label },
    };
  if (first === 'publish') {
    const attributes = { 'messaging.system': 'kafka', 'messaging.destination.name': second };
    return { protocol: 'messaging', label: `send ${second}`, attributes, callee: third };
  }
  const attributes = { 'http.request.method': second, 'url.path': third ?? '', 'server.address': '127.0.0.1' };
  return { protocol: 'http', label: label.replace(/\d+/gu, '*'), attributes, callee: first };
}

function serve(
  request: Request,
  { callee = '', protocol, label, attributes, serve: handler }: Operation,
  place: Pick<Span, 'spanId' | 'parentSpanId' | 'startMs'>,
): { status: number; endMs: number } {
  const service = new Service(callee, request, place.spanId, place.startMs);
  const status = handler?.(service) ?? 200;
  const endMs = service.nowMs + STEP_MS;
  request.spans.push({
    ...spanOf(request, callee, label.replace(/^send/u, 'process'), status >= 500),
    ...place,
    kind: protocol === 'messaging' ? 'consumer' : 'server',
    endMs,
    attributes: { ...attributes, ...statusAttributes(protocol, status) },
  });
  return { status, endMs };
}

const statusAttributes = (protocol: string, status: number): SpanAttributes =>
  protocol === 'http' ? { 'http.response.status_code': status } : {};

const spanOf = ({ traceId, spans, omitsHost }: Request, service: string, name: string, hasFailed: boolean) =>
  ({
    traceId,
    name,
    status: hasFailed ? 'error' : 'unset',
    links: [],
    resource: createResource({ 'service.name': service, ...(!omitsHost && { 'host.name': 'one' }) }),
    scope: '',
    source: 'spans',
    line: spans.length + 1,
  }) as const;

/** Removes the entry span, which is the last. The calls below it must have no nested calls. */
function splitTrace({ spans, calls, traceId }: Request): void {
  const entry = spans.pop();
  for (const [index, call] of calls.entries()) {
    const own = (index + 1).toString(16).padStart(4, 'b') + traceId.slice(4);
    calls[index] = { ...call, traceId: own };
    for (const [at, span] of spans.entries()) {
      const parentSpanId = span.parentSpanId === entry?.spanId ? undefined : span.parentSpanId;
      if (call.spanIds.includes(span.spanId)) spans[at] = { ...span, traceId: own, parentSpanId };
    }
  }
}

/** Runs the suite once. A crash loses the spans of its request, and ends the run. */
export function simulateRun(
  { requests, aborts = false, resends = false, isClient = false, omitsHost = false }: Suite,
  plans: readonly RequestPlan[],
): FaultRun {
  const made: Request[] = [];
  const crashes: Crash[] = [];
  const queue = [...requests];
  for (const [position, next] of queue.entries()) {
    const [entry, handler] = next;
    const ordinal = 1 + made.filter(({ target }) => target.entry === entry).length;
    const faults = plans.find(({ request }) => request.entry === entry && request.ordinal === ordinal)?.faults ?? [];
    const traceId = (made.length + 1).toString(16).padStart(32, 'a');
    const request: Request = {
      traceId,
      target: { entry, ordinal },
      faults,
      spans: [],
      calls: [],
      absorbed: [],
      omitsHost,
    };
    const startMs = 1.7e12 + made.push(request) * 100_000;
    try {
      const { status } = serve(request, { ...operationOf(entry), serve: handler }, { spanId: 'e'.repeat(16), startMs });
      if (isClient) splitTrace(request);
      if (resends && status >= 500 && requests.includes(next)) queue.splice(position + 1, 0, [entry, handler]);
      if (aborts && status >= 500) break;
    } catch (error) {
      if (error !== CRASH) throw error;
      request.spans.length = 0;
      crashes.push({ service: entry.split(' ')[0] ?? '', message: CRASH.message, atMs: startMs + 99_000 });
      break;
    }
  }
  const resultOf = ({ request }: RequestPlan, fault: Fault): FaultResult => {
    const own = made.find(({ target }) => target.entry === request.entry && target.ordinal === request.ordinal);
    const at = own?.calls.find(({ call }) => isSameCall(call, fault.call));
    const later = own?.calls.filter(({ call }) => isRetry(call, fault)) ?? [];
    const retries = later.map((one) => ({ ...one, isFaulted: fault.everyAttempt === true }));
    if (at !== undefined)
      return {
        status: 'injected',
        fault,
        at,
        retries,
        isAbsorbed: own?.absorbed.includes(fault) === true,
        touchedTraceIds: [],
      };
    return { status: own === undefined ? 'request-not-made' : 'call-not-made', fault, reason: 'it was not made' };
  };
  return {
    trace: traceOfSpans(made.flatMap(({ spans }) => spans)),
    injection: {
      calls: made.flatMap(({ calls }) => calls),
      plans: plans.map((plan) => plan.faults.map((fault) => resultOf(plan, fault))),
      crashes,
    },
  };
}
