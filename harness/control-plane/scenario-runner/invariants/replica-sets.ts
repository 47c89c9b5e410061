/** Invariants of the ReplicaSet controller. */
import type { Breach, ClusterObject, History, Version } from './history.ts';
import {
  childrenAt,
  desiredOf,
  eventOf,
  hasEnded,
  isActive,
  isScaleDown,
  nameOf,
  numberOf,
  versionAt,
  versionsOf,
  writerOf,
} from './versions.ts';

/** Finds a creation above the desired count, and a deletion below it. */
export function* replicasOutOfBounds(history: History): Generator<Breach> {
  for (const pod of versionsOf(history, 'pod')) {
    const { owner, at } = pod;
    const isCreation = pod.before === undefined;
    const isCleanUp = pod.isGone && hasEnded(pod.before) && writerOf(pod) === 'ReplicaSetController';
    if (owner === undefined || !(isCreation || isCleanUp || isScaleDown(pod))) continue;
    const specs = specsInEffect(owner, at);
    const counts = specs.flatMap((spec) => desiredOf(spec) ?? []);
    const active = childrenAt(owner, at).filter(isActive).length;
    const events = [eventOf(specs[0]), eventOf(pod)];
    if (counts.length === 0) continue;
    if (isCreation && active > Math.max(...counts))
      yield {
        events,
        message: `${nameOf(owner)} wants ${Math.max(...counts)} pods, but creating ${pod.object.name} made ${active}`,
      };
    if (isCleanUp && !mayLookExcess(pod, owner))
      yield {
        events,
        message: `${nameOf(owner)} had no excess pod (${active} for ${Math.max(...counts)} wanted), but deleted ${pod.object.name}, which had ended`,
      };
    if (isScaleDown(pod) && active + lostPods(owner, at) < Math.min(...counts))
      yield {
        events,
        message: `${nameOf(owner)} wants ${Math.min(...counts)} pods, but deleting ${pod.object.name} left ${active}`,
      };
  }
}

/** Whether a controller that has not yet seen the end of this pod could take it for an excess replica. */
function mayLookExcess({ object, at }: Version, owner: ClusterObject): boolean {
  const endedAt = object.versions.find(hasEnded)?.at ?? at;
  const specs = [...specsInEffect(owner, endedAt), ...owner.versions.filter((one) => one.at > endedAt && one.at < at)];
  const active = childrenAt(owner, endedAt - 1).filter(isActive).length;
  // It counts a pod that it is about to adopt, which the history does not show as its own yet.
  const hasAdopted = [...owner.children].some(({ versions }) => versions[0]?.owner === undefined);
  return hasAdopted || specs.some((spec) => active > (desiredOf(spec) ?? 0));
}

/**
 * The specs that the controller may be acting on, oldest first. Its cache can lag, but not behind the generation that it
 * has reported as observed. Without generations, every earlier spec counts.
 */
export function specsInEffect(replicaSet: ClusterObject, at: number): readonly Version[] {
  const observed = numberOf(versionAt(replicaSet, at), 'k8s.object.observed_generation') ?? 0;
  return specsOf(replicaSet).filter((spec) => spec.at <= at && (generationOf(spec) ?? Infinity) >= observed);
}

/** Computes a fact about an object once. Its history is complete before any invariant reads it. */
function perObject<Fact>(compute: (object: ClusterObject) => Fact): (object: ClusterObject) => Fact {
  const facts = new WeakMap<ClusterObject, Fact>();
  return (object) => facts.getOrInsertComputed(object, () => compute(object));
}

/** The writes that changed an object's spec. */
const specsOf = perObject(({ versions }) =>
  versions.filter(
    (version) =>
      version.before === undefined ||
      generationOf(version) !== generationOf(version.before) ||
      desiredOf(version) !== desiredOf(version.before),
  ),
);

const generationOf = (version: Version): number | undefined => numberOf(version, 'k8s.object.generation');

/**
 * Counts the ReplicaSet's pods that ended, or that another component deleted. The controller may still have counted
 * them as replicas when it chose how many pods to delete.
 */
export const lostPods = (replicaSet: ClusterObject, at: number): number =>
  lossesOf(replicaSet).filter((loss) => loss.at <= at).length;

const isLoss = (pod: Version): boolean =>
  isActive(pod.before) && !isActive(pod) && writerOf(pod) !== 'ReplicaSetController';
const lossesOf = perObject(({ children }) => [...children].flatMap(({ versions }) => versions.find(isLoss) ?? []));

/** Finds an adoption by a ReplicaSet that was gone before the pod existed, or before the sync began. */
export function* adoptionsByDeleted(history: History): Generator<Breach> {
  for (const pod of versionsOf(history, 'pod')) {
    const { owner, before, object, request } = pod;
    if (owner === undefined || before === undefined || before.owner !== undefined) continue;
    const removal = owner.versions.find(({ isGone }) => isGone);
    const syncAt = history.events.findIndex(({ id }) => id !== undefined && id === request.event.parent);
    // Before adopting, the controller must check that its ReplicaSet still exists, after the pod's creation and the
    // start of the sync. A deletion after both is a race that it cannot avoid.
    if (removal !== undefined && removal.at < Math.max(object.versions[0]?.at ?? 0, syncAt))
      yield {
        message: `${nameOf(owner)} adopted ${nameOf(object)} after it was deleted`,
        events: [eventOf(removal), request.event],
      };
  }
}
