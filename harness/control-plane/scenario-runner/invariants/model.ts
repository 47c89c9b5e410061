/** A declarative model of a settled cluster: what each object looks like, given the steps and the objects around it. */
import { isIP } from 'node:net';
import { RESTARTS, type Workload } from '../desired-state.ts';
import { HOSTNAME_LABEL, manifestOf, templatePatchOf } from '../manifest.ts';
import {
  ABSENT,
  differences,
  oneOf,
  Rule,
  sameAs,
  TEXT,
  TIME,
  type Difference,
  type Fields,
  type Shape,
} from '../shape.ts';
import { fieldAt } from '../field-at.ts';
import { DEFAULT_HISTORY_LIMIT, REVISION, revisionOf, templateOf } from './controller-status.ts';
import {
  hasCondition,
  hasEnded,
  imageOf,
  isLive,
  isOwnedBy,
  nameOf,
  nodeOf,
  numberAt,
  wasEndedByStep,
  type Snapshot,
} from './snapshot.ts';

const HASH_LABEL = 'pod-template-hash';
const ADDRESS = new Rule('an IP address', (value) => isIP(String(value)) !== 0);
const AMOUNT = /^[1-9]\d*[A-Za-z]*$/;

type Expectation = readonly [kind: string, object: unknown, shape: Shape];

/** Compares every object of the live workloads, and every listed node, with the model. */
export function modelDifferences(
  workloads: readonly Workload[],
  snapshot: Snapshot,
): readonly (Difference & { readonly kind: string; readonly name: string })[] {
  const expectations = [
    ...workloads.flatMap((workload) => expectationsOf(workload, snapshot)),
    ...modelledNodes(snapshot).map((node): Expectation => ['node', node, nodeShape(node, snapshot)]),
  ];
  return expectations.flatMap(([kind, object, shape]) =>
    [IDENTITY, shape].flatMap((one) => differences(object, one)).map((one) => ({ ...one, kind, name: nameOf(object) })),
  );
}

/** A shared cluster may have nodes that are down or of another kind, so only those with the scenario's pods count. */
function modelledNodes({ nodes = [], objects, followsKubernetes, isShared }: Snapshot): readonly unknown[] {
  const isUsed = (node: unknown): boolean => objects.pod.some((pod) => nodeOf(pod) === nameOf(node));
  return nodes.filter((node) => followsKubernetes === true && (isShared !== true || isUsed(node)));
}

const IDENTITY: Shape = {
  metadata: { uid: TEXT, resourceVersion: TEXT, creationTimestamp: TIME, deletionTimestamp: ABSENT },
};

function expectationsOf(workload: Workload, snapshot: Snapshot): readonly Expectation[] {
  const { kind, name, created, replicas } = workload;
  const object = snapshot.objects[kind].find((one) => nameOf(one) === name);
  const image = snapshot.images[workload.image];
  const written = { metadata: sameAs(manifestOf(created, image), 'metadata') };
  if (kind === 'pod')
    return [
      [kind, object, written],
      [kind, object, { spec: podSpecShape(fieldAt(manifestOf(created, image), 'spec')) }],
      ...podExpectations(object, snapshot),
    ];
  const template = sameAs(templatePatchOf(workload, image), 'spec', 'template');
  const asked: Expectation = [
    kind,
    object,
    { ...written, spec: { replicas, selector: { matchLabels: { app: name } }, template } },
  ];
  if (kind === 'replicaset') return [asked, ...replicaSetExpectations(object, snapshot)];
  const owned = snapshot.objects.replicaset.filter(isOwnedBy(object));
  const current = owned.find((one) => templateOf(one) === templateOf(object));
  // `kubectl rollout undo` needs this annotation.
  const annotations = { [REVISION]: workload.isPaused ? undefined : sameAs(revisionOf(current)) };
  return [
    asked,
    [kind, object, { metadata: { annotations } }],
    [kind, object, { spec: deploymentSpec(workload), status: deploymentStatus(workload, object, owned) }],
    ...owned.flatMap((one): Expectation[] => [
      ['replicaset', one, revisionShape(one, object)],
      ...replicaSetExpectations(one, snapshot),
    ]),
  ];
}

function deploymentSpec({ created, isPaused }: Workload): Shape {
  const { strategy = 'RollingUpdate', maxSurge = '25%', maxUnavailable = '25%', minReadySeconds = 0 } = created;
  return {
    strategy: { type: strategy, rollingUpdate: strategy === 'Recreate' ? ABSENT : { maxSurge, maxUnavailable } },
    minReadySeconds,
    revisionHistoryLimit: created.revisionHistoryLimit ?? DEFAULT_HISTORY_LIMIT,
    progressDeadlineSeconds: 600,
    paused: isPaused,
  };
}

