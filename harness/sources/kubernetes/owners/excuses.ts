/** Says which arrows a run may lack. */
import type { Excuse, SourceRun } from '../../../core/checker/monitor/source-run.ts';
import type { Contract, Flow } from '../../../core/contract/index.ts';
import type { Claims } from './claims.ts';
import { did, type ObjectRequest } from './objects.ts';
import { periodOf, type Pass, type Period } from './periods.ts';
import type { Activity } from './silence.ts';

/** A pass with one object for each arrow. */
export interface OwnerRun extends Pass {
  readonly claims: Claims;
  /** The messages that a request without its body may have been. */
  readonly unknown: readonly number[];
  /** The first such request. */
  readonly bodiless: ObjectRequest | undefined;
}

/** Why a run has stopped early. */
interface Stop {
  /** Applies to the messages that another run has reached. */
  readonly excuse: string | undefined;
  /** Why the run is incomplete otherwise. */
  readonly text: string;
}

const INTERRUPTED: Stop = {
  excuse: 'its object was changed or deleted before the controller was done',
  text: 'its object was changed or deleted first, and no other run has that request; either no test waits for it, or the operator has a bug',
};
const WAITING: Stop = {
  excuse: 'nothing wrote the state that the controller waits for',
  text: 'nothing wrote the state that the operator waits for, as in envtest; make a test write it',
};
const STOPPED: Stop = {
  excuse: undefined,
  text: 'the operator sent no request after this change, as when a test deletes its object and ends; make the test wait for the operator',
};
const NOT_CALLED: Stop = {
  excuse: 'no test called the operator after this change',
  text: 'the operator sent no request after this change, and it watches nothing; make a test call Reconcile after it',
};

/** What all runs show. */
export interface Surroundings {
  /** The messages that some run has. */
  readonly reached: ReadonlySet<number>;
  readonly activity: Activity;
}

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
  { reached, activity }: Surroundings,
): Pick<SourceRun, 'excuses' | 'interruption' | 'unreached'> {
  const excuses = new Map<number, Excuse>();
  const pending = pendingIn(run, flow);
  const stops = new Map(pending.map((message) => [message, stopBefore(message, { run, flow, pending, activity })]));
  const unreached = pending.filter((message) => !reached.has(message));
  const waived = unreached.filter((message) => flow.untested?.some(({ drawn }) => drawn === messages[message]?.drawn));
  for (const { index, replyOf } of messages) {
    const reason = reached.has(index) ? stops.get(index)?.excuse : undefined;
    if (replyOf !== undefined) {
      const inherited = excuses.get(replyOf);
      if (inherited !== undefined) excuses.set(index, { ...inherited, unless: replyOf });
    } else if (isNeedless(run, flow, index) || [...run.unknown, ...waived].includes(index))
      excuses.set(index, { reason: '' });
    else if (reason !== undefined) excuses.set(index, { reason });
  }
  const [stop] = [...stops].flatMap(([message, one]) => (excuses.has(message) ? [] : (one ?? [])));
  return { excuses, unreached, interruption: stop?.text };
}

/** No user has to make a further request, and `ensure Service` needs none if the Service is older than the change. */
function isNeedless(run: OwnerRun, flow: Flow, message: number): boolean {
  const { isOptional = false, request } = flow.steps[message] ?? {};
  const period = periodOf(run, flow, message);
  if (period === undefined || isOptional) return true;
  const isNew = period.change !== undefined && did(period.change, 'create');
  return !isNew && flow.steps[request?.follows ?? message]?.request?.isIfNeeded === true;
}

/** The requests that were still to come when the run stopped. A step that was skipped is not among them. */
function pendingIn(run: OwnerRun, flow: Flow): readonly number[] {
  const present = presentIn(run);
  const certain = present.filter((message) => run.claims[message]?.some(({ doubt }) => doubt === undefined));
  return [...flow.steps.keys()].filter((message) => {
    const period = periodOf(run, flow, message);
    const isPassed = certain.some((other) => other > message && periodOf(run, flow, other) === period);
    return flow.steps[message]?.request !== undefined && !present.includes(message) && !isPassed;
  });
}

interface Ending {
  readonly run: OwnerRun;
  readonly flow: Flow;
  readonly pending: readonly number[];
  readonly activity: Activity;
}

/** Undefined if nothing kept the operator from sending this request. */
function stopBefore(message: number, { run, flow, pending, activity }: Ending): Stop | undefined {
  const period = periodOf(run, flow, message);
  if (period === undefined) return undefined;
  const isAwaited = (other: number): boolean => {
    const { isAwaited: isState, follows = -1 } = flow.steps[other]?.request ?? {};
    return isState === true && presentIn(run).includes(follows) && periodOf(run, flow, other) === period;
  };
  if (pending.some((other) => other <= message && isAwaited(other))) return WAITING;
  if (wasBusy(run, period)) return INTERRUPTED;
  if (!activity.isSilentAfter(period, run.root)) return undefined;
  return activity.isCalledByTests ? NOT_CALLED : STOPPED;
}

/** A controller that has sent no drawn request for so long is done, as it is at the end of the log. */
const REST_MS = 5_000;

const wasBusy = ({ family }: Pass, { overlap, overlapTime }: Period): boolean =>
  family.some((one) => one.index < overlap && overlapTime - one.time < REST_MS && !did(one, 'get', 'unchanged'));
