/** Compares each value that a diagram's label mentions, such as an ID or a selector, with where it came from. */
import type { Attribute, TraceEvent } from '../../../core/trace/index.ts';
import type { Evidence } from '../evidence.ts';
import type { InvariantName } from '../invariant-table.ts';
import type { Breach, Call, ClusterObject, History, Version } from './history.ts';
import { desiredOf, eventOf, isReady, nameOf, objectsOf, versionAt, versionsOf, writerOf } from './versions.ts';

/** One use of a value. It cannot be checked if the trace lacks the value or its source. */
interface Comparison {
  /** Who used the value, and for what: `Kubelet sent StartContainer for container`. */
  readonly use: string;
  readonly value: Attribute | undefined;
  /** Where it should come from: `CreateContainer returned`. */
  readonly origin: string;
  readonly allowed: readonly (Attribute | undefined)[];
  readonly events: readonly (TraceEvent | undefined)[];
}

/** Each kind of use, with the invariant that checks it and what the trace must record for it. */
const COMPARISONS: readonly (readonly [InvariantName, needs: string, (history: History) => Iterable<Comparison>])[] = [
  ['writes-match-requests', 'calls to Etcd with a parent', storeWrites],
  ['selector-matches', 'labelSelector in the label or url.query', selectors],
  ['counts-match', "the controller's k8s.replicas.desired", desiredCounts],
  ['node-matches', 'k8s.node.name on bindings and their writes', storedNodes],
  ['node-matches', 'the creation of the nodes', chosenNodes],
  ['node-matches', 'k8s.node.name on runtime calls or watch events', runningNodes],
  ['image-matches', 'container.image.name on runtime calls and writes of a pod', containerImages],
  ['image-matches', 'container.image.name on writes of a pod and its ReplicaSet', podImages],
  ['container-id-matches', 'container.id on runtime calls', containerIds],
  ['status-names-container', 'container.id on StartContainer and writes of a pod', reportedContainers],
];

/** The invariants that compare values. */
export const VALUE_INVARIANTS: readonly InvariantName[] = [...new Set(COMPARISONS.map(([invariant]) => invariant))];

const SOURCES_MAX = 10;

/** What the trace must record for each of the invariant's comparisons. */
export const needsOfComparisons = (invariant: InvariantName): readonly string[] =>
  COMPARISONS.filter(([name]) => name === invariant).map(([, needs]) => needs);

/** Finds the wrong values. Notes in `evidence` whether each use has both its value and its source. */
export function* wrongValues(history: History, invariant: InvariantName, evidence: Evidence): Generator<Breach> {
  for (const [, needs, usesOf] of COMPARISONS.filter(([name]) => name === invariant))
    for (const comparison of usesOf(history)) {
      const { value, allowed, events } = comparison;
      const isKnown = value !== undefined && allowed.some((one) => one !== undefined);
      evidence.expect(needs, isKnown);
      if (isKnown && !allowed.some((one) => one?.toString() === String(value)))
        yield { message: describe(comparison), events };
    }
}

function describe({ use, value, origin, allowed }: Comparison): string {
  const sources = [...new Set(allowed.flatMap((one) => one?.toString() ?? []))];
  return `${use} ${value === '' ? '""' : String(value)}, but ${origin} ${sources.slice(-SOURCES_MAX).join(', ')}`;
}

/** The object of this kind that each event is about, at the event's index in the trace. */
function finderOf(history: History, kind: ClusterObject['kind']) {
  const byName = Map.groupBy(objectsOf(history, kind), ({ name }): unknown => name);
  const [nameAttribute, uidAttribute] = [`k8s.${kind}.name`, `k8s.${kind}.uid`];
  return ({ attributes = {} }: TraceEvent, at: number): ClusterObject | undefined => {
    const uid = attributes[uidAttribute];
    return byName
      .get(attributes[nameAttribute])
      ?.findLast(
        ({ versions: [first] }) =>
          first &&
          first.at <= at &&
          (uid ?? first.attributes[uidAttribute]) === (first.attributes[uidAttribute] ?? uid),
      );
  };
}

/** The calls whose label matches, each with the object that it is about. */
function callsAbout(history: History, kind: ClusterObject['kind'], label: RegExp): (readonly [Call, ClusterObject])[] {
  const find = finderOf(history, kind);
  return history.calls.flatMap((call) => {
    const object = label.test(call.event.label) ? find(call.event, call.at) : undefined;
    return object === undefined ? [] : [[call, object] as const];
  });
}

