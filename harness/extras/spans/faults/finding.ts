/** Describes a violation for reports. */
import { FAULT_KINDS, type Fault } from '../inject/index.ts';
import { arrowOf } from './board.ts';
import { isDrawn, returnedMs, type Call } from './call-tree.ts';
import type { Drawing } from './drawing.ts';
import type { Judgement } from './judge.ts';
import { plansOf } from './plan.ts';
import { receiverOf, senderOf, type Breach } from './rule.ts';
import { callKey, type Shot } from './sites.ts';
import type { FaultFinding, FaultStep } from './types.ts';

export type Violated = Judgement & { readonly decision: Breach };

export const isViolated = (judgement: Judgement): judgement is Violated => judgement.decision.status === 'violated';

/** A violation in one run, with the faults that the run injected and the result of each. */
export interface Sighting {
  readonly violated: Violated;
  readonly shots: readonly Shot[];
  readonly judgements: readonly Judgement[];
}

/** A longer request is cut to the steps around its first fault. */
const STEPS_MAX = 60;

/** Builds a finding. `seen` holds every occurrence of a violation with the same cause. */
export function findingOf(
  { violated, shots, judgements }: Sighting,
  isConfirmed: boolean,
  seen: readonly Sighting[],
): FaultFinding {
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
  const otherFaults = drawing.calls.flatMap((message) =>
    FAULT_KINDS.filter((kind) => {
      const isIt = ({ strike }: Judgement): boolean => strike?.message === message && strike.fault.kind === kind;
      return !isIt(violated) && seen.some((one) => isIt(one.violated));
    }).map((kind) => ({ kind, arrow: arrowOf(drawing, message) })),
  );
  const marks = new Map(strikes.map(({ call, fault }) => [call, fault]));
  return {
    spec: drawing.contract.spec.name,
    kind: decision.kind,
    message: decision.reason,
    hint: decision.hint,
    faults,
    otherFaults,
    plans: plansOf(shots),
    isConfirmed,
    participants: drawing.contract.lifelines.map(({ label }) => label),
    steps: stepsOf(violated, marks),
  };
}

const faultText = (fault: Fault): string => actionText(fault) + (fault.everyAttempt ? ' on every attempt' : '');

function actionText(fault: Fault): string {
  if (fault.kind === 'lose-reply' && /^COMMIT\b/iu.test(fault.call.label)) return 'reply to COMMIT lost';
  if (fault.kind === 'delay') return `delayed by ${fault.delayMs} ms`;
  if (fault.kind !== 'unavailable') return fault.kind === 'refuse' ? 'refused before it arrived' : 'reply lost';
  return fault.call.protocol === 'http' ? 'answered with 503' : 'answered with an error';
}

function stepsOf(
  { drawing, calls, decision: { culprit } }: Violated,
  faults: ReadonlyMap<Call | undefined, Fault>,
): FaultStep[] {
  const shown = [...new Set(calls)].filter((call) => isDrawn(call) || faults.has(call) || call === culprit?.call);
  const recorded = shown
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
        return { step: marked, position, call };
      });
    })
    .sort((a, b) => a.position - b.position);
  const steps = inTimeOrder(recorded);
  const startMs = steps[0]?.timeMs ?? 0;
  return aroundFault(steps).map((step) => ({ ...step, timeMs: Math.round(step.timeMs - startMs) }));
}

/** The steps to show. */
export function aroundFault(steps: readonly FaultStep[]): FaultStep[] {
  const first = Math.max(0, Math.min(steps.findIndex((step) => 'fault' in step) - 10, steps.length - STEPS_MAX));
  return steps.slice(first, first + STEPS_MAX);
}

/** Sorts steps by time, but never before a step that caused them, because clocks round and may differ. */
function inTimeOrder(recorded: readonly { readonly step: FaultStep; readonly call: Call }[]): FaultStep[] {
  const placed: { step: FaultStep; call: Call }[] = [];
  for (const { step, call } of recorded) {
    const isAnswer = step.kind === 'reply' && call.reply?.status !== undefined && call.fault === undefined;
    const leadsHere = (one: (typeof placed)[number]): boolean =>
      one.call.siblings === call.siblings ||
      (one.call === call.parent && one.step.kind !== 'reply') ||
      (isAnswer && one.call.parent === call);
    const timeMs = placed.filter(leadsHere).reduce((latest, one) => Math.max(latest, one.step.timeMs), step.timeMs);
    placed.push({ step: { ...step, timeMs }, call });
  }
  return placed.map(({ step }) => step).sort((a, b) => a.timeMs - b.timeMs);
}

function stepsOfCall(call: Call, drawing: Drawing): (FaultStep & { readonly position: number })[] {
  const { event, reply } = call;
  const [from, to] = [senderOf(call, drawing), receiverOf(call, drawing)];
  const kind = event.kind === 'call' ? 'call' : 'async';
  const sent = { from, to, kind, label: event.label, timeMs: event.time ?? 0, position: event.seq } as const;
  // A request that was still open when the command ended has an error without a time of its own.
  if (reply === undefined || (reply.label === 'error' && call.children.length > 0 && reply.time === event.time))
    return [sent];
  const label =
    reply.status === undefined && reply.label === 'error' && event.span?.protocol === 'http' ? 'no reply' : reply.label;
  const position = reply.receivedSeq ?? reply.seq;
  return [sent, { from: to, to: from, kind: 'reply', label, timeMs: returnedMs(call), position }];
}
