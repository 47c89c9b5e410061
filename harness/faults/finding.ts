/** Describes a violation for reports. */
import type { Fault } from '../inject/index.ts';
import { arrowOf } from './board.ts';
import { isDrawn, returnedMs, type Call } from './call-tree.ts';
import type { Drawing } from './drawing.ts';
import type { Judgement } from './judge.ts';
import { plansOf } from './plan.ts';
import { receiverOf, senderOf, type Decision } from './rule.ts';
import { callKey, type Shot } from './sites.ts';
import type { FaultFinding, FaultStep } from './types.ts';

export type Violated = Judgement & { readonly decision: Extract<Decision, { status: 'violated' }> };

export const isViolated = (judgement: Judgement): judgement is Violated => judgement.decision.status === 'violated';

/** A violation in one run, with the faults that the run injected and the judgements of all of them. */
export interface Sighting {
  readonly violated: Violated;
  readonly shots: readonly Shot[];
  readonly judgements: readonly Judgement[];
}

/** A longer request is cut to the steps around its first fault. */
const STEPS_MAX = 60;

export function findingOf({ violated, shots, judgements }: Sighting, isConfirmed: boolean): FaultFinding {
  const { drawing, decision } = violated;
  const strikes = judgements.flatMap((one) => (one.drawing === drawing ? (one.strike ?? []) : []));
  const faults = shots.map((shot) => {
    const strike = strikes.find((one) => callKey(one) === callKey(shot));
    const arrow = strike === undefined ? null : arrowOf(drawing, strike.message);
    const { call, kind } = shot.fault;
    const name = strike === undefined ? `"${call.label}"` : drawing.quote(strike.message);
    const nth = call.occurrence > 1 ? `, call ${call.occurrence}` : '';
    return {
      kind,
      arrow,
      text: `${name}${nth}: ${faultText(shot.fault)}, in request ${shot.request.ordinal} of ${shot.request.entry}`,
    };
  });
  const marks = new Map(strikes.map(({ call, fault }) => [call, fault]));
  return {
    spec: drawing.contract.spec.name,
    kind: decision.kind,
    message: decision.reason,
    hint: decision.hint,
    faults,
    plans: plansOf(shots),
    isConfirmed,
    participants: drawing.contract.lifelines.map(({ label }) => label),
    steps: stepsOf(violated, marks),
  };
}

function faultText(fault: Fault): string {
  if (fault.kind === 'delay') return `delayed by ${fault.delayMs} ms`;
  if (fault.kind !== 'unavailable') return fault.kind === 'refuse' ? 'connection refused' : 'reply lost';
  return fault.call.protocol === 'http' ? 'answered with 503' : 'answered with an error';
}

function stepsOf(
  { drawing, calls, decision: { culprit } }: Violated,
  faults: ReadonlyMap<Call | undefined, Fault>,
): FaultStep[] {
  const shown = [...new Set(calls)].filter((call) => isDrawn(call) || faults.has(call) || call === culprit?.call);
  const steps = shown
    .flatMap((call) => {
      const fault = faults.get(call);
      return stepsOfCall(call, drawing).map(({ position, ...step }) => {
        const isReply = step.kind === 'reply';
        const isFaultInReply =
          call.reply !== undefined && (fault?.kind === 'lose-reply' || fault?.kind === 'unavailable');
        const marked: FaultStep = {
          ...step,
          ...(fault !== undefined && isReply === isFaultInReply && { fault: faultText(fault) }),
          ...(call === culprit?.call && isReply === culprit.isReply && { problem: culprit.mark }),
        };
        return { step: marked, position };
      });
    })
    .sort((a, b) => a.position - b.position);
  const startMs = steps[0]?.step.timeMs ?? 0;
  const first = Math.max(0, Math.min(steps.findIndex(({ step }) => 'fault' in step) - 10, steps.length - STEPS_MAX));
  return steps
    .slice(first, first + STEPS_MAX)
    .map(({ step }) => ({ ...step, timeMs: Math.max(0, Math.round(step.timeMs - startMs)) }));
}

function stepsOfCall(call: Call, drawing: Drawing): (FaultStep & { readonly position: number })[] {
  const { event, reply } = call;
  const [from, to] = [senderOf(call, drawing), receiverOf(call, drawing)];
  const kind = event.kind === 'call' ? 'call' : 'async';
  const sent = { from, to, kind, label: event.label, timeMs: event.time ?? 0, position: event.seq } as const;
  if (reply === undefined) return [sent];
  const label =
    reply.status === undefined && reply.label === 'error' && event.span?.protocol === 'http' ? 'no reply' : reply.label;
  const position = reply.receivedSeq ?? reply.seq;
  return [sent, { from: to, to: from, kind: 'reply', label, timeMs: returnedMs(call), position }];
}
