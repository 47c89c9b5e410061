import type { Deployment, ReplicaSet } from '../api/index.ts';
import { type Generations, planScaling, type Scaling } from './deployment-plan.ts';

/** `planScaling`, with the mutants that distort its input or its result. */
export function mutatedPlan(
  deployment: Deployment,
  { current, old }: Generations,
  mutants: ReadonlySet<string> = new Set(),
): readonly Scaling[] {
  if (mutants.has('paused-does-not-scale') && deployment.spec.paused === true) return [];
  const scalings = planScaling(
    mutants.has('rollout-ignores-max-unavailable') ? withoutMinimum(deployment) : deployment,
    {
      current,
      old: mutants.has('recreate-ignores-terminating') ? old.map(withoutTerminating) : old,
    },
  );
  if (!mutants.has('unhealthy-old-blocks-rollout')) return scalings;
  return scalings.filter(({ replicaSet }) => replicaSet === current || (replicaSet.status?.availableReplicas ?? 0) > 0);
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
