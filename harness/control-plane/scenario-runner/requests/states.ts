/** The states that an object can be in when a request reaches it, and the kinds of waiting that can come before. */
import { fieldAt } from '../field-at.ts';
import { hasCondition, hasEnded, isLive, isRunning, nameOf, nodeOf, numberAt } from '../invariants/snapshot.ts';
import { controlledBy, controllerOf, isDeleted, podsOf, type Cluster } from './cluster.ts';
import { listAt } from './patches.ts';
import type { Resource } from './schema.ts';

type Test = (object: unknown, cluster: Cluster) => boolean;

const hasGrace = (object: unknown): boolean => numberAt(object, 'metadata', 'deletionGracePeriodSeconds') > 0;

/** A workload is in each of these states if one of its pods is. */
const POD_STATES = {
  unscheduled: (pod) => isLive(pod) && nodeOf(pod) === undefined,
  starting: (pod) => isLive(pod) && nodeOf(pod) !== undefined && fieldAt(pod, 'status', 'phase') === 'Pending',
  running: (pod) => isRunning(pod) && hasCondition(pod, 'Ready'),
  crashing: (pod) => isRunning(pod) && !hasCondition(pod, 'Ready'),
  ended: hasEnded,
  terminating: (pod) => isDeleted(pod) && hasGrace(pod),
} as const satisfies Record<string, Test>;

const STATE_TABLE = {
  ...POD_STATES,
  absent: (object) => object === undefined,
  finalizing: (object) => isDeleted(object) && !hasGrace(object),
  owned: (object) => controllerOf(object) !== undefined,
  unobserved: (one) => numberAt(one, 'status', 'observedGeneration') < numberAt(one, 'metadata', 'generation'),
  empty: (workload) => fieldAt(workload, 'spec', 'replicas') === 0,
  ripening: (one) => numberAt(one, 'status', 'availableReplicas') < numberAt(one, 'status', 'readyReplicas'),
  paused: (deployment) => fieldAt(deployment, 'spec', 'paused') === true,
  'rolling out': (deployment, { replicaset }) =>
    controlledBy(deployment, replicaset).filter((one) => numberAt(one, 'spec', 'replicas') > 0).length > 1,
  'in use': (node, { pod }) => pod.some((one) => nodeOf(one) === nameOf(node)),
  cordoned: (node) => fieldAt(node, 'spec', 'unschedulable') === true,
  tainted: (node) => listAt(node, 'spec', 'taints').length > 0,
  'not ready': (node) => !hasCondition(node, 'Ready'),
} as const satisfies Record<string, Test>;

export type State = keyof typeof STATE_TABLE;

const COMMON = [
  'absent',
  'unscheduled',
  'starting',
  'running',
  'crashing',
  'ended',
  'terminating',
  'finalizing',
] as const;
const OF_WORKLOADS = [...COMMON, 'unobserved', 'empty', 'ripening'] as const;

export const STATES: Readonly<Record<Resource, readonly State[]>> = {
  pod: [...COMMON, 'owned'],
  replicaset: [...OF_WORKLOADS, 'owned'],
  deployment: [...OF_WORKLOADS, 'paused', 'rolling out'],
  node: ['in use', 'cordoned', 'tainted', 'not ready'],
};

/** The states that the object is in. It is undefined if it does not exist. */
export function statesOf(resource: Resource, object: unknown, cluster: Cluster): readonly State[] {
  if (object === undefined) return ['absent'];
  const subjectsOf = (state: State): readonly unknown[] =>
    resource !== 'pod' && state in POD_STATES ? podsOf(object, cluster) : [object];
  return STATES[resource].filter((state) => subjectsOf(state).some((one) => STATE_TABLE[state](one, cluster)));
}

/** An idle time outlasts every watch, back-off and expectation of Kubernetes' components, which take five minutes. */
export const IDLE_MS = 360_000;

/** A component has sent a write of a pod or a workload, and has no reply yet. It must not miss a change at that time. */
export const WRITE_IN_FLIGHT = 'a write in flight';

/** What can happen between two requests. The last five are faults. */
export const WAITS = [
  'no wait',
  'a short wait',
  'settling',
  'an idle time',
  WRITE_IN_FLIGHT,
  'restart',
  'break-watch',
  'expire-watch',
  'api-restart',
  'node-failure',
] as const;
export type Wait = (typeof WAITS)[number];