const OBJECT_PATH = /\/namespaces\/([^/]+)\/(pods|replicasets|deployments)(?:\/([^/?]+))?/;

/** A write goes to the key of the object in the request's path, and stores the phase that a status update reports. */
function* storeWrites({ versions, events }: History): Generator<Comparison> {
  for (const version of versions) {
    const { at, request, attributes, object } = version;
    const [write, { label, from }] = [events[at], request.event];
    const [, namespace, resource, name = request.attributes[`k8s.${object.kind}.name`]] = OBJECT_PATH.exec(label) ?? [];
    if (write === undefined || object.kind === 'node') continue;
    const isLinked = write !== request.event && resource !== undefined;
    const shared = { origin: `${from}'s ${label} has`, events: [request.event, write] };
    const key = write.label.replace(/^.*? \/registry\/(?:apps\/)?/, '');
    yield {
      use: `${write.from} wrote to`,
      value: key,
      allowed: isLinked ? [`${resource}/${namespace}/${name ?? object.name}`] : [],
      ...shared,
    };
    const phase = request.event.attributes?.['k8s.pod.phase'];
    if (isLinked && from === 'Kubelet' && label.endsWith('/status') && !mayLeavePhase(version, phase))
      yield { use: `${write.from} stored the phase`, value: attributes['k8s.pod.phase'], allowed: [phase], ...shared };
  }
}

/**
 * A patch that leaves the phase alone is recorded with the last phase that its sender or a cache saw. That may be any
 * phase that the pod has had, such as Unknown just after the pod is Running again.
 */
function mayLeavePhase({ object, at, attributes }: Version, recorded: Attribute | undefined): boolean {
  if (recorded === 'Pending') return true;
  const earlier = object.versions.filter((one) => one.at < at).map((one) => one.attributes['k8s.pod.phase']);
  return recorded !== undefined && earlier.includes(recorded) && attributes['k8s.pod.phase'] === earlier.at(-1);
}

function* selectors(history: History): Generator<Comparison> {
  // If the trace records any query, a request without one has no selector.
  const hasQueries = history.calls.some(
    ({ event, attributes }) => 'url.query' in attributes || event.label.includes('?'),
  );
  for (const [{ event }, replicaSet] of callsAbout(history, 'replicaset', /^GET \S*\/pods(?:\?|$)/)) {
    if (event.from !== 'ReplicaSetController') continue;
    const query = new URLSearchParams(String(event.attributes?.['url.query'] ?? event.label.split('?')[1] ?? ''));
    // A deployment adds the hash of its template, which the scenario does not know.
    const terms = (query.get('labelSelector') ?? (hasQueries ? '' : undefined))
      ?.split(',')
      .map((term) => term.replace(/\s*(?:==?|\sin\s*\()\s*([^)]*)\)?/, '=$1').trim())
      .filter((term) => replicaSet.step?.kind !== 'deployment' || !term.startsWith('pod-template-hash='));
    yield {
      use: `${event.from} listed pods with the selector`,
      value: terms?.join(),
      origin: `${nameOf(replicaSet)} selects`,
      allowed: [replicaSet.step && `app=${replicaSet.step.name}`],
      events: [eventOf(replicaSet.versions[0]), event],
    };
  }
}

/** The controller may act on an earlier replica count, but not on one that the ReplicaSet never had. */
function* desiredCounts(history: History): Generator<Comparison> {
  const changes = versionsOf(history, 'replicaset').filter((one) => desiredOf(one) !== desiredOf(one.before));
  const byName = Map.groupBy(changes, ({ object }) => object.name);
  for (const [{ event, at }, replicaSet] of callsAbout(history, 'replicaset', /^(?:POST|DELETE) \/api\S*\/pods\b/)) {
    if (event.from !== 'ReplicaSetController') continue;
    // Its request names the ReplicaSet without a UID, so it may mean an earlier one of that name.
    const versions = (byName.get(replicaSet.name) ?? []).filter((one) => one.at < at);
    yield {
      use: `${event.from} sent ${event.label} for a desired count of`,
      value: event.attributes?.['k8s.replicas.desired'],
      origin: `${nameOf(replicaSet)} has asked for`,
      allowed: versions.map(({ attributes }) => attributes['k8s.replicas.desired']),
      events: [eventOf(versionAt(replicaSet, at)), event],
    };
  }
}

