/** Finds the stretches of a run in which an object waits for a step. `time-bounds.ts` says how long each may last. */
import type { TraceEvent } from '../../../core/trace/index.ts';
import type { ClusterObject, ContainerAction, History, Version } from './history.ts';
import { mayBeAvailable } from './rollouts.ts';
import { isAdoption, isBinding, isWaiting } from './situations.ts';
import {
  availableOf,
  childrenAt,
  desiredOf,
  hasEnded,
  isActive,
  isObserved,
  isReady,
  objectsOf,
  readySince,
  versionAt,
  writerOf,
} from './versions.ts';

/** A wait that may begin at an event. It lasts for as long as `isPending` holds from there on. */
export interface Wait {
  /** The index of that event in the trace. */
  readonly at: number;
  readonly isPending: (at: number) => boolean;
}

const after = (causes: readonly { readonly at: number }[], isPending: Wait['isPending']): Wait[] =>
  causes.map(({ at }) => ({ at, isPending }));

const nodeOf = (pod: Version | undefined): unknown => pod?.attributes['k8s.node.name'];
const exists = (version: Version | undefined): version is Version => version?.isGone === false;
const isKept = (version: Version | undefined): version is Version => exists(version) && !version.isTerminating;
const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const withChildren = (owner: ClusterObject): Version[] => [owner, ...owner.children].flatMap((one) => one.versions);
const changesOf = ({ versions, actions }: ClusterObject): (Version | ContainerAction)[] => [...versions, ...actions];

const hasStarted = ({ actions }: ClusterObject, from: number, to: number): boolean =>
  actions.some(({ action, at }) => action === 'start' && at > from && at <= to);

function hasContainer({ actions }: ClusterObject, at: number): boolean {
  const last = actions.findLast((one) => one.at <= at && (one.action === 'start' || one.endsIt));
  return last?.action === 'start';
}

/** A new pod gets a node, or the report that none fits. */
export const awaitsPlacement = (pod: ClusterObject): Wait[] =>
  after(pod.versions.slice(0, 1), (at) => {
    const now = versionAt(pod, at);
    return isActive(now) && nodeOf(now) === undefined && !isWaiting(now);
  });

/** A pod that was bound in the end also fitted earlier, whenever its node was open and no fuller than at the binding. */
export function awaitsRoom(pod: ClusterObject, history: History): Wait[] {
  const binding = pod.versions.find(isBinding);
  const node = objectsOf(history, 'node').find(({ name }) => name === nodeOf(binding));
  if (binding === undefined || node === undefined || !isWaiting(binding.before)) return [];
  const neighbors = objectsOf(history, 'pod').filter(({ versions }) => nodeOf(versions.at(-1)) === node.name);
  const load = (resource: 'cpu' | 'memoryGi', at: number): number =>
    sum(neighbors.filter((one) => takesRoom(versionAt(one, at))).map(({ step }) => step?.[resource] ?? 0));
  const hasRoom = (at: number): boolean =>
    versionAt(node, at)?.attributes['k8s.node.unschedulable'] !== true &&
    (['cpu', 'memoryGi'] as const).every((resource) => load(resource, at) <= load(resource, binding.at - 1));
  const changes = [node, ...neighbors].flatMap(({ versions }) => versions);
  return after(changes, (at) => isWaiting(versionAt(pod, at)) && hasRoom(at));
}

const takesRoom = (pod: Version | undefined): boolean => exists(pod) && nodeOf(pod) !== undefined && !hasEnded(pod);

/** A bound pod gets its first container. */
export const awaitsStart = (pod: ClusterObject): Wait[] =>
  after(pod.versions.filter(isBinding), (at) => isActive(versionAt(pod, at)) && !hasStarted(pod, -1, at));

/** After an exit, the container is started again, or the pod ends. */
export const awaitsRestart = (pod: ClusterObject): Wait[] =>
  pod.actions
    .filter(({ action }) => action === 'exit')
    .flatMap((exit) => after([exit], (at) => isActive(versionAt(pod, at)) && !hasStarted(pod, exit.at, at)));

/** A pod is ready if its container runs, and not otherwise. */
export const awaitsReadiness = (pod: ClusterObject): Wait[] =>
  after(changesOf(pod), (at) => isActive(versionAt(pod, at)) && isReady(versionAt(pod, at)) !== hasContainer(pod, at));

/** The container of a pod that was deleted or has ended gets a request to stop. */
export const awaitsStop = (pod: ClusterObject): Wait[] =>
  after(changesOf(pod), (at) => !isActive(versionAt(pod, at)) && hasContainer(pod, at));

/** Each stop of the pod's container, with the index of its reply. */
const stopsOf = ({ actions }: ClusterObject, events: readonly TraceEvent[]): { at: number; replyAt: number }[] =>
  actions.flatMap(({ action, at, reply }) =>
    action === 'stop' && reply !== undefined ? [{ at, replyAt: events.indexOf(reply, at) }] : [],
  );

