/** Says why a run has stopped before the end of its diagram, if that was not the operator's doing. */
import type { Flow } from '../../../core/contract/index.ts';
import { did } from './objects.ts';
import { periodOf, type Pass, type Period } from './periods.ts';
import { type Activity, REST_MS } from './silence.ts';

/** Why a run has stopped early. */
export interface Stop {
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
const RELEASED: Stop = {
  excuse: 'its object had no finalizer to hold it',
  text: 'its object had no finalizer to hold it, and no other run has that request; either the test removed it, or the operator has a bug',
};
const STOPPED: Stop = {
  excuse: undefined,
  text: 'the operator sent no request after this change, as when a test deletes its object and ends; make the test wait for the operator',
};
const CUT_OFF: Stop = {
  excuse: undefined,
  text: "the log ends within 5 seconds of the operator's last request, so either it was stopped while it reconciled, or it has a bug; make the test wait for the operator",
};
const NOT_CALLED: Stop = {
  excuse: 'no test called the operator after this change',
  text: 'the operator sent no request after this change, and it watches nothing; make a test call Reconcile after it',
};

/** A run, with the messages that it has, and those that were still to come. */
export interface Ending {
  readonly run: Pass;
  readonly present: readonly number[];
  readonly flow: Flow;
  readonly pending: readonly number[];
  readonly activity: Activity;
}

/** Undefined if nothing kept the operator from sending this request. */
export function stopBefore(message: number, { run, flow, present, pending, activity }: Ending): Stop | undefined {
  const period = periodOf(run, flow, message);
  if (period === undefined) return undefined;
  const isAwaited = (other: number): boolean => {
    const { isAwaited: isState, follows = -1 } = flow.steps[other]?.request ?? {};
    return isState === true && present.includes(follows) && periodOf(run, flow, other) === period;
  };
  if (pending.some((other) => other <= message && isAwaited(other))) return WAITING;
  if (wasReleased(run, period, flow)) return RELEASED;
  if (wasBusy(run, period)) return INTERRUPTED;
  if (activity.isSilentAfter(period, run.root)) return activity.isCalledByTests ? NOT_CALLED : STOPPED;
  return activity.wasStoppedIn(period, run.root) ? CUT_OFF : undefined;
}

/** The diagram draws the removal of a finalizer after this deletion, but the operator's was not what held the object. */
function wasReleased({ root }: Pass, { change }: Period, { steps, operator }: Flow): boolean {
  const isDrawn = steps.some(
    ({ request }) => request?.resource === root.resource && request.once.includes('remove-finalizer'),
  );
  const { release } = root;
  if (!isDrawn || change === undefined || !did(change, 'delete') || release === undefined) return false;
  return (
    release.index === change.index ||
    (release.index > change.index && operator?.callers.includes(release.caller) === false)
  );
}

const wasBusy = ({ family }: Pass, { overlap, overlapTime }: Period): boolean =>
  family.some((one) => one.index < overlap && overlapTime - one.time < REST_MS && !did(one, 'get', 'unchanged'));
