/** Says which arrows a run may lack. */
import type { Excuse, SourceRun } from '../../../core/checker/monitor/source-run.ts';
import type { Contract, Flow } from '../../../core/contract/index.ts';
import type { Claims } from './claims.ts';
import { did } from './objects.ts';
import { periodOf, type Pass, type Period } from './periods.ts';

/** A pass with one object for each arrow. */
export interface OwnerRun extends Pass {
  readonly claims: Claims;
}

const INTERRUPTED = 'its object was changed or deleted before the controller was done';

/** The messages that have a request in their own period. */
export const presentIn = ({ claims }: OwnerRun): readonly number[] =>
  [...claims.keys()].filter((message) => claims[message]?.some(({ doubt }) => doubt !== 'maybe-undrawn'));

/**
 * Tests delete their objects at the end, so a deletion excuses only what another run has `reached`. Otherwise the
 * controller may never send it, and the run is incomplete.
 */
export function excusesOf(
  run: OwnerRun,
  { messages }: Contract,
  flow: Flow,
  reached: ReadonlySet<number>,
): Pick<SourceRun, 'excuses' | 'isComplete'> {
  const excuses = new Map<number, Excuse>();
  const interrupted = interruptedIn(run, flow);
  for (const { index, replyOf } of messages) {
    if (replyOf !== undefined) {
      const inherited = excuses.get(replyOf);
      if (inherited !== undefined) excuses.set(index, { ...inherited, unless: replyOf });
    } else if (isNeedless(run, flow, index)) excuses.set(index, { reason: '' });
    else if (interrupted.includes(index) && reached.has(index)) excuses.set(index, { reason: INTERRUPTED });
  }
  return { excuses, isComplete: interrupted.every((message) => excuses.has(message)) };
}

/** No user has to make a further request, and `ensure Service` needs none if the Service is older than the change. */
function isNeedless(run: OwnerRun, flow: Flow, message: number): boolean {
  const { isOptional = false, request } = flow.steps[message] ?? {};
  const period = periodOf(run, flow, message);
  if (period === undefined || isOptional) return true;
  const isNew = period.change !== undefined && did(period.change, 'create');
  return !isNew && flow.steps[request?.follows ?? message]?.request?.isIfNeeded === true;
}

/** The requests that were still to come when the next change came. A step that was skipped is not among them. */
function interruptedIn(run: OwnerRun, flow: Flow): readonly number[] {
  const present = presentIn(run);
  const certain = present.filter((message) => run.claims[message]?.some(({ doubt }) => doubt === undefined));
  return [...flow.steps.keys()].filter((message) => {
    const period = periodOf(run, flow, message);
    const isPassed = certain.some((other) => other > message && periodOf(run, flow, other) === period);
    const isAbsent = flow.steps[message]?.request !== undefined && !present.includes(message);
    return isAbsent && !isPassed && period !== undefined && wasBusy(run, period);
  });
}

/** A controller that has sent no drawn request for so long is done, as it is at the end of the log. */
const REST_MS = 5_000;

const wasBusy = ({ family }: Pass, { overlap, overlapTime }: Period): boolean =>
  family.some((one) => one.index < overlap && overlapTime - one.time < REST_MS && !did(one, 'get', 'unchanged'));