/** A container that got a request to stop exits, or is killed. */
export const awaitsStopReply = (pod: ClusterObject, { events }: History): Wait[] =>
  stopsOf(pod, events).flatMap((stop) => after([stop], (at) => at < stop.replyAt));

/** A deleted pod is removed as soon as its container has stopped, even if its grace period is not over. */
export function awaitsRemoval(pod: ClusterObject, { events }: History): Wait[] {
  const stops = stopsOf(pod, events);
  return after([...changesOf(pod), ...stops.map(({ replyAt }) => ({ at: replyAt }))], (at) => {
    const now = versionAt(pod, at);
    const isStopping = stops.some((stop) => stop.at <= at && at < stop.replyAt);
    return exists(now) && now.isTerminating && !hasContainer(pod, at) && !isStopping;
  });
}

/** A pod that was adopted in the end had waited for that since both it and its owner existed. */
export const awaitsAdoption = (pod: ClusterObject): Wait[] =>
  pod.versions.filter(isAdoption).map((adoption) => ({
    at: Math.max(...[pod, adoption.owner].flatMap((one) => one?.versions[0]?.at ?? [])),
    isPending: (at) => at < adoption.at,
  }));

/** A pod that stays ready is counted as available, like those of its ReplicaSet that have been ready for longer. */
export const awaitsAvailability = (pod: ClusterObject): Wait[] =>
  pod.versions
    .filter((write) => isReady(write) && (!isReady(write.before) || isAdoption(write)))
    .flatMap((ready) =>
      after([ready], (at) => {
        const now = versionAt(pod, at);
        const status = now?.owner && versionAt(now.owner, at);
        if (!isReady(now) || !isKept(status)) return false;
        const elders = childrenAt(status.object, at).filter((one) => isReady(one) && readySince(one).at <= ready.at);
        return availableOf(status) < elders.length;
      }),
    );

/** A ReplicaSet creates and deletes pods. It does not wait for those that terminate. */
export const awaitsReplicas = (replicaSet: ClusterObject): Wait[] =>
  after(withChildren(replicaSet), (at) => {
    const now = versionAt(replicaSet, at);
    return isKept(now) && childrenAt(replicaSet, at).filter(isActive).length !== desiredOf(now);
  });

/**
 * The Deployment controller has no timer, so each of its writes was possible since the last change of the deployment or
 * its ReplicaSets. It also has a step to take if those are all at rest, and the rollout is not complete.
 */
export function awaitsRolloutStep(deployment: ClusterObject): Wait[] {
  const writes = withChildren(deployment).sort((a, b) => a.at - b.at);
  const steps = writes.flatMap((write, index) =>
    writerOf(write) === 'DeploymentController' ? after(writes.slice(0, index).slice(-1), (at) => at < write.at) : [],
  );
  return [...steps, ...after(writes, (at) => isStalled(versionAt(deployment, at), at))];
}

function isStalled(deployment: Version | undefined, at: number): boolean {
  if (!isKept(deployment) || deployment.attributes['k8s.deployment.paused'] === true) return false;
  const replicaSets = childrenAt(deployment.object, at);
  const isAtRest = (one: Version): boolean =>
    availableOf(one) === desiredOf(one) && childrenAt(one.object, at).every((pod) => isReady(pod) || hasEnded(pod));
  const counts = replicaSets.flatMap((one) => desiredOf(one) ?? []).filter((count) => count > 0);
  return replicaSets.every(isAtRest) && (counts.length > 1 || sum(counts) !== desiredOf(deployment));
}

/** A status is about the latest spec, and counts nothing as available that is not. */
export const awaitsStatus = (workload: ClusterObject, { events }: History): Wait[] =>
  after(withChildren(workload), (at) => {
    const now = versionAt(workload, at);
    if (!isKept(now)) return false;
    const children = childrenAt(workload, at);
    const isMiscounted =
      workload.kind === 'deployment'
        ? availableOf(now) !== sum(children.map(availableOf))
        : availableOf(now) > children.filter((pod) => mayBeAvailable(pod, events[at]?.time)).length;
    return isMiscounted || !isObserved(now);
  });

/** An object whose owner is gone is deleted. */
export function awaitsCollection(object: ClusterObject): Wait[] {
  const owners = new Set(object.versions.flatMap(({ owner }) => owner ?? []));
  const removals = [...owners].flatMap(({ versions }) => versions.filter(({ isGone }) => isGone));
  return after([...object.versions, ...removals], (at) => {
    const now = versionAt(object, at);
    return isKept(now) && now.owner !== undefined && !exists(versionAt(now.owner, at));
  });
}
