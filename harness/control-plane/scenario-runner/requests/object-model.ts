/** Which objects a settled cluster has, and that they are as the client wrote them. */
import { fieldAt } from '../field-at.ts';
import { isLive, nameOf, numberAt } from '../invariants/snapshot.ts';
import {
  controlledBy,
  controllerOf,
  fieldDifference,
  fieldsOn,
  finalizersOf,
  findTwin,
  isDeleted,
  keyOf,
  namespaceOf,
  ownersOf,
  readField,
  selects,
  uidOf,
  versionOf,
  type Cluster,
} from './cluster.ts';
import type { Ledger } from './ledger.ts';
import { FIELDS, keysOf, OWNER_KINDS, RESOURCES } from './schema.ts';

/** Finds a field that differs from the last write to it, and an object that a finalizer should have kept. */
export function* lostWrites(cluster: Cluster, { written, deleted }: Ledger): Generator<string> {
  for (const [resource, object] of written.values()) {
    const now = findTwin(object, cluster[resource]);
    const what = `${resource} ${keyOf(object)}`;
    if (now === undefined) {
      const isHeld = finalizersOf(object).some((one) => String(one).includes('/'));
      if (isHeld) yield `${what} is gone, although it has a finalizer`;
      else if (resource === 'deployment' && !deleted.has(uidOf(object))) yield `${what} was created but is gone`;
      continue;
    }
    if (isDeleted(now) || (resource === 'replicaset' && controllerOf(now) !== undefined)) continue;
    for (const name of fieldsOn(resource).filter((one) => FIELDS[one].isShared !== true)) {
      const difference = fieldDifference(name, readField(now, resource, name), readField(object, resource, name));
      if (difference !== undefined) yield `${what}: ${difference}, as it was written`;
    }
  }
}

/** Finds an object that was written although nothing has happened since the cluster last settled. */
export function* needlessWrites(cluster: Cluster, ledger: Ledger): Generator<string> {
  for (const resource of ['pod', 'replicaset', 'deployment'] as const)
    for (const object of cluster[resource])
      if (versionOf(object) !== versionOf(ledger.earlier(resource, object)))
        yield `${resource} ${keyOf(object)} was written, although the cluster had settled and nothing has happened since`;
}

/**
 * The owners of the object that still exist. An owner is looked up by its kind and name in the object's namespace, so a
 * reference that has only the UID of a living object counts as one to an owner that is gone.
 */
const ownersIn = (cluster: Cluster, object: unknown): readonly unknown[] =>
  ownersOf(object).flatMap((reference) =>
    keysOf(OWNER_KINDS)
      .filter((resource) => OWNER_KINDS[resource] === fieldAt(reference, 'kind'))
      .flatMap((resource) => cluster[resource])
      .filter((one) => namespaceOf(one) === namespaceOf(object) && nameOf(one) === fieldAt(reference, 'name'))
      .filter((one) => uidOf(one) === fieldAt(reference, 'uid')),
  );

/** Finds an object that should be gone. */
export function* leftovers(cluster: Cluster, { deleted }: Ledger): Generator<string> {
  for (const resource of RESOURCES)
    for (const object of cluster[resource]) {
      const what = `${resource} ${keyOf(object)}`;
      if (isDeleted(object)) {
        if (finalizersOf(object).length === 0) yield `the deletion of ${what} is not finished`;
      } else if (deleted.has(uidOf(object))) yield `${what} still exists, although it was deleted`;
      else if (ownersOf(object).length > 0 && ownersIn(cluster, object).length === 0)
        yield `${what} still exists, although its owners are gone`;
    }
}

/** Whether a write since the cluster last settled may have led a controller to delete the pod. */
function isDisturbed(pod: unknown, ledger: Ledger): boolean {
  const versions = ledger.versionsOf('pod', pod);
  const isOf = (workload: unknown): boolean => versions.some((one) => selects(workload, one));
  const replicaSets = ledger.seen('replicaset').filter(isOf);
  const isRollingOut = (deployment: unknown): boolean =>
    controlledBy(deployment, ledger.settled.replicaset).filter((one) => numberAt(one, 'spec', 'replicas') > 0).length >
    1;
  return (
    ledger.seen('deployment').filter(isOf).some(isRollingOut) ||
    ledger.disturbed.some(([resource, object]) =>
      resource === 'pod' ? replicaSets.some((one) => selects(one, object)) : isOf(object),
    )
  );
}

/** Finds a pod or a ReplicaSet that was deleted without a reason. */
export function* wrongfulDeletions(cluster: Cluster, ledger: Ledger): Generator<string> {
  const mayBeCollected = (version: unknown): boolean =>
    ownersOf(version).length > 0 && ownersIn(cluster, version).every(isDeleted);
  for (const resource of ['pod', 'replicaset'] as const)
    for (const object of new Map(ledger.seen(resource).map((one) => [uidOf(one), one])).values()) {
      const [now, versions] = [findTwin(object, cluster[resource]), ledger.versionsOf(resource, object)];
      const isKept = now !== undefined && !isDeleted(now);
      if (isKept || isDeleted(versions[0]) || ledger.deleted.has(uidOf(object)) || versions.some(mayBeCollected))
        continue;
      const hasReason = resource === 'pod' ? mayBeExcess(object, ledger) : controllerOf(object) !== undefined;
      if (!hasReason) yield `${resource} ${keyOf(object)} was deleted, although no request called for that`;
    }
}

const mayBeExcess = (pod: unknown, ledger: Ledger): boolean =>
  ledger.versionsOf('pod', pod).some(isLive) && isDisturbed(pod, ledger);
