/** Replays a run's ledger, and joins it with the run's spans. */
import type { Span } from '../../../sources/span-files/index.ts';
import { Assignment, type AssignedCall } from './assignment.ts';
import { traceIdIn, type LedgerRecord } from './ledger.ts';
import { SpanIndex } from './span-index.ts';
import type { Fault, FaultResult, InjectionResult, ObservedCall, RequestPlan } from './types.ts';

interface LocatedCall extends AssignedCall {
  readonly observed: ObservedCall;
  /** Its likeliest client span first, then other spans that its fault may have reached. */
  readonly candidates: readonly Span[];
}

export function resultOf(
  plans: readonly RequestPlan[],
  records: readonly LedgerRecord[],
  spans: readonly Span[],
): InjectionResult {
  // Copies, because results are looked up by identity and two plans may share a fault.
  const ownPlans = plans.map((plan) => ({ ...plan, faults: plan.faults.map((fault) => ({ ...fault })) }));
  const assignment = new Assignment(ownPlans);
  const index = new SpanIndex(spans);
  const calls = records.flatMap((record) => assignment.add(record) ?? []).map((assigned) => locate(assigned, index));
  const byFault = new Map(calls.toReversed().map((call) => [call.fault, call]));
  return {
    calls: calls.flatMap(({ observed, isResent }) => (isResent ? [] : observed)),
    plans: ownPlans.map((plan) =>
      plan.faults.map((fault) => {
        const call = byFault.get(fault);
        if (call === undefined) return notReached(fault, plan, assignment);
        if (!call.record.kinds.includes(fault.kind))
          return { status: 'impossible', fault, reason: call.record.limit ?? 'this call cannot have this fault' };
        const retries = calls.filter(({ retryOf }) => retryOf.includes(call.record));
        const hit = [call, ...retries].filter((one) => one.fault === fault);
        const touched = hit.flatMap((one) => [
          ...touchedBy(one.record.id, records, calls, index),
          ...one.candidates.map(({ traceId }) => traceId),
        ]);
        return injected(fault, call, retries, touched);
      }),
    ),
    crashes: records.flatMap((record) =>
      record.type === 'crash' ? { service: record.service, message: record.message, atMs: record.atMs } : [],
    ),
  };
}

function locate(assigned: AssignedCall, index: SpanIndex): LocatedCall {
  const { record, request, call, fault, isUnlinked } = assigned;
  const candidates = index.candidates(record, fault);
  const { traceId = traceIdIn(record), spanId = record.spanId } = candidates[0] ?? {};
  const spanIds = traceId === undefined || spanId === undefined ? [] : index.spanIdsAround(spanId);
  const { atMs, idempotencyKey, digest, kinds, limit } = record;
  const isReset = fault?.kind === 'refuse' || fault?.kind === 'lose-reply';
  const others = isReset && candidates.length > 0 ? index.failedWith(record, candidates[0]) : [];
  return {
    ...assigned,
    candidates: [...candidates, ...others],
    observed: { request, call, traceId, spanIds, isUnlinked, atMs, idempotencyKey, digest, kinds, limit },
  };
}

function notReached(fault: Fault, plan: RequestPlan, assignment: Assignment): FaultResult {
  return assignment.has(plan.request)
    ? { status: 'call-not-made', fault, reason: 'the request did not make the call' }
    : { status: 'request-not-made', fault, reason: 'the tests did not make the request in this run' };
}

function injected(
  fault: Fault,
  { observed, candidates }: LocatedCall,
  later: readonly LocatedCall[],
  touched: readonly string[],
): FaultResult {
  const [span] = candidates;
  const others = new Set(touched);
  others.delete(observed.traceId ?? '');
  // A failed call with a successful span was retried inside its library. This test does not work for HTTP, whose
  // libraries may leave the status of a failed span unset. Their attempts are in `retries`.
  const isAbsorbed =
    fault.kind !== 'delay' && fault.call.protocol !== 'http' && span !== undefined && span.status !== 'error';
  const retries = later.map((one) => ({ ...one.observed, isFaulted: one.fault === fault }));
  return { status: 'injected', fault, at: observed, retries, isAbsorbed, touchedTraceIds: [...others] };
}

function touchedBy(callId: string, records: readonly LedgerRecord[], calls: readonly LocatedCall[], index: SpanIndex) {
  return records.flatMap((touch) => {
    if (touch.type !== 'touch' || touch.callId !== callId) return [];
    const seen = calls.find(({ record }) => record.requestId === touch.requestId);
    return index.get(touch.spanId)?.traceId ?? seen?.observed.traceId ?? traceIdIn(touch) ?? [];
  });
}
