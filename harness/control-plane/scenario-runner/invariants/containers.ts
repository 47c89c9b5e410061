/** Invariants on how a kubelet manages containers and reports their status. */
import type { TraceEvent } from '../../../core/trace/index.ts';
import type { Breach, ClusterObject, ContainerAction, History } from './history.ts';
import { DEFAULT_GRACE_SECONDS } from './time-bounds.ts';
import {
  eventOf,
  hasEnded,
  isActive,
  isReady,
  nameOf,
  numberOf,
  objectsOf,
  phaseOf,
  versionAt,
  versionsOf,
  writerOf,
} from './versions.ts';

/** The back-off before a container's second restart. The first restart is immediate. */
const BACKOFF_MS = 10_000;

function* actionsOf(history: History): Generator<readonly [ClusterObject, ContainerAction]> {
  for (const pod of objectsOf(history, 'pod')) for (const action of pod.actions) yield [pod, action];
}

const before = ({ actions }: ClusterObject, action: ContainerAction['action'], at: number): ContainerAction[] =>
  actions.filter((one) => one.action === action && one.at < at);

/** Finds a running container that is stopped or removed although its pod was not deleted. */
export function* killedContainers(history: History): Generator<Breach> {
  for (const [pod, { action, endsIt, running, at, event }] of actionsOf(history))
    if (endsIt && action !== 'exit' && isActive(versionAt(pod, at)))
      yield {
        message: `the kubelet sent ${event.label} for the running container of ${nameOf(pod)}, which was not deleted`,
        events: [running?.event, event],
      };
}

/**
 * Tells whether a stop was sent before the kubelet received the watch event of the pod's deletion. Such a stop has another
 * cause, such as a changed image, and cannot know the deletion's grace period.
 */
function stopsBeforeNotice({ events }: History): (action: ContainerAction) => boolean {
  const notices = events.filter(({ to, attributes }) => to === 'Kubelet' && attributes?.['k8s.deletion.started']);
  const firsts = new Map(notices.toReversed().map((notice) => [notice.attributes?.['k8s.pod.uid'], notice]));
  firsts.delete(undefined);
  return ({ action, event, attributes }) =>
    action === 'stop' && event.seq < (firsts.get(attributes['k8s.pod.uid'])?.receivedSeq ?? -Infinity);
}

/** Finds a deletion that does not give a running container its grace period. */
export function* ungracefulDeletions(history: History): Generator<Breach> {
  const mayForce = !history.hasScenario || history.steps.some((step) => 'force' in step);
  const isBeforeNotice = stopsBeforeNotice(history);
  for (const pod of objectsOf(history, 'pod')) {
    const marked = pod.versions.find(({ isTerminating }) => isTerminating);
    const removal = pod.versions.find(({ isGone }) => isGone);
    const actions = pod.actions.filter(({ at }) => at < (removal?.at ?? Infinity));
    // Without a scenario, any grace period that the pod was marked with is right.
    const wanted = history.hasScenario
      ? [pod.step?.graceSeconds ?? DEFAULT_GRACE_SECONDS]
      : pod.versions.flatMap((one) => numberOf(one, 'k8s.deletion.grace_seconds') ?? []);
    const endings = actions.filter(({ at, endsIt }) => endsIt && at > (marked?.at ?? Infinity));
    for (const action of endings.filter((one) => !isBeforeNotice(one))) {
      const given = action.action === 'remove' ? 0 : numberOf(action, 'k8s.deletion.grace_seconds');
      if (action.action !== 'exit' && given !== undefined && wanted.length > 0 && !wanted.includes(given))
        yield {
          message: `${action.event.label} gave the running container of ${nameOf(pod)} ${given} s to stop, but its grace period is ${wanted[0] ?? ''} s`,
          events: [eventOf(marked), action.event],
        };
    }
    const last = actions.at(-1);
    const running = last?.action === 'start' ? last : last?.endsIt === true ? undefined : last?.running;
    if (removal === undefined || mayBeRemovedAtOnce(pod)) continue;
    if (running !== undefined && !(mayForce && writerOf(removal) === 'User'))
      yield {
        message: `${writerOf(removal)} removed ${nameOf(pod)} while its container was running; no StopContainer came first`,
        events: [running.event, eventOf(removal)],
      };
  }
}

