import { COUNTER, desiredState, type Workload } from '../desired-state.ts';
import type { BrokenInvariant, NotChecked } from '../invariant-table.ts';
import { RELABELLED } from '../manifest.ts';
import type { Step } from '../scenario.ts';
import { fieldAt } from '../field-at.ts';
import { hasStatus, revisionOf, templateOf, wrongHistory, wrongRevisions, wrongStatus } from './controller-status.ts';
import { modelDifferences } from './model.ts';
import { describeDelay, hasNoRoom, overfullNodes } from './placement.ts';
import { limitsOf } from './rollouts.ts';
import {
  appOf,
  hasCondition,
  hasEnded,
  imageOf,
  isOwnedBy,
  isRunning,
  nameOf,
  nodeOf,
  numberAt,
  ownerOf,
  wasEndedByStep,
  type Snapshot,
} from './snapshot.ts';

/** Compares a settled cluster with what the steps asked for. */
export function checkState(steps: readonly Step[], snapshot: Snapshot): readonly BrokenInvariant[] {
  const workloads = desiredState(steps);
  const live = workloads.filter(isExpected);
  const each = (check: (workload: Workload, snapshot: Snapshot) => string[], among = live): string[] =>
    among.flatMap((workload) => check(workload, snapshot));
  const complete = live.filter(
    (workload) => !workload.isPaused && podsOf(workload, snapshot).every((pod) => !hasNoRoom(pod, snapshot)),
  );
  const causes = [
    ...broken('no-lost-update', each(lostUpdates)),
    ...broken(
      'replicas-running',
      each((workload) => wrongReplicas(workload, snapshot, steps)),
    ),
    ...broken('no-orphans', orphans(workloads, snapshot)),
    ...broken('owned-objects-kept', [...removedEndedPods(snapshot), ...wrongReleases(snapshot)]),
    ...broken('pause-holds', removedByPause(steps, snapshot)),
    ...broken('node-fits', overfullNodes(snapshot)),
    ...broken('containers-match', wrongContainers(snapshot)),
  ];
  // Skip the status checks, because a cluster that has not reached the desired state is right not to report it.
  if (causes.length > 0) return causes;
  const statuses = [
    ...broken('status-accurate', [...wrongPodStatuses(snapshot), ...each(wrongStatus)]),
    ...broken('revisions-tracked', [...each(wrongRevisions, complete), ...each(wrongHistory)]),
  ];
  if (statuses.length > 0) return statuses;
  const wrong = modelDifferences(live, snapshot).filter(({ isMissing }) => !isMissing || snapshot.followsKubernetes);
  return broken(
    'matches-model',
    wrong.map(({ kind, name, text }) => `${kind} ${name}: ${text}`),
  );
}

/** A pod that has a ReplicaSet's labels (`app`) is not, because the ReplicaSet may have adopted and deleted it. */
const isExpected = ({ isDeleted, created }: Workload): boolean => !isDeleted && created.app === undefined;

const MISSING_FIELDS_MAX = 3;

/** The invariants that need fields which this cluster does not write. */
export function uncheckedInState(steps: readonly Step[], snapshot: Snapshot): readonly NotChecked[] {
  const { replicaset, deployment } = snapshot.objects;
  const fields = [
    ...new Set(modelDifferences(desiredState(steps).filter(isExpected), snapshot).map(({ path }) => path)),
  ];
  const more = fields.length > MISSING_FIELDS_MAX ? ` and ${fields.length - MISSING_FIELDS_MAX} more` : '';
  const needs = [`the fields ${fields.slice(0, MISSING_FIELDS_MAX).join(', ')}${more}`];
  const lacksStatus = replicaset.length > 0 && ![...replicaset, ...deployment].some(hasStatus);
  const lacksRevisions =
    replicaset.some((one) => ownerOf(one) !== undefined) && replicaset.every((one) => revisionOf(one) === undefined);
  return [
    ...(lacksStatus ? [{ name: 'status-accurate', needs: ['status.observedGeneration'] }] : []),
    ...(lacksRevisions ? [{ name: 'revisions-tracked', needs: ['revision annotations'] }] : []),
    ...(snapshot.nodes === undefined
      ? [{ name: 'the nodes in matches-model', needs: ['permission to list nodes'] }]
      : []),
    ...(fields.length > 0 ? [{ name: 'a part of matches-model', needs }] : []),
  ];
}

function broken(invariant: BrokenInvariant['invariant'], [first, ...others]: readonly string[]): BrokenInvariant[] {
  if (first === undefined) return [];
  return [{ invariant, message: others.length === 0 ? first : `${first} (and ${others.length} more)` }];
}

