/** What the ReplicaSets and Deployments of a settled cluster have made of their specs. */
import { fieldAt } from '../field-at.ts';
import { REVISION, revisionOf } from '../invariants/controller-status.ts';
import { hasCondition, hasEnded, isLive, nameOf, numberAt } from '../invariants/snapshot.ts';
import { differences, sameAs, type Shape } from '../shape.ts';
import {
  controlledBy,
  controllerOf,
  fieldDifference,
  fieldsOn,
  findTwin,
  isDeleted,
  keyOf,
  podsOf,
  readField,
  selects,
  uidOf,
  type Cluster,
} from './cluster.ts';
import type { Ledger } from './ledger.ts';
import { canonical, objectAt } from './patches.ts';
import { CHANGE_CAUSE, FIELDS, type Resource } from './schema.ts';

const TEMPLATE_FIELDS = fieldsOn('replicaset').filter((name) => FIELDS[name].isOfPod);

const templateOf = (workload: unknown): string =>
  canonical(TEMPLATE_FIELDS.map((name) => readField(workload, 'replicaset', name)));
const replicasOf = (workload: unknown): number => numberAt(workload, 'spec', 'replicas');
const total = (workloads: readonly unknown[]): number =>
  workloads.reduce((sum: number, one) => sum + replicasOf(one), 0);
const readyAmong = (pods: readonly unknown[]): number =>
  pods.filter((pod) => isLive(pod) && hasCondition(pod, 'Ready')).length;
const isPaused = (deployment: unknown): boolean => readField(deployment, 'deployment', 'paused') === true;
const isRecreate = (deployment: unknown): boolean => fieldAt(deployment, 'spec', 'strategy', 'type') === 'Recreate';

const wrongIn = (resource: Resource, object: unknown, shape: Shape): readonly string[] =>
  differences(object, shape).map(({ text }) => `${resource} ${keyOf(object)}: ${text}`);

/** How the pod differs from the ReplicaSet's template. The scheduler sets the node if the template has none. */
const departures = (pod: unknown, replicaSet: unknown): readonly string[] =>
  TEMPLATE_FIELDS.filter(
    (name) => name !== 'nodeName' || readField(replicaSet, 'replicaset', name) !== undefined,
  ).flatMap(
    (name) => fieldDifference(name, readField(pod, 'pod', name), readField(replicaSet, 'replicaset', name)) ?? [],
  );

/** Finds a ReplicaSet with the wrong pods. */
export function* wrongReplicaSets(cluster: Cluster, ledger: Ledger): Generator<string> {
  for (const replicaSet of cluster.replicaset) {
    const what = `replicaset ${keyOf(replicaSet)}`;
    const pods = podsOf(replicaSet, cluster).filter(isLive);
    const gained = pods.filter((pod) => controllerOf(ledger.earlier('pod', pod)) !== uidOf(replicaSet));
    if (isDeleted(ledger.earlier('replicaset', replicaSet)) && gained.length > 0)
      yield `${what} got the pod ${nameOf(gained[0])} after it was deleted`;
    if (isDeleted(replicaSet)) continue;
    if (pods.length !== replicasOf(replicaSet))
      yield `${what} wants ${replicasOf(replicaSet)} pods, but has ${pods.length}`;
    for (const pod of pods.filter((one) => !selects(replicaSet, one)))
      yield `${what} owns the pod ${keyOf(pod)}, which it does not select`;
    for (const pod of cluster.pod.filter((one) => isLive(one) && controllerOf(one) === undefined))
      if (selects(replicaSet, pod)) yield `${what} has not adopted the pod ${nameOf(pod)}`;
    yield* wrongNewPods(replicaSet, gained, ledger);
  }
}

/** A pod that the ReplicaSet has created follows one of the templates that it had since the cluster last settled. */
function* wrongNewPods(replicaSet: unknown, gained: readonly unknown[], ledger: Ledger): Generator<string> {
  const templates = ledger.seen('replicaset').filter((one) => keyOf(one) === keyOf(replicaSet));
  const isCreated = (pod: unknown): boolean =>
    fieldAt(pod, 'metadata', 'generateName') === `${nameOf(replicaSet)}-` &&
    ledger.earlier('pod', pod) === undefined &&
    !ledger.written.has(uidOf(pod));
  for (const pod of gained.filter(isCreated))
    if (templates.every((one) => departures(pod, one).length > 0))
      yield `pod ${keyOf(pod)} does not follow its template: ${departures(pod, replicaSet).join(', ')}`;
}

