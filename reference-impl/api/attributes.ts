import { at, isJsonArray, isJsonObject, listAt, numberAt, own, textAt } from './json.ts';
import { type ObjectPath, parseObjectPath, resourceOfKind } from './resources.ts';
import { templateHash } from './template-hash.ts';
import type { Json } from './types.ts';

/** Attributes of a trace event. */
export type ObjectAttributes = Readonly<Record<string, string | number>>;

/**
 * The trace attributes of an object: kind, names, owners, node and phase. Owner names follow the OpenTelemetry
 * Collector's k8sattributes processor, so a pod's events can be found by its deployment. The object may be partial: a
 * body without a name yields only its owners.
 */
export function attributesOf(object: unknown): Draft {
  return addObject({}, object);
}

/** The attributes of a write to the store. They add the parts of the object's state that the invariants check. */
export function attributesOfWrite(object: unknown): Record<string, string | number | boolean> {
  const attributes: Record<string, string | number | boolean> = attributesOf(object);
  const owner = listAt(object, 'metadata', 'ownerReferences').find((one) => own(one, 'controller') === true);
  const state = {
    'k8s.owner.uid': textAt(owner, 'uid'),
    'k8s.replicas.desired': numberAt(object, 'spec', 'replicas'),
    'k8s.replicas.available': numberAt(object, 'status', 'availableReplicas'),
    'k8s.object.generation': numberAt(object, 'metadata', 'generation'),
    'k8s.object.observed_generation': numberAt(object, 'status', 'observedGeneration'),
    'k8s.deletion.grace_seconds': numberAt(object, 'metadata', 'deletionGracePeriodSeconds'),
    'container.image.name': textAt(listAt(at(object, 'spec', 'template') ?? object, 'spec', 'containers')[0], 'image'),
    'k8s.template.hash': hashOf(at(object, 'spec', 'template')),
    'k8s.deployment.strategy': textAt(object, 'spec', 'strategy', 'type'),
    'k8s.deployment.max_surge': rolloutLimit(object, 'maxSurge'),
    'k8s.deployment.max_unavailable': rolloutLimit(object, 'maxUnavailable'),
    ...(textAt(object, 'kind') === 'Pod' && podState(object)),
    ...(textAt(object, 'kind') === 'Node' && nodeState(object)),
    ...(textAt(object, 'kind') === 'Deployment' && { 'k8s.deployment.paused': at(object, 'spec', 'paused') === true }),
  };
  for (const [key, value] of Object.entries(state)) if (value !== undefined) attributes[key] = value;
  return attributes;
}

type State = Readonly<Record<string, string | number | boolean | undefined>>;

/** A number of pods, or a percentage. */
function rolloutLimit(object: unknown, name: string): string | number | undefined {
  const limits = at(object, 'spec', 'strategy', 'rollingUpdate');
  return numberAt(limits, name) ?? textAt(limits, name);
}

/** Without the label that a Deployment adds to its ReplicaSet's template, so that both have the same hash. */
function hashOf(template: unknown): string | undefined {
  const [metadata, labels] = [at(template, 'metadata'), at(template, 'metadata', 'labels')];
  if (!isJsonObject(metadata) || !isJsonObject(labels)) return undefined;
  const own = { ...metadata, labels: { ...labels, 'pod-template-hash': undefined } };
  return templateHash({ metadata: own, spec: at(template, 'spec') });
}

