/**
 * The conditions of interest: for each invariant, the situations in which it could break. An invariant that held in runs
 * without them was not put to the test. They correspond to the "sometimes" assertions of Antithesis.
 */
import { INVARIANTS, type InvariantName } from '../invariant-table.ts';
import type { ClusterObject, History, Version } from './history.ts';
import {
  actedWhileStale,
  boundAfter,
  called,
  did,
  endings,
  isAdoption,
  isBinding,
  isDeletion,
  isWaiting,
  lostReply,
  otherRevisions,
  predecessorOf,
  ran,
  sent,
  startsOf,
  strategyOf,
  wasListed,
  wrote,
  type Situation,
} from './situations.ts';
import {
  childrenAt,
  desiredOf,
  hasEnded,
  isActive,
  isObserved,
  isReady,
  isScaleDown,
  numberOf,
  phaseOf,
  versionAt,
  writerOf,
} from './versions.ts';

const isNew = ({ before }: Version): boolean => before === undefined;
const growthOf = (write: Version): number => (desiredOf(write) ?? 0) - (desiredOf(write.before) ?? 0);
/** Without `k8s.replicas.desired`, only the request shows that a write changed the count. */
const isRescale = (write: Version): boolean =>
  !isNew(write) && (growthOf(write) !== 0 || write.request.event.label.endsWith('/scale'));
/** Below the level `kubernetes`, only the kubelet's request needs the phase, and its write may lack it. */
const isReportedRunning = (pod: Version): boolean =>
  phaseOf(pod) === 'Running' || pod.request.attributes['k8s.pod.phase'] === 'Running';
const isStarting = (pod: Version): boolean =>
  isActive(pod) && !pod.object.versions.some((one) => one.at <= pod.at && isReportedRunning(one));
const siblingsOf = ({ owner, at }: Version): Version[] => (owner === undefined ? [] : childrenAt(owner, at));
const isPaused = (write: Version | undefined): boolean => write?.attributes['k8s.deployment.paused'] === true;
const isPruned = (write: Version): boolean => write.isGone && writerOf(write) === 'DeploymentController';
const isCollected = (write: Version): boolean => isDeletion(write) && writerOf(write) === 'GarbageCollector';
const isRolling = (pod: Version): boolean =>
  strategyOf(pod.object) === 'RollingUpdate' && otherRevisions(pod).some((one) => (desiredOf(one) ?? 0) > 0);
const isClosed = (node: Version | undefined): boolean => node?.attributes['k8s.node.unschedulable'] === true;
const hasKubeletRestart = ({ actions: [first] }: ClusterObject, history: History, until = Infinity): boolean =>
  history.kubeletStarts.some((at) => at > (first?.at ?? Infinity) && at < until);
const reused = (kind: ClusterObject['kind'], test: (write: Version, history: History) => boolean): Situation =>
  wrote(
    kind,
    (write, history) => isNew(write) && predecessorOf(write.object, history) !== undefined && test(write, history),
  );

const RAN = { 'a pod ran': wrote('pod', isReady) };
/** For the invariants that do not read the stored phase. */
const REPORTED = { 'a pod ran': wrote('pod', isReportedRunning) };
const BOUND = { 'a pod was bound': wrote('pod', isBinding) };
const RESTARTED = { 'a container was restarted': ran('start', (pod) => startsOf(pod) > 1) };
const RESCALED = { 'a ReplicaSet was scaled': wrote('replicaset', isRescale) };
const KUBELET_RESTARTED = {
  'a kubelet restarted while a container ran': wrote(
    'pod',
    (pod, history) =>
      isReady(pod) && startsOf(pod.object) === 1 && hasKubeletRestart(pod.object, history, pod.object.actions[1]?.at),
  ),
};

