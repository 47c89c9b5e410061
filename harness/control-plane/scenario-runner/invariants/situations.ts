/** Recognizes situations in the history of a run. `conditions.ts` says which invariant each one puts to the test. */
import type { CreateStep, Disruption, Step } from '../scenario.ts';
import type { ClusterObject, ContainerAction, History, Version } from './history.ts';
import { childrenAt, hasEnded, isActive, objectsOf, versionAt, versionsOf, writerOf } from './versions.ts';

/** Whether a situation arose in the run. */
export type Situation = (history: History) => boolean;
type WriteTest = (write: Version, history: History) => boolean;

export const did =
  (verb: Step['do']): Situation =>
  ({ steps }) =>
    steps.some((step) => step.do === verb);

/** An event whose `SENDER LABEL` matches. */
export const sent =
  (pattern: RegExp): Situation =>
  ({ events }) =>
    events.some(({ from, label }) => pattern.test(`${from} ${label}`));

/** A call whose `SENDER LABEL STATUS` matches. */
export const called =
  (pattern: RegExp): Situation =>
  ({ calls }) =>
    calls.some(({ event, reply }) => pattern.test(`${event.from} ${event.label} ${reply?.status ?? ''}`));

/** A component could not tell whether its POST to this path took effect. */
export const lostReply =
  (path: RegExp): Situation =>
  ({ events }) =>
    events.some(
      ({ label, attributes = {} }) =>
        label === 'ConnectionFailed' &&
        attributes['http.request.method'] === 'POST' &&
        path.test(String(attributes['url.path'])),
    );

/** The age from which a cache counts as stale. */
const STALE_MS = 10_000;

/** A component wrote while a watch event that its process should have had long before was still in flight. */
export const actedWhileStale =
  (watcher: string, writer: string): Situation =>
  ({ events, versions }) => {
    const writeTimes = versions.flatMap(({ object, request: { event } }) =>
      event.from === writer && object.kind !== 'node' ? (event.time ?? []) : [],
    );
    return events.some(
      ({ to, kind, time = Infinity, receivedTime = -Infinity }) =>
        to === watcher && kind === 'async' && writeTimes.some((at) => at > time + STALE_MS && at < receivedTime),
    );
  };

export const wrote =
  (kind: ClusterObject['kind'], test: WriteTest): Situation =>
  (history) =>
    versionsOf(history, kind).some((write) => test(write, history));

export const ran =
  (wanted: ContainerAction['action'], test: (pod: ClusterObject, action: ContainerAction) => boolean): Situation =>
  (history) =>
    objectsOf(history, 'pod').some((pod) => pod.actions.some((one) => one.action === wanted && test(pod, one)));

export const startsOf = ({ actions }: ClusterObject): number =>
  actions.filter(({ action }) => action === 'start').length;

export const isBinding = ({ request }: Version): boolean => request.event.label.endsWith('/binding');
export const isDeletion = ({ before, isGone, isTerminating }: Version): boolean =>
  before?.isTerminating === false && (isGone || isTerminating);
export const isAdoption = ({ before, owner }: Version): boolean =>
  before !== undefined && before.owner === undefined && owner !== undefined;

/** Whether the pod has no node, and the scheduler has reported that none has room. */
export function isWaiting(pod: Version | undefined): boolean {
  if (pod === undefined || !isActive(pod) || pod.attributes['k8s.node.name'] !== undefined) return false;
  return pod.object.versions.some((one) => one.at <= pod.at && writerOf(one) === 'Scheduler');
}

/** A waiting pod was bound to a node after this change to the node, or to a pod on it. */
export const boundAfter = (kind: 'node' | 'pod', isChange: (write: Version) => boolean): Situation =>
  wrote('pod', (binding, history) => {
    const { before, at, attributes } = binding;
    if (before === undefined || !isBinding(binding) || !isWaiting(before)) return false;
    const isOnNode = (write: Version): boolean => write.attributes['k8s.node.name'] === attributes['k8s.node.name'];
    return versionsOf(history, kind).some((one) => one.at > before.at && one.at < at && isOnNode(one) && isChange(one));
  });