/**
 * A pod that has ended is removed at once, even if its kubelet has not learned of its end. But the final phase that a
 * kubelet reports during a deletion must follow the stop, and so excuses nothing.
 */
function mayBeRemovedAtOnce({ versions }: ClusterObject): boolean {
  const end = versions.find((one) => hasEnded(one) && !one.isGone);
  return end !== undefined && !(end.isTerminating && writerOf(end) === 'Kubelet');
}

/** Finds a second running container of a pod, one of a pod that has ended, and one on a node that the pod is not bound to. */
export function* misplacedContainers(history: History): Generator<Breach> {
  for (const [pod, { action, running, at, event, attributes }] of actionsOf(history)) {
    if (action !== 'start') continue;
    const [node, bound] = [attributes, versionAt(pod, at)?.attributes].map((one) => one?.['k8s.node.name']);
    if (running !== undefined)
      yield {
        message: `${nameOf(pod)} should run one container, but ${describe(attributes)} was started while ${describe(running.attributes)} still ran`,
        events: [running.event, event],
      };
    else if (hasEnded(versionAt(pod, at)))
      yield {
        message: `a container of ${nameOf(pod)} was started, but none may run in the phase ${phaseOf(versionAt(pod, at))}`,
        events: [eventOf(pod.versions.find(hasEnded)), event],
      };
    else if (node !== undefined && bound !== undefined && node !== bound)
      yield {
        message: `${nameOf(pod)} is bound to ${bound} and should run there, but was started on ${node}`,
        events: [event],
      };
  }
}

const describe = ({ 'container.id': id, 'k8s.node.name': node }: ContainerAction['attributes']): string =>
  `${id === undefined ? 'a container' : `the container ${id}`}${node === undefined ? '' : ` on ${node}`}`;

/** Finds a restart that the pod's policy forbids, or that skips the back-off. */
export function* wrongRestarts(history: History): Generator<Breach> {
  for (const [pod, { action, at, event }] of actionsOf(history)) {
    const exit = action === 'start' ? before(pod, 'exit', at).at(-1) : undefined;
    if (exit === undefined) continue;
    const code = numberOf(exit, 'process.exit.code');
    const first = before(pod, 'start', at).at(-2);
    const elapsedMs = (event.time ?? Infinity) - (first?.event.time ?? -Infinity);
    if (code !== undefined && !mustRestart(pod, code))
      yield {
        message: `${nameOf(pod)} has restartPolicy ${pod.step?.restartPolicy ?? ''}, but was restarted after exit code ${code}`,
        events: [exit.event, event],
      };
    else if (first !== undefined && elapsedMs < BACKOFF_MS && kubeletStarts(history, first.at, at) === 0)
      yield {
        message: `the container of ${nameOf(pod)} was started 3 times in ${Math.round(elapsedMs)} ms, without a back-off of ${BACKOFF_MS / 1000} s`,
        events: [first.event, exit.event, event],
      };
  }
}

function mustRestart({ step }: ClusterObject, exitCode: number): boolean {
  const policy = step?.restartPolicy ?? 'Always';
  return policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0);
}

/**
 * Counts the kubelet's own restarts between two trace positions, by its `ListContainers` calls. A restarted kubelet
 * forgets its back-offs, and the container restarts that it has not reported yet.
 */
const kubeletStarts = (history: History, from: number, to: number): number =>
  history.kubeletStarts.filter((at) => at > from && at < to).length;