function lostUpdates(
  { kind, name, replicas, image, counter, generation }: Workload,
  { objects, images }: Snapshot,
): string[] {
  const object = objects[kind].find((one) => nameOf(one) === name);
  if (object === undefined) return [`${kind} ${name} was created but does not exist`];
  const compare = (field: string, actual: unknown, expected: string | number): string[] =>
    actual === expected
      ? []
      : [`${kind} ${name} has ${field} ${String(actual)}, but the acknowledged writes give ${expected}`];
  const counted = compare('counter', Number(fieldAt(object, 'metadata', 'annotations', COUNTER) ?? 0), counter);
  if (kind === 'pod') return counted;
  // The expected generation is a minimum, since annotation changes may also increment it. A system that writes no
  // observed generations need not count generations at all.
  const generations = hasStatus(object) ? numberAt(object, 'metadata', 'generation') : generation;
  return [
    ...counted,
    ...compare('replicas', fieldAt(object, 'spec', 'replicas'), replicas),
    ...compare('image', imageOf(fieldAt(object, 'spec', 'template')), images[image]),
    ...compare('generation', Math.min(generations, generation), generation),
  ];
}

const podsOf = ({ name }: Workload, { objects }: Snapshot): unknown[] =>
  objects.pod.filter((pod) => appOf(pod) === name);

function wrongReplicas(workload: Workload, snapshot: Snapshot, steps: readonly Step[]): string[] {
  const { kind, name, replicas, image } = workload;
  // A pod that has ended and is not restarted stays in the API, but no longer counts as a replica.
  const isDone = (pod: unknown): boolean =>
    wasEndedByStep(pod) || (hasEnded(pod) && (fieldAt(pod, 'spec', 'restartPolicy') ?? 'Always') !== 'Always');
  const all = podsOf(workload, snapshot);
  const pods = all.filter((pod) => !isDone(pod));
  const waiting = pods.filter((pod) => hasNoRoom(pod, snapshot)).length;
  // A rollout cannot finish while its new pods fit no node. Old pods that fit no node must not block it.
  const template = templateOf(snapshot.objects.deployment.find((one) => nameOf(one) === name));
  const isBlocked = pods.some((pod) => hasNoRoom(pod, snapshot) && templateOf(pod) === template);
  if (kind === 'pod' && all.some(isDone)) return [];
  if (workload.isPaused) return wrongPausedReplicas(workload, pods, snapshot);
  if (kind === 'deployment' && isBlocked) return wrongBlockedRollout(workload, pods, template, snapshot);
  const running = pods.filter((pod) => isRunning(pod) && imageOf(pod) === snapshot.images[image]).length;
  if (pods.length === replicas && running + (kind === 'deployment' ? 0 : waiting) === replicas) return [];
  const counts = `${kind} ${name}: ${replicas} desired, ${pods.length} existing, ${running} running the current image`;
  const [delay] = pods.flatMap((pod) => describeDelay(pod, snapshot, steps));
  return [delay === undefined ? counts : `${counts}: ${delay}`];
}

/** A rollout that waits for room has still gone as far as its strategy allows. */
function wrongBlockedRollout(
  { name, replicas, created }: Workload,
  pods: readonly unknown[],
  template: string,
  snapshot: Snapshot,
): string[] {
  const { surge, unavailable } = limitsOf(created, replicas);
  const current = pods.filter((pod) => templateOf(pod) === template);
  const old = pods.length - current.length;
  const oldMax = Math.max(0, replicas - unavailable - current.filter(isRunning).length);
  const currentMin = Math.min(replicas, replicas + surge - old);
  const [delay] = pods.flatMap((pod) => describeDelay(pod, snapshot, []));
  const problem =
    old > oldMax
      ? `it keeps ${old} old pods, and needs only ${oldMax}`
      : current.length < currentMin || current.length > replicas
        ? `it has ${current.length} new pods, and should have ${currentMin}`
        : delay;
  return problem === undefined ? [] : [`deployment ${name} waits for room, but ${problem}`];
}

/** A pod that has ended stays, so that its owner's user can see why, until its ReplicaSet is deleted. */
function removedEndedPods({ objects, earlierPods = [] }: Snapshot): string[] {
  return earlierPods
    .filter((pod) => wasEndedByStep(pod) && objects.replicaset.some((owner) => isOwnedBy(owner)(pod)))
    .filter((pod) => !objects.pod.some((one) => nameOf(one) === nameOf(pod)))
    .map((pod) => `pod ${nameOf(pod)} had ended and is gone, although its ReplicaSet still exists`);
}

