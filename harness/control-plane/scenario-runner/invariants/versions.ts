/** Queries on an object's state at a given point of the run. */
import { countWhile } from '../../../core/base/collections/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import type { ClusterObject, History, Version } from './history.ts';

/** The object's state just after the event with this index. Undefined before its creation. */
export const versionAt = ({ versions }: ClusterObject, at: number): Version | undefined =>
  versions[countWhile(versions, (version) => version.at <= at) - 1];

/** The objects that an owner has at that point. */
export function childrenAt(owner: ClusterObject, at: number): Version[] {
  return [...owner.children]
    .flatMap((child) => versionAt(child, at) ?? [])
    .filter((version) => version.owner === owner && !version.isGone);
}

export const objectsOf = ({ objects }: History, kind: ClusterObject['kind']): ClusterObject[] =>
  objects.filter((object) => object.kind === kind);

export const versionsOf = ({ versions }: History, kind: ClusterObject['kind']): Version[] =>
  versions.filter(({ object }) => object.kind === kind);

/** A numeric attribute, if it is recorded. */
export function numberOf(holder: Pick<Version, 'attributes'> | undefined, attribute: string): number | undefined {
  const value = Number(holder?.attributes[attribute]);
  return Number.isNaN(value) ? undefined : value;
}

export const desiredOf = (version: Version | undefined): number | undefined =>
  numberOf(version, 'k8s.replicas.desired');
/** The count in a workload's status. A workload without a status has no available pod. */
export const availableOf = (workload: Version | undefined): number => numberOf(workload, 'k8s.replicas.available') ?? 0;
export const phaseOf = (pod: Version | undefined): string => String(pod?.attributes['k8s.pod.phase'] ?? 'Pending');
export const writerOf = ({ request }: Version): string => request.event.from;
export const eventOf = (version: Version | undefined): TraceEvent | undefined => version?.request.event;
export const nameOf = ({ kind, name }: ClusterObject): string => `${kind} ${name}`;

export const hasEnded = (pod: Version | undefined): boolean => ['Succeeded', 'Failed'].includes(phaseOf(pod));

/** Whether the pod counts as a replica. */
export const isActive = (pod: Version | undefined): boolean =>
  pod !== undefined && !pod.isGone && !pod.isTerminating && !hasEnded(pod);

/** Without the attribute for readiness, a Running pod counts as ready. */
export const isReady = (pod: Version | undefined): boolean =>
  isActive(pod) && (pod?.attributes['k8s.pod.ready'] ?? phaseOf(pod) === 'Running') === true;

/** The write since which a ready pod has been ready. */
export function readySince(pod: Version): Version {
  let since = pod;
  while (since.before !== undefined && isReady(since.before)) since = since.before;
  return since;
}

/** Whether this write is the ReplicaSet controller's deletion of a pod that counted as a replica. */
export const isScaleDown = (pod: Version): boolean =>
  writerOf(pod) === 'ReplicaSetController' && isActive(pod.before) && (pod.isGone || pod.isTerminating);

/** Whether the object's controller has reported that it has seen the current spec. True if generations are not recorded. */
export const isObserved = (version: Version): boolean =>
  (numberOf(version, 'k8s.object.generation') ?? 0) <= (numberOf(version, 'k8s.object.observed_generation') ?? 0);
