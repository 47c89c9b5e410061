/** Replays a run's ledger, and joins it with the run's spans. */
import type { Span } from '../spans/index.ts';
import { Assignment, type AssignedCall } from './assignment.ts';
import type { LedgerRecord } from './ledger.ts';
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
  const calls: LocatedCall[] = [];
  for (const record of records) {
    if (record.type === 'entry') assignment.enter(record);
    const assigned = record.type === 'call' ? assignment.call(record) : undefined;
    if (assigned !== undefined) calls.push(locate(assigned, index));
  }
  const byFault = new Map(calls.map((call) => [call.fault, call]));
  return {
    calls: calls.map(({ observed }) => observed),
    plans: ownPlans.map((plan) =>
      plan.faults.map((fault) => {
        const call = byFault.get(fault);
        if (call === undefined) return notReached(fault, plan, assignment);
        if (call.record.kinds.includes(fault.kind))
          return injected(fault, call, touchedBy(call.record.id, records, calls, index));
        return { status: 'impossible', fault, reason: call.record.limit ?? 'this call cannot have this fault' };
      }),
    ),
    crashes: records.flatMap((record) =>
      record.type === 'crash' ? { service: record.service, message: record.message, atMs: record.atMs } : [],
    ),
  };
}

function locate(assigned: AssignedCall, index: SpanIndex): LocatedCall {
  const { record, request, call, fault } = assigned;
  const candidates = index.candidates(record, fault);
  const { traceId = traceIdIn(record), spanId = record.spanId } = candidates[0] ?? {};
  const spanIds = traceId === undefined || spanId === undefined ? [] : index.spanIdsAround(spanId);
  const { atMs, idempotencyKey, kinds, limit } = record;
  const isReset = fault?.kind === 'refuse' || fault?.kind === 'lose-reply';
  const others = isReset && candidates.length > 0 ? index.failedWith(record, candidates[0]) : [];
  return {
    ...assigned,
    candidates: [...candidates, ...others],
    observed: { request, call, traceId, spanIds, atMs, idempotencyKey, kinds, limit },
  };
}

function notReached(fault: Fault, plan: RequestPlan, assignment: Assignment): FaultResult {
  if (plan.request !== undefined && assignment.isWaiting(plan))
    return { status: 'request-not-made', fault, reason: 'the tests did not make the request in this run' };
  const reason = assignment.isWaiting(plan) ? 'no free request made the call' : 'the request did not make the call';
  return { status: 'call-not-made', fault, reason };
}

function injected(fault: Fault, { observed, candidates }: LocatedCall, touched: readonly string[]): FaultResult {
  const [span] = candidates;
  const others = new Set([...touched, ...candidates.map(({ traceId }) => traceId)]);
  others.delete(observed.traceId ?? '');
  // A failed call with a successful span was retried inside its library. This test does not work for HTTP, whose
  // libraries retry with a new span and may leave the status of the failed span unset.
  const isAbsorbed =
    fault.kind !== 'delay' && fault.call.protocol !== 'http' && span !== undefined && span.status !== 'error';
  return { status: 'injected', fault, at: observed, isAbsorbed, touchedTraceIds: [...others] };
}

function touchedBy(callId: string, records: readonly LedgerRecord[], calls: readonly LocatedCall[], index: SpanIndex) {
  return records.flatMap((touch) => {
    if (touch.type !== 'touch' || touch.callId !== callId) return [];
    const seen = calls.find(({ record }) => record.requestId === touch.requestId);
    return index.get(touch.spanId)?.traceId ?? seen?.observed.traceId ?? traceIdIn(touch) ?? [];
  });
}

const traceIdIn = ({ requestId }: { readonly requestId: string }): string | undefined =>
  /^[\da-f]{32}$/u.test(requestId) ? requestId : undefined;