function podState(pod: unknown): State {
  const containers = listAt(pod, 'status', 'containerStatuses');
  return {
    'k8s.pod.ready': listAt(pod, 'status', 'conditions').some(
      (condition) => own(condition, 'type') === 'Ready' && own(condition, 'status') === 'True',
    ),
    'k8s.pod.restarts': containers.reduce((sum: number, one) => sum + (numberAt(one, 'restartCount') ?? 0), 0),
    'container.id': textAt(containers[0], 'containerID')?.replace(/^\w+:\/\//, ''),
    'k8s.pod.status.reason': textAt(pod, 'status', 'reason'),
    'k8s.pod.ip': textAt(pod, 'status', 'podIP'),
    'k8s.pod.start_time': textAt(pod, 'status', 'startTime'),
  };
}

function nodeState(node: unknown): State {
  return {
    'k8s.node.unschedulable': at(node, 'spec', 'unschedulable') === true || listAt(node, 'spec', 'taints').length > 0,
    'k8s.node.cpu': textAt(node, 'status', 'allocatable', 'cpu'),
  };
}

/** Attributes are added in place, because this code runs for every event. */
type Draft = Record<string, string>;

function add(attributes: Draft, key: string, value: string | undefined): void {
  if (value !== undefined && value !== '') attributes[key] = value;
}

function addObject(attributes: Draft, object: unknown): Draft {
  const kind = textAt(object, 'kind') ?? '';
  add(attributes, 'k8s.resource', resourceOfKind(kind)?.name);
  add(attributes, 'k8s.namespace.name', textAt(object, 'metadata', 'namespace'));
  for (const [key, value] of KIND_ATTRIBUTES.get(kind)?.(object) ?? []) add(attributes, key, value);
  return attributes;
}

type Pairs = readonly (readonly [string, string | undefined])[];

const KIND_ATTRIBUTES: ReadonlyMap<string, (object: unknown) => Pairs> = new Map([
  ['Pod', podAttributes],
  ['ReplicaSet', replicaSetAttributes],
  ['Deployment', deploymentAttributes],
  ['Node', (object) => [['k8s.node.name', nameOf(object)]]],
  ['Namespace', (object) => [['k8s.namespace.name', nameOf(object)]]],
  ['Binding', bindingAttributes],
  ['PodList', () => [['k8s.resource', 'pods']]],
  ['ReplicaSetList', () => [['k8s.resource', 'replicasets']]],
  ['DeploymentList', () => [['k8s.resource', 'deployments']]],
  ['NodeList', () => [['k8s.resource', 'nodes']]],
]);

function podAttributes(pod: unknown): Pairs {
  const replicaSet = controllerOf(pod, 'ReplicaSet');
  return [
    ['k8s.pod.name', nameOf(pod)],
    ['k8s.pod.uid', textAt(pod, 'metadata', 'uid')],
    ['k8s.replicaset.name', replicaSet],
    ['k8s.deployment.name', deploymentOfPod(replicaSet, textAt(pod, 'metadata', 'labels', 'pod-template-hash'))],
    ['k8s.node.name', textAt(pod, 'spec', 'nodeName')],
    ['k8s.pod.phase', textAt(pod, 'status', 'phase')],
  ];
}

function replicaSetAttributes(replicaSet: unknown): Pairs {
  return [
    ['k8s.replicaset.name', nameOf(replicaSet)],
    ['k8s.replicaset.uid', textAt(replicaSet, 'metadata', 'uid')],
    ['k8s.deployment.name', controllerOf(replicaSet, 'Deployment')],
  ];
}

function deploymentAttributes(deployment: unknown): Pairs {
  return [
    ['k8s.deployment.name', nameOf(deployment)],
    ['k8s.deployment.uid', textAt(deployment, 'metadata', 'uid')],
  ];
}

function bindingAttributes(binding: unknown): Pairs {
  return [
    ['k8s.resource', 'pods'],
    ['k8s.subresource', 'binding'],
    ['k8s.pod.name', nameOf(binding)],
    ['k8s.node.name', textAt(binding, 'target', 'name')],
  ];
}

function nameOf(object: unknown): string | undefined {
  return textAt(object, 'metadata', 'name');
}

/** The name of the managing owner, if it is of this kind. */
function controllerOf(object: unknown, kind: string): string | undefined {
  const owners = at(object, 'metadata', 'ownerReferences');
  const controller = isJsonArray(owners)
    ? owners.find((owner) => own(owner, 'controller') === true && own(owner, 'kind') === kind)
    : undefined;
  return textAt(controller, 'name');
}

/** A deployment names its replica sets `<deployment>-<pod-template-hash>`; a replica set without that ending has no deployment. */
function deploymentOfPod(replicaSet: string | undefined, hash: string | undefined): string | undefined {
  if (replicaSet === undefined || hash === undefined || hash === '' || !replicaSet.endsWith(`-${hash}`))
    return undefined;
  return replicaSet.slice(0, -hash.length - 1);
}

const NAME_ATTRIBUTE: ReadonlyMap<string, string> = new Map([
  ['pods', 'k8s.pod.name'],
  ['replicasets', 'k8s.replicaset.name'],
  ['deployments', 'k8s.deployment.name'],
  ['nodes', 'k8s.node.name'],
  ['namespaces', 'k8s.namespace.name'],
]);

function addPath(attributes: Draft, path: ObjectPath | undefined): Draft {
  if (path === undefined) return attributes;
  const nameAttribute = NAME_ATTRIBUTE.get(path.resource);
  add(attributes, 'k8s.resource', path.resource);
  add(attributes, 'k8s.namespace.name', path.namespace);
  if (nameAttribute !== undefined) add(attributes, nameAttribute, path.name);
  add(attributes, 'k8s.subresource', path.subresource);
  return attributes;
}

/** The parts of a request that its trace event records. */
export interface RequestDescription {
  readonly method: string;
  /** The path and query. */
  readonly url: string;
  readonly userAgent?: string | undefined;
  /** The body, as JSON. */
  readonly body?: unknown;
  /** The target object, if it is known. */
  readonly object?: unknown;
}

/** The label and attributes of an HTTP call. Both the client and the server use this function. */
export function describeRequest(request: RequestDescription): {
  readonly label: string;
  readonly attributes: ObjectAttributes;
} {
  const { method, url, userAgent, body, object } = request;
  const [path = '', query = ''] = splitOnce(url, '?');
  const parsed = parseObjectPath(path);
  const attributes: Draft = { 'http.request.method': method, 'url.path': path };
  add(attributes, 'url.query', query);
  add(attributes, 'user_agent.original', userAgent);
  addObject(attributes, object);
  // A patch is not a complete object, so it contributes only the phase.
  if (textAt(body, 'kind') !== undefined) addObject(attributes, body);
  if (parsed?.resource === 'pods') add(attributes, 'k8s.pod.phase', phaseIn(body));
  addPath(attributes, parsed);
  const graceSeconds = method === 'DELETE' ? numberAt(body, 'gracePeriodSeconds') : undefined;
  return {
    label: `${method} ${path}`,
    attributes: graceSeconds === undefined ? attributes : { ...attributes, 'k8s.deletion.grace_seconds': graceSeconds },
  };
}

/** The phase that a status update sets: at `status.phase`, or as an operation of a JSON patch. */
function phaseIn(body: unknown): string | undefined {
  if (!isJsonArray(body)) return textAt(body, 'status', 'phase');
  const operation = body.findLast(
    (entry: Json) => own(entry, 'path') === '/status/phase' && own(entry, 'op') !== 'test',
  );
  return textAt(operation, 'value');
}

function splitOnce(text: string, separator: string): readonly string[] {
  const index = text.indexOf(separator);
  return index < 0 ? [text] : [text.slice(0, index), text.slice(index + 1)];
}
