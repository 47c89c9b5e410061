import type { Trace, TraceEvent } from '../trace/index.ts';
import { COUNTER, desiredState, type Workload } from './desired-state.ts';
import type { BrokenInvariant } from './invariant-table.ts';
import type { Kind, Step } from './scenario.ts';
import type { RunningContainer } from './types.ts';
import { fieldAt } from './user-client.ts';

/** The state of a cluster, as its API returns it. */
export interface Snapshot {
  readonly objects: Readonly<Record<Kind, readonly unknown[]>>;
  readonly images: readonly [string, string];
  /** Undefined if the system cannot list its containers. */
  readonly containers: readonly RunningContainer[] | undefined;
}

/** Compares a settled cluster with what the steps asked for. */
export function checkState(steps: readonly Step[], snapshot: Snapshot): readonly BrokenInvariant[] {
  const workloads = desiredState(steps);
  const live = workloads.filter(({ isDeleted }) => !isDeleted);
  return [
    ...broken(
      'no-lost-update',
      live.flatMap((workload) => lostUpdates(workload, snapshot)),
    ),
    ...broken(
      'replicas-running',
      live.flatMap((workload) => wrongReplicas(workload, snapshot)),
    ),
    ...broken('no-orphans', orphans(workloads, snapshot)),
    ...broken('containers-match', wrongContainers(snapshot)),
  ];
}

/** Finds mistakes that the cluster later repaired, which only its trace still has. */
export function checkHistory(steps: readonly Step[], trace: Trace): readonly BrokenInvariant[] {
  const requests = successfulRequests(trace);
  // A controller may legitimately replace pods that the garbage collector removes after their owner's deletion.
  const kept = desiredState(steps).filter(
    ({ name }) => !steps.some((step) => step.do === 'delete' && step.name === name),
  );
  return [
    ...broken('bound-once', repeatedBindings(requests)),
    ...broken(
      'no-extra-pods',
      kept.flatMap((workload) => extraPods(workload, requests)),
    ),
    ...broken(
      'owned-objects-kept',
      kept.flatMap((workload) => wronglyCollected(workload, requests)),
    ),
  ];
}

function broken(invariant: BrokenInvariant['invariant'], [first, ...others]: readonly string[]): BrokenInvariant[] {
  if (first === undefined) return [];
  return [{ invariant, message: others.length === 0 ? first : `${first} (and ${others.length} more)` }];
}

const nameOf = (object: unknown): string => String(fieldAt(object, 'metadata', 'name'));
const appOf = (object: unknown): unknown => fieldAt(object, 'metadata', 'labels', 'app');
const imageOf = (pod: unknown): unknown => fieldAt(pod, 'spec', 'containers', 0, 'image');
const isRunning = (pod: unknown): boolean =>
  fieldAt(pod, 'status', 'phase') === 'Running' && fieldAt(pod, 'metadata', 'deletionTimestamp') === undefined;

function lostUpdates({ kind, name, replicas, image, counter }: Workload, { objects, images }: Snapshot): string[] {
  const object = objects[kind].find((one) => nameOf(one) === name);
  if (object === undefined) return [`${kind} ${name} was created but does not exist`];
  const compare = (field: string, actual: unknown, expected: string | number): string[] =>
    actual === expected
      ? []
      : [`${kind} ${name} has ${field} ${String(actual)}, but the acknowledged writes give ${expected}`];
  const counted = compare('counter', Number(fieldAt(object, 'metadata', 'annotations', COUNTER) ?? 0), counter);
  if (kind === 'pod') return counted;
  return [
    ...counted,
    ...compare('replicas', fieldAt(object, 'spec', 'replicas'), replicas),
    ...compare('image', imageOf(fieldAt(object, 'spec', 'template')), images[image]),
  ];
}

function wrongReplicas({ kind, name, replicas, image }: Workload, { objects, images }: Snapshot): string[] {
  const pods = objects.pod.filter((pod) => appOf(pod) === name);
  const running = pods.filter((pod) => isRunning(pod) && imageOf(pod) === images[image]).length;
  if (pods.length === replicas && running === replicas) return [];
  return [`${kind} ${name}: ${replicas} desired, ${pods.length} existing, ${running} running the current image`];
}

function orphans(workloads: readonly Workload[], { objects }: Snapshot): string[] {
  const deleted = new Set<unknown>(workloads.map(({ name }) => name));
  for (const { name, isDeleted } of workloads) if (!isDeleted) deleted.delete(name);
  const owners = new Set([...objects.deployment, ...objects.replicaset].map((one) => fieldAt(one, 'metadata', 'uid')));
  const isOrphan = (object: unknown): boolean => {
    const owner = fieldAt(object, 'metadata', 'ownerReferences', 0, 'uid');
    return deleted.has(appOf(object)) || (owner !== undefined && !owners.has(owner));
  };
  return Object.entries(objects).flatMap(([kind, list]) =>
    list
      .filter(isOrphan)
      .map((object) => `${kind} ${nameOf(object)} still exists, although it or its owner was deleted`),
  );
}

function wrongContainers({ objects, containers }: Snapshot): string[] {
  if (containers === undefined) return [];
  const locate = (pod: unknown): string => `${nameOf(pod)} on ${String(fieldAt(pod, 'spec', 'nodeName'))}`;
  const expected = new Set(objects.pod.filter(isRunning).map(locate));
  const actual = countEach(containers.map(({ pod, node }) => `${pod} on ${node}`));
  return [...new Set([...expected, ...actual.keys()])].flatMap((pod) => {
    const [found, wanted] = [actual.get(pod) ?? 0, expected.has(pod) ? 1 : 0];
    return found === wanted ? [] : [`running containers of pod ${pod}: expected ${wanted}, found ${found}`];
  });
}

function successfulRequests({ events }: Trace): readonly TraceEvent[] {
  const succeeded = new Set<string | undefined>();
  for (const {
    event: { replyTo, status = 0 },
  } of events)
    if (replyTo !== undefined && status >= 200 && status < 300) succeeded.add(replyTo);
  return events.map(({ event }) => event).filter(({ id }) => succeeded.has(id));
}

function repeatedBindings(requests: readonly TraceEvent[]): string[] {
  const pods = requests.flatMap(({ label, attributes }) => {
    const name = /^POST .*\/pods\/([^/]+)\/binding$/.exec(label)?.[1];
    return name === undefined ? [] : [`${name} (uid ${attributes?.['k8s.pod.uid'] ?? 'unknown'})`];
  });
  return [...countEach(pods)].flatMap(([pod, count]) => (count > 1 ? [`pod ${pod} was bound ${count} times`] : []));
}

const isAbout = ({ attributes }: TraceEvent, { kind, name }: Workload): boolean =>
  attributes?.[`k8s.${kind}.name`] === name;

function extraPods(workload: Workload, requests: readonly TraceEvent[]): string[] {
  // How many pods a rolling update creates depends on its timing.
  if (workload.kind !== 'replicaset') return [];
  const { length } = requests.filter((request) => isAbout(request, workload) && /^POST .*\/pods$/.test(request.label));
  return length > workload.creationsMax
    ? [`replicaset ${workload.name} created ${length} pods, but needed at most ${workload.creationsMax}`]
    : [];
}

function wronglyCollected(workload: Workload, requests: readonly TraceEvent[]): string[] {
  return requests
    .filter(
      (request) =>
        request.from === 'GarbageCollector' && request.label.startsWith('DELETE ') && isAbout(request, workload),
    )
    .map(({ label }) => `the garbage collector sent ${label}, although ${workload.kind} ${workload.name} exists`);
}

function countEach(values: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return counts;
}