function deploymentStatus({ replicas, isPaused }: Workload, deployment: unknown, owned: readonly unknown[]): Shape {
  const count = (field: string): number => numberAt(deployment, 'status', field);
  const asked = owned.reduce((sum: number, one) => sum + numberAt(one, 'spec', 'replicas'), 0);
  const isComplete = ['replicas', 'updatedReplicas', 'availableReplicas'].every((field) => count(field) === replicas);
  const described = { message: TEXT, lastUpdateTime: TIME, lastTransitionTime: TIME };
  const Available = hasCondition(deployment, 'Available')
    ? { reason: 'MinimumReplicasAvailable', ...described }
    : { status: 'False', reason: 'MinimumReplicasUnavailable', ...described };
  // Kubernetes keeps the reason of a completed rollout while it only scales.
  const isRollingOut = count('updatedReplicas') < count('replicas');
  const reason = isComplete
    ? 'NewReplicaSetAvailable'
    : isRollingOut
      ? oneOf('ReplicaSetUpdated', 'NewReplicaSetCreated', 'FoundNewReplicaSet')
      : TEXT;
  return {
    unavailableReplicas: asked < replicas ? undefined : asked - count('availableReplicas'),
    conditions: { Available, Progressing: isPaused ? undefined : { status: 'True', reason, ...described } },
  };
}

function controlledBy(owner: unknown, kind: string): Shape {
  const uid = sameAs(owner, 'metadata', 'uid');
  return [{ apiVersion: 'apps/v1', kind, name: nameOf(owner), uid, controller: true, blockOwnerDeletion: true }];
}

/** A deployment's ReplicaSet carries the hash of its template in its name, its labels and its selector. */
function revisionShape(replicaSet: unknown, deployment: unknown): Shape {
  const hash = nameOf(replicaSet).slice(nameOf(deployment).length + 1);
  const labels = { app: nameOf(deployment), [HASH_LABEL]: hash };
  const isCurrent = templateOf(replicaSet) === templateOf(deployment);
  return {
    metadata: {
      name: new RegExp(`^${nameOf(deployment)}-.`),
      labels,
      annotations: { [REVISION]: /^[1-9]\d*$/ },
      ownerReferences: controlledBy(deployment, 'Deployment'),
    },
    spec: {
      minReadySeconds: numberAt(deployment, 'spec', 'minReadySeconds'),
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: isCurrent ? sameAs(deployment, 'spec', 'template', 'spec') : undefined },
    },
  };
}

function replicaSetExpectations(replicaSet: unknown, snapshot: Snapshot): readonly Expectation[] {
  const pods = snapshot.objects.pod.filter(isOwnedBy(replicaSet));
  const template = fieldAt(replicaSet, 'spec', 'template');
  const fromTemplate = {
    metadata: {
      generateName: `${nameOf(replicaSet)}-`,
      annotations: { [RESTARTS]: sameAs(template, 'metadata', 'annotations', RESTARTS) ?? ABSENT },
    },
    spec: podSpecShape(fieldAt(template, 'spec')),
  };
  const owned = {
    metadata: {
      labels: sameAs(template, 'metadata', 'labels'),
      ownerReferences: controlledBy(replicaSet, 'ReplicaSet'),
    },
  };
  return [
    [
      'replicaset',
      replicaSet,
      { status: { fullyLabeledReplicas: pods.filter(isLive).length, terminatingReplicas: 0 } },
    ],
    ...pods.flatMap((pod): Expectation[] => [
      ['pod', pod, owned],
      // An adopted pod keeps its own name and spec.
      ['pod', pod, nameOf(pod).startsWith(`${nameOf(replicaSet)}-`) ? fromTemplate : undefined],
      ...podExpectations(pod, snapshot),
    ]),
  ];
}

/** A pod has the spec that it was created from, with defaults. An admission plugin may add containers and tolerations. */
function podSpecShape(spec: unknown): Shape {
  const given = (field: string): Shape => sameAs(spec, field);
  return {
    restartPolicy: given('restartPolicy') ?? 'Always',
    terminationGracePeriodSeconds: given('terminationGracePeriodSeconds') ?? 30,
    nodeSelector: given('nodeSelector'),
    containers: {
      main: { image: sameAs(spec, 'containers', 0, 'image'), resources: sameAs(spec, 'containers', 0, 'resources') },
    },
  };
}

