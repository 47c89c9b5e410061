/** Invariants of a Deployment's strategy. */
import type { CreateStep } from '../scenario.ts';
import type { Breach, ClusterObject, History, Version } from './history.ts';
import {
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
  versionAt,
  versionsOf,
} from './versions.ts';

/** The changes to a deployment since its last complete rollout. Its controller may not have seen all of them yet. */
interface Rollout {
  readonly deployment: ClusterObject;
  /** The replica counts that the deployment has had since then. The controller may be acting on any of them. */
  counts: number[];
  /** The pods that were available when the last rollout completed. */
  available: ReadonlySet<ClusterObject>;
  /** How often a pod stopped being ready for another reason than scaling down. */
  losses: number;
  /** The last change of its spec. */
  cause: Version | undefined;
}

/** Finds a deletion that takes a rolling update below `replicas - maxUnavailable` available pods. */
export function* unavailableRollouts(history: History): Generator<Breach> {
  for (const [pod, { deployment, counts, available, losses, cause }] of rolloutWrites(history)) {
    if (!available.has(pod.object) || !isScaleDown(pod) || !isReady(pod.before)) continue;
    const minimum = Math.min(...counts.map((count) => count - limitsOf(deployment.step, count).unavailable));
    const left = podsAt(deployment, pod.at).filter((other) => mayBeAvailable(other, pod)).length;
    if (left + losses < minimum)
      yield {
        message: `${nameOf(deployment)} must keep ${minimum} available, but deleting pod ${pod.object.name} left ${left}`,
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
    const wanted = desiredOf(pause[0]) ?? 0;
    const counts = childrenAt(deployment, at - 1).map((one) => desiredOf(one) ?? 0);
    const total = counts.reduce((sum, count) => sum + count, 0);
    const surge = counts.filter((count) => count > 0).length > 1 ? limitsOf(deployment.step, wanted).surge : 0;
    const needsScaling =
      pause.some((version) => desiredOf(version) !== wanted) || total < wanted || total > wanted + surge;
    if (pause.some(isObserved) && (before === undefined || !needsScaling))
      yield {
        message: `${nameOf(deployment)} is paused, but ${nameOf(write.object)} was ${before === undefined ? 'created' : 'scaled'}`,
        events: [eventOf(pause[0]), eventOf(write)],
      };
  }
}

const isPaused = ({ attributes }: Version): boolean => attributes['k8s.deployment.paused'] === true;

/** Each write to a deployment, its ReplicaSets or their pods, with the rollout that it is part of. */
function* rolloutWrites(history: History): Generator<readonly [Version, Rollout]> {
  const rollouts = new Map<ClusterObject | undefined, Rollout>();
  for (const deployment of objectsOf(history, 'deployment'))
    rollouts.set(deployment, { deployment, counts: [], available: new Set(), losses: 0, cause: undefined });
  for (const write of history.versions) {
    const rollout =
      rollouts.get(write.object) ?? rollouts.get(write.owner) ?? rollouts.get(write.owner?.versions[0]?.owner);
    if (rollout === undefined) continue;
    if (write.object === rollout.deployment && !write.request.event.label.endsWith('/status')) {
      rollout.counts.push(...[desiredOf(write) ?? []].flat());
      rollout.cause = write;
      // The limits of the strategy do not apply to scaling a paused deployment, so no pod has to stay available.
      if (isPaused(write)) rollout.available = new Set();
    }
    if (write.object.kind === 'pod' && isReady(write.before) && !isReady(write) && !isScaleDown(write))
      rollout.losses++;
    if (rollout.counts.length > 0) yield [write, rollout];
    restartIfComplete(rollout, write.at);
  }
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
  rollout.available = new Set(pods.map(({ object }) => object));
  rollout.losses = 0;
  // Forget the earlier replica counts only if the trace records generations. Otherwise `isObserved` is always true, and
  // the controller may still be acting on an earlier count.
  if (numberOf(deployment, 'k8s.object.generation') !== undefined) rollout.counts = [wanted];
}

const podsAt = (deployment: ClusterObject, at: number): Version[] =>
  [...deployment.children].flatMap((replicaSet) => childrenAt(replicaSet, at));

/**
 * Whether the pod may have been ready for `minReadySeconds`. Half of that time is accepted, because the controller
 * measures from the kubelet's timestamp, which is rounded down and is earlier than the recorded write.
 */
function mayBeAvailable(pod: Version, now: Version): boolean {
  let since = pod;
  while (since.before !== undefined && isReady(since.before)) since = since.before;
  const readyMs = (eventOf(now)?.time ?? Infinity) - (eventOf(since)?.time ?? 0);
  return isReady(pod) && readyMs >= (pod.object.step?.minReadySeconds ?? 0) * 500;
}

/** `maxSurge` rounds up and `maxUnavailable` down. If both come to 0, one pod may be unavailable. */
export function limitsOf(step: CreateStep | undefined, replicas: number): { surge: number; unavailable: number } {
  if (step?.strategy === 'Recreate') return { surge: 0, unavailable: replicas };
  const resolve = (share: number | string = '25%'): number =>
    typeof share === 'number' ? share : (Number.parseInt(share) * replicas) / 100;
  const [surge, unavailable] = [Math.ceil(resolve(step?.maxSurge)), Math.floor(resolve(step?.maxUnavailable))];
  return { surge, unavailable: surge + unavailable === 0 ? 1 : unavailable };
}