/** `maxSurge` rounds up and `maxUnavailable` down. If both come to 0, one pod may be unavailable. */
function limitsOf(deployment: unknown): { readonly surge: number; readonly unavailable: number } {
  const share = (key: string): number => {
    const value = fieldAt(deployment, 'spec', 'strategy', 'rollingUpdate', key) ?? 0;
    return typeof value === 'string' ? (Number.parseInt(value) * replicasOf(deployment)) / 100 : Number(value);
  };
  const [surge, unavailable] = [Math.ceil(share('maxSurge')), Math.floor(share('maxUnavailable'))];
  return { surge, unavailable: surge + unavailable === 0 ? 1 : unavailable };
}

/** A deployment that its controller is free to act on, with its ReplicaSets. */
interface Rollout {
  readonly deployment: unknown;
  readonly current: unknown;
  readonly old: readonly unknown[];
  /** Whether a pod of an old ReplicaSet may still run. A finalizer can keep it for good. */
  readonly hasOldPods: boolean;
}

const byRevision = (a: unknown, b: unknown): number => Number(revisionOf(a)) - Number(revisionOf(b));

function rolloutsIn(cluster: Cluster): readonly Rollout[] {
  return cluster.deployment.flatMap((deployment) => {
    const owned = controlledBy(deployment, cluster.replicaset).toSorted(byRevision);
    const current = owned.findLast((one) => templateOf(one) === templateOf(deployment));
    const old = owned.filter((one) => one !== current);
    const hasOldPods = old.flatMap((one) => podsOf(one, cluster)).some((pod) => !hasEnded(pod));
    return [deployment, ...owned].some(isDeleted) ? [] : [{ deployment, current, old, hasOldPods }];
  });
}

/** A rollout has gone as far as its strategy allows. */
function wrongProgress({ deployment, current, old, hasOldPods }: Rollout, cluster: Cluster): string | undefined {
  const [wanted, has] = [replicasOf(deployment), replicasOf(current)];
  const { surge, unavailable } = limitsOf(deployment);
  const ready = current === undefined ? 0 : readyAmong(podsOf(current, cluster));
  const oldMax = isRecreate(deployment) ? 0 : Math.max(0, wanted - unavailable - ready);
  if (total(old) > oldMax) return `keeps ${total(old)} old replicas, and needs only ${oldMax}`;
  if (isRecreate(deployment) && hasOldPods) return undefined;
  if (current === undefined) return 'has no ReplicaSet for its template';
  const least = Math.min(wanted, wanted + surge - total(old));
  return has < least || has > wanted ? `has ${has} new replicas, and should have ${least}` : undefined;
}

/** A paused deployment follows its replica count with the ReplicaSets that it has. */
function wrongPause({ deployment, current, old, hasOldPods }: Rollout, ledger: Ledger): string | undefined {
  const owned = current === undefined ? old : [current, ...old];
  const wasPaused = ledger.versionsOf('deployment', deployment).every(isPaused);
  if (wasPaused && owned.some((one) => ledger.earlier('replicaset', one) === undefined))
    return 'is paused, but got a new ReplicaSet';
  const [wanted, has] = [replicasOf(deployment), total(owned)];
  const isFree = owned.length === 0 || (isRecreate(deployment) && hasOldPods);
  const isInRange = has >= wanted && has <= wanted + limitsOf(deployment).surge;
  return isFree || isInRange ? undefined : `is paused and wants ${wanted} replicas, but has ${has}`;
}

/**
 * A rolling update that began with all pods ready, and that nothing else has disturbed, has kept enough of them and has not
 * asked for too many, by the most lenient of the strategies that it had.
 */
function wrongLimits({ deployment }: Rollout, cluster: Cluster, ledger: Ledger): string | undefined {
  const [earlier, versions] = [ledger.earlier('deployment', deployment), ledger.versionsOf('deployment', deployment)];
  const isSteady = (one: unknown): boolean =>
    replicasOf(one) === replicasOf(deployment) && !isRecreate(one) && !isPaused(one);
  const wasComplete = ['replicas', 'updatedReplicas', 'readyReplicas'].every(
    (key) => numberAt(earlier, 'status', key) === replicasOf(deployment),
  );
  if (!wasComplete || !versions.every(isSteady) || ledger.disturbed.some(([one]) => one !== 'deployment'))
    return undefined;
  const lenient = (key: 'surge' | 'unavailable'): number => Math.max(...versions.map((one) => limitsOf(one)[key]));
  const [least, most] = [replicasOf(deployment) - lenient('unavailable'), replicasOf(deployment) + lenient('surge')];
  const [ready, asked] = [readyAmong(podsOf(deployment, cluster)), total(controlledBy(deployment, cluster.replicaset))];
  if (ready < least) return `must keep ${least} pods available, but has ${ready}`;
  return asked > most ? `may have ${most} pods, but asks for ${asked}` : undefined;
}

