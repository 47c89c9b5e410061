/** Where the pods of a settled cluster are, and what their containers do. */
import { fieldAt } from '../field-at.ts';
import { amountAt } from '../invariants/placement.ts';
import { hasCondition, hasEnded, isLive, nameOf, nodeOf, numberAt } from '../invariants/snapshot.ts';
import { ABSENT, differences, oneOf, Rule, sameAs, TEXT, type Shape } from '../shape.ts';
import type { RunningContainer } from '../types.ts';
import { keyOf, namespaceOf, readField, uidOf, type Cluster } from './cluster.ts';
import type { Ledger } from './ledger.ts';
import { canonical, listAt, objectAt } from './patches.ts';

const CORDON = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };
const AMOUNTS = ['cpu', 'memory', 'pods'];

function tolerates(toleration: unknown, taint: unknown): boolean {
  const agrees = (key: string): boolean => [undefined, fieldAt(taint, key)].includes(fieldAt(toleration, key));
  const hasValue = fieldAt(toleration, 'value') === fieldAt(taint, 'value');
  return agrees('key') && agrees('effect') && (fieldAt(toleration, 'operator') === 'Exists' || hasValue);
}

/** Whether the node is open to the pod, however full it is. */
function admits(node: unknown, pod: unknown): boolean {
  const taints = [
    ...listAt(node, 'spec', 'taints'),
    ...(readField(node, 'node', 'unschedulable') === true ? [CORDON] : []),
  ];
  const isHarmless = (taint: unknown): boolean =>
    fieldAt(taint, 'effect') === 'PreferNoSchedule' ||
    listAt(pod, 'spec', 'tolerations').some((toleration) => tolerates(toleration, taint));
  const labels = objectAt(node, 'metadata', 'labels');
  return (
    hasCondition(node, 'Ready') &&
    taints.every(isHarmless) &&
    Object.entries(objectAt(pod, 'spec', 'nodeSelector')).every(([key, value]) => labels[key] === value)
  );
}

/** A container that has only a limit requests that much. */
function requestOf(pod: unknown, name: string): number {
  if (name === 'pods') return 1;
  return listAt(pod, 'spec', 'containers')
    .map((one) => amountAt(one, 'resources', 'requests', name) ?? amountAt(one, 'resources', 'limits', name) ?? 0)
    .reduce((sum, amount) => sum + amount, 0);
}

/** What the pod requests, and the node lacks for all of `pods`. */
const shortages = (node: unknown, pod: unknown, pods: readonly unknown[]): readonly string[] =>
  AMOUNTS.filter((name) => requestOf(pod, name) > 0).filter(
    (name) =>
      pods.reduce((sum: number, one) => sum + requestOf(one, name), 0) >
      (amountAt(node, 'status', 'allocatable', name) ?? Infinity),
  );

const podsOn = (node: unknown, { pod }: Cluster): readonly unknown[] =>
  pod.filter((one) => nodeOf(one) === nameOf(node) && !hasEnded(one));

const isForScheduler = (pod: unknown): boolean => readField(pod, 'pod', 'schedulerName') === 'default-scheduler';

/** Finds a pod that waits although a node has room for it, or that does not say why it waits. */
export function* needlessWaits(cluster: Cluster): Generator<string> {
  for (const pod of cluster.pod.filter((one) => isLive(one) && nodeOf(one) === undefined && isForScheduler(one))) {
    const node = cluster.node.find(
      (one) => admits(one, pod) && shortages(one, pod, [...podsOn(one, cluster), pod]).length === 0,
    );
    if (node !== undefined) yield `the scheduler has not bound pod ${keyOf(pod)}, although ${nameOf(node)} has room`;
    const waiting = { status: { conditions: { PodScheduled: { status: 'False', reason: 'Unschedulable' } } } };
    yield* differences(pod, waiting).map(({ text }) => `pod ${keyOf(pod)} has no node, and ${text}`);
  }
}

