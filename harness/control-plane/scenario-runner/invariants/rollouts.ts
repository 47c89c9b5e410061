/** Invariants of a Deployment's strategy. */
import type { CreateStep } from '../scenario.ts';
import type { Breach, ClusterObject, History, Version } from './history.ts';
import {
  availableOf,
  childrenAt,
  desiredOf,
  eventOf,
  hasEnded,
  isActive,
  isObserved,
  isReady,
  isScaleDown,
  nameOf,
  numberOf,
  objectsOf,
  readySince,
  versionAt,
  versionsOf,
} from './versions.ts';

/** What a deployment's controller has reached, and the changes that it may not have seen yet. */
interface Rollout {
  readonly deployment: ClusterObject;
  /** The replica counts that the controller may be acting on. */
  counts: number[];
  /** How many pods must stay available: `replicas - maxUnavailable`, or fewer if the deployment has not had that many. */
  floor: number;
  /** How often a pod stopped being ready for another reason than scaling down, since the last complete rollout. */
  losses: number;
  /** The last change of its spec. */
  cause: Version | undefined;
}

/** Finds a deletion that takes a rolling update below `replicas - maxUnavailable` available pods. */
export function* unavailableRollouts(history: History): Generator<Breach> {
  const standIns = new Set<ClusterObject>();
  for (const [pod, { deployment, floor, losses, cause }] of rolloutWrites(history)) {
    if (!isScaleDown(pod) || !isReady(pod.before)) continue;
    const counts = (one: Version | undefined): boolean =>
      one !== undefined &&
      isReady(one) &&
      (standIns.has(one.object) || mayBeAvailable(one, history.events[pod.at]?.time));
    const pods = podsAt(deployment, pod.at);
    // Kubernetes' ranking does not know availability. On a crowded node, a ReplicaSet deletes an available pod and keeps
    // one that is only ready. Its Deployment cannot prevent that, and `scale-down-order` checks the choice.
    const standIn = pods.find((one) => one.owner === pod.owner && isReady(one) && !counts(one));
    if (standIn !== undefined && counts(pod.before)) standIns.add(standIn.object);
    const left = pods.filter(counts).length;
    if (left + losses < floor)
      yield {
        message: `${nameOf(deployment)} must keep ${floor} available, but deleting pod ${pod.object.name} left ${left}`,
        events: [eventOf(cause), eventOf(pod)],
      };
  }
}

/** Finds a scale-up that takes the ReplicaSets of a deployment above `replicas + maxSurge`. */
export function* excessSurges(history: History): Generator<Breach> {
  for (const [write, { deployment, counts, cause }] of rolloutWrites(history)) {
    if (write.object.kind !== 'replicaset' || (desiredOf(write) ?? 0) <= (desiredOf(write.before) ?? 0)) continue;
    const maximum = Math.max(...counts.map((count) => count + limitsOf(deployment.step, count).surge));
    const total = childrenAt(deployment, write.at).reduce((sum, one) => sum + (desiredOf(one) ?? 0), 0);
    if (total > maximum)
      yield {
        message: `${nameOf(deployment)} may have ${maximum} pods, but scaling ${write.object.name} asks for ${total} in all`,
        events: [eventOf(cause), eventOf(write)],
      };
  }
}

/** Finds a pod that a `Recreate` deployment creates while one of another revision still exists. */
export function* overlappingRevisions(history: History): Generator<Breach> {
  for (const pod of versionsOf(history, 'pod')) {
    const deployment = pod.owner?.versions[0]?.owner;
    if (pod.before !== undefined || deployment?.step?.strategy !== 'Recreate') continue;
    const old = podsAt(deployment, pod.at).find((other) => other.owner !== pod.owner && !hasEnded(other));
    if (old !== undefined)
      yield {
        message: `${nameOf(deployment)} created pod ${pod.object.name} while ${old.object.name} of another revision existed`,
        events: [eventOf(old), eventOf(pod)],
      };
  }
}

/** Finds a rollout that begins or goes on after the controller has reported that it has seen the pause. */
export function* rolloutsWhilePaused(history: History): Generator<Breach> {
  for (const write of versionsOf(history, 'replicaset')) {
    const { owner: deployment, before, at } = write;
    if (deployment === undefined || write.isGone || (before !== undefined && desiredOf(write) === desiredOf(before)))
      continue;
    const versions = deployment.versions.filter((version) => version.at < at);
    const pause = versions.slice(versions.findLastIndex((version) => !isPaused(version)) + 1);
    // A change of the count excuses scaling only until the controller has reported that it has seen it.
    const recent = pause.slice(pause.findLastIndex(isObserved));
    const wanted = desiredOf(recent[0]) ?? 0;
    const counts = childrenAt(deployment, at - 1).map((one) => desiredOf(one) ?? 0);
    const total = counts.reduce((sum, count) => sum + count, 0);
    const surge = counts.filter((count) => count > 0).length > 1 ? limitsOf(deployment.step, wanted).surge : 0;
    const needsScaling =
      recent.some((version) => desiredOf(version) !== wanted) || total < wanted || total > wanted + surge;
    if (pause.some(isObserved) && (before === undefined || !needsScaling))
      yield {
        message: `${nameOf(deployment)} is paused, but ${nameOf(write.object)} was ${before === undefined ? 'created' : `scaled from ${String(desiredOf(before))} to ${String(desiredOf(write))}`}`,
        events: [eventOf(pause[0]), eventOf(write)],
      };
  }
}

