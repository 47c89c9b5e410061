/** Invariants of the scheduler. */
import { TOLERATIONS } from '../manifest.ts';
import type { Breach, ClusterObject, History, Version } from './history.ts';
import { eventOf, hasEnded, nameOf, numberOf, objectsOf, versionAt, versionsOf } from './versions.ts';

const nodeOf = (pod: Version | undefined): unknown => pod?.attributes['k8s.node.name'];

/** Finds a binding to a node that has no room for the pod, is closed to new pods, or is not the selected one. */
export function* unfitBindings(history: History): Generator<Breach> {
  const nodes = objectsOf(history, 'node');
  const isAnyTainted = history.steps.some((step) => 'taint' in step);
  const requesting = objectsOf(history, 'pod').filter(({ step }) => step?.cpu !== undefined);
  for (const pod of versionsOf(history, 'pod')) {
    const node = nodes.find(({ name }) => name === nodeOf(pod));
    if (node === undefined || pod.before === undefined || nodeOf(pod.before) !== undefined) continue;
    const capacity = numberOf(versionAt(node, pod.at), 'k8s.node.cpu') ?? Infinity;
    const requested = requesting
      .flatMap((other) => versionAt(other, pod.at) ?? [])
      .filter((other) => nodeOf(other) === node.name && !other.isGone && !hasEnded(other))
      .reduce((sum, { object }) => sum + (object.step?.cpu ?? 0), 0);
    // The trace does not say whether a node is cordoned or tainted.
    const toleration = pod.object.step?.toleration;
    const mayTolerate = isAnyTainted && toleration !== undefined && TOLERATIONS[toleration].tolerates;
    const cordon = mayTolerate ? undefined : knownCordon(history, node, pod);
    if (requested > capacity)
      yield {
        message: `${nameOf(node)} has ${capacity} processors, but with ${nameOf(pod.object)} its pods request ${requested}`,
        events: [eventOf(pod)],
      };
    else if ((pod.object.step?.nodeSelector ?? node.name) !== node.name)
      yield {
        message: `${nameOf(pod.object)} selects another node, but was bound to ${node.name}`,
        events: [eventOf(pod)],
      };
    else if (cordon !== undefined)
      yield {
        message: `${nameOf(pod.object)} was bound to the cordoned or tainted ${nameOf(node)}`,
        events: [eventOf(cordon), eventOf(pod)],
      };
  }
}

/** The write that cordoned the node, if the scheduler had been notified of it before the pod was created. */
function knownCordon({ events }: History, node: ClusterObject, binding: Version): Version | undefined {
  const isCordoned = (version: Version | undefined): boolean => version?.attributes['k8s.node.unschedulable'] === true;
  let cordon = versionAt(node, binding.at);
  while (isCordoned(cordon?.before)) cordon = cordon?.before;
  if (cordon === undefined || !isCordoned(cordon) || !isCordoned(versionAt(node, binding.at))) return undefined;
  const revision = numberOf({ attributes: cordon.attributes }, 'etcd.revision') ?? Infinity;
  const created = eventOf(binding.object.versions[0])?.seq ?? 0;
  const isKnown = events.some(
    ({ to, kind, attributes = {}, receivedSeq = Infinity }) =>
      to === 'Scheduler' &&
      kind === 'async' &&
      attributes['k8s.resource'] === 'nodes' &&
      Number(attributes['etcd.revision']) >= revision &&
      receivedSeq < created,
  );
  return isKnown ? cordon : undefined;
}
