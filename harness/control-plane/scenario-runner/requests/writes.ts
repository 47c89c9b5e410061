/** The model of the API's writes: the HTTP request for a step, and the reply that it must get. */
import { fieldAt } from '../field-at.ts';
import { hasEnded, nodeOf, numberAt } from '../invariants/snapshot.ts';
import {
  controllerOf,
  fieldDifference,
  fieldsOn,
  finalizersOf,
  isDeleted,
  ownersOf,
  readField,
  uidOf,
  versionOf,
} from './cluster.ts';
import { canonical, jsonPatch, listAt, mergePatch, objectAt, strategicPatch, withValue } from './patches.ts';
import { valuesIn, type RequestStep } from './request-step.ts';
import {
  FIELDS,
  isInvalidChoice,
  MISSING_UID,
  pathOf,
  TIER,
  valueOf,
  type Context,
  type FieldName,
  type Resource,
} from './schema.ts';

/** A step, and the object that it is about as it was read just before. */
export interface Subject {
  readonly step: RequestStep;
  readonly before: unknown;
  readonly context: Context;
  /** The path of the collection. */
  readonly collection: string;
}

export interface Write {
  readonly method: string;
  readonly path: string;
  readonly body: unknown;
  readonly mediaType?: string;
  /** Each reason for which the API must refuse the request, with its status. It may give any of them. */
  readonly refusals: readonly (readonly [status: number, reason: string])[];
  /** What is wrong with the reply to a request that was accepted. */
  readonly check: (reply: unknown) => readonly (string | undefined)[];
}

type Refusals = Write['refusals'];

const refuseIf = (isRefused: boolean, status: number, reason: string): Refusals =>
  isRefused ? [[status, reason]] : [];

/** The version of the store before any object. */
const OLD_VERSION = '1';

/** The requirements of the options `version` and `uid`, and the refusals that follow from them. */
function preconditionsOf({ step, before }: Subject): { readonly metadata: object; readonly refusals: Refusals } {
  const versions = { any: undefined, current: versionOf(before), old: OLD_VERSION };
  const uids = { any: undefined, current: uidOf(before), other: MISSING_UID };
  return {
    metadata: { resourceVersion: versions[step.version ?? 'any'], uid: uids[step.uid ?? 'any'] },
    refusals: [
      ...refuseIf(before === undefined, 404, 'the object does not exist'),
      ...refuseIf(step.version === 'old', 409, 'it is for an old version'),
      ...refuseIf(step.uid === 'other', 409, 'it is for another UID'),
    ],
  };
}

function manifestOf(resource: Resource, { name, images }: Context): object {
  const labels = { app: name, [TIER]: 'gold' };
  const spec = { containers: [{ name: 'main', image: images[0], imagePullPolicy: 'IfNotPresent' }] };
  if (resource === 'pod') return { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels }, spec };
  return {
    apiVersion: 'apps/v1',
    kind: resource === 'replicaset' ? 'ReplicaSet' : 'Deployment',
    metadata: { name, labels: { app: name } },
    spec: { selector: { matchLabels: { app: name } }, template: { metadata: { labels }, spec } },
  };
}

const withValues = (object: unknown, { step, context }: Subject): unknown =>
  valuesIn(step).reduce(
    (changed, [name, choice]) =>
      withValue(changed, pathOf(FIELDS[name], step.resource), valueOf(FIELDS[name], choice, context)),
    object,
  );

const invalidValues = (step: RequestStep): Refusals =>
  valuesIn(step).flatMap(([name, choice]) =>
    refuseIf(isInvalidChoice(FIELDS[name], choice), 422, `${name} is invalid`),
  );

/** The fields that have another value in the later version. */
export const changedFields = (resource: Resource, before: unknown, after: unknown): readonly FieldName[] =>
  fieldsOn(resource).filter(
    (name) => canonical(readField(before, resource, name)) !== canonical(readField(after, resource, name)),
  );

/** The reply has the values that were sent, and the others that only the client writes. */
function wrongFields(
  step: RequestStep,
  reply: unknown,
  wanted: unknown,
  before?: unknown,
): readonly (string | undefined)[] {
  const { resource } = step;
  // A patch omits a value that the object had already, so a component may have changed it since.
  const carried = before === undefined ? fieldsOn(resource) : changedFields(resource, before, wanted);
  const isOwnedSet = resource === 'replicaset' && controllerOf(wanted) !== undefined;
  const isSent = (name: FieldName): boolean => (step[name] ?? null) !== null && carried.includes(name);
  return fieldsOn(resource)
    .filter((name) => isSent(name) || !(FIELDS[name].isShared === true || isOwnedSet))
    .map((name) => fieldDifference(name, readField(reply, resource, name), readField(wanted, resource, name)));
}

