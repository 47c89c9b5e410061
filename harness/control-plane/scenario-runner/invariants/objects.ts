/** Invariants of who may change an object, and how. */
import { desiredState, type Workload } from '../desired-state.ts';
import { DEFAULT_HISTORY_LIMIT } from './controller-status.ts';
import type { CreateStep } from '../scenario.ts';
import type { Breach, Call, History, Version } from './history.ts';
import {
  childrenAt,
  desiredOf,
  eventOf,
  hasEnded,
  isActive,
  nameOf,
  numberOf,
  phaseOf,
  versionAt,
  versionsOf,
  writerOf,
} from './versions.ts';

/** The attributes that must keep their first value, with their names for messages. */
const FIXED = [
  ['k8s.node.name', 'node'],
  ['k8s.pod.ip', 'address'],
  ['k8s.pod.start_time', 'start time'],
  ['k8s.owner.uid', 'owner'],
] as const;

/** Finds a write that takes a pod back in its life cycle. */
export function* podRegressions(history: History): Generator<Breach> {
  for (const pod of versionsOf(history, 'pod')) {
    const { before } = pod;
    // The removal of an object records no new state.
    if (before === undefined || pod.isGone) continue;
    const change = (field: string, attribute: string): Breach => ({
      message: `the ${field} of ${nameOf(pod.object)} went from ${String(before.attributes[attribute])} to ${String(pod.attributes[attribute])}`,
      events: [eventOf(before), eventOf(pod)],
    });
    const goesBack = hasEnded(before) || (phaseOf(before) === 'Running' && phaseOf(pod) === 'Pending');
    if (goesBack && phaseOf(pod) !== phaseOf(before)) yield change('phase', 'k8s.pod.phase');
    if (falls(pod, 'k8s.pod.restarts')) yield change('restart count', 'k8s.pod.restarts');
    for (const [attribute, field] of FIXED)
      if ((before.attributes[attribute] ?? pod.attributes[attribute]) !== pod.attributes[attribute])
        yield change(field, attribute);
    if (
      before.isTerminating &&
      before.attributes['k8s.node.name'] === undefined &&
      pod.request.event.label.endsWith('/binding')
    )
      yield { message: `${nameOf(pod.object)} was bound after its deletion`, events: [eventOf(before), eventOf(pod)] };
  }
}

const falls = (version: Version, attribute: string): boolean =>
  (numberOf(version, attribute) ?? Infinity) < (numberOf(version.before, attribute) ?? 0);

/** Finds a generation that does not follow the spec, and an observed generation that is ahead of it or goes back. */
export function* wrongGenerations({ versions }: History): Generator<Breach> {
  for (const version of versions) {
    const { before, object, request } = version;
    const generation = numberOf(version, 'k8s.object.generation');
    if (generation === undefined || before === undefined || version.isGone) continue;
    const observed = numberOf(version, 'k8s.object.observed_generation') ?? 0;
    const hasChanged = generation !== numberOf(before, 'k8s.object.generation');
    const isRescaled = desiredOf(version) !== desiredOf(before);
    const breach = (problem: string): Breach => ({
      message: `${nameOf(object)}: ${problem}`,
      events: [eventOf(before), request.event],
    });
    if (request.event.label.endsWith('/status') && (hasChanged || isRescaled))
      yield breach('a status update changed its spec or generation');
    else if (isRescaled && !hasChanged) yield breach(`its replicas changed, but its generation stayed ${generation}`);
    else if (observed > generation)
      yield breach(`its observedGeneration is ${observed}, but its generation only ${generation}`);
    else if (falls(version, 'k8s.object.observed_generation'))
      yield breach(`its observedGeneration went back to ${observed}`);
  }
}

/** Finds a request for one object that changed a later object of the same name. */
export function* mistakenIdentities({ versions }: History): Generator<Breach> {
  for (const version of versions) {
    const { object, request, attributes } = version;
    const [meant, actual] = [request.event.attributes, attributes].map((one) => one?.[`k8s.${object.kind}.uid`]);
    // Skip the user's requests, which contain no UID. The UID that the trace shows for them comes from the server's
    // cache, so it does not say which object was meant.
    if (meant !== undefined && actual !== undefined && meant !== actual && writerOf(version) !== 'User')
      yield {
        message: `${writerOf(version)} sent ${request.event.label} for an earlier ${nameOf(object)}, and it changed the new one`,
        events: [eventOf(object.versions[0]), request.event],
      };
  }
}