const isPaused = ({ attributes }: Version): boolean => attributes['k8s.deployment.paused'] === true;

/** Each write to a deployment, its ReplicaSets or their pods, with the rollout that it is part of. */
function* rolloutWrites(history: History): Generator<readonly [Version, Rollout]> {
  const rollouts = new Map<ClusterObject | undefined, Rollout>();
  for (const deployment of objectsOf(history, 'deployment'))
    rollouts.set(deployment, { deployment, counts: [], floor: 0, losses: 0, cause: undefined });
  for (const write of history.versions) {
    const rollout =
      rollouts.get(write.object) ?? rollouts.get(write.owner) ?? rollouts.get(write.owner?.versions[0]?.owner);
    if (rollout === undefined) continue;
    if (write.object === rollout.deployment)
      (write.request.event.label.endsWith('/status') ? noteStatus : noteSpec)(rollout, write);
    if (write.object.kind === 'pod' && isReady(write.before) && !isReady(write) && !isScaleDown(write))
      rollout.losses++;
    if (rollout.counts.length > 0) yield [write, rollout];
    restartIfComplete(rollout, write.at);
  }
}

const minimumOf = ({ deployment, counts }: Rollout): number =>
  Math.min(...counts.map((count) => count - limitsOf(deployment.step, count).unavailable));

function noteSpec(rollout: Rollout, write: Version): void {
  rollout.counts.push(...[desiredOf(write) ?? []].flat());
  rollout.cause = write;
  // The limits of the strategy do not apply to scaling a paused deployment, so no pod has to stay available.
  rollout.floor = isPaused(write) ? 0 : Math.min(rollout.floor, minimumOf(rollout));
}

/** The controller must keep the pods that it has reported as available, even if no rollout has been completed. */
function noteStatus(rollout: Rollout, write: Version): void {
  const wanted = desiredOf(write);
  const isCurrent = numberOf(write, 'k8s.object.generation') !== undefined && isObserved(write);
  if (wanted === undefined || !isCurrent || isPaused(write)) return;
  rollout.counts = [wanted];
  // The report may include pods that an earlier step has already given up.
  const kept = childrenAt(rollout.deployment, write.at)
    .filter(isObserved)
    .reduce((sum, one) => sum + Math.min(desiredOf(one) ?? 0, availableOf(one)), 0);
  rollout.floor = Math.max(rollout.floor, Math.min(minimumOf(rollout), availableOf(write), kept));
}

function restartIfComplete(rollout: Rollout, at: number): void {
  const deployment = versionAt(rollout.deployment, at);
  const wanted = desiredOf(deployment);
  const replicaSets = childrenAt(rollout.deployment, at);
  const isDone = (one: Version): boolean =>
    isObserved(one) &&
    [0, wanted].includes(desiredOf(one)) &&
    (numberOf(one, 'k8s.replicas.available') ?? desiredOf(one)) === desiredOf(one);
  if (deployment === undefined || wanted === undefined || !isObserved(deployment) || !replicaSets.every(isDone)) return;
  const pods = podsAt(rollout.deployment, at).filter(isActive);
  if (isPaused(deployment) || pods.length !== wanted || !pods.every(isReady)) return;
  rollout.losses = 0;
  // Forget the earlier replica counts only if the trace records generations. Otherwise `isObserved` is always true, and
  // the controller may still be acting on an earlier count.
  if (numberOf(deployment, 'k8s.object.generation') !== undefined) rollout.counts = [wanted];
  rollout.floor = minimumOf(rollout);
}

const podsAt = (deployment: ClusterObject, at: number): Version[] =>
  [...deployment.children].flatMap((replicaSet) => childrenAt(replicaSet, at));

/**
 * Whether the pod may have been ready for `minReadySeconds`. The controller measures from the kubelet's timestamp, which
 * is rounded down to seconds, and lies between the container's start and the recorded write. If the trace lacks the
 * start, half of the time since the write is accepted.
 */
export function mayBeAvailable(pod: Version, now: number | undefined): boolean {
  const { request } = readySince(pod);
  const start = pod.object.actions.findLast(({ action, at }) => action === 'start' && at < request.at);
  const minReadyMs = (pod.object.step?.minReadySeconds ?? 0) * 1000;
  const readyMs = (now ?? Infinity) - ((start ?? request).event.time ?? 0);
  return isReady(pod) && readyMs >= (start === undefined ? minReadyMs / 2 : minReadyMs - 1000);
}

/** `maxSurge` rounds up and `maxUnavailable` down. If both come to 0, one pod may be unavailable. */
export function limitsOf(step: CreateStep | undefined, replicas: number): { surge: number; unavailable: number } {
  if (step?.strategy === 'Recreate') return { surge: 0, unavailable: replicas };
  const resolve = (share: number | string = '25%'): number =>
    typeof share === 'number' ? share : (Number.parseInt(share) * replicas) / 100;
  const [surge, unavailable] = [Math.ceil(resolve(step?.maxSurge)), Math.floor(resolve(step?.maxUnavailable))];
  return { surge, unavailable: surge + unavailable === 0 ? 1 : unavailable };
}