function creation(subject: Subject): Write {
  const { step, before, context, collection } = subject;
  const body = withValues(manifestOf(step.resource, context), subject);
  return {
    method: 'POST',
    path: collection,
    body,
    refusals: [...invalidValues(step), ...refuseIf(before !== undefined, 409, 'the name is taken')],
    check: (reply) => wrongFields(step, reply, body),
  };
}

const PATCHES = {
  merge: ['application/merge-patch+json', mergePatch],
  strategic: ['application/strategic-merge-patch+json', strategicPatch],
  json: ['application/json-patch+json', jsonPatch],
} as const;

/** The request that turns one version into another, in the way of the option `via`. */
function update({ via = 'merge', version, owners }: RequestStep, before: unknown, after: unknown) {
  const at = ['metadata', 'resourceVersion'];
  const required = withValue(after, at, version === 'old' ? OLD_VERSION : fieldAt(before, ...at));
  if (via === 'put') return { method: 'PUT', body: required };
  const [mediaType, patchOf] = PATCHES[via];
  // Controllers write the owners too, so a patch of that list must be for the version that was read.
  const isConditional = (version ?? 'any') !== 'any' || owners !== undefined;
  const base = isConditional ? withValue(before, at, 'unknown') : before;
  return { method: 'PATCH', mediaType, body: patchOf(base, required) };
}

function forbiddenChanges(resource: Resource, before: unknown, after: unknown): Refusals {
  const tolerationsOf = (pod: unknown): string[] => listAt(readField(pod, 'pod', 'tolerations')).map(canonical);
  const gainsFinalizer = finalizersOf(after).some((one) => !finalizersOf(before).includes(one));
  return [
    ...changedFields(resource, before, after).flatMap((name) =>
      refuseIf(FIELDS[name].fixedOn?.includes(resource) === true, 422, `${name} cannot be changed`),
    ),
    ...refuseIf(
      tolerationsOf(before).some((one) => !tolerationsOf(after).includes(one)),
      422,
      'it removes a toleration',
    ),
    ...refuseIf(isDeleted(before) && gainsFinalizer, 422, 'it adds a finalizer to a deleted object'),
  ];
}

/** A value that the object has already, apart from the server's defaults, is left alone. */
function withChanges(before: unknown, subject: Subject): unknown {
  const { resource } = subject.step;
  const wanted = withValues(before, subject);
  return changedFields(resource, before, wanted)
    .filter((name) => FIELDS[name].fixedOn?.includes(resource) === true)
    .filter((name) => !fieldDifference(name, readField(before, resource, name), readField(wanted, resource, name)))
    .map((name) => pathOf(FIELDS[name], resource))
    .reduce((object, path) => withValue(object, path, fieldAt(before, ...path)), wanted);
}

function wrongGeneration(resource: Resource, before: unknown, after: unknown, reply: unknown): string | undefined {
  const parts = changedFields(resource, before, after).map((name) => pathOf(FIELDS[name], resource));
  const [old = 0, now = 0] = [before, reply].map((object) => numberAt(object, 'metadata', 'generation'));
  if (resource === 'pod' || resource === 'node') return undefined;
  if (parts.some(([part]) => part === 'spec')) return now > old ? undefined : `the generation stayed ${old}`;
  // Kubernetes also counts a change of a deployment's annotations, and any difference in how a default is spelled.
  const mayRise =
    parts.some(([, part]) => part === 'annotations') ||
    ownersOf(before).length > 0 ||
    canonical(fieldAt(before, 'spec')) !== canonical(fieldAt(after, 'spec'));
  return mayRise || now === old ? undefined : `the generation rose to ${now} without a change of the spec`;
}

