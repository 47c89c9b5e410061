/** `minReadySeconds` and the order of a scale-down rest on the time since which a pod has been ready. */
import { fieldAt } from '../field-at.ts';
import type { Step } from '../scenario.ts';
import { conditionOf, hasCondition, nameOf, type Snapshot } from './snapshot.ts';

/** Describes the pods whose ready time has changed since the last `settle` step, although the same container still runs. */
export function changedReadyTimes(steps: readonly Step[], { objects, earlierPods = [] }: Snapshot): string[] {
  const lastSettle = steps.slice(0, -1).findLastIndex((step) => step.do === 'settle');
  // A pod whose node was unreachable has not been ready in between.
  if (steps.slice(lastSettle + 1).some((step) => step.do === 'disrupt')) return [];
  const before = new Map(earlierPods.filter(isReadyWithContainer).map((pod) => [runOf(pod), readyTimeOf(pod)]));
  return objects.pod.filter(isReadyWithContainer).flatMap((pod) => {
    const [earlier = readyTimeOf(pod), now] = [before.get(runOf(pod)), readyTimeOf(pod)];
    if (earlier === now) return [];
    return `pod ${nameOf(pod)} was ready since ${earlier}, and now since ${now}, although its container kept running`;
  });
}

const containerOf = (pod: unknown): unknown => fieldAt(pod, 'status', 'containerStatuses', 0, 'containerID');
const isReadyWithContainer = (pod: unknown): boolean => hasCondition(pod, 'Ready') && containerOf(pod) !== undefined;
const readyTimeOf = (pod: unknown): string => String(fieldAt(conditionOf(pod, 'Ready'), 'lastTransitionTime'));

/** Equal while one container of one pod runs. A runtime may keep the ID of a container that it restarts. */
const runOf = (pod: unknown): string =>
  JSON.stringify([
    fieldAt(pod, 'metadata', 'uid'),
    containerOf(pod),
    fieldAt(pod, 'status', 'containerStatuses', 0, 'restartCount'),
  ]);
