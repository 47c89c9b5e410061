import { holdsConcurrent, type Contract } from '../../contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import type { TraceFacts } from '../monitor/instance.ts';
import { hasFullKey, type Slice } from '../slicing/slices.ts';
import { attempt, type Attempt, type Judge } from './trial.ts';

/**
 * Checks instances with a nested key, such as [replicaset, pod], when every event has at least the outer key. An event of a
 * ReplicaSet then belongs to all of its pods: assigning it to one would leave a pod that is created in one sync and deleted in
 * another with only one of the two. Returns null, with `facts` untouched, if the events must be assigned after all.
 */
export function checkNestedInstances(
  contract: Contract,
  slices: readonly Slice[],
  judge: Judge,
  facts: TraceFacts,
): InstanceVerdict[] | null {
  const [outer, inner] = contract.key;
  if (outer === undefined || inner === undefined || facts.order !== null || facts.openings !== undefined) return null;
  if (!slices.every(({ events }) => events.every(({ values }) => values.has(outer)))) return null;
  // Concurrent loops allow the iterations for other instances, so fewer shared events could not repair a failure.
  const isFailureFinal = holdsConcurrent(contract.term);
  const attempts: Attempt[] = [];
  for (const slice of slices) {
    const tried = attempt(slice, { judge, facts, isPassedAsked: false });
    const [verdict, ...further] = tried.verdicts;
    if (further.length > 0 || !consumesSharedEvents(tried)) return null;
    if (verdict?.outcome !== 'conforms' && (!isFailureFinal || verdict?.outcome === 'inconclusive')) return null;
    attempts.push(tried);
  }
  for (const { accounted, leftOut, failed, unfinished } of attempts) {
    for (const index of accounted) facts.accounted?.add(index);
    for (const index of leftOut) facts.leftOut?.add(index);
    if (facts.failed !== undefined) failed.release(facts.failed);
    if (facts.unfinished !== undefined) unfinished.release(facts.unfinished);
  }
  return attempts.flatMap(({ verdicts }) => verdicts);
}

function consumesSharedEvents({ part, accounted }: Attempt): boolean {
  return part.events.every(
    (event) =>
      accounted.has(event.index) || hasFullKey(part, event) || event.messages.length + event.wrongStatus.length === 0,
  );
}