/** The object of the same name that this one replaced. */
export const predecessorOf = (object: ClusterObject, { objects }: History): ClusterObject | undefined =>
  objects.slice(0, objects.indexOf(object)).findLast(({ kind, name }) => kind === object.kind && name === object.name);

/** The component first learned of the object by listing, and so missed its watch events. */
export const wasListed = ({ kind, name, versions }: ClusterObject, by: string, { events }: History): boolean =>
  events
    .slice(versions[0]?.at)
    .some(
      ({ from, label, attributes }) =>
        from === by && label === 'FoundByList' && attributes?.[`k8s.${kind}.name`] === name,
    );

/** The ReplicaSets of the pod's deployment other than its own, at this write. */
export function otherRevisions({ owner, at }: Version): readonly Version[] {
  const deployment = owner?.versions[0]?.owner;
  return deployment === undefined ? [] : childrenAt(deployment, at).filter(({ object }) => object !== owner);
}

export const strategyOf = ({ step }: ClusterObject): CreateStep['strategy'] =>
  step?.kind === 'deployment' ? (step.strategy ?? 'RollingUpdate') : undefined;

const isSetTo =
  (phase: string, hasRun = true) =>
  (write: Version): boolean =>
    writerOf(write) === 'User' &&
    isActive(write.before) &&
    write.attributes['k8s.pod.phase'] === phase &&
    (write.before?.attributes['k8s.pod.phase'] === 'Running') === hasRun;

const isEviction = (write: Version): boolean =>
  writerOf(write) === 'User' && isDeletion(write) && write.before?.attributes['k8s.pod.phase'] === 'Running';

/** The ways in which a workload's pod ends or stops serving, with the write that shows each. */
const ENDINGS: Readonly<Record<Disruption | 'eviction' | 'force' | 'crash', readonly [string, WriteTest]>> = {
  'node-pressure': ['failed while it ran', isSetTo('Failed')],
  shutdown: ['succeeded', isSetTo('Succeeded')],
  rejection: ['failed before it ran', isSetTo('Failed', false)],
  'lost-contact': ['became Unknown', isSetTo('Unknown')],
  eviction: ['was evicted', (write) => isEviction(write) && !write.isGone],
  force: ['was deleted by force', (write) => isEviction(write) && write.isGone],
  crash: ['crashed', (write) => write.attributes['k8s.pod.restarts'] === 1 && !hasEnded(write)],
};

/** Whether a pod of another revision was created after this write. */
const isRolledOver = ({ owner, at }: Version): boolean =>
  [...(owner?.versions[0]?.owner?.children ?? [])].some(
    (other) => other !== owner && [...other.children].some(({ versions }) => (versions[0]?.at ?? 0) > at),
  );

const CIRCUMSTANCES = {
  RollingUpdate: [
    'before a rolling update',
    (write) => strategyOf(write.object) === 'RollingUpdate' && isRolledOver(write),
  ],
  Recreate: ['before a Recreate rollout', (write) => strategyOf(write.object) === 'Recreate' && isRolledOver(write)],
  full: [
    'while another waited for room',
    ({ at }, history) => objectsOf(history, 'pod').some((pod) => isWaiting(versionAt(pod, at))),
  ],
} as const satisfies Record<string, readonly [string, WriteTest]>;

/** Each way of ending in this circumstance, by name. */
export function endings(circumstance: keyof typeof CIRCUMSTANCES): Record<string, Situation> {
  const [when, isThen] = CIRCUMSTANCES[circumstance];
  return Object.fromEntries(
    Object.values(ENDINGS).map(([how, isEnding]) => [
      `a workload's pod ${how} ${when}`,
      wrote('pod', (write, history) => write.owner !== undefined && isEnding(write, history) && isThen(write, history)),
    ]),
  );
}