/** Finds a deletion by a component that has no reason for it. */
export function* wrongDeletions(history: History): Generator<Breach> {
  for (const version of history.versions) {
    const { before, object, request } = version;
    if (before === undefined || before.isTerminating || !(version.isTerminating || version.isGone)) continue;
    const objection = objectionTo(version);
    if (objection !== undefined)
      yield {
        message: `${writerOf(version)} deleted ${nameOf(object)}, although ${objection}`,
        events: [eventOf(before), request.event],
      };
  }
}

const limitOf = ({ revisionHistoryLimit = DEFAULT_HISTORY_LIMIT }: CreateStep): number => revisionHistoryLimit;

function objectionTo(deletion: Version): string | undefined {
  const { owner, object, at, request } = deletion;
  switch (writerOf(deletion)) {
    case 'GarbageCollector':
      if (owner === undefined) return object.step?.name === object.name ? 'it has no owner' : undefined;
      return versionAt(owner, at)?.isGone === false && versionAt(owner, at)?.isTerminating === false
        ? `${nameOf(owner)} exists`
        : undefined;
    case 'ReplicaSetController': {
      // A Deployment may own its pods directly.
      const named = ['replicaset', 'deployment'].find(
        (kind) => request.event.attributes?.[`k8s.${kind}.name`] !== undefined,
      );
      return object.kind === 'pod' && owner === undefined && named === undefined ? 'it has no owner' : undefined;
    }
    case 'DeploymentController':
      if (
        object.kind === 'replicaset' &&
        owner?.step !== undefined &&
        childrenAt(owner, at).length <= limitOf(owner.step)
      )
        return `it is within the revisionHistoryLimit: ${childrenAt(owner, at).length} old ReplicaSets, of ${limitOf(owner.step)} to keep`;
      return object.kind === 'replicaset' &&
        ((desiredOf(deletion.before) ?? 0) > 0 || childrenAt(object, at).some(isActive))
        ? `it still has replicas: ${String(desiredOf(deletion.before))} desired, ${childrenAt(object, at).filter(isActive).length} existing`
        : undefined;
    case 'Kubelet':
    case 'Scheduler':
      return object.kind === 'pod' ? 'no client had asked for that' : undefined;
    default:
      return undefined;
  }
}

/** Finds a pod with two successful bindings. It needs only the requests, so it also finds one that was not stored. */
export function* repeatedBindings({ calls }: History): Generator<Breach> {
  const first = new Map<string, Call>();
  for (const call of calls.filter(({ succeeded }) => succeeded)) {
    const created = /^POST .*\/pods$/.test(call.event.label) ? call.attributes['k8s.pod.name'] : undefined;
    if (created !== undefined) first.delete(`${created} (uid unknown)`);
    const name = /^POST .*\/pods\/([^/]+)\/binding$/.exec(call.event.label)?.[1];
    if (name === undefined) continue;
    const pod = `${name} (uid ${call.event.attributes?.['k8s.pod.uid'] ?? 'unknown'})`;
    if (first.has(pod)) yield { message: `pod ${pod} was bound twice`, events: [first.get(pod)?.event, call.event] };
    else first.set(pod, call);
  }
}

/** Finds a ReplicaSet that creates more pods in all than the steps call for. It needs no attribute but the ReplicaSet's name. */
export function* extraPods({ steps, calls }: History): Generator<Breach> {
  // A controller may legitimately replace pods that the garbage collector removes after their owner's deletion.
  const isKept = ({ name }: Workload): boolean => !steps.some((step) => step.do === 'delete' && step.name === name);
  // Deployments are not checked, because the number of pods that a rolling update creates depends on its timing.
  for (const { name, creationsMax } of desiredState(steps).filter((one) => one.kind === 'replicaset' && isKept(one))) {
    // Allow one more creation per pod that the ReplicaSet may adopt: the adopted pod may displace another, then end,
    // and need a replacement.
    const needed = creationsMax + steps.filter((step) => step.do === 'create' && step.app === name).length;
    const creations = calls.filter(
      ({ succeeded, event }) =>
        succeeded && event.attributes?.['k8s.replicaset.name'] === name && /^POST .*\/pods$/.test(event.label),
    );
    if (creations.length > needed)
      yield {
        message: `replicaset ${name} created ${creations.length} pods, but needed at most ${needed}`,
        events: [creations[needed]?.event],
      };
  }
}