const bindingsOf = (history: History): Version[] =>
  versionsOf(history, 'pod').filter(({ request }) => request.event.label.endsWith('/binding'));

function storedNodes(history: History): Comparison[] {
  return bindingsOf(history).map(({ request: { event }, at, attributes, object }) => ({
    use: `${nameOf(object)} was bound to`,
    value: attributes['k8s.node.name'],
    origin: `${event.from} chose`,
    allowed: [event.attributes?.['k8s.node.name']],
    events: [event, history.events[at]],
  }));
}

function chosenNodes(history: History): Comparison[] {
  return storedNodes(history).map((binding) => ({
    ...binding,
    origin: 'the registered nodes are',
    allowed: history.nodeNames,
  }));
}

/** Only the kubelet of a pod's node is notified of the pod, and runs it. */
function* runningNodes(history: History): Generator<Comparison> {
  const find = finderOf(history, 'pod');
  for (const [at, event] of history.events.entries()) {
    const isNotice = event.to === 'Kubelet' && event.attributes?.['k8s.watch.type'] === 'ADDED';
    const pod = isNotice || (event.from === 'Kubelet' && event.to === 'Docker') ? find(event, at) : undefined;
    const version = pod && versionAt(pod, at);
    if (pod === undefined) continue;
    yield {
      use: `${event.from} sent ${event.label} to ${event.to} for the node`,
      value: event.attributes?.['k8s.node.name'],
      origin: `${nameOf(pod)} is bound to`,
      allowed: [version?.attributes['k8s.node.name']],
      events: [eventOf(version), event],
    };
  }
}

/** A runtime may spell out the default registry and tag. */
const imageOf = (holder: Pick<Call, 'attributes'> | undefined): string | undefined =>
  holder?.attributes['container.image.name']?.toString().replace(/^docker\.io\/(?:library\/)?|:latest$/g, '');

function* containerImages(history: History): Generator<Comparison> {
  for (const [call, pod] of callsAbout(history, 'pod', /^(?:PullImage|CreateContainer)$/))
    yield {
      use: `${call.event.from} sent ${call.event.label} for the image`,
      value: imageOf(call),
      origin: `the spec of ${nameOf(pod)} has`,
      allowed: [imageOf(versionAt(pod, call.at))],
      events: [eventOf(pod.versions[0]), call.event],
    };
}

function* podImages(history: History): Generator<Comparison> {
  for (const pod of versionsOf(history, 'pod'))
    if (pod.before === undefined && pod.owner !== undefined)
      yield {
        use: `${writerOf(pod)} created ${nameOf(pod.object)} with the image`,
        value: imageOf(pod),
        origin: `the template of ${nameOf(pod.owner)} has`,
        allowed: pod.owner.versions.map(imageOf),
        events: [eventOf(pod.owner.versions[0]), eventOf(pod)],
      };
}

function* containerIds(history: History): Generator<Comparison> {
  const created = new Map<ClusterObject, readonly Call[]>();
  for (const [call, pod] of callsAbout(history, 'pod', /^(?:Create|Start|Stop|Remove)Container$/)) {
    const { from, label } = call.event;
    const earlier = created.get(pod) ?? [];
    if (label === 'CreateContainer') created.set(pod, [...earlier, call]);
    else
      yield {
        use: `${from} sent ${label} for the container`,
        value: call.event.attributes?.['container.id'],
        origin: `CreateContainer for ${nameOf(pod)} returned`,
        allowed: earlier.map(
          ({ reply, attributes }) => reply?.attributes?.['container.id'] ?? attributes['container.id'],
        ),
        events: [earlier.at(-1)?.reply, call.event],
      };
  }
}

function* reportedContainers(history: History): Generator<Comparison> {
  for (const write of versionsOf(history, 'pod').filter((one) => writerOf(one) === 'Kubelet' && isReady(one))) {
    const start = write.object.actions.findLast(({ action, at }) => action === 'start' && at < write.request.at);
    yield {
      use: `Kubelet reported ${nameOf(write.object)} as running with the container`,
      // A status has the form RUNTIME://ID.
      value: write.attributes['container.id']?.toString().replace(/^\w+:\/\//, ''),
      origin: 'it last started',
      allowed: [start?.attributes['container.id']],
      events: [start?.event, eventOf(write)],
    };
  }
}