/** Finds a status that the pod's container does not justify. */
export function* untrueStatuses(history: History): Generator<Breach> {
  for (const write of versionsOf(history, 'pod').filter((one) => writerOf(one) === 'Kubelet' && !one.isGone)) {
    const { object: pod, request } = write;
    const starts = before(pod, 'start', request.at);
    const exit = before(pod, 'exit', request.at).at(-1);
    const [phase, code] = [phaseOf(write), numberOf(exit, 'process.exit.code')];
    const restarts = numberOf(write, 'k8s.pod.restarts') ?? starts.length - 1;
    const unreported = starts.length - 1 - restarts;
    const report = (claim: string, event = starts.at(-1)?.event): Breach => ({
      message: `${nameOf(pod)} was reported ${claim}`,
      events: [event, request.event],
    });
    if ((phase === 'Running' || isReady(write)) && starts.length === 0)
      yield report('running before its container was started');
    else if (
      hasEnded(write) &&
      isActive(write.before) &&
      code !== undefined &&
      ((history.hasScenario && mustRestart(pod, code)) || (code === 0) !== (phase === 'Succeeded'))
    )
      yield report(
        `${phase} after exit code ${code}${history.hasScenario ? `, with restartPolicy ${pod.step?.restartPolicy ?? 'Always'}` : ''}`,
        exit?.event,
      );
    else if (
      isReady(write) &&
      unreported !== 0 &&
      (unreported < 0 || unreported > kubeletStarts(history, starts[0]?.at ?? 0, request.at))
    )
      yield report(`with ${restarts} restarts, but its container had been started ${starts.length} times`);
  }
  yield* unreportedExits(history);
}

/**
 * Finds a pod that is still reported as ready for most of the back-off after its container exited, although its kubelet
 * was running and could reach the API server.
 */
function* unreportedExits(history: History): Generator<Breach> {
  for (const [pod, { action, at, event }] of actionsOf(history)) {
    const exit = action === 'start' ? before(pod, 'exit', at).at(-1) : undefined;
    const status = versionAt(pod, at);
    if (exit === undefined || idleMs(history, exit, event) < BACKOFF_MS / 2) continue;
    if (status?.attributes['k8s.pod.ready'] !== true || !isActive(status) || kubeletStarts(history, exit.at, at) > 0)
      continue;
    if (!history.events.slice(exit.at, at).some(hindersKubelet))
      yield {
        message: `${nameOf(pod)} stayed ready while its container was not running, for ${Math.round(idleMs(history, exit, event) / 1000)} s`,
        events: [exit.event, event],
      };
  }
}

/** For how long the scenario pauses the kubelets. The trace does not show a pause. */
function pausedMs(steps: History['steps']): number {
  const isPausedAt = (index: number): boolean =>
    steps.slice(0, index).findLast((step) => 'component' in step && step.do !== 'fault' && step.component === 'kubelet')
      ?.do === 'pause';
  return steps.reduce((sum, step, index) => (step.do === 'wait' && isPausedAt(index) ? sum + step.ms : sum), 0);
}

/**
 * The least time from an exit to the next start in which the kubelet was not paused, and waited neither for the
 * runtime nor for a call about that pod. A kubelet may handle its pods one at a time.
 */
function idleMs({ calls, steps }: History, exit: ContainerAction, { time: to = 0 }: TraceEvent): number {
  const from = exit.event.time ?? 0;
  const isAboutPod = ({ attributes }: TraceEvent): boolean =>
    attributes?.['k8s.pod.name'] === exit.attributes['k8s.pod.name'];
  return calls
    .filter(({ event }) => event.from === 'Kubelet' && (event.to === 'Docker' || isAboutPod(event)))
    .map(({ event, reply }) => Math.min(to, reply?.receivedTime ?? reply?.time ?? 0) - Math.max(from, event.time ?? 0))
    .reduce((left, waitedMs) => left - Math.max(0, waitedMs), to - from - pausedMs(steps));
}

const hindersKubelet = ({ to, label, status = 0 }: TraceEvent): boolean =>
  to === 'Kubelet' && (status >= 400 || label === 'ConnectionFailed');

/** Whether the event excuses a late or wrong status of any pod, whatever object it is about. */
export const excusesKubelet = (event: TraceEvent): boolean => event.label === 'ListContainers' || hindersKubelet(event);