/** Finds a binding that no version of the node allowed since the cluster last settled. */
export function* wrongPlacements(cluster: Cluster, ledger: Ledger): Generator<string> {
  const isNew = (pod: unknown): boolean => nodeOf(ledger.earlier('pod', pod)) === undefined;
  const isPinnedBy = (pod: unknown, replicaSet: unknown): boolean =>
    nameOf(pod).startsWith(`${nameOf(replicaSet)}-`) && readField(replicaSet, 'replicaset', 'nodeName') === nodeOf(pod);
  const isScheduled = (pod: unknown): boolean =>
    isNew(pod) && !ledger.placed.has(uidOf(pod)) && !ledger.seen('replicaset').some((one) => isPinnedBy(pod, one));
  for (const pod of cluster.pod) {
    const chosen = ledger.placed.get(uidOf(pod)) ?? nodeOf(pod);
    if (chosen !== nodeOf(pod)) yield `pod ${keyOf(pod)} is not on the node that its client chose`;
  }
  for (const node of cluster.node) {
    const versions = ledger.versionsOf('node', node);
    const counted = podsOn(node, cluster).filter((pod) => !isNew(pod) || isScheduled(pod));
    for (const pod of counted.filter(isScheduled)) {
      const what = `pod ${keyOf(pod)} was bound to ${nameOf(node)}`;
      if (!isForScheduler(pod)) yield `${what}, although it names another scheduler`;
      if (!versions.some((one) => admits(one, pod)))
        yield `${what}, which is cordoned, not ready, tainted against it or not selected by it`;
      if (versions.every((one) => shortages(one, pod, counted).length > 0))
        yield `${what}, which has too little room for ${shortages(node, pod, counted).join(' and ')}`;
    }
  }
}

const exitCodeOf = (status: unknown): unknown => fieldAt(status, 'state', 'terminated', 'exitCode');
const statusOf = (pod: unknown, container: unknown): unknown =>
  listAt(pod, 'status', 'containerStatuses').find((one) => fieldAt(one, 'name') === fieldAt(container, 'name'));

/** Whether the container has exited, and its pod's policy does not restart it. */
function isDone(pod: unknown, container: unknown): boolean {
  const [policy, code] = [readField(pod, 'pod', 'restartPolicy'), exitCodeOf(statusOf(pod, container))];
  return code !== undefined && (policy === 'Never' || (policy === 'OnFailure' && code === 0));
}

const describeContainer = ({ name, node, image, env }: Omit<RunningContainer, 'pod'>): string =>
  `${name ?? ''} on ${node} with the image ${image ?? ''} and the environment ${canonical(env)}`;

const isOf = (pod: unknown, container: RunningContainer): boolean =>
  container.pod === nameOf(pod) && container.namespace === namespaceOf(pod);

/** Compares the containers that run with those that the pods ask for. */
export function* wrongContainers({ pod: pods }: Cluster, containers: readonly RunningContainer[]): Generator<string> {
  for (const { pod } of containers.filter((one) => !pods.some((other) => isOf(other, one))))
    yield `a container of pod ${pod} runs, but the pod is gone`;
  for (const pod of pods) {
    const specs = isLive(pod) && nodeOf(pod) !== undefined ? listAt(pod, 'spec', 'containers') : [];
    const wanted = specs
      .filter((spec) => !isDone(pod, spec))
      .map((spec) => ({
        node: String(nodeOf(pod)),
        name: String(fieldAt(spec, 'name')),
        image: String(fieldAt(spec, 'image')),
        env: Object.fromEntries(listAt(spec, 'env').map((one) => [String(fieldAt(one, 'name')), textOf(one)])),
      }));
    const [right, actual] = [wanted, containers.filter((one) => isOf(pod, one))].map(
      (list) => list.map(describeContainer).sort().join(', ') || 'no container',
    );
    if (right !== actual) yield `pod ${keyOf(pod)} runs ${actual ?? ''}, but should run ${right ?? ''}`;
  }
}

function textOf(variable: unknown): string {
  const value = fieldAt(variable, 'value');
  return typeof value === 'string' ? value : '';
}

function containerShape(pod: unknown, spec: unknown, id: string | undefined): Shape {
  if (isDone(pod, spec)) return { ready: false, state: { running: ABSENT, waiting: ABSENT } };
  const containerID = new Rule(`the ID ${id ?? ''}`, (value) => String(value).endsWith(id ?? ''));
  return {
    ready: true,
    containerID,
    image: TEXT,
    state: { running: { startedAt: TEXT }, waiting: ABSENT, terminated: ABSENT },
  };
}