/** A pod that its ReplicaSet no longer selects loses its owner, and so outlives it. */
function wrongReleases({ objects, earlierPods = [] }: Snapshot): string[] {
  return [...objects.pod, ...earlierPods]
    .filter((pod) => appOf(pod) === RELABELLED)
    .flatMap((pod) => {
      const now = objects.pod.find((one) => nameOf(one) === nameOf(pod));
      const problem = now === undefined ? 'is gone' : ownerOf(now) === undefined ? undefined : 'still has an owner';
      return problem === undefined ? [] : `pod ${nameOf(pod)} was relabelled to leave its ReplicaSet, but ${problem}`;
    });
}

/** If the only change to a settled cluster is a pause, every pod stays. */
function removedByPause(steps: readonly Step[], { objects, earlierPods = [] }: Snapshot): string[] {
  const [before, pause] = steps.filter((step) => step.do !== 'fault' && step.do !== 'wait').slice(-3);
  if (before?.do !== 'settle' || pause?.do !== 'pause-rollout') return [];
  return earlierPods
    .filter((pod) => appOf(pod) === pause.name && isRunning(pod))
    .filter((pod) => !objects.pod.some((one) => nameOf(one) === nameOf(pod)))
    .map((pod) => `deployment ${pause.name} was only paused, but its running pod ${nameOf(pod)} is gone`);
}

/** A paused deployment still follows its replica count, with the revisions that it has. It may have none yet. */
function wrongPausedReplicas(
  { name, replicas, created }: Workload,
  pods: readonly unknown[],
  snapshot: Snapshot,
): string[] {
  const running = pods.filter(isRunning).length;
  const waiting = pods.filter((pod) => hasNoRoom(pod, snapshot)).length;
  const { surge } = limitsOf(created, replicas);
  const isInRange = pods.length >= replicas && pods.length <= replicas + surge;
  if (
    (isInRange && running + waiting === pods.length) ||
    !snapshot.objects.replicaset.some((one) => appOf(one) === name)
  )
    return [];
  return [
    `deployment ${name} is paused: ${replicas} desired, ${pods.length} existing, ${running} running, ${waiting} waiting for room, maxSurge ${surge}`,
  ];
}

function orphans(workloads: readonly Workload[], { objects }: Snapshot): string[] {
  const deleted = new Set<unknown>(workloads.map(({ name }) => name));
  for (const { name, isDeleted } of workloads) if (!isDeleted) deleted.delete(name);
  const owners = new Set([...objects.deployment, ...objects.replicaset].map((one) => fieldAt(one, 'metadata', 'uid')));
  const isOrphan = (object: unknown): boolean => {
    const owner = ownerOf(object);
    const isStray = workloads.some(({ name, created }) => created.app !== undefined && name === nameOf(object));
    return (deleted.has(appOf(object)) && !isStray) || (owner !== undefined && !owners.has(owner));
  };
  return Object.entries(objects).flatMap(([kind, list]) =>
    list
      .filter(isOrphan)
      .map((object) => `${kind} ${nameOf(object)} still exists, although it or its owner was deleted`),
  );
}

function wrongContainers({ objects, containers }: Snapshot): string[] {
  if (containers === undefined) return [];
  const locate = (pod: unknown): string => `${nameOf(pod)} on ${String(nodeOf(pod))}`;
  const expected = new Set(objects.pod.filter(isRunning).map(locate));
  const actual = countEach(containers.map(({ pod, node }) => `${pod} on ${node}`));
  return [...new Set([...expected, ...actual.keys()])].flatMap((pod) => {
    const [found, wanted] = [actual.get(pod) ?? 0, expected.has(pod) ? 1 : 0];
    return found === wanted ? [] : [`running containers of pod ${pod}: expected ${wanted}, found ${found}`];
  });
}

/** Only fields that the system writes are checked. */
function wrongPodStatuses({ objects }: Snapshot): string[] {
  const running = objects.pod.filter(isRunning);
  const unready = running.filter(
    (pod) => fieldAt(pod, 'status', 'containerStatuses') !== undefined && !hasCondition(pod, 'Ready'),
  );
  const readyAfterEnd = objects.pod.filter((pod) => hasEnded(pod) && hasCondition(pod, 'Ready'));
  const addresses = running
    .map((pod) => fieldAt(pod, 'status', 'podIP'))
    .filter((address) => typeof address === 'string');
  return [
    ...unready.map((pod) => `pod ${nameOf(pod)} is Running, but not ready`),
    ...readyAfterEnd.map((pod) => `pod ${nameOf(pod)} has ended, but is still ready`),
    ...[...countEach(addresses)].flatMap(([address, count]) =>
      count > 1 ? [`${count} running pods have the address ${address}`] : [],
    ),
  ];
}

function countEach(values: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return counts;
}
