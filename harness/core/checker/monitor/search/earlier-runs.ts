/** The choice whether an event belongs to a run that began before the log, and that overlaps the first runs in it. */
import { changeOfOpenRuns, endsMoreThanStart } from '../../slicing/run-balance.ts';
import type { InstanceContext } from '../trace-facts.ts';
import type { Found } from './search.ts';
import type { Step } from './steps.ts';

export const EARLIER_RUN_REASON =
  'some events may belong to a run that began before the trace (if none did, start it with {"kind":"begin"})';

/** The earlier runs are taken to be over once this many runs of an instance have ended. */
const OVERLAPPED_RUNS_MAX = 10;

/** The steps that may be an earlier run's. There are none unless the log shows that it began during one. */
export function stepsOfEarlierRuns(
  context: InstanceContext,
  steps: readonly Step[],
  closest: Found,
): ReadonlySet<Step> {
  const changes = steps.map((step) => (step.isReceipt ? 0 : changeOfOpenRuns(context.machine.contract, step.messages)));
  const isShownByCount = mayShareKey(context) && endsMoreThanStart(changes) && mayBeLateEvent(closest, changes);
  if (context.facts.begun || !(isShownByCount || isShownByValues(context))) return new Set();
  const ends = [...changes.keys()].filter((at) => changes[at] === -1);
  const early = steps.slice(0, ends[OVERLAPPED_RUNS_MAX]).filter((step, at) => changes[at] !== 1 && isUnlinked(step));
  const events = new Set(early.map(({ event }) => event));
  return new Set(steps.filter(({ event }) => events.has(event)));
}

function isShownByValues({ machine, slice }: InstanceContext): boolean {
  const keys = machine.contract.values?.earlierRuns;
  return slice.key.size === 0 ? keys !== undefined : keys === 'any-key';
}

/** An earlier run has the key of this instance if there is none, and may have it if that is no ID. */
const mayShareKey = ({ machine: { contract }, slice }: InstanceContext): boolean =>
  contract.values?.hasOneId !== true && (slice.key.size === 0 || contract.values?.findsRuns === true);

/** Once a run has ended, a surplus event is rather a repeat: if it is only another end, or if the first runs take turns. */
function mayBeLateEvent({ faults }: Found, changes: readonly number[]): boolean {
  const at = [...faults.values()].find(({ step }) => step !== undefined)?.step?.time.offset ?? Infinity;
  const firstEnd = changes.indexOf(-1);
  const isBusy = changes.slice(0, firstEnd).filter((change) => change === 1).length > 1;
  return at <= firstEnd || (isBusy && changes[at] === 0);
}

const isUnlinked = ({ isReceipt, event: { sourced } }: Step): boolean =>
  !isReceipt && (sourced.event.parent ?? sourced.event.replyTo) === undefined;