function change(subject: Subject): Write {
  const { step, context, collection } = subject;
  const before = subject.before ?? manifestOf(step.resource, context);
  // A phase that a pod has ended with is final.
  const isFinal = step.verb === 'report' && hasEnded(before);
  const after = isFinal ? before : withChanges(before, subject);
  return {
    ...update(step, before, after),
    path: `${collection}/${context.name}${step.verb === 'report' ? '/status' : ''}`,
    refusals: [
      ...preconditionsOf(subject).refusals,
      ...invalidValues(step),
      ...forbiddenChanges(step.resource, before, after),
    ],
    check: (reply) => [
      ...wrongFields(step, reply, after, before),
      wrongGeneration(step.resource, before, after, reply),
    ],
  };
}

function scaling(subject: Subject): Write {
  const { step, before, context, collection } = subject;
  const scaleOf = (replicas: unknown): object => ({
    apiVersion: 'autoscaling/v1',
    kind: 'Scale',
    metadata: { name: context.name, resourceVersion: fieldAt(before, 'metadata', 'resourceVersion') },
    spec: { replicas },
  });
  const replicas = valueOf(FIELDS.replicas, step.replicas ?? 0);
  return {
    // A scale leaves out a count of 0, so the patch adds the count in any case.
    ...update(step, scaleOf(undefined), scaleOf(replicas)),
    path: `${collection}/${context.name}/scale`,
    refusals: [...preconditionsOf(subject).refusals, ...invalidValues(step)],
    check: (reply) => [fieldDifference('replicas', numberAt(reply, 'spec', 'replicas'), replicas)],
  };
}

function binding(subject: Subject): Write {
  const { step, before, context, collection } = subject;
  const { metadata, refusals } = preconditionsOf(subject);
  const target = { kind: 'Node', name: context.nodeAt(step.node ?? 0) };
  return {
    method: 'POST',
    path: `${collection}/${context.name}/binding`,
    body: { apiVersion: 'v1', kind: 'Binding', metadata: { ...metadata, name: context.name }, target },
    refusals: [
      ...refusals,
      ...refuseIf(nodeOf(before) !== undefined, 409, 'the pod has a node'),
      ...refuseIf(isDeleted(before), 409, 'the pod is being deleted'),
    ],
    check: () => [],
  };
}

/** A deletion can shorten a grace period, but not extend it. A pod that runs nowhere gets none. */
function wrongGrace(before: unknown, reply: unknown, asked: number | undefined): string | undefined {
  if (nodeOf(reply) === undefined || hasEnded(reply)) return undefined;
  const own = Number(readField(before, 'pod', 'graceSeconds'));
  const graceOf = (pod: unknown): number => numberAt(pod, 'metadata', 'deletionGracePeriodSeconds');
  const wanted = Math.min(asked ?? own, isDeleted(before) ? graceOf(before) : Infinity);
  // A controller may have deleted the pod first, and the kubelet may have finished an earlier deletion.
  const allowed = isDeleted(before) || ownersOf(reply).length > 0 ? [wanted, Math.min(wanted, own), 0] : [wanted];
  const isRemoved = wanted === 0 && finalizersOf(reply).length === 0;
  if (isRemoved || (isDeleted(reply) && allowed.includes(graceOf(reply))) || (own === 0 && allowed.length > 1))
    return undefined;
  return `the grace period is ${graceOf(reply)} s, but should be ${wanted} s`;
}

function deletion(subject: Subject): Write {
  const { step, before, context, collection } = subject;
  const { metadata: preconditions, refusals } = preconditionsOf(subject);
  const { gracePeriod = 'default', propagation = 'default' } = step;
  const gracePeriodSeconds = gracePeriod === 'default' ? undefined : gracePeriod;
  const options = { gracePeriodSeconds, propagationPolicy: propagation === 'default' ? undefined : propagation };
  // Kubernetes reads the query only if there is no body, and preconditions need one.
  const isInQuery = step.optionsIn === 'query' && canonical(preconditions) === '{}';
  const query = Object.entries(objectAt(JSON.parse(canonical(options)))).map(([key, one]) => `${key}=${String(one)}`);
  return {
    method: 'DELETE',
    path: `${collection}/${context.name}${isInQuery ? `?${query.join('&')}` : ''}`,
    body: isInQuery ? undefined : { ...options, preconditions },
    refusals,
    check: (reply) => [step.resource === 'pod' ? wrongGrace(before, reply, gracePeriodSeconds) : undefined],
  };
}

/** The write for each verb. */
export const WRITES = {
  create: creation,
  change,
  report: change,
  scale: scaling,
  bind: binding,
  delete: deletion,
} as const satisfies Record<string, (subject: Subject) => Write>;