function podExpectations(pod: unknown, snapshot: Snapshot): readonly Expectation[] {
  const isUntagged = !/:(?!latest$)[^/]*$|@/.test(String(imageOf(pod)));
  // An admission plugin may change these defaults.
  const defaults = {
    schedulerName: 'default-scheduler',
    containers: { main: { imagePullPolicy: isUntagged ? 'Always' : 'IfNotPresent' } },
  };
  const spec = snapshot.followsKubernetes === true && snapshot.isShared !== true ? defaults : undefined;
  if (wasEndedByStep(pod)) return [['pod', pod, { spec, status: ENDED }]];
  return [['pod', pod, { spec, status: nodeOf(pod) === undefined ? WAITING : boundStatus(pod, snapshot) }]];
}

/** Its container may never have been created. */
const ENDED: Shape = {
  conditions: { Ready: { status: oneOf('False', undefined) } },
  containerStatuses: { main: { ready: false, state: { running: ABSENT } } },
};

const WAITING: Shape = {
  phase: 'Pending',
  podIP: ABSENT,
  conditions: {
    PodScheduled: {
      status: 'False',
      reason: 'Unschedulable',
      message: /^0\/[1-9]\d* nodes are available: [1-9]\d* \w/,
      lastTransitionTime: TIME,
    },
  },
};

function boundStatus(pod: unknown, snapshot: Snapshot): Shape {
  // Kubernetes gives no reason for a condition that is met, but others may.
  const met = {
    status: 'True',
    reason: snapshot.followsKubernetes === true ? ABSENT : undefined,
    lastTransitionTime: TIME,
  };
  const ready = hasEnded(pod) ? { ...met, status: 'False', reason: oneOf('PodCompleted', 'PodFailed') } : met;
  return {
    hostIP: ADDRESS,
    podIP: hasEnded(pod) ? undefined : ADDRESS,
    startTime: TIME,
    conditions: { PodScheduled: met, Initialized: { ...met, reason: undefined }, ContainersReady: ready, Ready: ready },
    containerStatuses: { main: containerStatus(pod, snapshot) },
  };
}

function containerStatus(pod: unknown, { containers }: Snapshot): Shape {
  const reported = fieldAt(pod, 'status', 'containerStatuses', 0);
  const [id, last] = [fieldAt(reported, 'containerID'), fieldAt(reported, 'lastState', 'terminated')];
  const runningId = containers?.find((one) => one.pod === nameOf(pod))?.id ?? '';
  const isRunning = !hasEnded(pod);
  const exit = { ...exitShape(fieldAt(reported, 'state', 'terminated')), containerID: sameAs(id) };
  const earlierId = new Rule('the ID of an earlier container', (value) => TEXT.accepts(value) && value !== id);
  return {
    image: TEXT,
    imageID: TEXT,
    ready: isRunning,
    started: isRunning,
    containerID: new Rule(
      `RUNTIME://${runningId || 'ID'}`,
      (value) => /^\w+:\/\/./.test(String(value)) && String(value).endsWith(runningId),
    ),
    state: {
      waiting: ABSENT,
      running: isRunning ? { startedAt: TIME } : ABSENT,
      terminated: isRunning ? ABSENT : exit,
    },
    // A kubelet that restarts may forget how the last container ended.
    lastState: {
      terminated:
        last === undefined || numberAt(reported, 'restartCount') === 0
          ? ABSENT
          : { ...exitShape(last), containerID: earlierId },
    },
  };
}

function exitShape(exit: unknown): Fields {
  const reason = numberAt(exit, 'exitCode') === 0 ? 'Completed' : oneOf('Error', 'OOMKilled');
  return { reason, startedAt: TIME, finishedAt: TIME };
}

function nodeShape(node: unknown, { isShared }: Snapshot): Shape {
  // A cloud provider may name a node differently from its host.
  const host = isShared === true ? undefined : nameOf(node);
  const resources = { cpu: AMOUNT, memory: AMOUNT, pods: AMOUNT };
  const Ready = {
    status: 'True',
    reason: 'KubeletReady',
    message: TEXT,
    lastHeartbeatTime: TIME,
    lastTransitionTime: TIME,
  };
  return {
    metadata: { labels: { [HOSTNAME_LABEL]: host ?? TEXT, 'kubernetes.io/os': TEXT } },
    status: {
      capacity: resources,
      allocatable: resources,
      conditions: { Ready },
      addresses: { InternalIP: { address: ADDRESS }, Hostname: { address: host } },
      nodeInfo: { kubeletVersion: TEXT, containerRuntimeVersion: TEXT, operatingSystem: TEXT },
    },
  };
}