/** Finds a deployment whose ReplicaSets have the wrong sizes. */
export function* wrongRollouts(cluster: Cluster, ledger: Ledger): Generator<string> {
  for (const rollout of rolloutsIn(cluster)) {
    const progress = isPaused(rollout.deployment) ? wrongPause(rollout, ledger) : wrongProgress(rollout, cluster);
    const problem = progress ?? wrongLimits(rollout, cluster, ledger);
    if (problem !== undefined) yield `deployment ${keyOf(rollout.deployment)} ${problem}`;
  }
  for (const deployment of ledger.settled.deployment.filter(isDeleted))
    if (controlledBy(deployment, cluster.replicaset).some((one) => ledger.earlier('replicaset', one) === undefined))
      yield `deployment ${keyOf(deployment)} got a ReplicaSet after it was deleted`;
}

/** Finds a wrong history, and a current ReplicaSet that does not follow its deployment. */
export function* wrongRevisions(cluster: Cluster, ledger: Ledger): Generator<string> {
  const limitOf = (deployment: unknown): number => Number(readField(deployment, 'deployment', 'historyLimit'));
  for (const { deployment, current, old, hasOldPods } of rolloutsIn(cluster)) {
    if (isPaused(deployment) || current === undefined) continue;
    const what = `deployment ${keyOf(deployment)}`;
    const isComplete = !hasOldPods && readyAmong(podsOf(current, cluster)) === replicasOf(deployment);
    const pruned = controlledBy(deployment, ledger.settled.replicaset).filter(
      (one) => findTwin(one, cluster.replicaset) === undefined && !ledger.deleted.has(uidOf(one)),
    );
    const untouched = [current, ...old].filter((one) => !ledger.written.has(uidOf(one)));
    const least = Math.min(...ledger.versionsOf('deployment', deployment).map(limitOf));
    const problems: readonly (readonly [boolean, string])[] = [
      [new Set(untouched.map(templateOf)).size < untouched.length, 'has two ReplicaSets for one template'],
      [
        old.some((one) => Number(revisionOf(one)) >= Number(revisionOf(current))),
        'has an old revision that is not lower than the current one',
      ],
      [isComplete && old.length > limitOf(deployment), `keeps ${old.length} old ReplicaSets, beyond its limit`],
      [
        pruned.length > 0 && old.length < least && !ledger.disturbed.some(([one]) => one === 'replicaset'),
        'deleted a ReplicaSet within its revisionHistoryLimit',
      ],
    ];
    yield* problems.flatMap(([isPresent, problem]) => (isPresent ? [`${what} ${problem}`] : []));
    yield* wrongIn('deployment', deployment, {
      metadata: { annotations: { [REVISION]: sameAs(revisionOf(current)) } },
    });
    yield* wrongIn('replicaset', current, {
      metadata: { annotations: { [CHANGE_CAUSE]: sameAs(deployment, 'metadata', 'annotations', CHANGE_CAUSE) } },
      spec: { minReadySeconds: numberAt(deployment, 'spec', 'minReadySeconds'), selector: selectorShape(deployment) },
    });
  }
}

const selectorShape = (deployment: unknown): Shape => sameAs(deployment, 'spec', 'selector');

function countsOf(workload: unknown, pods: readonly unknown[]): Record<string, number> {
  return {
    observedGeneration: numberAt(workload, 'metadata', 'generation'),
    replicas: pods.filter(isLive).length,
    readyReplicas: readyAmong(pods),
    availableReplicas: readyAmong(pods),
  };
}

/** Finds a status that disagrees with the workload's pods. */
export function* wrongWorkloadStatuses(cluster: Cluster): Generator<string> {
  for (const replicaSet of cluster.replicaset.filter((one) => !isDeleted(one))) {
    const pods = podsOf(replicaSet, cluster);
    const labels = Object.entries(objectAt(replicaSet, 'spec', 'template', 'metadata', 'labels'));
    const isLabelled = (pod: unknown): boolean =>
      isLive(pod) && labels.every(([key, value]) => fieldAt(pod, 'metadata', 'labels', key) === value);
    const status = { ...countsOf(replicaSet, pods), fullyLabeledReplicas: pods.filter(isLabelled).length };
    yield* wrongIn('replicaset', replicaSet, { status });
  }
  for (const { deployment, current } of rolloutsIn(cluster)) {
    const pods = podsOf(deployment, cluster);
    const isAvailable = readyAmong(pods) >= replicasOf(deployment) - limitsOf(deployment).unavailable;
    const Available = isRecreate(deployment) ? undefined : { status: isAvailable ? 'True' : 'False' };
    const status = { ...countsOf(deployment, pods), updatedReplicas: replicasOf(current), conditions: { Available } };
    yield* wrongIn('deployment', deployment, { status });
  }
}
