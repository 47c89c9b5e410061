import type { Deployment, Pod, ReplicaSet } from '../api/index.ts';
import { type Generations, outdated, planScaling, revisionOf, type Scaling } from './deployment-plan.ts';
import { hasEnded } from './pod-state.ts';

/** `planScaling`, with the mutants that distort its input or its result. */
export function mutatedPlan(
  deployment: Deployment,
  { current, old }: Generations,
  mutants: ReadonlySet<string> = new Set(),
): readonly Scaling[] {
  if (deployment.spec.paused === true && ignoresPausedScaling([current, ...old], mutants)) return [];
  const seemsComplete = deployment.spec.paused === true && current?.spec.replicas === deployment.spec.replicas;
  if (mutants.has('pause-drops-old-pods') && seemsComplete)
    return old.flatMap((replicaSet) => ((replicaSet.spec.replicas ?? 0) > 0 ? { replicaSet, replicas: 0 } : []));
  const scalings = planScaling(
    mutants.has('rollout-ignores-max-unavailable') ? withoutMinimum(deployment) : deployment,
    { current, old: mutatedOld(old, mutants) },
    mutants.has('rollover-budget') ? 0 : 1,
  );
  return scalings.filter((scaling) => !isDropped(scaling, current, mutants));
}

/** The old ReplicaSets, as the mutant that overlooks terminating pods sees them. */
export function mutatedOld(
  old: readonly ReplicaSet[],
  mutants: ReadonlySet<string> = new Set(),
): readonly ReplicaSet[] {
  return mutants.has('recreate-ignores-terminating') ? old.map(withoutTerminating) : old;
}

function isDropped(
  { replicaSet, replicas }: Scaling,
  current: ReplicaSet | undefined,
  mutants: ReadonlySet<string>,
): boolean {
  const { spec, status } = replicaSet;
  if (replicaSet === current) return mutants.has('deployment-never-shrinks') && replicas < (spec.replicas ?? 0);
  const isUnhealthy = (status?.availableReplicas ?? 0) === 0;
  return mutants.has('old-revision-kept') || (isUnhealthy && mutants.has('unhealthy-old-blocks-rollout'));
}

function ignoresPausedScaling(all: readonly (ReplicaSet | undefined)[], mutants: ReadonlySet<string>): boolean {
  const isRollingOut = all.filter((one) => (one?.spec.replicas ?? 0) > 0).length > 1;
  return mutants.has('paused-does-not-scale') || (isRollingOut && mutants.has('paused-rollout-does-not-scale'));
}

/** `outdated`, with the mutant that picks from the wrong end of the history. */
export function mutatedOutdated(
  deployment: Deployment,
  old: readonly ReplicaSet[],
  mutants: ReadonlySet<string> = new Set(),
): readonly ReplicaSet[] {
  const pruned = outdated(deployment, old);
  if (!mutants.has('prune-newest-revisions')) return pruned;
  const idle = outdated({ ...deployment, spec: { ...deployment.spec, revisionHistoryLimit: 0 } }, old);
  return idle.toSorted((left, right) => revisionOf(right) - revisionOf(left)).slice(0, pruned.length);
}

function withoutMinimum(deployment: Deployment): Deployment {
  const { spec } = deployment;
  const rollingUpdate = { ...spec.strategy?.rollingUpdate, maxUnavailable: '100%' };
  return { ...deployment, spec: { ...spec, strategy: { ...spec.strategy, rollingUpdate } } };
}

const withoutTerminating = (replicaSet: ReplicaSet): ReplicaSet => ({
  ...replicaSet,
  status: { replicas: 0, ...replicaSet.status, terminatingReplicas: 0 },
});

/** A ReplicaSet's pods, as the mutant that waits for ended pods counts them. */
export function mutatedPods({ spec }: ReplicaSet, pods: readonly Pod[], mutants: ReadonlySet<string>): readonly Pod[] {
  if (!mutants.has('recreate-waits-for-ended-pods') || spec.replicas !== 0) return pods;
  return pods.map((pod) => (hasEnded(pod) ? asTerminating(pod) : pod));
}

/** The pod as if its containers were still being stopped. */
const asTerminating = (pod: Pod): Pod => ({
  ...pod,
  metadata: { ...pod.metadata, deletionTimestamp: pod.metadata.creationTimestamp },
  status: {},
});
