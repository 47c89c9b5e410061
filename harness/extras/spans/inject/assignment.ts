/**
 * Decides which call gets which fault. The decisions depend only on the order of the records in the ledger (see
 * ledger.ts), so every process reaches the same ones.
 */
import { traceIdIn, type CallRecord, type EntryRecord, type LedgerRecord } from './ledger.ts';
import type { CallTarget, Fault, RequestPlan, RequestTarget } from './types.ts';

/** A fault on every attempt ends at either limit, because some clients never give up. */
const ATTEMPTS_MAX = 12;
const ATTEMPTS_MAX_MS = 12_000;

/** A call, with its place in the run. */
export interface AssignedCall {
  readonly record: CallRecord;
  readonly request: RequestTarget;
  readonly call: CallTarget;
  /** The planned fault for this call, even if it cannot be injected. */
  readonly fault: Fault | undefined;
  /** The earlier calls of its request that have a planned fault and look the same. */
  readonly retryOf: readonly CallRecord[];
  /** Its client sent it again within one span. */
  readonly isResent: boolean;
  readonly isUnlinked: boolean;
}

/** A call with a planned fault, and how often it has been sent. */
interface Faulted {
  readonly record: CallRecord;
  readonly fault: Fault;
  attempts: number;
}

interface Request {
  readonly target: RequestTarget;
  readonly occurrences: Map<string, number>;
  readonly plan: RequestPlan | undefined;
}

export class Assignment {
  readonly #plans: readonly RequestPlan[];
  readonly #requests = new Map<string, Request>();
  readonly #requestOfPort = new Map<number, Request>();
  readonly #ordinals = new Map<string, number>();
  readonly #bySpan = new Map<string, AssignedCall>();
  readonly #faulted = new Map<string, readonly Faulted[]>();

  constructor(plans: readonly RequestPlan[]) {
    this.#plans = plans;
  }

  /** Whether the run has made this request. */
  has({ entry, ordinal }: RequestTarget): boolean {
    return ordinal <= (this.#ordinals.get(entry) ?? 0);
  }

  /** Takes the ledger's next record. Returns its place in the run if it is a new call. */
  add(record: LedgerRecord): AssignedCall | undefined {
    if (record.type === 'entry') this.#enter(record);
    return record.type === 'call' ? this.#call(record) : undefined;
  }

  #enter({ requestId, entry, clientPort = 0 }: EntryRecord): void {
    const caller = this.#requestOfPort.get(clientPort);
    this.#requestOfPort.delete(clientPort);
    if (caller === undefined) this.#requestOf(requestId, entry);
    else this.#requests.set(requestId, caller);
  }

  /** Undefined if the call was seen before: by the preload, and now by a proxy. */
  #call(record: CallRecord): AssignedCall | undefined {
    const { service, protocol, label, requestId, spanId, fingerprint, digest } = record;
    const seen = this.#bySpan.get(requestId + (spanId ?? ''));
    if (seen !== undefined && seen.record.service !== service) return undefined;
    const own = seen === undefined ? this.#place(record) : { ...seen, record, fault: undefined, isResent: true };
    const key = JSON.stringify([own.isUnlinked || own.request, service, protocol, label, fingerprint, digest]);
    const earlier = this.#faulted.get(key) ?? [];
    for (const one of earlier) one.attempts += 1;
    if (own.fault !== undefined) this.#faulted.set(key, [...earlier, { record, fault: own.fault, attempts: 1 }]);
    const lasting = earlier.find(
      (one) =>
        one.fault.everyAttempt && one.attempts <= ATTEMPTS_MAX && record.atMs - one.record.atMs <= ATTEMPTS_MAX_MS,
    );
    const assigned = { ...own, fault: own.fault ?? lasting?.fault, retryOf: earlier.map((one) => one.record) };
    if (spanId !== undefined) this.#bySpan.set(requestId + spanId, assigned);
    return assigned;
  }

  #place(record: CallRecord): Omit<AssignedCall, 'retryOf'> {
    const { service, protocol, label, requestId, clientPort, fingerprint } = record;
    const isUnlinked = !this.#requests.has(requestId) && traceIdIn(record) === undefined;
    const request = this.#requestOf(requestId, `${service} calls ${label}${fingerprint ? ` (${fingerprint})` : ''}`);
    if (clientPort !== undefined) this.#requestOfPort.set(clientPort, request);
    const occurrence = increment(request.occurrences, JSON.stringify([service, protocol, label]));
    const call = { service, protocol, label, occurrence };
    const fault = request.plan?.faults.find((one) => isSameCall(one.call, call));
    return { record, request: request.target, call, fault, isResent: false, isUnlinked };
  }

  #requestOf(requestId: string, entry: string): Request {
    const known = this.#requests.get(requestId);
    if (known !== undefined) return known;
    const ordinal = increment(this.#ordinals, entry);
    const plan = this.#plans.find(({ request }) => request.entry === entry && request.ordinal === ordinal);
    const request = { target: { entry, ordinal }, occurrences: new Map<string, number>(), plan };
    this.#requests.set(requestId, request);
    return request;
  }
}

export const isSameCall = (a: CallTarget, b: CallTarget): boolean =>
  a.service === b.service && a.protocol === b.protocol && a.label === b.label && a.occurrence === b.occurrence;

function increment(counts: Map<string, number>, key: string): number {
  const count = (counts.get(key) ?? 0) + 1;
  counts.set(key, count);
  return count;
}
