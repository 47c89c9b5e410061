/** Decides whether the code waited for a function call that returned late. */
import { callsIn, type TimedCall, type TimedRun } from '../../calls/checker/index.ts';
import { nameArrow } from '../../../core/checker/index.ts';
import type { Drawing } from './drawing.ts';
import type { FaultCell } from './types.ts';
import { shownLabel, type Contract } from '../../../core/contract/index.ts';
import type { SourcedEvent } from '../../../core/trace/index.ts';

/** `culprit` is the position of the step that did not wait. */
export type DelayResult = Pick<FaultCell, 'status' | 'reason'> & { readonly culprit?: number };

/** The start or end of a call. One that never happened comes last. */
type Step = { readonly event: { readonly seq: number } } | undefined;

const positionOf = (step: Step): number => step?.event.seq ?? Infinity;

/** The time from a call's end to the first step that should wait for it. A delay must be longer to prove anything. */
export function slackMs({ node: { end }, next, sender }: TimedCall): number {
  const step = [next?.start, sender?.end].find((one) => one !== undefined && positionOf(one) > positionOf(end));
  return step === undefined ? 0 : (step.event.time ?? 0) - (end?.event.time ?? 0);
}

/** Checks a delayed call. `usual` are the runs of the same test without delays. */
export function judgeDelay(drawing: Drawing, run: TimedRun, call: TimedCall, usual: readonly TimedRun[]): DelayResult {
  const { contract } = drawing;
  const { start, end } = call.node;
  const isDuring = (step: Step): boolean => positionOf(step) > positionOf(start) && positionOf(step) < positionOf(end);
  const unclear = (reason: string): DelayResult => ({ status: 'inconclusive', reason });
  if (call.sender?.end === undefined)
    return unclear('its caller never returned; the test may have timed out or crashed');
  // `Promise.all` does not wait for the others after an error, and a timeout leads to a retry or a fallback.
  if (run.failures.some((node) => isDuring(node.end) && !callsIn(call.node).includes(node)))
    return unclear('another call failed during the delay, as after a timeout');
  const usualCalls = usual.flatMap(({ calls }) => calls);
  const [violation] = run.instance?.violations ?? [];
  if (
    violation?.kind === 'repeated' ||
    run.calls.some((one) => !usualCalls.some(({ message }) => message === one.message))
  )
    return unclear('the delay led to other calls, as after a timeout');

  const arrow = contract.messages[call.message];
  const isRequired = arrow !== undefined && arrow.mayFail === undefined && !drawing.isBestEffort(arrow);
  const same = usualCalls.filter(({ message }) => message === call.message);
  const isUsual = (stepOf: (one: TimedCall) => Step): boolean =>
    same.some((one) => positionOf(stepOf(one)) < positionOf(one.node.end));
  const late = (step: Step, what: string, isCertain: boolean): DelayResult => ({
    status: isCertain && isRequired ? 'violated' : 'warning',
    reason: `${nameArrow(contract.drawn, arrow?.drawn ?? null)} had not returned when ${what}`,
    culprit: positionOf(step),
  });
  const { sender, next } = call;
  if (contract.unawaited !== 'allow' && isDuring(sender.end)) {
    // A synchronous function cannot wait. It may pass the result on to a callback, or return it.
    const canWait = sender.call.role === 'request' || sender.call.delayMs !== undefined;
    return late(sender.end, 'its caller returned', canWait || !isUsual((one) => one.sender?.end));
  }
  // Any other violation may come from a test that gave up and reset its mocks.
  if (violation?.event && (violation.kind === 'out-of-order' || isDuring({ event: violation.event })))
    return { status: 'violated', reason: violation.text, culprit: violation.event.seq };
  // Calls that always overlap were started together on purpose, as in `Promise.all`.
  if (contract.unawaited !== 'allow' && isDuring(next?.start))
    return late(
      next?.start,
      `its caller called ${calledLabel(contract, next?.start)}`,
      !isUsual((one) => one.next?.start),
    );
  if (run.instance?.outcome !== 'conforms')
    return unclear(run.instance?.reason ?? 'the run stopped early, as after a timeout');
  const tookMs = (end?.event.time ?? 0) - (start.event.time ?? 0);
  // A timer may fire a millisecond early.
  if (tookMs + 2 < (call.node.call.delayMs ?? 0))
    return unclear('the call failed, was cancelled, or did not run under asyncio');
  if (same.some((one) => slackMs(one) > tookMs)) return unclear("its caller's next step takes longer than the delay");
  return { status: 'held', reason: 'its caller waited for it' };
}

const calledLabel = (contract: Contract, call: Pick<SourcedEvent, 'event'> | undefined): string =>
  call === undefined ? '' : shownLabel(contract, call.event);