/** The status of a pod that has a node and has not ended follows from its containers. */
function liveShape(pod: unknown, containers: readonly RunningContainer[]): Shape {
  const specs = listAt(pod, 'spec', 'containers');
  const ready = { status: specs.some((spec) => isDone(pod, spec)) ? 'False' : 'True' };
  const statuses = specs.map((spec): [string, Shape] => {
    const name = String(fieldAt(spec, 'name'));
    return [name, containerShape(pod, spec, containers.find((one) => isOf(pod, one) && one.name === name)?.id)];
  });
  return {
    phase: specs.every((spec) => isDone(pod, spec)) ? oneOf('Succeeded', 'Failed') : 'Running',
    podIP: TEXT,
    conditions: { PodScheduled: { status: 'True' }, ContainersReady: ready, Ready: ready },
    containerStatuses: Object.fromEntries(statuses),
  };
}

/** A pod that its kubelet ended has no container left to run, and succeeded only if all of them did. */
function endedShape(pod: unknown): Shape {
  const specs = listAt(pod, 'spec', 'containers');
  const hasSucceeded = specs.every((spec) => exitCodeOf(statusOf(pod, spec)) === 0);
  // A deleted pod ends whatever its restart policy.
  const isOver = fieldAt(pod, 'metadata', 'deletionTimestamp') !== undefined || specs.every((one) => isDone(pod, one));
  return {
    phase: isOver ? oneOf(hasSucceeded ? 'Succeeded' : 'Failed') : 'Running',
    conditions: { Ready: { status: 'False' } },
  };
}

const restartsOf = (pod: unknown, container: unknown): number => numberAt(statusOf(pod, container), 'restartCount');

/** While a pod keeps its containers, it keeps its address and the times at which it started and became ready. */
function steadyShape(earlier: unknown, pod: unknown): Shape {
  const idsOf = (one: unknown): string =>
    canonical(listAt(one, 'status', 'containerStatuses').map((status) => fieldAt(status, 'containerID')));
  const isSteady = [earlier, pod].every((one) => hasCondition(one, 'Ready')) && idsOf(earlier) === idsOf(pod);
  const kept = (field: string): Shape => sameAs(earlier, 'status', field);
  const ready = listAt(earlier, 'status', 'conditions').find((one) => fieldAt(one, 'type') === 'Ready');
  const conditions = { Ready: { lastTransitionTime: sameAs(ready, 'lastTransitionTime') } };
  return isSteady ? { podIP: kept('podIP'), startTime: kept('startTime'), conditions } : undefined;
}

/** Finds a status that disagrees with the pod's containers, or with the pod's past. */
export function* wrongPodStatuses(
  { pod: pods }: Cluster,
  ledger: Ledger,
  containers: readonly RunningContainer[],
): Generator<string> {
  for (const pod of pods.filter((one) => nodeOf(one) !== undefined)) {
    const isEndedByClient = hasEnded(ledger.written.get(uidOf(pod))?.[1]);
    const shape = isLive(pod)
      ? liveShape(pod, containers)
      : hasEnded(pod) && !isEndedByClient
        ? endedShape(pod)
        : undefined;
    const earlier = ledger.earlier('pod', pod);
    for (const status of [shape, steadyShape(earlier, pod)])
      yield* differences(pod, { status }).map(({ text }) => `pod ${keyOf(pod)}: ${text}`);
    if (listAt(pod, 'spec', 'containers').some((one) => restartsOf(pod, one) < restartsOf(earlier, one)))
      yield `a restart count of pod ${keyOf(pod)} went back`;
    if (listAt(earlier, 'spec', 'containers').some((one) => isDone(earlier, one) && !isDone(pod, one) && isLive(pod)))
      yield `pod ${keyOf(pod)} restarted a container that its restartPolicy should have left`;
  }
  const addresses = pods.filter(isLive).flatMap((pod) => fieldAt(pod, 'status', 'podIP') ?? []);
  if (new Set(addresses).size < addresses.length) yield 'two running pods have the same address';
}
