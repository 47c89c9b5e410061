/** Invariants on the status that controllers must have written once the cluster has settled. */
import { RESTARTS, type Workload } from '../desired-state.ts';
import { templatePatchOf } from '../manifest.ts';
import { fieldAt } from '../field-at.ts';
import { hasCondition, imageOf, isLive, isOwnedBy, nameOf, numberAt, type Snapshot } from './snapshot.ts';
import { limitsOf } from './rollouts.ts';

/** The old ReplicaSets that a deployment keeps by default. */
export const DEFAULT_HISTORY_LIMIT = 10;
export const REVISION = 'deployment.kubernetes.io/revision';

/** Whether the system's controllers write a status, and number the revisions of a deployment. */
export const hasStatus = (object: unknown): boolean => fieldAt(object, 'status', 'observedGeneration') !== undefined;
export const revisionOf = (replicaSet: unknown): unknown => fieldAt(replicaSet, 'metadata', 'annotations', REVISION);

/** Compares the status of a ReplicaSet or a Deployment with its pods. */
export function wrongStatus({ kind, name, replicas, created }: Workload, { objects }: Snapshot): string[] {
  const object = objects[kind].find((one) => nameOf(one) === name);
  if (kind === 'pod' || object === undefined || ![...objects.replicaset, ...objects.deployment].some(hasStatus))
    return [];
  const replicaSets = kind === 'replicaset' ? [object] : objects.replicaset.filter(isOwnedBy(object));
  const podsOf = (owners: readonly unknown[]): unknown[] =>
    owners.flatMap((owner) => objects.pod.filter(isOwnedBy(owner))).filter(isLive);
  const compare = (subject: unknown, pods: readonly unknown[], more: Record<string, number> = {}): string[] => {
    const ready = pods.filter((pod) => hasCondition(pod, 'Ready')).length;
    const observedGeneration = numberAt(subject, 'metadata', 'generation');
    return Object.entries({
      observedGeneration,
      replicas: pods.length,
      readyReplicas: ready,
      availableReplicas: ready,
      ...more,
    })
      .filter(([field, expected]) => numberAt(subject, 'status', field) !== expected)
      .map(
        ([field, expected]) =>
          `${subject === object ? kind : 'replicaset'} ${nameOf(subject)} reports ${field} ${numberAt(subject, 'status', field)}, but it should be ${expected}`,
      );
  };
  const ofReplicaSets = replicaSets.flatMap((replicaSet) => compare(replicaSet, podsOf([replicaSet])));
  if (kind === 'replicaset') return ofReplicaSets;
  const updatedReplicas = podsOf(replicaSets.filter((one) => templateOf(one) === templateOf(object))).length;
  const [available, needed] = [
    numberAt(object, 'status', 'availableReplicas'),
    replicas - limitsOf(created, replicas).unavailable,
  ];
  const isAvailable = available >= needed;
  const isConditionWrong =
    created.strategy !== 'Recreate' &&
    fieldAt(object, 'status', 'conditions') !== undefined &&
    hasCondition(object, 'Available') !== isAvailable;
  return [
    ...ofReplicaSets,
    ...compare(object, podsOf(replicaSets), { updatedReplicas }),
    ...(isConditionWrong
      ? [
          `deployment ${name} has ${available} of ${replicas} pods available and needs ${needed}, so it should have the condition Available=${isAvailable ? 'True' : 'False'}`,
        ]
      : []),
  ];
}

/** The parts of a pod, or of a workload's template, that scenarios change. */
export function templateOf(object: unknown): string {
  const template = fieldAt(object, 'spec', 'template') ?? object;
  return JSON.stringify([
    imageOf(template),
    fieldAt(template, 'metadata', 'annotations', RESTARTS),
    fieldAt(template, 'spec', 'nodeSelector'),
  ]);
}

/** Checks the ReplicaSets of a deployment whose rollout is complete. */
export function wrongRevisions({ kind, name, created }: Workload, { objects }: Snapshot): string[] {
  const deployment = kind === 'deployment' ? objects.deployment.find((one) => nameOf(one) === name) : undefined;
  const all = deployment === undefined ? [] : objects.replicaset.filter(isOwnedBy(deployment));
  if (all.every((one) => revisionOf(one) === undefined)) return [];
  const current = all.find((one) => templateOf(one) === templateOf(deployment));
  const old = all.filter((one) => one !== current);
  const limit = created.revisionHistoryLimit ?? DEFAULT_HISTORY_LIMIT;
  const problems: readonly (readonly [boolean, string])[] = [
    [current === undefined, 'has no ReplicaSet for its template'],
    [new Set(all.map(templateOf)).size < all.length, 'has two ReplicaSets for one template'],
    [
      old.some((one) => numberAt(one, 'spec', 'replicas') > 0),
      `has an old ReplicaSet that is not scaled to 0: the old ones ask for ${old.map((one) => numberAt(one, 'spec', 'replicas')).join(', ')} pods`,
    ],
    [
      old.some((one) => Number(revisionOf(one)) >= Number(revisionOf(current))),
      `does not give its current ReplicaSet the highest revision: it has ${String(revisionOf(current))}, and the old ones ${old.map(revisionOf).join(', ')}`,
    ],
    [old.length > limit, `keeps ${old.length} old ReplicaSets, but its revisionHistoryLimit is ${limit}`],
  ];
  return problems.flatMap(([isPresent, problem]) => (isPresent ? [`deployment ${name} ${problem}`] : []));
}

/**
 * Checks which revisions remain, and their order. A template that the cluster settled on has a ReplicaSet until more than
 * `revisionHistoryLimit` others have followed it. The controller may have skipped any other template.
 */
export function wrongHistory(workload: Workload, { objects, images }: Snapshot): string[] {
  const { kind, name, created, earlier } = workload;
  const deployment = kind === 'deployment' ? objects.deployment.find((one) => nameOf(one) === name) : undefined;
  const all = deployment === undefined ? [] : objects.replicaset.filter(isOwnedBy(deployment));
  if (all.every((one) => revisionOf(one) === undefined)) return [];
  const uses = [...earlier, workload];
  const templates = uses.map((use) => templateOf(templatePatchOf(use, images[use.image])));
  const limit = created.revisionHistoryLimit ?? DEFAULT_HISTORY_LIMIT;
  return templates.flatMap((template, index) => {
    if (uses[index]?.isRolledOut !== true) return [];
    const replicaSet = all.find((one) => templateOf(one) === template);
    const later = new Set(templates.slice(index));
    const which = `template ${index + 1} of ${uses.length}`;
    if (replicaSet === undefined)
      return later.size > limit + 1
        ? []
        : [
            `deployment ${name} has no ReplicaSet for its ${which}, which is within its revisionHistoryLimit of ${limit}`,
          ];
    const revision = Number(revisionOf(replicaSet));
    const older = all.find((one) => !later.has(templateOf(one)) && Number(revisionOf(one)) >= revision);
    if (older !== undefined)
      return [
        `deployment ${name} gives its ${which} revision ${revision}, but the older ${nameOf(older)} has ${String(revisionOf(older))}`,
      ];
    const least = new Set(uses.slice(0, index + 1).flatMap((use, at) => (use.isRolledOut ? [templates[at]] : []))).size;
    return revision >= least && revision <= uses.length
      ? []
      : [`deployment ${name} gives its ${which} revision ${revision}, but it should be ${least} to ${uses.length}`];
  });
}
