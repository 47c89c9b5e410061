import { RESTARTS, type Workload } from './desired-state.ts';
import type { CreateStep, Disruption } from './scenario.ts';
import { fieldAt } from './field-at.ts';

/** The node label whose value is the node's name. */
export const HOSTNAME_LABEL = 'kubernetes.io/hostname';

/** The taint that a `cordon` step may put on a node. */
export const TAINT = { key: 'asdrawn', value: 'closed', effect: 'NoSchedule' } as const;

/** The values of the setting `toleration`. Each of the last three differs from the taint in one field. */
export const TOLERATIONS = {
  key: { tolerates: true, toleration: { key: TAINT.key, operator: 'Exists' } },
  value: { tolerates: true, toleration: TAINT },
  'other-key': { tolerates: false, toleration: { key: 'other', operator: 'Exists' } },
  'other-value': { tolerates: false, toleration: { ...TAINT, operator: 'Equal', value: 'other' } },
  'other-effect': { tolerates: false, toleration: { ...TAINT, effect: 'NoExecute' } },
} as const;

/** The status of a pod after each disruption. */
const DISRUPTED = {
  'node-pressure': { phase: 'Failed', reason: 'Evicted' },
  shutdown: { phase: 'Succeeded', reason: 'Terminated' },
  rejection: { phase: 'Failed', reason: 'OutOfcpu' },
  'lost-contact': { phase: 'Unknown' },
} as const satisfies Record<Disruption, object>;

/** The status message of a pod that a `disrupt` step has ended. No other pod of a workload may end. */
export const ENDED_BY_STEP = 'ended by the scenario';

/** The label `app` of a pod after a `relabel` step. */
export const RELABELLED = 'asdrawn-relabelled';

/** The merge patch of a pod's status for a disruption. It replaces the list of conditions, so it repeats the others. */
export function disruptionPatchOf(by: Disruption, pod: unknown): unknown {
  const given = fieldAt(pod, 'status', 'conditions');
  const conditions = (Array.isArray(given) ? given : []).map((one: object) =>
    fieldAt(one, 'type') === 'Ready' ? { ...one, status: 'False' } : one,
  );
  const message = by === 'lost-contact' ? undefined : ENDED_BY_STEP;
  return { status: { ...DISRUPTED[by], message, conditions } };
}

/** The body of the request that creates the step's object. Undefined fields are left out when it is sent. */
export function manifestOf(step: CreateStep, image: string): unknown {
  const { kind, name, app = name, replicas = 1, minReadySeconds, revisionHistoryLimit } = step;
  const labels = { app };
  const podSpec = podSpecOf(step, image, step.unschedulable);
  if (kind === 'pod') return { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels }, spec: podSpec };
  return {
    apiVersion: 'apps/v1',
    kind: kind === 'replicaset' ? 'ReplicaSet' : 'Deployment',
    metadata: { name, labels },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: podSpec },
      strategy: strategyOf(step),
      minReadySeconds,
      revisionHistoryLimit,
    },
  };
}

/** The merge patch that gives a deployment its current template. */
export function templatePatchOf(
  { created, restarts, isUnschedulable }: Pick<Workload, 'created' | 'restarts' | 'isUnschedulable'>,
  image: string,
): unknown {
  const metadata = restarts === 0 ? undefined : { annotations: { [RESTARTS]: String(restarts) } };
  return { spec: { template: { metadata, spec: podSpecOf(created, image, isUnschedulable) } } };
}

function podSpecOf(
  { cpu, memoryGi, toleration, restartPolicy, graceSeconds, nodeSelector }: CreateStep,
  image: string,
  isUnschedulable: boolean | undefined,
): object {
  const node = isUnschedulable === true ? 'nowhere' : nodeSelector;
  // In a merge patch, null removes the earlier selector.
  const none = isUnschedulable === false ? null : undefined;
  const requests = { cpu: cpu?.toString(), memory: memoryGi === undefined ? undefined : `${memoryGi}Gi` };
  const resources = (cpu ?? memoryGi) === undefined ? undefined : { requests };
  return {
    containers: [{ name: 'main', image, resources }],
    restartPolicy,
    nodeSelector: node === undefined ? none : { [HOSTNAME_LABEL]: node },
    tolerations: toleration && [TOLERATIONS[toleration].toleration],
    terminationGracePeriodSeconds: graceSeconds,
  };
}

function strategyOf({ strategy, maxSurge, maxUnavailable }: CreateStep): object | undefined {
  if (strategy === 'Recreate') return { type: strategy };
  if (maxSurge === undefined && maxUnavailable === undefined) return undefined;
  return {
    type: 'RollingUpdate',
    rollingUpdate: { maxSurge: maxSurge ?? '25%', maxUnavailable: maxUnavailable ?? '25%' },
  };
}