/** A condition should follow a related one, because `Steering` looks for it near the scenarios that reached that one. */
const CONDITION_TABLE: Readonly<Record<InvariantName, Readonly<Record<string, Situation>>>> = {
  'accepts-requests': { 'an object was deleted': did('delete') },
  settles: {
    'the scheduler found a pod by listing': sent(/^Scheduler FoundByList/),
    'a kubelet found a pod by listing': sent(/^Kubelet FoundByList/),
    'a controller found an object by listing': sent(/^\w*Controller\w* FoundByList/),
  },
  'no-lost-update': {
    'two clients updated the same version': called(/^User PATCH .* 409$/),
    'a client replaced an object after a conflict': called(/^User PUT .* 200$/),
    'the store refused an update as conflicting': called(/^ApiServer PUT .* 409$/),
  },
  'replicas-running': {
    'a request to create a pod failed': called(/^ReplicaSetController POST \S*\/pods (?:429|500)$/),
    'a binding failed': called(/\/binding (?:429|500)$/),
    'a container failed to start, with restartPolicy Never': ({ calls, objects }) =>
      calls.some(
        ({ event, succeeded, attributes }) =>
          event.label === 'StartContainer' &&
          !succeeded &&
          objects.some(({ name, step }) => name === attributes['k8s.pod.name'] && step?.restartPolicy === 'Never'),
      ),
    'a ReplicaSet was replaced before its pods ran': reused('replicaset', ({ object }, history) =>
      [...(predecessorOf(object, history)?.children ?? [])].some(({ versions }) => !versions.some(isReady)),
    ),
    'a waiting pod got the room of a deleted pod': boundAfter('pod', (pod) => pod.isGone && !hasEnded(pod)),
    'a waiting pod got the room of a pod that had ended': boundAfter('pod', (pod) => hasEnded(pod) && !pod.isGone),
    'a waiting pod got a node that was opened': boundAfter('node', (node) => isClosed(node.before) && !isClosed(node)),
    'a rollout waited for room': wrote('pod', (pod) => isWaiting(pod) && isRolling(pod)),
    'a rollout replaced pods that never ran': wrote(
      'pod',
      (pod) => isScaleDown(pod) && isWaiting(pod.before) && isRolling(pod),
    ),
    ...endings('full'),
  },
  'no-orphans': {
    'the owner of a pod was deleted': wrote('pod', isCollected),
    'the owner of a pod that had ended was deleted': wrote('pod', (pod) => isCollected(pod) && hasEnded(pod)),
    'an object was created after its owner was deleted': ({ versions }) =>
      versions.some(
        (write) => isNew(write) && write.owner !== undefined && versionAt(write.owner, write.at)?.isGone === true,
      ),
    'a bound pod was deleted before it started': wrote(
      'pod',
      (pod) => pod.isTerminating && !pod.isGone && startsOf(pod.object) === 0,
    ),
  },
  'containers-match': {
    ...KUBELET_RESTARTED,
    'a running pod was removed while its kubelet was down': (history) =>
      ran('remove', (pod, { at, running }) => {
        const removal = versionAt(pod, at);
        const isListing = ({ event, at: when }: History['calls'][number]): boolean =>
          event.label === 'ListContainers' && when > (removal?.at ?? at) && when < at;
        return running !== undefined && removal?.isGone === true && history.calls.some(isListing);
      })(history),
    'a kubelet missed the replacement of a pod': reused('pod', ({ object }, history) =>
      wasListed(object, 'Kubelet', history),
    ),
  },
  'status-accurate': {
    ...RAN,
    'a pod had to stay ready for minReadySeconds': wrote(
      'pod',
      (pod) => isReady(pod) && (pod.object.step?.minReadySeconds ?? 0) > 0,
    ),
  },
  'revisions-tracked': {
    'a deployment returned to an earlier template': wrote(
      'replicaset',
      (write) =>
        write.owner !== undefined &&
        desiredOf(write.before) === 0 &&
        growthOf(write) > 0 &&
        write.object.children.size > 0 &&
        [...write.owner.children].at(-1) !== write.object,
    ),
    'an old revision was deleted while another was kept': wrote(
      'replicaset',
      (write) => isPruned(write) && siblingsOf(write).length > 1,
    ),
  },
  'matches-model': { ...RAN, ...RESTARTED, 'a pod waited for room': wrote('pod', isWaiting) },
  'api-rules': { 'the requests were sent': () => true },
  'bound-once': { 'the reply to a binding was lost': lostReply(/\/binding$/) },
  'node-fits': {
    'a pod waited for capacity': wrote('pod', (pod) => isWaiting(pod) && pod.object.step?.cpu !== undefined),
    'a pod waited for memory': wrote('pod', (pod) => isWaiting(pod) && pod.object.step?.memoryGi !== undefined),
    'pods competed for the last room': wrote(
      'pod',
      (pod) =>
        isWaiting(pod) &&
        siblingsOf(pod).some((one) => phaseOf(one) === 'Pending' && one.attributes['k8s.node.name'] !== undefined),
    ),
    'a pod was created while a node was closed': wrote(
      'pod',
      (pod, { objects }) =>
        isNew(pod) && objects.some((node) => node.kind === 'node' && isClosed(versionAt(node, pod.at))),
    ),
  },
  'no-extra-pods': { 'the reply to a creation was lost': lostReply(/\/pods$/) },
  'replicas-bounded': {
    ...RESCALED,
    'more than 15 pods were missing at once': wrote('replicaset', (write) => growthOf(write) > 15),
    'a ReplicaSet adopted a pod': wrote('pod', isAdoption),
    'a ReplicaSet released a pod': wrote('pod', ({ before, owner }) => before?.owner !== undefined && !owner),
  },
  'scale-down-order': {
    'a ReplicaSet chose between a ready pod and another': wrote(
      'pod',
      (pod) => isScaleDown(pod) && !isReady(pod.before) && siblingsOf(pod).some(isReady),
    ),
    'a ReplicaSet chose between two ready pods': wrote(
      'pod',
      (pod) => isScaleDown(pod) && isReady(pod.before) && siblingsOf(pod).some(isReady),
    ),
  },
  'rollout-available': {
    'a rolling update deleted a ready pod': wrote(
      'pod',
      (pod) => isScaleDown(pod) && isReady(pod.before) && isRolling(pod),
    ),
    'a rolling update deleted a ready pod while three revisions had pods': wrote(
      'pod',
      (pod) =>
        isScaleDown(pod) &&
        isReady(pod.before) &&
        otherRevisions(pod).filter(({ object }) => childrenAt(object, pod.at).some(isActive)).length > 1,
    ),
    ...endings('RollingUpdate'),
  },
  'rollout-surge': { 'a rolling update created a pod': wrote('pod', (pod) => isNew(pod) && isRolling(pod)) },
  'recreate-exclusive': {
    'a Recreate rollout waited for a terminating pod': wrote(
      'pod',
      (pod) =>
        pod.isGone &&
        pod.before?.isTerminating === true &&
        strategyOf(pod.object) === 'Recreate' &&
        otherRevisions(pod).length > 0,
    ),
    ...endings('Recreate'),
  },
  'pause-holds': {
    'a paused deployment was scaled': wrote('deployment', (write) => isPaused(write.before) && growthOf(write) !== 0),
    'a paused deployment got a new template': wrote(
      'deployment',
      (write) =>
        isPaused(write) &&
        isPaused(write.before) &&
        growthOf(write) === 0 &&
        !isObserved(write) &&
        writerOf(write) === 'User',
    ),
    'a rollout was paused while all its new pods waited': wrote('deployment', (write) => {
      const podsOf = ({ object }: Version): Version[] => childrenAt(object, write.at);
      const revisions = childrenAt(write.object, write.at).map(podsOf);
      const isStuck = (pods: readonly Version[]): boolean => pods.filter(isWaiting).length === desiredOf(write);
      return isPaused(write) && !isPaused(write.before) && revisions.some(isStuck) && revisions.flat().some(isReady);
    }),
  },
  'retries-back-off': {
    'requests of one component failed 10 times': ({ calls }) => {
      const senders = calls.flatMap(({ event, reply }) =>
        [429, 500].includes(reply?.status ?? 0) ? [event.from] : [],
      );
      return senders.some((one) => senders.filter((other) => other === one).length >= 10);
    },
  },
  'on-time': {
    'the scheduler acted on a stale cache': actedWhileStale('Scheduler', 'Scheduler'),
    'a kubelet acted on a stale cache': actedWhileStale('Kubelet', 'Kubelet'),
    'the ReplicaSet controller acted on a stale cache': actedWhileStale('ControllerManager', 'ReplicaSetController'),
    'the Deployment controller acted on a stale cache': actedWhileStale('DeploymentController', 'DeploymentController'),
  },
  'generations-count': RESCALED,
  'owned-objects-kept': {
    'a revision was beyond the history limit': wrote('replicaset', isPruned),
    'a ReplicaSet with a pod that had ended was scaled down': wrote(
      'pod',
      (pod) => isScaleDown(pod) && siblingsOf(pod).some(hasEnded),
    ),
    "the garbage collector's cache lacked an owner": called(/^GarbageCollector GET .* 200$/),
  },
  'live-owners-adopt': {
    'a deleted ReplicaSet found a pod to adopt': called(/^ReplicaSetController GET \S*\/replicasets\/\S* 404$/),
  },
  'watch-versions': { 'an object was removed': ({ versions }) => versions.some(({ isGone }) => isGone) },
  'watch-once': {
    'a watch broke while it had events in flight': ({ events }) =>
      events.some(({ kind, label }) => kind === 'lost' && label.startsWith('watch ')),
  },
  'same-object': {
    "a pod's name was used again": reused('pod', () => true),
    "a kubelet's deletion reached the successor of its pod": called(/^Kubelet DELETE .* 409$/),
  },
  'pod-moves-forward': {
    ...RESTARTED,
    'a kubelet restarted after a pod had ended': wrote(
      'pod',
      (pod, history) =>
        hasEnded(pod) && history.kubeletStarts.some((at) => at > pod.at && versionAt(pod.object, at)?.isGone === false),
    ),
  },
  'pod-status-true': {
    ...RAN,
    'a kubelet reported a pod as Succeeded': wrote(
      'pod',
      (pod) => phaseOf(pod) === 'Succeeded' && isActive(pod.before) && writerOf(pod) === 'Kubelet',
    ),
    'a kubelet reported a pod as Failed': wrote(
      'pod',
      (pod) => phaseOf(pod) === 'Failed' && isActive(pod.before) && writerOf(pod) === 'Kubelet',
    ),
  },
  'one-container': { ...REPORTED, ...KUBELET_RESTARTED },
  'containers-kept': KUBELET_RESTARTED,
  'containers-stopped': {
    'a running pod was deleted': wrote('pod', (pod) => isDeletion(pod) && isReady(pod.before)),
    'a pod with its own grace period was stopped': ran('stop', ({ step }) => step?.graceSeconds !== undefined),
  },
  'restart-policy': {
    'a node failed before it reported a start, with restartPolicy Never': ran(
      'exit',
      ({ step, versions }, { event }) =>
        step?.restartPolicy === 'Never' &&
        event.label === 'FoundExited' &&
        !versions.some((one) => phaseOf(one) === 'Running'),
    ),
    'a container exited twice': ran('start', (pod) => startsOf(pod) > 2),
    'a container succeeded, with restartPolicy OnFailure': ran(
      'exit',
      ({ step }, exit) => step?.restartPolicy === 'OnFailure' && numberOf(exit, 'process.exit.code') === 0,
    ),
  },
  'failures-respected': {
    'a read of a component failed': called(/^(?:Scheduler|Kubelet|ReplicaSetController) GET .* (?:429|500)$/),
    'a call to the runtime failed': called(/^Kubelet \w+ 500$/),
  },
  'writes-match-requests': RAN,
  'selector-matches': { 'a ReplicaSet listed its pods': called(/^ReplicaSetController GET \S*\/pods\b/) },
  'counts-match': RESCALED,
  'node-matches': BOUND,
  'image-matches': {
    ...RAN,
    'a deployment had pods of two revisions': wrote('pod', (pod) => isNew(pod) && otherRevisions(pod).length > 0),
  },
  'container-id-matches': { ...RAN, ...RESTARTED },
  'status-names-container': { ...RAN, ...RESTARTED },
};

