import { holdsConcurrent, type Contract } from '../../contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import type { TraceFacts } from '../monitor/trace-facts.ts';
import { hasFullKey, type Slice } from '../slicing/slices.ts';
import { commitTrial, runTrial, type Trial, type SliceMonitor } from './trial.ts';

/**
 * Checks instances with a nested key, such as [replicaset, pod], when every event has at least the outer key. An event of a
 * ReplicaSet then belongs to all of its pods: assigning it to one would leave a pod that is created in one sync and deleted in
 * another with only one of the two. Returns null, with `facts` untouched, if the events must be assigned after all.
 */
export function checkNestedInstances(
  contract: Contract,
  slices: readonly Slice[],
  monitor: SliceMonitor,
  facts: TraceFacts,
): InstanceVerdict[] | null {
  const [outer, inner] = contract.key;
  if (outer === undefined || inner === undefined || facts.order !== null || facts.criticalIntervals !== undefined)
    return null;
  if (!slices.every(({ events }) => events.every(({ values }) => values.has(outer)))) return null;
  // Concurrent loops allow the iterations for other instances, so fewer shared events could not repair a failure.
  const isFailureFinal = holdsConcurrent(contract.term);
  const trials: Trial[] = [];
  for (const slice of slices) {
    const trial = runTrial(slice, { monitor, facts, recordsSkips: false });
    const [verdict, ...further] = trial.verdicts;
    if (further.length > 0 || !consumesSharedEvents(trial)) return null;
    if (verdict?.outcome !== 'conforms' && (!isFailureFinal || verdict?.outcome === 'inconclusive')) return null;
    trials.push(trial);
  }
  for (const trial of trials) commitTrial(trial, facts);
  return trials.flatMap(({ verdicts }) => verdicts);
}

function consumesSharedEvents({ slice, accounted }: Trial): boolean {
  return slice.events.every(
    (event) =>
      accounted.has(event.index) || hasFullKey(slice, event) || event.messages.length + event.wrongStatus.length === 0,
  );
}