/** What almost every run has. It tests these invariants too, but there is no need to steer toward it. */
const COMMON: Partial<typeof CONDITION_TABLE> = {
  settles: RAN,
  'no-lost-update': RESCALED,
  'replicas-running': REPORTED,
  'containers-match': RAN,
  'revisions-tracked': { 'a deployment got a ReplicaSet': wrote('replicaset', ({ owner }) => owner !== undefined) },
  'bound-once': BOUND,
  'no-extra-pods': {
    'a ReplicaSet was scaled while one of its pods was starting': wrote(
      'replicaset',
      (write) => isRescale(write) && childrenAt(write.object, write.at).some(isStarting),
    ),
  },
  'owned-objects-kept': REPORTED,
  'on-time': RAN,
  'pod-moves-forward': RAN,
  'containers-kept': REPORTED,
};

/** A situation that puts an invariant to the test. */
export interface Condition {
  readonly invariant: InvariantName;
  readonly name: string;
  /** Almost every run reaches it. */
  readonly isCommon?: true;
}

/** All conditions of interest, in the order of their invariants. */
export const CONDITIONS: readonly Condition[] = INVARIANTS.flatMap((invariant): Condition[] => [
  ...Object.keys(COMMON[invariant] ?? {}).map((name) => ({ invariant, name, isCommon: true as const })),
  ...Object.keys(CONDITION_TABLE[invariant]).map((name) => ({ invariant, name })),
]);

/** The conditions of these invariants that arose in the run. */
export const conditionsIn = (history: History, invariants: readonly InvariantName[]): readonly Condition[] =>
  CONDITIONS.filter(
    ({ invariant, name }) =>
      invariants.includes(invariant) && (CONDITION_TABLE[invariant][name] ?? COMMON[invariant]?.[name])?.(history),
  );
